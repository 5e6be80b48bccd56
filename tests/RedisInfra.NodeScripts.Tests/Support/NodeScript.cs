using System.Diagnostics;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests.Support;

/// <summary>Installs the node scripts once as pods have them, and runs them without a locale, as the platforms do.</summary>
internal static class NodeScript
{
    /// <summary>The folder with the node.sh of Docker and <c>local</c>, for the verbs that no pod runs.</summary>
    private const string OutsidePods = "whole";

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
        var subfolder = verb is ["run" or "leave" or "readable", ..] ? OutsidePods : "";
        return new ProcessStartInfo(words[0], [.. words[1..], Path.Combine(folder ?? Folder, subfolder, "node.sh"), .. verb])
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

    /// <summary>Writes the packed scripts to a new folder. The source files lie beside them, for tests of single files.</summary>
    public static string Unpack()
    {
        var folder = WriteSources();
        var whole = Directory.CreateDirectory(Path.Combine(folder, OutsidePods)).FullName;
        // build/coverage.sh needs the file and the line of each command.
        if (Environment.GetEnvironmentVariable("REDISINFRA_TEST_UNPACKED") is not null)
        {
            WriteSources(whole);
            return folder;
        }

        File.WriteAllText(Path.Combine(whole, "node.sh"), ScriptPacker.Join(Topology.NodeScripts.All, "node.sh"));
        foreach (var entry in (string[])["diagnose.sh", "rehearse.sh"])
            File.WriteAllText(Path.Combine(folder, entry), ScriptPacker.Join(Topology.NodeScripts.All, entry));
        File.WriteAllText(Path.Combine(folder, "node.sh"), ScriptPacker.PodEntry);
        File.WriteAllText(Path.Combine(folder, ScriptPacker.Reconciler), ScriptPacker.MountedReconciler);
        return folder;
    }

    /// <summary>Writes the scripts as they are written to a new folder.</summary>
    public static string WriteSources()
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-scripts-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(folder, recursive: true);
        WriteSources(folder);
        return folder;
    }

    private static void WriteSources(string folder)
    {
        foreach (var (name, text) in Topology.NodeScripts.All)
            File.WriteAllText(Path.Combine(folder, name), text);
    }
}
