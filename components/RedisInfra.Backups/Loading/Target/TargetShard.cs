using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>A primary of the deployment that is about to be loaded.</summary>
/// <param name="Slots">Its hash slots. Outside a cluster, all keys count as slot 0.</param>
/// <param name="ProbeKey">An unused key that belongs to this primary.</param>
internal sealed record TargetShard(IServer Server, InfoReply Info, IReadOnlySet<int> Slots, string ProbeKey)
{
    public string Address => EndPointCollection.ToString(Server.EndPoint);

    public static RunningNode? NodeOf(IServer server, RunningDeployment deployment) =>
        deployment.DataNodes.FirstOrDefault(node => node.Address.ToString() == EndPointCollection.ToString(server.EndPoint));

    /// <summary>Describes a primary. Returns null for a cluster's primary that owns no slots.</summary>
    public static async Task<TargetShard?> ReadAsync(IServer primary)
    {
        var slots = await ReadSlotsAsync(primary);
        if (slots.Count == 0)
            return null;
        var probeKey = Enumerable.Range(0, int.MaxValue).Select(i => string.Create(CultureInfo.InvariantCulture, $"redisinfra:probe:{i}"))
            .First(key => primary.ServerType != ServerType.Cluster || slots.Contains(primary.Multiplexer.HashSlot(key)));
        return new(primary, InfoReply.Parse(await primary.InfoRawAsync() ?? ""), slots, probeKey);
    }

    private static async Task<HashSet<int>> ReadSlotsAsync(IServer primary)
    {
        if (primary.ServerType != ServerType.Cluster)
            return [0];
        var own = (await primary.ClusterNodesAsync())!.Nodes.Where(n => n.IsMyself);
        return [.. own.SelectMany(n => n.Slots).SelectMany(range => Enumerable.Range(range.From, range.To - range.From + 1))];
    }
}
