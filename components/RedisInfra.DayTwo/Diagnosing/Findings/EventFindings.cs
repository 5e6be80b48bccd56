using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds the failovers and restarts of the last day that were not planned.</summary>
internal static class EventFindings
{
    private const int MaxEvidence = 4;

    private static readonly TimeSpan s_recent = TimeSpan.FromDays(1);

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from happened in context.Evidence.Events
        where context.Now - happened.At <= s_recent && !EventText.IsPlanned(happened.Cause)
        group happened by happened.Cause into same
        select Describe(context, [.. same]);

    /// <param name="events">The events of one cause, oldest first.</param>
    private static Finding Describe(FindingContext context, List<LifecycleEvent> events)
    {
        var promotion = events.FindLast(happened => happened.Kind is LifecycleEventKind.Promoted);
        var main = promotion ?? events[^1];
        var failed = promotion is null ? main.Node : promotion.Replaced;
        var namesCause = main.Cause is EventCause.SlowCommand or EventCause.OomKill or EventCause.DiskError;
        var cause = main.Cause switch
        {
            EventCause.SlowCommand => main.Evidence,
            EventCause.PrimaryLost => $"{EventText.Because(main.Cause)} ({main.Evidence})",
            _ => EventText.Because(main.Cause),
        };
        var summary = $"{main.Node} {EventText.Of(main.Kind)} at {Time(main.At)}, because {cause}";
        return new(Severity.Critical, promotion is null ? "node-restarted" : "failed-over", summary)
        {
            Evidence = [.. events.TakeLast(MaxEvidence).Select(EvidenceOf)],
            Advice = AdviceFor(main.Cause),
            Next = context.Logs,
            LastSeen = events[^1].At,
            Harm = Harm.Outage,
            Node = failed,
            Symptom = namesCause ? Symptom.None : Symptom.Unavailable,
            Explains = other => main.Cause switch
            {
                EventCause.SlowCommand => other.Shows(Symptom.Blocked, failed),
                EventCause.DiskError => other.Shows(Symptom.FailedSave, failed) || other.Symptom is Symptom.Unlinked,
                EventCause.OomKill => other.Shows(Symptom.Unavailable, failed),
                _ => false,
            },
        };
    }

    private static string EvidenceOf(LifecycleEvent happened)
    {
        var line = $"{Time(happened.At)}: {happened.Node} {EventText.Of(happened.Kind)}";
        return happened.Cause is EventCause.SlowCommand ? line : $"{line}: {happened.Evidence}";
    }

    private static string? AdviceFor(EventCause cause) => cause switch
    {
        EventCause.SlowCommand => "A node that runs one command for too long counts as dead. Do that work in small steps",
        EventCause.OomKill => "Raise memory.limit, or lower memory.maxmemory to leave more room for forks and buffers",
        EventCause.Unresponsive => "Check the CPU, disk and network of the previous primary's host",
        EventCause.DiskError => "Free space on the previous primary's volume, or fix the error that its log names",
        _ => null,
    };
}
