using System.Diagnostics;

namespace RedisInfra.Tests;

/// <summary>The released commits that today's code must stay compatible with. See docs/reference/compatibility.md.</summary>
internal static class Release
{
    public static string First => Commits[0];

    public static string Latest => Commits[^1];

    /// <summary>The commits from which this run upgrades. Each must be built, so only the thorough run has more than the latest.</summary>
    public static TheoryData<string> ToUpgrade => [.. TestRun.Includes(Tier.Thorough) ? Commits : [Latest]];

    /// <summary>Whether this clone has the commits. A shallow clone does not.</summary>
    public static bool IsInHistory => Run("git", ["cat-file", "-e", First]).ExitCode == 0;

    /// <summary>Oldest first. They are abbreviated, because they appear in the names of test cases.</summary>
    public static string[] Commits => [.. File.ReadAllLines(Repository.Path("build/released-commits.txt")).Select(commit => commit[..8])];

    /// <summary>Returns the path of a released CLI's assembly. The first call in a checkout builds it.</summary>
    public static Task<string> CliAsync(string commit) => Task.Run(() => OutputOf("sh", ["build/released.sh", commit]).Trim());

    /// <summary>Returns the path of a released Pulumi program's assembly, which is built with the CLI.</summary>
    public static async Task<string> ProgramAsync(string commit) => Path.Combine(Path.GetDirectoryName(await CliAsync(commit))!, "RedisInfra.Stacks.dll");

    /// <summary>Runs git in this repository and returns its output.</summary>
    public static string Git(params string[] arguments) => OutputOf("git", arguments);

    private static string OutputOf(string program, string[] arguments)
    {
        var (exitCode, output, error) = Run(program, arguments);
        Assert.True(exitCode == 0, $"`{program} {string.Join(' ', arguments)}` failed:\n{error}");
        return output;
    }

    private static (int ExitCode, string Output, string Error) Run(string program, string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = Repository.Path(""),
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output, error.GetAwaiter().GetResult());
    }
}
