using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Explains a failover by the state of the previous primary, if that has been unreachable since. A lost host logs nothing.</summary>
internal static class LostPrimaryBlame
{
    /// <summary>The problems of a node that cannot be reached, the most exact first.</summary>
    private static readonly string[] s_outages = ["node-not-ready", "pod-pending", "pod-missing", "pod-terminating", "no-answer"];

    public static ImmutableArray<LifecycleEvent> Apply(
        RunningDeployment deployment, ImmutableArray<LifecycleEvent> events, EventHistory history, ImmutableArray<StatusProblem> problems)
    {
        var nodes = deployment.Nodes.ToDictionary(node => node.Name, StringComparer.Ordinal);
        var lastPromotions = events.Where(happened => happened.Kind is LifecycleEventKind.Promoted)
            .GroupBy(promotion => nodes[promotion.Node].Shard, (_, ofShard) => ofShard.Last())
            .ToHashSet();
        return [.. events.Select(happened => happened.Cause is EventCause.Unknown && lastPromotions.Contains(happened) ? WithCause(happened) : happened)];

        StatusProblem? OutageOf(RunningNode node) =>
            s_outages.SelectMany(code => problems.Where(problem => problem.Code == code && problem.Node == node.Name)).FirstOrDefault();

        LifecycleEvent WithCause(LifecycleEvent promotion)
        {
            var log = history.LogOf(promotion.Node);
            var peers = deployment.DataNodes.Where(node => PromotionCause.IsPeer(node, nodes[promotion.Node])).ToList();
            var link = log.LastOrDefault(entry => entry.At <= promotion.At && entry.Says(LogPhrases.PrimaryAddress));
            var previous = peers.Find(peer => peer.Name == promotion.Replaced)
                ?? peers.Find(peer => Names(link, peer))
                ?? (peers.FindAll(peer => OutageOf(peer) is not null) is [var only] ? only : null);
            if (previous is null || OutageOf(previous) is not { } outage)
                return promotion;

            // A node that has been a replica since then was lost in another incident.
            var hasReturned = log.Any(entry => entry.At > promotion.At && entry.Says(LogPhrases.SyncRequested) && Names(entry, previous));
            return hasReturned
                ? promotion
                : promotion with { Cause = EventCause.PrimaryLost, Evidence = outage.Text.Split(". ")[0], Replaced = previous.Name };
        }
    }

    private static bool Names(LogEntry? entry, RunningNode node) =>
        entry?.Message.Split(' ').Contains(node.Address.ToString(), StringComparer.Ordinal) == true;
}
