namespace RedisInfra.Cli.Tests;

/// <summary>Installs the Python packages that tests use from conda-forge, into a cache that later runs share.</summary>
internal static class Python
{
    private const string Install = """
        set -e
        [ ! -e "$0/installed" ] || exit 0
        rm -rf "$0"
        micromamba create --quiet --yes --prefix "$0" --override-channels --channel conda-forge python=3.13 "$@"
        touch "$0/installed"
        """;

    /// <summary>Creates an environment with the packages if needed, and returns its interpreter.</summary>
    /// <param name="packages">Each as <c>NAME=VERSION</c>.</param>
    public static async Task<string> GetAsync(params string[] packages)
    {
        var home = Path.Combine(Npm.Cache, $"python-{string.Join('-', packages).Replace('=', '-')}");
        Directory.CreateDirectory(Npm.Cache);
        // Two test projects can need the same environment, so the second waits for the first.
        string[] command = ["flock", $"{home}.lock", "sh", "-c", Install, home, .. packages];
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command), command);
        return Path.Combine(home, "bin", "python");
    }
}
