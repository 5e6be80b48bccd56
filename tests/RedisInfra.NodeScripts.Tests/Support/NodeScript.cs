using System.Diagnostics;
using System.Globalization;

namespace RedisInfra.NodeScripts.Tests.Support;

/// <summary>Unpacks the embedded node scripts once, and runs them without a locale, as the platforms do.</summary>
internal static class NodeScript
{
    private static readonly TimeSpan s_outputTimeout = TimeSpan.FromSeconds(20);

    public static string Folder { get; } = Unpack();

    /// <summary>Runs a verb and returns its exit code and output. The script is killed after <paramref name="seconds"/>.</summary>
    public static async Task<(int ExitCode, string Output)> Run(
        string home, string[] verb, double seconds = 200, string shell = "sh", Dictionary<string, string>? environment = null, string? folder = null)
    {
        var command = Command(home, verb, shell, folder);
        foreach (var (name, value) in environment ?? [])
            command.Environment[name] = value;
        using var process = Process.Start(command)!;
        var output = process.StandardOutput.ReadToEndAsync();
        var errors = process.StandardError.ReadToEndAsync();
        using var budget = new CancellationTokenSource(TimeSpan.FromSeconds(seconds), TimeProvider.System);
        try
        {
            await process.WaitForExitAsync(budget.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            return (-1, string.Create(CultureInfo.InvariantCulture, $"{string.Join(' ', verb)} ran longer than {seconds} s: ") + await output + await errors);
        }
        try
        {
            return (process.ExitCode, string.Concat(await Task.WhenAll(output, errors).WaitAsync(s_outputTimeout, TimeProvider.System)));
        }
        catch (TimeoutException)
        {
            return (process.ExitCode, "the output is unknown, because a process that is still running holds it open");
        }
    }

    public static ProcessStartInfo Command(string home, string[] verb, string shell, string? folder = null)
    {
        var words = shell.Split(' ');
        return new ProcessStartInfo(words[0], [.. words[1..], Path.Combine(folder ?? Folder, "node.sh"), .. verb])
        {
            Environment = { ["NODE_HOME"] = home, ["LC_ALL"] = "C" },
            RedirectStandardOutput = true,
            UseShellExecute = false,
            RedirectStandardError = true,
        };
    }

    /// <summary>Builds a command that logs to a file, because the processes that outlive a killed server would keep a pipe open.</summary>
    public static ProcessStartInfo Logged(string home, string[] verb, string shell, string log, string? folder = null)
    {
        var command = Command(home, verb, shell, folder);
        return new ProcessStartInfo("sh", ["-c", """exec "$@" >>"$0" 2>&1""", log, command.FileName, .. command.ArgumentList])
        {
            Environment = { ["NODE_HOME"] = home, ["LC_ALL"] = "C" },
        };
    }

    public static string Unpack()
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-scripts-").FullName;
        foreach (var (name, text) in Topology.NodeScripts.All)
            File.WriteAllText(Path.Combine(folder, name), text);
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(folder, recursive: true);
        return folder;
    }
}
