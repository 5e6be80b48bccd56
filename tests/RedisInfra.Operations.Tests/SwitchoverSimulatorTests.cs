using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>How often the primary changes while the nodes of a shard restart, the planned primary last.</summary>
public sealed class SwitchoverSimulatorTests
{
    private static readonly string[] s_nodes = ["zero", "one", "two"];

    [Theory]
    [InlineData(FailoverMode.Sentinel, "zero", 1)]
    [InlineData(FailoverMode.Sentinel, "one", 1)] // to two, which has restarted
    [InlineData(FailoverMode.Sentinel, "two", 2)] // to zero, which restarts later
    [InlineData(FailoverMode.Sentinel, "zero", 2, true)]
    [InlineData(FailoverMode.Manual, "zero", 2, true)] // and back after its restart
    [InlineData(FailoverMode.Manual, "one", 3, true)] // to the planned primary, which restarts later
    public void All_nodes_restart(object failover, string primary, int switchovers, bool failsBack = false)
    {
        var shard = new SwitchoverSimulator((FailoverMode)failover, s_nodes, primary);
        foreach (var node in s_nodes.Reverse())
            shard.Stop(node, returns: true);
        if (failsBack)
            shard.Finish();
        Assert.Equal((switchovers, false), (shard.Switchovers, shard.Interrupts));
    }

    [Fact]
    public void A_removed_node_is_not_promoted()
    {
        var shard = new SwitchoverSimulator(FailoverMode.Sentinel, s_nodes, "two");
        shard.Stop("one", returns: false);
        shard.Stop("two", returns: false);
        Assert.Equal((1, false), (shard.Switchovers, shard.Interrupts));
        shard.Stop("zero", returns: true);
        Assert.Equal((1, true), (shard.Switchovers, shard.Interrupts));
    }
}
