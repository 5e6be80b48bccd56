using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace RedisInfra.Tests;

/// <summary>The released commit that today's code must stay compatible with. See docs/compatibility.md.</summary>
internal static class Release
{
    public static string Commit => File.ReadAllText(Path.Combine(Root(), "build", "released-commit.txt")).Trim();

    /// <summary>Whether this clone has the commit. A shallow clone does not.</summary>
    public static bool IsInHistory => Run("git", ["cat-file", "-e", Commit]).ExitCode == 0;

    /// <summary>Returns the path of the released CLI's assembly. The first call in a checkout builds it.</summary>
    public static Task<string> CliAsync() => Task.Run(() => OutputOf("sh", ["build/released.sh"]).Trim());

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
            WorkingDirectory = Root(),
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output, error.GetAwaiter().GetResult());
    }

    private static string Root([CallerFilePath] string thisFile = "") => Path.GetFullPath("../../..", thisFile);
}
