using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Provides the node queries that several checks and drills share.</summary>
internal static class RedisNodeQueries
{
    public static async Task<ReplicationInfo> ReplicationAsync(this IRedisNodes nodes, RunningNode node) =>
        ReplicationInfo.Parse(await nodes.TextAsync(node, Login.Operator, "INFO", "replication"));

    public static async Task<ImmutableArray<ClusterNode>> ClusterNodesAsync(this IRedisNodes nodes, RunningNode node) =>
        ClusterNode.ParseAll(await nodes.TextAsync(node, Login.Operator, "CLUSTER", "NODES"));

    public static async Task<SentinelReply> SentinelMasterAsync(this IRedisNodes nodes, RunningNode sentinel, string master) =>
        new(await nodes.ListAsync(sentinel, Login.Operator, "SENTINEL", "MASTER", master));

    /// <summary>Returns the <c>HOST:PORT</c> that a sentinel gives to clients; null if it knows no such primary.</summary>
    public static async Task<string?> SentinelPrimaryAsync(this IRedisNodes nodes, RunningNode sentinel, Login login, string master) =>
        await nodes.ListAsync(sentinel, login, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", master) is [var host, var port] ? $"{host}:{port}" : null;
}
