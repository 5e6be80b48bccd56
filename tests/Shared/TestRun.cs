namespace RedisInfra.Tests;

/// <summary>The settings of this test run, from the environment.</summary>
internal static class TestRun
{
    public static Tier Tier { get; } = Enum.Parse<Tier>(Variable("TIER") ?? "everyday", ignoreCase: true);

    /// <summary>Whether a missing prerequisite fails a test instead of skipping it.</summary>
    public static bool IsStrict { get; } = Variable("CI") is not null;

    /// <summary>The file from which ./test takes this job's results. Null under a plain <c>dotnet test</c>.</summary>
    public static string? ResultsFile { get; } = Variable("REDISINFRA_TEST_RESULTS");

    /// <summary>Whether ./test has put the packages and the published bridge into <c>artifacts</c> for this run.</summary>
    public static bool HasArtifacts => ResultsFile is not null && Includes(Tier.Ci);

    public static bool Includes(Tier tier) => tier <= Tier;

    /// <summary>Returns the reason to skip a test of that tier, or null if it runs.</summary>
    public static string? WhyExcluded(Tier tier) =>
        Includes(tier) ? null : $"runs with TIER={tier.ToString().ToLowerInvariant()}";

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
