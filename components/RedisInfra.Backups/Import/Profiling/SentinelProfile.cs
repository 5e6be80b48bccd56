namespace RedisInfra.Backups;

/// <summary>How one of a source's sentinels is set up.</summary>
/// <param name="Monitored">The fields of <c>SENTINEL MASTER</c>.</param>
internal sealed record SentinelProfile(IReadOnlyDictionary<string, string> Monitored)
{
    /// <summary>The reply to <c>SENTINEL CONFIG GET</c>. Empty if the sentinel denies it, and before Redis 6.2.</summary>
    public required IReadOnlyDictionary<string, string> Options { get; init; }

    /// <summary>The names of the other primaries that the sentinel monitors.</summary>
    public required IReadOnlyList<string> OtherPrimaries { get; init; }

    public required IReadOnlyList<string> Users { get; init; }

    /// <summary>Whether the sentinel names the primary to a client that has not logged in.</summary>
    public required bool IsOpen { get; init; }

    /// <summary>Whether it was reached with another password than the data nodes.</summary>
    public required bool HasOwnPassword { get; init; }
}
