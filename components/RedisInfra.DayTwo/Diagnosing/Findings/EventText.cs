namespace RedisInfra.DayTwo;

/// <summary>Puts events into words.</summary>
internal static class EventText
{
    public static bool IsPlanned(EventCause cause) => cause is EventCause.Drill or EventCause.Rollout or EventCause.Operator;

    public static string Of(LifecycleEventKind kind) => kind switch
    {
        LifecycleEventKind.Promoted => "was promoted",
        LifecycleEventKind.Demoted => "became a replica",
        _ => "restarted",
    };

    /// <summary>Returns the words that follow "because".</summary>
    public static string Because(EventCause cause) => cause switch
    {
        EventCause.Drill => "of a drill",
        EventCause.Rollout => "of a rollout or a switchover",
        EventCause.Operator => "of the failover command",
        EventCause.OomKill => "of an OOM kill",
        EventCause.Crash => "a server crashed or was killed",
        EventCause.Unresponsive => "the primary did not answer",
        EventCause.SlowCommand => "of a slow command",
        EventCause.DiskError => "the primary could not save to its disk",
        EventCause.PrimaryLost => "the primary was lost",
        _ => "of a cause that the logs do not show",
    };
}
