using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Asks each node once how it is. A look, not a proof: that is what checks and drills are for.</summary>
internal static class StatusReading
{
    public static async Task<DeploymentStatus> ReadAsync(Subject subject)
    {
        var deployment = subject.Deployment;
        var status = new DeploymentStatus { Name = deployment.Name, Topology = deployment.Topology };
        if (deployment.Service is not null || !deployment.ReachableFromHere)
            return status with { Problems = ["its nodes can't be queried from here"] };
        var read = await Task.WhenAll(deployment.Nodes.Select(node => ReadAsync(subject, node)));
        var nodes = WithDistance(deployment, [.. read.Select(r => r.Node)]);
        return status with
        {
            Nodes = nodes,
            Failovers = read.Max(r => r.Failovers),
            Problems = [.. read.SelectMany(r => r.Problems), .. ProblemsOf(deployment, nodes)],
        };
    }

    private static async Task<(NodeStatus Node, long? Failovers, ImmutableArray<string> Problems)> ReadAsync(Subject subject, RunningNode node)
    {
        try
        {
            var info = InfoReply.Parse(await subject.Nodes.TextAsync(node, Login.Operator, "INFO"));
            if (node.Kind == NodeKind.Data)
                return (OfDataNode(node, info), null, info["loading"] is "1" ? [$"{node.Name} is still loading its data"] : []);
            var master = await subject.Nodes.SentinelMasterAsync(node, subject.Deployment.SentinelMaster!);
            var others = master.Number("num-other-sentinels");
            return (
                new() { Name = node.Name, Role = NodeRole.Sentinel, Clients = info.Number("connected_clients") },
                master.Number("config-epoch"),
                [
                    .. others == subject.Shape.Sentinels - 1 ? [] : new[] { string.Create(CultureInfo.InvariantCulture, $"{node.Name} knows {others} other sentinels, planned {subject.Shape.Sentinels - 1}") },
                    .. master["flags"] is "master" ? [] : new[] { $"{node.Name} sees the primary as {master["flags"]}" },
                ]);
        }
        catch (RedisNodeException e)
        {
            return (new() { Name = node.Name }, null, [e.Refused ? e.Message : $"{node.Name} doesn't answer"]);
        }
    }

    private static NodeStatus OfDataNode(RunningNode node, InfoReply info)
    {
        var replication = ReplicationInfo.Of(info);
        var (hits, misses) = (info.Number("keyspace_hits") ?? 0, info.Number("keyspace_misses") ?? 0);
        return new()
        {
            Name = node.Name,
            Role = replication.IsPrimary ? NodeRole.Primary : NodeRole.Replica,
            Linked = replication.IsPrimary ? null : replication.LinkUp,
            Offset = replication.Offset,
            Memory = info.Number("used_memory"),
            MaxMemory = info.Number("maxmemory") is > 0 and var most ? most : null,
            Clients = info.Number("connected_clients"),
            CommandsPerSecond = info.Number("instantaneous_ops_per_sec"),
            HitRate = hits + misses == 0 ? null : (double)hits / (hits + misses),
            Saved = info.Number("rdb_last_save_time") is { } saved ? DateTimeOffset.FromUnixTimeSeconds(saved) : null,
        };
    }

    // Read at slightly different times: a replica may seem to be ahead.
    private static ImmutableArray<NodeStatus> WithDistance(RunningDeployment deployment, ImmutableArray<NodeStatus> nodes)
    {
        var written = deployment.Nodes.Zip(nodes).Where(n => n.Second.Role == NodeRole.Primary)
            .GroupBy(n => n.First.Shard).ToDictionary(g => g.Key ?? -1, g => g.Max(n => n.Second.Offset));
        return [.. deployment.Nodes.Zip(nodes, (planned, node) => node.Role == NodeRole.Replica && written.TryGetValue(planned.Shard ?? -1, out var offset)
            ? node with { Behind = Math.Max(0, (offset - node.Offset) ?? 0) }
            : node)];
    }

    private static IEnumerable<string> ProblemsOf(RunningDeployment deployment, ImmutableArray<NodeStatus> nodes)
    {
        foreach (var shard in deployment.Nodes.Zip(nodes).Where(n => n.First.Kind == NodeKind.Data).GroupBy(n => n.First.Shard))
        {
            var where = shard.Key is { } number ? string.Create(CultureInfo.InvariantCulture, $" in shard {number}") : "";
            var leading = shard.Count(n => n.Second.Role == NodeRole.Primary);
            if (leading != 1)
                yield return leading == 0 ? $"no primary{where}" : string.Create(CultureInfo.InvariantCulture, $"{leading} primaries{where}");
        }

        foreach (var node in nodes.Where(n => n.Linked == false))
            yield return $"{node.Name} is disconnected from its primary";
    }
}
