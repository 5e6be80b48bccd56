using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary that was removed from the plan has the only copy of some data, and must switch over before it leaves.</summary>
public sealed class RemovedPrimaryTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(true)]
    [ThoroughData(false)]
    public async Task A_restarted_node_with_less_data_replicates_from_the_removed_primary(bool hasItsData)
    {
        using var lab = await Lab.Manual().Up();
        lab.Write(300);
        var dropped = lab.Nodes[2];
        Assert.Equal("OK", lab.First.Ask("FAILOVER", "TO", "127.0.0.1", dropped.Address.Split(':')[1]));
        await Eventually.Equal("master", () => dropped.Role);
        lab.Nodes[1].Ask("REPLICAOF", "127.0.0.1", dropped.Address.Split(':')[1]);
        await lab.WaitForReplication();
        lab.First.Kill();
        dropped.Ask("EVAL", "for i = 1, 300 do redis.call('SET', 'later-' .. i, i) end", "0");
        if (!hasItsData)
            lab.First.LoseEverything();
        lab.Shrink(1);
        lab.First.Start();

        await lab.Form();

        Assert.Equal((0, ""), await lab.Formed());
        Assert.Equal(600, lab.Count());
        Assert.Equal("slave", dropped.Role);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task An_unresponsive_node_saves_and_keeps_its_data(string shell) => Assert.Equal("SAVE\nkeeps its data", await Functions.Run(shell, """
        DATA_DIR=/nowhere PERSISTENCE_MODE=none SAVES_ON_STOP=yes NODE_KIND=data
        info() { return 1; }
        how_to_shut_down
        safe_elsewhere || echo 'keeps its data'
        """));
}
