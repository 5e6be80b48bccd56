using System.Reflection;

namespace RedisInfra.Tests;

/// <summary>
/// Runs the CLI's entry point in this process, which saves the start of a runtime. A command takes over the process's
/// console, directory and environment, so only one runs at a time, and only in a process that belongs to one test case.
/// </summary>
internal static class InProcessCli
{
    /// <summary>These commands use the output stream or the program path of their process.</summary>
    private static readonly string[] s_needProcess = ["connect", "logs", "render"];

    private static int s_isBusy;

    /// <summary>Whether the running test case lends its process to the CLI.</summary>
    public static bool IsAllowed { get; set; }

    /// <summary>Runs a command. Returns null if the caller must start a process for it instead.</summary>
    /// <param name="environment">The variables to change for the command. Null removes one.</param>
    public static async Task<ProcessResult?> TryRunAsync(
        string[] arguments, string directory, IReadOnlyDictionary<string, string?> environment)
    {
        if (!IsAllowed || arguments.Any(s_needProcess.Contains))
            return null;
        if (Interlocked.Exchange(ref s_isBusy, 1) == 1)
            return null;
        try
        {
            // The entry point blocks its thread, and must not see the test's synchronization context.
            return await Task.Factory.StartNew(
                () => Run(arguments, directory, environment),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
        }
        finally
        {
            Volatile.Write(ref s_isBusy, 0);
        }
    }

    private static ProcessResult Run(string[] arguments, string directory, IReadOnlyDictionary<string, string?> environment)
    {
        var (formerOutput, formerError) = (Console.Out, Console.Error);
        var formerDirectory = Environment.CurrentDirectory;
        var formerVariables = Variables();
        using var output = new StringWriter();
        using var error = new StringWriter();
        try
        {
            Console.SetOut(output);
            Console.SetError(error);
            Environment.CurrentDirectory = directory;
            foreach (var (name, value) in environment)
                Environment.SetEnvironmentVariable(name, value);
            var main = Assembly.Load("redisinfra").EntryPoint!.CreateDelegate<Func<string[], int>>();
            var exitCode = main(arguments);
            return new(exitCode, output.ToString(), error.ToString());
        }
        finally
        {
            Console.SetOut(formerOutput);
            Console.SetError(formerError);
            Environment.CurrentDirectory = formerDirectory;
            // The embedded engine sets variables too.
            foreach (var name in Variables().Keys.Union(formerVariables.Keys))
                Environment.SetEnvironmentVariable(name, formerVariables.GetValueOrDefault(name));
        }
    }

    private static Dictionary<string, string?> Variables() =>
        Environment.GetEnvironmentVariables().Keys.Cast<string>().ToDictionary(name => name, Environment.GetEnvironmentVariable);
}
