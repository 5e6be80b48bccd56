using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A node's reply to <c>INFO</c>, or the reason why there is none.</summary>
internal sealed record NodeReading(RunningNode Node, InfoReply? Info, RedisNodeException? Failure)
{
    /// <summary>The replication state; null for a sentinel, and for a node that did not reply.</summary>
    public ReplicationInfo? Replication { get; } = Info is null || Node.Kind != NodeKind.Data ? null : ReplicationInfo.Of(Info);

    public bool IsReplica => Replication is { IsPrimary: false };

    public bool IsLoading => Info?["loading"] is "1";

    /// <summary>Queries all nodes at the same time.</summary>
    public static Task<NodeReading[]> OfAllAsync(VerificationContext context) => OfAsync(context.Nodes, context.Deployment.Nodes);

    /// <param name="sections">The sections to ask for instead of the default ones.</param>
    public static Task<NodeReading[]> OfAsync(
        IRedisNodes connections, IEnumerable<RunningNode> nodes, params string[] sections) => Task.WhenAll(nodes.Select(async node =>
    {
        try
        {
            return new NodeReading(node, InfoReply.Parse(await connections.TextAsync(node, Login.Operator, ["INFO", .. sections])), Failure: null);
        }
        catch (RedisNodeException e)
        {
            return new NodeReading(node, Info: null, e);
        }
    }));
}
