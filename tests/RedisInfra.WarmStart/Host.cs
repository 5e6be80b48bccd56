using System.Diagnostics;
using System.Globalization;
using System.Reflection;

namespace RedisInfra.WarmStart;

/// <summary>Runs this process's program once for each request of warm.sh.</summary>
/// <param name="directory">Holds the pipes and the files of a request.</param>
internal sealed class Host(string directory)
{
    private static readonly TimeSpan s_idleLimit = TimeSpan.FromMinutes(2);

    private static readonly FieldInfo s_exitHandlers =
        typeof(AppDomain).GetField(nameof(AppDomain.ProcessExit), BindingFlags.Instance | BindingFlags.NonPublic)
        ?? throw new MissingFieldException("this runtime keeps the handlers of AppDomain.ProcessExit elsewhere");

    /// <summary>Returns this process's exit code.</summary>
    public int Serve()
    {
        EndWithProcess(File.ReadAllText(PathOf("../owner")), CancellationToken.None);
        using var requests = new StreamReader(OpenPipe("requests"));
        using var replies = new StreamWriter(OpenPipe("replies")) { AutoFlush = true };
        while (NextRequest(requests) is [var caller, var workingDirectory])
        {
            using var finished = new CancellationTokenSource();
            EndWithProcess(caller, finished.Token);
            var exitCode = Run(workingDirectory);
            finished.Cancel();

            // A Pulumi program that fails does not wait for its tasks. They must end with the process.
            var isPulumiProgram = Environment.GetEnvironmentVariable("PULUMI_MONITOR") is not null;
            if (isPulumiProgram && exitCode != 0)
                return exitCode;

            // The program releases its locks there.
            ((EventHandler?)s_exitHandlers.GetValue(AppDomain.CurrentDomain))?.Invoke(null, EventArgs.Empty);
            replies.WriteLine(FormattableString.Invariant($"{exitCode} idle"));
        }

        return 0;
    }

    private static void EndWithProcess(string id, CancellationToken stop) => _ = Task.Run(
        async () =>
        {
            try
            {
                using var process = Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture));
                await process.WaitForExitAsync(stop);
            }
            catch (ArgumentException)
            {
                // It has ended already.
            }

            stop.ThrowIfCancellationRequested();
            Process.GetCurrentProcess().Kill();
        },
        stop);

    /// <summary>Returns the caller's process id and directory, or null if the host is no longer needed.</summary>
    private string[]? NextRequest(StreamReader requests)
    {
        var line = Task.Run(requests.ReadLine);
        while (!line.Wait(s_idleLimit))
        {
            if (TryRetire())
                return null;
        }

        return line.Result!.Split(' ', 2);
    }

    /// <summary>Claims the host for good, as warm.sh does for one request.</summary>
    private bool TryRetire()
    {
        try
        {
            File.Open($"{directory}.busy", FileMode.CreateNew).Dispose();
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private int Run(string workingDirectory)
    {
        Environment.CurrentDirectory = workingDirectory;
        foreach (string name in Environment.GetEnvironmentVariables().Keys)
            Environment.SetEnvironmentVariable(name, null);
        foreach (var variable in WordsOf("environment").Select(assignment => assignment.Split('=', 2)))
            Environment.SetEnvironmentVariable(variable[0], variable[1]);

        var main = Assembly.GetEntryAssembly()!.EntryPoint!;
        object[] parameters = main.GetParameters().Length == 0 ? [] : [WordsOf("arguments")];
        var exitCode = main.Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, parameters, culture: null);
        return (int?)exitCode ?? Environment.ExitCode;
    }

    private string[] WordsOf(string file) => File.ReadAllText(PathOf(file)).Split('\0')[..^1];

    // With both directions open, neither opening nor reading depends on a caller being there.
    private FileStream OpenPipe(string name) =>
        new(PathOf(name), FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0);

    private string PathOf(string name) => Path.Combine(directory, name);
}
