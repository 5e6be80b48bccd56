using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Derives restarts and role changes from the logs of a deployment's nodes.</summary>
internal sealed class EventAnalyzer
{
    // In a switchover, the primary gives up its role just before its replica takes it.
    private static readonly TimeSpan s_exchangeTime = TimeSpan.FromSeconds(1);

    private readonly List<ServerRun> _runs;
    private readonly NotedActivities _activities;

    private EventAnalyzer(List<ServerRun> runs) => (_runs, _activities) = (runs, new(runs.SelectMany(run => run.Entries)));

    /// <summary>Returns the events, oldest first.</summary>
    public static ImmutableArray<LifecycleEvent> Analyze(IEnumerable<(RunningNode Node, IReadOnlyList<LogLine> Lines)> logs)
    {
        var runs = logs.SelectMany(log => ServerRun.Split(log.Node, log.Lines)).ToList();
        var analyzer = new EventAnalyzer(runs);
        var promotions = runs.SelectMany(analyzer.PromotionsOf).OrderBy(promotion => promotion.Event.At).ToList();
        IEnumerable<LifecycleEvent> events =
        [
            .. runs.SelectMany(analyzer.RestartsOf),
            .. promotions.Select(promotion => promotion.Event),
            .. runs.SelectMany(run => DemotionsOf(run, promotions)),
        ];
        return [.. events.OrderBy(each => each.At).Select(each => each with { Evidence = PrintableText.Of(each.Evidence) })];
    }

    private IEnumerable<LifecycleEvent> RestartsOf(ServerRun run)
    {
        if (run.Start is { } start && (run.Previous?.ExplainEnd() ?? ExplainReplacement(run)) is { } cause)
            yield return RestartOf(run.Node, start.At, cause);

        // The kubelet is about to start the next container.
        if (run is { Next: null, Exit: { } exit })
            yield return RestartOf(run.Node, exit.At, run.ExplainEnd()!);
    }

    // A new pod or container has a new log. Only the files that it finds tell it from the node's first start.
    private static Explanation? ExplainReplacement(ServerRun run)
    {
        var isFirstContainer = run.Exit is not { Exit.EarlierExits: > 0 };
        return isFirstContainer && run.HasLoadedFiles ? new(EventCause.Rollout, "the node was replaced, and kept its data") : null;
    }

    private LifecycleEvent RestartOf(RunningNode node, DateTimeOffset at, Explanation fromLog)
    {
        // No drill causes an OOM kill, and the failover command restarts nothing.
        var drill = fromLog.Cause != EventCause.OomKill && _activities.Explain(at) is { Cause: EventCause.Drill } found ? found : null;
        var (cause, evidence) = drill ?? fromLog;
        return new(at, node.Name, LifecycleEventKind.Restarted, cause, evidence);
    }

    private IEnumerable<(RunningNode Node, LifecycleEvent Event)> PromotionsOf(ServerRun run)
    {
        foreach (var change in run.RoleChanges().Where(change => change.IsOfPrimary))
        {
            var promotion = new PromotionCause(_runs, run, change.At);
            if (promotion.IsNoFailover)
                continue;
            var (cause, evidence) = _activities.Explain(change.At) ?? promotion.Explain();
            var promoted = new LifecycleEvent(change.At, run.Node.Name, LifecycleEventKind.Promoted, cause, evidence);
            yield return (run.Node, promoted with { Replaced = promotion.FindOldPrimary()?.Node.Name });
        }
    }

    // A cluster node also turns into a replica when it starts, so only a change that follows a peer's promotion counts.
    private static IEnumerable<LifecycleEvent> DemotionsOf(ServerRun run, List<(RunningNode Node, LifecycleEvent Event)> promotions)
    {
        var roleSince = run.Start?.At ?? DateTimeOffset.MinValue;
        foreach (var change in run.RoleChanges())
        {
            var successor = promotions.FindLast(promotion => PromotionCause.IsPeer(promotion.Node, run.Node)
                && promotion.Event.At > roleSince
                && promotion.Event.At - change.At <= s_exchangeTime);
            if (change.IsOfReplica && successor.Event is { } promoted)
                yield return promoted with { At = change.At, Node = run.Node.Name, Kind = LifecycleEventKind.Demoted, Replaced = null };
            roleSince = change.At;
        }
    }
}
