using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary that restarts without its data must not empty its replicas.</summary>
public sealed class EmptyGuardTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_primary_that_lost_its_volume_resyncs_from_a_replica_in_replication() => AssertRejoinsAsReplica("manual", node => node.LoseEverything());

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_primary_that_lost_its_volume_resyncs_from_a_replica_with_sentinels() => AssertRejoinsAsReplica("sentinel", node => node.LoseEverything());

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_primary_restarted_without_a_dataset_resyncs_from_a_replica_in_a_cluster() => AssertRejoinsAsReplica("cluster", node => node.LoseDataset());

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task Replication_starts_empty_if_no_node_kept_data() => AssertStartsEmpty("manual");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_deployment_with_sentinels_starts_empty_if_no_node_kept_data() => AssertStartsEmpty("sentinel");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_cluster_starts_empty_if_no_node_kept_data() => AssertStartsEmpty("cluster");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_empty_primary_promotes_a_replica_that_the_sentinels_consider_ineligible()
    {
        using var lab = await Lab.Sentinel().Up();
        lab.Write(100);
        foreach (var replica in lab.Nodes[1..])
            Assert.Equal("OK", replica.Ask("CONFIG", "SET", "replica-priority", "0"));
        await Eventually.Equal(expected: true, () => lab.Sentinels.All(s => s.Ask("SENTINEL", "REPLICAS", "mymaster")!.Split("slave-priority\n0").Length == 3), seconds: 30);
        lab.First.Kill();
        lab.First.LoseEverything();
        lab.First.Start();
        await lab.Form();
        Assert.Equal("slave", lab.First.Role);
        Assert.Equal(100, lab.Count());
    }

    private static async Task AssertRejoinsAsReplica(string failover, Action<Node> lose)
    {
        using var lab = await Lab.Of(failover).Up();
        var old = lab.Primary();
        Assert.True(old.WriteAndReplicate("{b}", "kept"));
        old.Kill();
        lose(old);
        old.Start();
        await Eventually.Equal("slave", () => old.Role, story: lab.Logs);
        await lab.Form();
        // Clients of `replication` write to the planned primary, so `form` switches back to it.
        Assert.Equal(failover is "manual" ? "master" : "slave", old.Role);
        Assert.Equal("kept", lab.Primary().Ask("GET", "{b}"));
    }

    private static async Task AssertStartsEmpty(string failover)
    {
        using var lab = await Lab.Of(failover).Up();
        await lab.Primary().Run("stop"); // so that the last primary is not the plan's first node
        await Eventually.Equal(1, () => lab.FirstShard.Count(node => node.Role is "master"));
        foreach (var node in lab.AllNodes)
            node.Kill();
        foreach (var node in lab.Nodes)
            node.LoseDataset();
        lab.Start();
        await lab.Form();
        Assert.Equal("OK", lab.Primary().Ask("SET", "{b}", "new"));
    }

    /// <summary>The chaos program found this case with seed 480013.</summary>
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_empty_replica_is_not_promoted_while_the_only_node_with_data_is_frozen()
    {
        using var lab = await Lab.Sentinel().WithPersistence("none").Up();
        lab.Write(300);
        var (empty, last) = (lab.Nodes[1], lab.Nodes[2]);
        await Eventually.Equal("300", () => last.Ask("DBSIZE"));
        foreach (var node in lab.Sentinels.Append(lab.First).Append(empty))
            node.Kill();
        empty.LoseDataset();
        last.Freeze();
        empty.Start();
        await Eventually.Equal("slave", () => empty.Role);
        lab.Sentinels.ForEach(sentinel => sentinel.Start());
        await Eventually.Equal(true, () => empty.Role is "master" || lab.Sentinels.Exists(sentinel => sentinel.HasLogged("no-good-slave") || sentinel.HasLogged("not-elected")));
        last.Thaw();
        lab.First.Start();
        await lab.Form();
        Assert.Equal(300, lab.Count());
    }
}
