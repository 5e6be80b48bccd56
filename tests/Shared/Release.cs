using System.Diagnostics;

namespace RedisInfra.Tests;

/// <summary>The released commits that today's code must stay compatible with. See docs/reference/compatibility.md.</summary>
internal static class Release
{
    public static string First => File.ReadLines(Repository.Path("build/released-commits.txt")).First();

    /// <summary>Whether this clone has the commits. A shallow clone does not.</summary>
    public static bool IsInHistory => Run("git", ["cat-file", "-e", First]).ExitCode == 0;

    /// <summary>Returns the path of the latest release's CLI assembly. The first call in a checkout builds it.</summary>
    /// <param name="commit">An earlier release to build instead.</param>
    public static Task<string> CliAsync(string commit = "") => Task.Run(() => OutputOf("sh", ["build/released.sh", commit]).Trim());

    /// <summary>Returns the path of the latest release's Pulumi program, which is built with the CLI.</summary>
    public static async Task<string> ProgramAsync(string commit = "") => Path.Combine(Path.GetDirectoryName(await CliAsync(commit))!, "RedisInfra.Stacks.dll");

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
