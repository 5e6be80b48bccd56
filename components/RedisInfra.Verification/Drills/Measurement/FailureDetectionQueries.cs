using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Builds the queries that show whether a primary's failure has been detected, and whether the primary has restarted.</summary>
internal static class FailureDetectionQueries
{
    /// <summary>
    /// Returns one query per sentinel or cluster peer that could detect the failure first. Without automatic failover, the query tests the primary
    /// itself.
    /// </summary>
    public static async Task<ImmutableArray<Func<Task<bool>>>> ForAsync(VerificationContext context, RunningNode primary)
    {
        switch (context.Shape.Failover)
        {
            case FailoverMode.Sentinel:
                return [.. context.Deployment.Sentinels.Select(s => (Func<Task<bool>>)(() => SentinelNoticedAsync(context, s)))];
            case FailoverMode.Cluster:
                var id = await context.Nodes.TextAsync(primary, Login.Operator, "CLUSTER", "MYID");
                return
                [
                    .. context.Deployment.DataNodes.Where(n => n != primary)
                        .Select(n => (Func<Task<bool>>)(() => NodeNoticedAsync(context, n, id))),
                ];
            default:
                return [() => IsUnreachableAsync(context, primary)];
        }
    }

    /// <summary>
    /// Returns a query for whether the node runs as the primary in a new process. Returns null if the platform does not restart nodes by itself.
    /// </summary>
    public static async Task<Func<Task<bool>>?> CreateRestartQueryAsync(VerificationContext context, RunningNode primary)
    {
        if (primary.Control?.Return is null)
            return null;
        var before = await ReadRunIdAsync(context, primary);
        return async () => await ReadRunIdAsync(context, primary) != before && (await context.Nodes.ReplicationAsync(primary)).IsPrimary;
    }

    public static async Task<string> ReadRunIdAsync(VerificationContext context, RunningNode node) =>
        InfoReply.Parse(await context.Nodes.TextAsync(node, Login.Operator, "INFO", "server"))["run_id"];

    private static async Task<bool> SentinelNoticedAsync(VerificationContext context, RunningNode sentinel) =>
        (await context.Nodes.SentinelMasterAsync(sentinel, context.Deployment.SentinelMaster!)).HasFlag("o_down");

    private static async Task<bool> NodeNoticedAsync(VerificationContext context, RunningNode node, string id) =>
        (await context.Nodes.ClusterNodesAsync(node)).Any(n => n.HasFailed && string.Equals(n.Id, id, StringComparison.Ordinal));

    private static async Task<bool> IsUnreachableAsync(VerificationContext context, RunningNode primary)
    {
        try
        {
            await context.Nodes.TextAsync(primary, Login.Operator, "ECHO", "there");
            return false;
        }
        catch (RedisNodeException e)
        {
            return !e.Refused;
        }
    }
}
