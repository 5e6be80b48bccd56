using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>What the data nodes of one shard answer. A deployment that is not a cluster has one shard.</summary>
/// <param name="Primary">Null if no node answers as the shard's primary.</param>
internal sealed record ShardState(IReadOnlyList<NodeReading> Members, NodeReading? Primary)
{
    /// <summary>What is known of the nodes that do not answer. Default: nothing.</summary>
    public SilentPrimary Silent { get; init; } = new();

    public IEnumerable<NodeReading> Replicas => Members.Where(member => member.IsReplica);

    public IEnumerable<string> SilentNodes => Members.Where(member => member.Info is null).Select(member => member.Node.Name);

    public static async Task<ShardState> ReadAsync(RunningDeployment deployment, int? shard, IRedisNodes connections)
    {
        var members = await NodeReading.OfAsync(connections, deployment.DataNodes.Where(node => node.Shard == shard));
        foreach (var primary in members.Where(member => member.Replication is { IsPrimary: true }))
        {
            var mayBeNew = deployment.Shape.Failover == FailoverMode.Cluster && primary.Replication!.PlannedReplicas(deployment).IsEmpty;
            if (!mayBeNew || !await IsKnownToOwnNoSlotAsync(primary.Node, connections))
                return new(members, primary);
        }

        return new(members, Primary: null);
    }

    /// <summary>Returns how long a replica has had no link. Null if it has one, or has had none since it started.</summary>
    public static TimeSpan? DisconnectedFor(NodeReading replica) =>
        replica.Info?.Number("master_link_down_since_seconds") is >= 0 and var seconds ? TimeSpan.FromSeconds(seconds) : null;

    public static bool HasSynchronized(NodeReading replica) => replica.Replication!.LinkUp || DisconnectedFor(replica) is not null;

    // A cluster node that starts empty calls itself a primary until it has joined its shard.
    private static async Task<bool> IsKnownToOwnNoSlotAsync(RunningNode node, IRedisNodes connections)
    {
        try
        {
            return (await connections.ClusterNodesAsync(node)).Any(line => line.IsMyself && line.Slots.IsEmpty);
        }
        catch (RedisNodeException)
        {
            return false;
        }
    }
}
