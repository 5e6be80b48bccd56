using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A standalone node that gains replicas without a restart is monitored like any other primary (found by chaos seed 470005).</summary>
public sealed class StandaloneGrowthTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_former_standalone_node_records_the_replication_offset_of_its_AOF()
    {
        using var lab = await Grown();
        var note = Path.Combine(lab.First.DataDirectory, "place");
        await Eventually.Equal(true, () => File.Exists(note) && File.ReadAllText(note).Contains(lab.Nodes[1].Info("master_replid")!, StringComparison.Ordinal), seconds: 30);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_former_standalone_node_remembers_a_manual_promotion()
    {
        using var lab = await Grown();
        Assert.Equal("OK", lab.First.Ask("REPLICAOF", "127.0.0.1", "1"));
        Assert.Equal("OK", lab.First.Ask("CONFIG", "REWRITE"));
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "min-replicas-to-write", "1"));
        await Eventually.Equal(null, () => lab.First.Info("min_slaves_good_slaves"), seconds: 30); // the monitor loop has seen it as a replica
        Assert.Equal("OK", lab.First.Ask("REPLICAOF", "NO", "ONE"));
        await Eventually.Equal(false, () => File.ReadAllText(Path.Combine(lab.First.DataDirectory, "redis.conf")).Contains("\nreplicaof ", StringComparison.Ordinal), seconds: 30);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_primary_accepts_writes_until_its_first_replicas_have_synchronized(bool restarts)
    {
        using var lab = await Lab.Manual(nodes: 1).Up();
        var previous = Path.Combine(lab.First.Home, "previous.conf");
        File.Copy(Path.Combine(lab.First.Home, "conf", "redis.conf"), previous);
        lab.Write(10);
        var replicas = lab.Grow(2);

        var (exitCode, output) = await lab.First.Run(restarts ? ["stop"] : ["apply", previous]);
        Assert.True(exitCode == 0, output);
        if (restarts)
            lab.First.Start();

        await Eventually.Equal("OK", () => lab.First.Ask("SET", "key", "value"), story: lab.Logs);
        replicas[0].Start();
        await Eventually.Equal("1", () => lab.First.Info("min_slaves_good_slaves"), story: lab.Logs);
    }

    private static async Task<Lab> Grown()
    {
        var lab = Lab.Manual(nodes: 1);
        var facts = Path.Combine(lab.First.Home, "conf", "node.env");
        await File.WriteAllTextAsync(facts, (await File.ReadAllTextAsync(facts)).Replace("FAILOVER='manual'", "FAILOVER='none'", StringComparison.Ordinal));
        await lab.Up();
        lab.Grow(1)[0].Start();
        await lab.Form();
        return lab;
    }
}
