namespace RedisInfra.Chaos.Paired;

/// <summary>Decides which history a seed stands for.</summary>
/// <param name="Step">The step at which to interrupt a hand-over, or null for the seed's own.</param>
internal sealed record Series(bool IsLarge, int? Step)
{
    public History HistoryOf(int seed) => IsLarge ? new LargeHistory(seed) : new SmallHistory(seed, Step);

    /// <summary>Gives large histories the persistence of Pulumi.prod.yaml, unless the settings name another.</summary>
    public string[] AddDefaults(string[] settings)
    {
        var hasPersistence = settings.Any(line => line.StartsWith("persistence:", StringComparison.Ordinal));
        return IsLarge && !hasPersistence ? [.. settings, "persistence: { mode: both }"] : settings;
    }
}
