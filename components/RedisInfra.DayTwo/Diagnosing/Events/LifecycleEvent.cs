namespace RedisInfra.DayTwo;

/// <summary>A restart of a node, or a change of its role.</summary>
/// <param name="Evidence">The log line or the platform's report from which the cause is known, without secrets.</param>
internal sealed record LifecycleEvent(DateTimeOffset At, string Node, LifecycleEventKind Kind, EventCause Cause, string Evidence)
{
    /// <summary>The primary that a promoted node replaced; null if the logs do not show it.</summary>
    public string? Replaced { get; init; }
}
