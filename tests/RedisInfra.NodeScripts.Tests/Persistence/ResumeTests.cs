using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A replica with an AOF and snapshots resumes replication after an orderly restart.</summary>
public sealed class ResumeTests
{
    private const int Keys = 300;

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("manual")]
    [ThoroughData("cluster")]
    public async Task A_restarted_replica_gets_only_the_writes_that_it_missed_and_appends_again(string failover)
    {
        using var lab = await Lab.Small(failover).WithPersistence("both").Up();
        var primary = lab.Primary();
        var replica = await StopReplica(lab);
        var fullSyncs = primary.Info("sync_full");
        WriteAlone(primary, "missed");

        replica.Start();
        await Eventually.Equal(primary.Ask("DBSIZE"), () => replica.Ask("DBSIZE"));
        await UntilAppending(replica);

        Assert.Equal(fullSyncs, primary.Info("sync_full"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_primary_resumes_as_a_replica_after_its_switchover()
    {
        using var lab = await Lab.Small("sentinel").WithPersistence("both").Up();
        lab.Write(Keys);
        await Stop(lab.First);

        lab.First.Start();
        await lab.WaitForReplication();

        Assert.Equal("0", lab.Nodes[1].Info("sync_full"));
        Assert.Equal(Keys, lab.Count());
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("key-load-delay", "loading the snapshot")]
    [InlineData("rdb-key-save-delay", "append only file rewriting started")]
    public async Task A_kill_before_the_new_AOF_is_complete_keeps_the_data_of_the_stop(string delay, string step)
    {
        using var lab = await Lab.Small("manual").WithPersistence("both").Up();
        var replica = await StopReplica(lab);
        await StartSlowly(replica, delay, step);

        replica.Kill();
        lab.First.Kill();
        lab.First.LoseEverything();
        lab.Start();
        await lab.Form();

        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_replica_that_is_promoted_and_killed_before_its_new_AOF_is_complete_rolls_no_node_back()
    {
        using var lab = await Lab.Small("sentinel").WithPersistence("both").Up();
        var replica = await StopReplica(lab);
        WriteAlone(lab.First, "missed");
        await StartSlowly(replica, "rdb-key-save-delay", "append only file rewriting started");
        await Eventually.Equal(lab.First.Ask("DBSIZE"), () => replica.Ask("DBSIZE"));
        // A restarted replica cannot be elected until its monitor loop has seen the link up.
        await Eventually.Equal("100", () => replica.Info("slave_priority"), story: lab.Logs);

        lab.First.Kill();
        await Eventually.Equal("master", () => replica.Role, story: lab.Logs);
        replica.Kill();
        replica.Start();
        lab.First.Start();
        await lab.Form();

        Assert.Equal(Keys + 1, lab.Count());
    }

    private static async Task<Node> StopReplica(Lab lab)
    {
        var replica = lab.FirstShard.First(node => node.Role is "slave");
        lab.Write(Keys);
        await UntilAppending(replica);
        await Stop(replica);
        return replica;
    }

    private static async Task Stop(Node node)
    {
        var (exitCode, output) = await node.Run("stop");
        Assert.True(exitCode == 0, output);
        await Eventually.Equal(false, () => node.Running);
    }

    /// <summary>Starts the node with a delay that makes a step take a minute, and waits until it logs that step.</summary>
    private static async Task StartSlowly(Node node, string delay, string step)
    {
        var configuration = Path.Combine(node.Home, "conf", "redis.conf");
        var planned = await File.ReadAllTextAsync(configuration);
        await File.WriteAllTextAsync(configuration, $"{delay} 200000\n{planned}");
        File.Delete(node.LogFile);
        node.Start();
        await Eventually.TrueAsync(() => node.HasLogged("Loading RDB") && node.HasLogged(step));
        await File.WriteAllTextAsync(configuration, planned);
        Assert.True(node.HasLogged("loading the snapshot"));
    }

    private static void WriteAlone(Node primary, string key)
    {
        primary.Ask("CONFIG", "SET", "min-replicas-to-write", "0");
        // In a cluster, the tag's slot belongs to the first shard.
        Assert.Equal("OK", primary.Ask("SET", $"{{b}}{key}", "1"));
    }

    private static Task UntilAppending(Node node) => Eventually.Equal(
        ("1", "0", "0"),
        () => (node.Info("aof_enabled"), node.Info("aof_rewrite_scheduled"), node.Info("aof_rewrite_in_progress")));
}
