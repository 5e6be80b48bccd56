using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The first start of each topology.</summary>
public sealed class FirstStartTests
{
    [Fact, Runs(Needs.Redis)]
    public async Task A_standalone_node_starts_as_a_ready_primary()
    {
        using var lab = await Lab.Standalone().Up();
        Assert.Equal("master", lab.First.Role);
        Assert.Equal(0, (await lab.First.Run("ready")).ExitCode);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task In_replication_the_first_node_is_the_primary_and_the_others_replicate_from_it()
    {
        using var lab = await Lab.Manual().Up();
        Assert.Equal("master", lab.First.Role);
        Assert.All(lab.Nodes[1..], node => Assert.Equal(lab.First.Address, node.PrimaryAddress));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task With_sentinels_all_of_them_know_the_first_node_its_replicas_and_each_other()
    {
        using var lab = Lab.Sentinel();
        lab.Start();
        await lab.Form();
        Assert.Equal("master", lab.First.Role);
        Assert.All(lab.Nodes[1..], node => Assert.Equal(lab.First.Address, node.PrimaryAddress));
        Assert.All(lab.Sentinels, sentinel =>
            Assert.Contains($"name=mymaster,status=ok,address={lab.First.Address},slaves=2,sentinels=3", sentinel.Ask("INFO", "sentinel"), StringComparison.Ordinal));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task New_sentinels_wait_for_a_primary_that_starts_slowly()
    {
        using var lab = Lab.Sentinel();
        foreach (var node in lab.AllNodes.Except([lab.First]))
            node.Start();
        await Eventually.Equal(true, () => lab.Sentinels.All(node => node.HasLogged("[awaiting-primary]") || node.HasLogged(Codes.Monitoring)), seconds: 90);

        Assert.All(lab.Sentinels, node => Assert.False(node.HasLogged(Codes.Monitoring), lab.Logs()));
        lab.First.Start();
        await lab.Form();
        Assert.All(lab.Sentinels, node => Assert.True(node.HasLogged(Codes.Monitoring), lab.Logs()));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_cluster_has_each_shard_on_its_planned_nodes()
    {
        // As in containers, the nodes are not told that the cluster is new.
        using var lab = Lab.Cluster();
        lab.Start();
        await lab.Form();
        foreach (var shard in lab.Nodes.Chunk(2))
        {
            Assert.Equal("master", shard[0].Role);
            Assert.Equal(shard[0].Address, shard[1].PrimaryAddress);
        }
        Assert.Contains("0-5460", lab.Nodes[0].Ask("CLUSTER", "NODES")!.Split('\n').Single(line => line.Contains("myself", StringComparison.Ordinal)), StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_deployment_without_passwords_bootstraps_and_switches_over()
    {
        using var lab = await Lab.Sentinel(auth: false).Up();
        var (exitCode, output) = await lab.First.Run("stop");
        Assert.True(exitCode == 0 && output.Contains(Codes.Switchover, StringComparison.Ordinal), output);
        lab.First.Start();
        await lab.Form();
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Configuration_is_for_the_owner_only_also_when_Redis_and_Sentinel_rewrote_it()
    {
        using var lab = await Lab.Sentinel().Up();
        await lab.First.Run("stop");
        var files = lab.AllNodes.SelectMany(node => Directory.EnumerateFiles(node.DataDirectory, "*.conf")).ToList();
        Assert.Equal(6, files.Count);
        Assert.All(files, file => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file)));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_replica_is_ready_once_it_has_synchronized_and_stays_so_without_its_primary()
    {
        using var lab = Lab.Manual(nodes: 2);
        lab.Nodes[1].Start();
        await Eventually.Equal("slave", () => lab.Nodes[1].Role);
        Assert.NotEqual(0, (await lab.Nodes[1].Run("ready")).ExitCode);
        lab.First.Start();
        await lab.Form();
        Assert.Equal(0, (await lab.Nodes[1].Run("ready")).ExitCode);
        lab.First.Kill();
        await Eventually.Equal("down", () => lab.Nodes[1].Info("master_link_status"));
        Assert.Equal(0, (await lab.Nodes[1].Run("ready")).ExitCode);
    }
}
