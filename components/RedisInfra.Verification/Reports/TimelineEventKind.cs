namespace RedisInfra.Verification;

/// <summary>The kind of an event in a drill's timeline.</summary>
public enum TimelineEventKind
{
    FaultBegan,
    Detected,
    Promoted,

    /// <summary>The disturbed node is running again.</summary>
    FaultEnded,

    /// <summary>The deployment is healthy again: the topology checks pass, and the application can write to every shard.</summary>
    Whole,
}
