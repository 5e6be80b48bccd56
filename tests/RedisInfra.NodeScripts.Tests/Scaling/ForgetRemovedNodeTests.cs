using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Sentinels and cluster members forget a node that was removed from the plan, however it stopped.</summary>
public sealed class ForgetRemovedNodeTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Sentinels_that_leave_are_forgotten_even_by_one_that_answers_late()
    {
        using var lab = await Lab.Sentinel(sentinels: 5).Up();
        var dropped = lab.ShrinkSentinels(2);
        await Leaves(lab, dropped[0]);

        Assert.Equal("OK", lab.Sentinels[0].Ask("CLIENT", "PAUSE", "12000"));
        await Leaves(lab, dropped[1]);

        Assert.Equal((0, ""), await lab.Formed());
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_reconcile_forgets_removed_nodes_that_were_killed_before_they_left()
    {
        using var lab = await Lab.Sentinel(nodes: 4, sentinels: 5).Up();
        foreach (var node in lab.ShrinkSentinels(2).Concat(lab.Shrink(1)))
            node.Kill();
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
        Assert.All(lab.Sentinels, sentinel => Assert.DoesNotContain("s_down", sentinel.Ask("SENTINEL", "SENTINELS", "mymaster") + sentinel.Ask("SENTINEL", "REPLICAS", "mymaster"), StringComparison.Ordinal));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    public async Task A_removed_node_with_outdated_auth_settings_is_forgotten(string failover)
    {
        using var lab = failover is "sentinel" ? await Lab.Sentinel(nodes: 4).Up() : await Lab.Cluster(shards: 4).Up();
        var dropped = lab.Nodes[^1];
        await dropped.Run("stop");
        HomeWriter.Write(dropped, "conf/node.env", File.ReadAllText(Path.Combine(dropped.Home, "conf/node.env")).Replace("AUTH='yes'", "AUTH='no'", StringComparison.Ordinal));
        dropped.Start();
        lab.Shrink(1);
        await Eventually.Equal("PONG", () => dropped.Ask("PING"));
        await Leaves(lab, dropped);
        Assert.All(lab.Nodes.Concat(lab.Sentinels), node => Assert.DoesNotContain(
            dropped.Address, node.Ask("CLUSTER", "NODES") + node.Ask("SENTINEL", "REPLICAS", "mymaster")!.Replace("\nport\n", ":", StringComparison.Ordinal), StringComparison.Ordinal));
    }

    private static async Task Leaves(Lab lab, Node node)
    {
        var (exitCode, output) = await node.Run(["leave"], new() { ["DEPLOYMENT_HOME"] = lab.DeploymentHome });
        Assert.True(exitCode == 0, output);
    }
}
