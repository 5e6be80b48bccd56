namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A test on the real Pulumi engine.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PulumiFactAttribute : FactAttribute
{
    /// <param name="alsoNeeds">Programs besides those of Pulumi and Redis.</param>
    public PulumiFactAttribute(Effort effort = Effort.Ci, params string[] alsoNeeds) => Skip = WhyNot(effort, alsoNeeds);

    /// <summary>Whether the test is skipped with the official packages and plugins.</summary>
    public bool NeedsBridge
    {
        get;
        set => (field, Skip) = (value, Skip ?? (value && !IsOffline ? "needs the test doubles of the offline set" : null));
    }

    private static bool IsOffline => Repository.Read("packages.props").Contains(">offline<");

    public static string? WhyNot(Effort effort, string[] alsoNeeds) =>
        effort.WhyNot() ?? Programs.WhyNot([.. alsoNeeds, "redis-server", "redis-cli"]) ?? (Efforts.InCi || IsInstalled() ? null : "the Pulumi CLI is not installed: run `sh build/pulumi.sh pulumi version`");

    // An isolated test has no network, so it cannot install the CLI itself.
    private static bool IsInstalled() => IsOffline
        ? Directory.Exists(Repository.Path("artifacts/pulumi")) && Directory.EnumerateFiles(Repository.Path("artifacts/pulumi"), "installed", SearchOption.AllDirectories).Any()
        : Programs.Find("pulumi") is not null;
}
