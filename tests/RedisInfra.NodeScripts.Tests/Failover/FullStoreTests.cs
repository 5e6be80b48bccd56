using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary that has reached <c>maxmemory</c> can still be reconciled and demoted.</summary>
public sealed class FullStoreTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task An_update_raises_the_limit_of_a_full_primary_that_refuses_subscriptions()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "maxmemory", "1"));
        lab.First.Ask("CLIENT", "KILL", "TYPE", "pubsub");
        Assert.StartsWith("-OOM", lab.First.Ask("SET", "key", "value"), StringComparison.Ordinal);

        await lab.Form();

        await Eventually.Equal("OK", () => lab.Primary().Ask("SET", "key", "value"), story: lab.Logs);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_full_second_primary_is_demoted()
    {
        using var lab = await Lab.Manual(nodes: 2).Up();
        Assert.Equal("OK", lab.Nodes[1].Ask("REPLICAOF", "NO", "ONE"));
        Assert.All(lab.Nodes, node => Assert.Equal("OK", node.Ask("CONFIG", "SET", "maxmemory", "1")));

        await lab.Form();

        Assert.Equal(lab.First.Address, lab.Nodes[1].PrimaryAddress);
    }
}
