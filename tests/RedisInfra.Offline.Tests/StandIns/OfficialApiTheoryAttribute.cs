namespace RedisInfra.Offline.Tests.StandIns;

/// <summary>A theory that needs the official packages' API listings, which are not part of the repository.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class OfficialApiTheoryAttribute : TheoryAttribute
{
    private const string Variable = "REDISINFRA_OFFICIAL_API";

    private static readonly string? s_chosen = Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } path ? path : null;

    public OfficialApiTheoryAttribute()
    {
        // A mistyped variable fails the test instead of skipping it.
        if (s_chosen is null && !Directory.Exists(Folder))
            Skip = $"the official API listings are not in {Folder}; set {Variable} to their directory";
    }

    public static string Folder => Path.GetFullPath(s_chosen ?? "../shared/official-api", Repository.Path(""));
}
