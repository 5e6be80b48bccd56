namespace RedisInfra.Topology.Tests;

/// <summary>Which changes apply to running nodes, and which need a restart.</summary>
public sealed class LiveSettingsTests
{
    [Fact]
    public void The_live_settings_of_a_sentinel_are_those_of_its_monitored_primary() => Assert.Equal(
        "sentinel down-after-milliseconds mymaster 5000\nsentinel failover-timeout mymaster 15000\nsentinel parallel-syncs mymaster 1\n",
        LiveSettings.Of(Samples.Plan(new SentinelTopology()), NodeKind.Sentinel));

    [Fact]
    public void The_eviction_policy_is_a_live_setting_and_the_port_is_not()
    {
        var plan = Samples.Plan(new StandaloneTopology());
        var names = LiveSettings.Of(plan, NodeKind.Data).Split('\n').Select(line => line.Split(' ')[0]).ToList();
        Assert.Contains("maxmemory-policy", names);
        Assert.DoesNotContain("port", names);
        Assert.Empty(LiveSettings.Of(plan, NodeKind.Sentinel));
    }

    [Theory]
    [InlineData(7000, null, NodeKind.Data)]
    [InlineData(null, 27000, NodeKind.Sentinel)]
    public void A_port_change_restarts_only_the_nodes_whose_port_changes(int? port, int? sentinelPort, NodeKind restarted)
    {
        var planned = Samples.Plan(new SentinelTopology(), new() { Networking = new() { Port = port, SentinelPort = sentinelPort } });
        Assert.All(
            Samples.Plan(new SentinelTopology()).Nodes.Zip(planned.Nodes),
            node => Assert.Equal(node.First.Kind == restarted, LiveSettings.RequiresRestart(RunningNode.Of(node.First, control: null), node.Second)));
    }
}
