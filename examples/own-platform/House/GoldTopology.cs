using RedisInfra.Topology;

namespace House;

/// <summary>The company's standard topology for services that must not lose data.</summary>
public sealed record GoldTopology : RedisTopology
{
    private static readonly SentinelTopology s_gold = new() { Replicas = 2, Sentinels = 3 };

    public override string Kind => "gold";

    public override HostPorts HostPorts => s_gold.HostPorts;

    public override string MasterName => s_gold.MasterName;

    public override ExpectedShape Shape(RedisSettings settings) => s_gold.Shape(settings);

    public override Layout Layout() => s_gold.Layout();

    public override IEnumerable<(string Purpose, NodeAddress Address)> Endpoints(IReadOnlyCollection<NodePlan> nodes) => s_gold.Endpoints(nodes);
}
