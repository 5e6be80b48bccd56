using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Nodes that restart at new addresses while the others remember the old ones.</summary>
public sealed class AddressChangeTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Nodes_recover_if_they_crash_again_before_the_sentinels_learn_their_new_addresses()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        lab.Write(100);
        foreach (var node in lab.Nodes)
            node.Kill();
        for (var life = 0; life < 2; life++)
        {
            if (life == 0)
                lab.Move([.. lab.Nodes]);
            foreach (var node in lab.Nodes)
                node.Start();
            // Accept either node as the primary, because the sentinels may have failed over between the two kills.
            await Eventually.Equal(expected: true, () => IsPrimaryOf(lab.Nodes[0], lab.Nodes[1]) || IsPrimaryOf(lab.Nodes[1], lab.Nodes[0]), seconds: 60, lab.Logs);
            foreach (var node in lab.Nodes)
                node.Kill();
        }

        foreach (var node in lab.AllNodes)
        {
            node.Kill();
            node.Start();
        }

        await lab.Form();
        Assert.True(lab.Count() == 100, $"{lab.Count()} keys{lab.Logs()}");
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Nodes_that_all_replicate_from_a_dead_address_get_the_primary_that_the_sentinels_name()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        lab.Write(100);
        foreach (var sentinel in lab.Sentinels)
        {
            sentinel.Kill();
            sentinel.LoseEverything();
        }

        foreach (var node in lab.Nodes)
            Assert.Equal("OK", node.Ask("REPLICAOF", "127.0.0.1", "1"));
        foreach (var sentinel in lab.Sentinels)
            sentinel.Start();
        await lab.Form();
        Assert.Equal("master", lab.First.Role);
        Assert.True(lab.Count() == 100, $"{lab.Count()} keys{lab.Logs()}");
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [ThoroughData(false)]
    [InlineData(true)]
    public Task Nodes_of_a_cluster_that_all_come_back_elsewhere_find_each_other(bool damaged) =>
        shared.OnAsync(Lab.Cluster(), async lab =>
        {
            lab.Write(100);
            var replica = lab.FirstShard.Single(node => node.Role is "slave");
            foreach (var node in lab.Nodes)
                node.Kill();
            if (damaged)
                await File.WriteAllTextAsync(Path.Combine(replica.DataDirectory, "appendonlydir", "appendonly.aof.manifest"), "");
            lab.Move([.. lab.Nodes]);
            foreach (var node in lab.Nodes)
                node.Start();

            await lab.Form();

            Assert.Equal((0, ""), await lab.Formed());
            Assert.Equal(100, lab.Count());
        });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task Empty_cluster_primaries_find_their_replicas_at_new_addresses() => shared.OnAsync(Lab.Cluster(), async lab =>
    {
        lab.Write(100);
        // Empty a majority of the primaries, so that no replacement can be elected.
        var emptied = lab.Nodes.Where(node => node.Role is "master").Take(2).ToList();
        var replicas = lab.Nodes.Where(node => emptied.Exists(primary => node.PrimaryAddress == primary.Address)).ToList();
        foreach (var node in (Node[])[.. emptied, .. replicas])
            node.Kill();
        foreach (var primary in emptied)
            primary.LoseDataset();
        lab.Move([.. emptied, .. replicas]);
        foreach (var replica in replicas)
            replica.Start();
        await Eventually.Equal(expected: true, () => replicas.TrueForAll(replica => replica.Role is "slave"), story: lab.Logs);
        foreach (var primary in emptied)
            primary.Start();

        await lab.Form();

        Assert.Equal((0, ""), await lab.Formed());
        Assert.True(lab.Count() == 100, $"{lab.Count()} keys{lab.Logs()}");
    });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_replaced_cluster_primary_accepts_no_write_even_if_all_peers_changed_their_addresses() =>
        shared.OnAsync(Lab.Cluster(), async lab =>
        {
            var replaced = lab.Primary();
            replaced.Kill();
            await Eventually.Equal(expected: true, () => lab.FirstShard.Any(node => node.Role is "master"), seconds: 60, lab.Logs);
            foreach (var node in lab.Nodes.Where(node => node != replaced))
            {
                node.Kill();
                lab.Move(node);
                node.Start();
                await Eventually.Equal(expected: true, () => node.Ask("CLUSTER", "INFO")?.Contains("cluster_state:ok", StringComparison.Ordinal), seconds: 60, lab.Logs);
            }

            lab.Move(replaced);
            replaced.Start();
            await Eventually.Equal("slave", () =>
            {
                Assert.NotEqual("OK", replaced.Ask("SET", "{b}", "late"));
                return replaced.Role;
            }, seconds: 60, lab.Logs);
        });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_cluster_primary_marked_as_failed_serves_only_after_its_replica_is_promoted() =>
        shared.OnAsync(Lab.Cluster(), async lab =>
        {
            var replica = lab.FirstShard.Single(node => node.Role is "slave");
            Assert.Equal("OK", replica.Ask("CONFIG", "SET", "cluster-replica-no-failover", "yes"));
            var primary = lab.Primary();
            primary.Kill();
            await Eventually.Equal(expected: true, () => lab.Nodes.TrueForAll(node => node == primary || node.Ask("CLUSTER", "NODES")!.Contains("master,fail ", StringComparison.Ordinal)));

            primary.Start();
            await Eventually.Equal(expected: true, () => primary.HasLogged("[awaiting-promotion]"), story: lab.Logs);
            Assert.Null(primary.Role);
            Assert.Equal("OK", replica.Ask("CONFIG", "SET", "cluster-replica-no-failover", "no"));

            await lab.Form();
            Assert.Equal((0, ""), await lab.Formed());
        });

    private static bool IsPrimaryOf(Node primary, Node replica) => primary.Role is "master" && replica.PrimaryAddress == primary.Address;
}
