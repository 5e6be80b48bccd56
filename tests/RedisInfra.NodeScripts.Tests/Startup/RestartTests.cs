using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The role that a node takes after a stop or a crash.</summary>
public sealed class RestartTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_replica_starts_while_the_sentinels_name_no_primary_yet()
    {
        using var lab = await Lab.Sentinel().WithoutFastFailover().Up();
        var replica = lab.Nodes.First(node => node.Role is "slave");
        foreach (var node in lab.Nodes)
            node.Kill();
        replica.Environment["PATH"] = FaultyClient.Path(lab, "case $* in *' -e') sed 's/BY-NAME mymaster/BY-NAME nobody/' | redis-cli \"$@\"; exit ;; esac");
        replica.Start();
        await Eventually.Equal("slave", () => replica.Role);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task After_a_switchover_the_old_primary_comes_back_as_a_replica_in_replication() => StopAndStart("manual");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task After_a_switchover_the_old_primary_comes_back_as_a_replica_with_sentinels() => StopAndStart("sentinel");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task After_a_switchover_the_old_primary_comes_back_as_a_replica_in_a_cluster() => StopAndStart("cluster");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_crashed_primary_comes_back_as_a_replica_when_another_was_promoted_by_hand()
    {
        using var lab = await Lab.Manual().Up();
        lab.First.Kill();
        lab.Nodes[1].Ask("REPLICAOF", "NO", "ONE");
        lab.First.Start();
        await Eventually.Equal(lab.Nodes[1].Address, () => lab.First.PrimaryAddress);
        await lab.Form();
        Assert.Equal(lab.First, lab.Primary()); // handed back, since clients write to it
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_crashed_primary_comes_back_as_a_replica_when_sentinels_promoted_another() => CrashAndStart("sentinel");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_crashed_primary_comes_back_as_a_replica_when_the_cluster_promoted_another() => CrashAndStart("cluster");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task All_nodes_crashed_at_once_return_with_one_primary_and_all_data_in_replication() => CrashEverybody("manual");

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task All_nodes_crashed_at_once_return_with_one_primary_and_all_data_with_sentinels() => CrashEverybody("sentinel");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task All_nodes_crashed_at_once_return_with_one_primary_and_all_data_in_a_cluster() => CrashEverybody("cluster");

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Of_two_restarted_primaries_the_one_promoted_later_wins()
    {
        using var lab = await Lab.Manual(nodes: 2).Up();
        lab.First.Kill();
        lab.Nodes[1].Ask("REPLICAOF", "NO", "ONE");
        lab.Nodes[1].Ask("CONFIG", "REWRITE");
        lab.Nodes[1].Ask("CONFIG", "SET", "appendfsync", "always");
        lab.Nodes[1].Ask("SET", "key", "newer");
        // Wait for the promoted replica's first AOF rewrite, because no write reaches its disk before that.
        await Eventually.Equal("0 0", () => $"{lab.Nodes[1].Info("aof_rewrite_scheduled")} {lab.Nodes[1].Info("aof_rewrite_in_progress")}");
        lab.Nodes[1].Kill();
        lab.Start();
        await lab.Form();
        Assert.Equal("newer", lab.First.Ask("GET", "key"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_restarted_primary_does_not_replicate_from_a_stale_former_primary_that_resumes()
    {
        using var lab = await Lab.Sentinel().WithoutFastFailover().Up();
        var frozen = lab.First;
        frozen.Freeze();
        await Eventually.Equal(1, () => lab.Nodes[1..].Count(node => node.Role is "master"));
        var newer = lab.Nodes[1..].Single(node => node.Role is "master");
        await Eventually.Equal(3, () => lab.Sentinels.Count(sentinel => HasSwitchedTo(newer, sentinel)));
        await Eventually.Equal(true, () => newer.WriteAndReplicate("key", "newer"));
        newer.Kill();
        frozen.Thaw();
        newer.Start();
        await lab.Form();
        Assert.Equal("newer", lab.Primary().Ask("GET", "key"));
    }

    private static bool HasSwitchedTo(Node primary, Node sentinel) =>
        sentinel.Ask("SENTINEL", "MASTER", "mymaster") is { } answer
        && answer.Contains($"ip\n127.0.0.1\nport\n{primary.Port}\n", StringComparison.Ordinal)
        && answer.Contains("flags\nmaster\n", StringComparison.Ordinal);

    private static async Task StopAndStart(string failover)
    {
        using var lab = await Lab.Of(failover).Up();
        var old = lab.Primary();
        var (exitCode, output) = await old.Run("stop");
        Assert.True(exitCode == 0, output);
        await Eventually.Equal(1, () => lab.FirstShard.Count(node => node.Role is "master"));
        old.Start();
        await Eventually.Equal("slave", () => old.Role, story: lab.Logs);
        await lab.Form();
        // Clients of `replication` write to the planned primary, so `form` switches back to it.
        Assert.Equal(failover is "manual", old == lab.Primary());
    }

    private static async Task CrashAndStart(string failover)
    {
        using var lab = await Lab.Of(failover).Up();
        var old = lab.Primary();
        Assert.True(old.WriteAndReplicate("{b}", "kept"));
        old.Kill();
        await Eventually.Equal(1, () => lab.FirstShard.Count(node => node.Role is "master"));
        old.Start();
        await lab.Form();
        Assert.Equal("slave", old.Role);
        Assert.Equal("kept", lab.Primary().Ask("GET", "{b}"));
    }

    private static async Task CrashEverybody(string failover)
    {
        using var lab = await Lab.Of(failover).Up();
        // Otherwise a slow disk may lose the last two seconds of writes.
        foreach (var node in lab.Nodes)
            Assert.Equal("OK", node.Ask("CONFIG", "SET", "appendfsync", "always"));
        foreach (var i in Enumerable.Range(0, 100))
            Assert.Equal("OK", lab.Primary().Ask("SET", "{b}" + i, "kept"));
        foreach (var node in lab.AllNodes)
            node.Kill();
        lab.Start();
        await lab.Form();
        Assert.All(Enumerable.Range(0, 100), i => Assert.Equal("kept", lab.Primary().Ask("GET", "{b}" + i)));
    }
}
