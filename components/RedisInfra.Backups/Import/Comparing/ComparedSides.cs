namespace RedisInfra.Backups;

/// <summary>What a comparison reads.</summary>
/// <param name="ReadsLargeKeysWhole">Whether a large key that cannot be compared in parts may block the source.</param>
internal sealed record ComparedSides(SourceDeployment Source, KeyWriter Writer, TargetFacts Target, bool ReadsLargeKeysWhole, TimeProvider Time)
{
    /// <summary>The import that runs in this process, which the comparison keeps going. Null if there is none.</summary>
    public (IChangeFollower Follower, ChangeWriter Changes)? Import { get; init; }
}
