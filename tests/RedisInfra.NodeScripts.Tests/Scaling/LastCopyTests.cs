using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A node refuses to leave the deployment while it has the only copy of its data.</summary>
public sealed class LastCopyTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_node_refuses_to_leave_if_no_planned_node_has_data()
    {
        using var lab = await Lab.Manual(nodes: 2).Up();
        lab.Write(300);
        var holder = lab.Nodes[1];
        Assert.Equal("OK", holder.Ask("REPLICAOF", "NO", "ONE"));
        Assert.Equal("OK", lab.First.Ask("FLUSHALL"));
        lab.Shrink(1);
        await AssertRefusesToLeave(lab, holder, "[last-copy]");
        Assert.Equal("300", holder.Ask("DBSIZE"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_primary_refuses_to_leave_if_no_node_can_take_its_slots()
    {
        using var lab = await Lab.Cluster(shards: 4).Up();
        lab.Write(300);
        var (holder, keys) = (lab.Nodes[6], lab.Nodes[6].Ask("DBSIZE"));
        lab.Shrink(2);
        foreach (var node in lab.Nodes)
            node.Kill();
        await AssertRefusesToLeave(lab, holder, "[last-slot-owner]");
        Assert.Equal(keys, holder.Ask("DBSIZE"));
    }

    private static async Task AssertRefusesToLeave(Lab lab, Node holder, string code)
    {
        var (exitCode, output) = await holder.Run(["leave"], new() { ["DEPLOYMENT_HOME"] = lab.DeploymentHome });
        Assert.Equal(4, exitCode);
        Assert.Contains(code, output, StringComparison.Ordinal);
    }
}
