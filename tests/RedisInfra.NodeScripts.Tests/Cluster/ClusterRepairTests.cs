using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Repairing clusters whose members remember nodes that no longer exist.</summary>
public sealed class ClusterRepairTests
{
    private const int Keys = 600;

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Slots_of_a_lost_node_id_go_to_the_node_that_has_their_data(bool hasReplica)
    {
        using var lab = await Lab.Cluster().Up();
        lab.Write(Keys);
        var node = lab.Primary();
        if (!hasReplica)
            Assert.Equal("OK", lab.FirstShard.Single(n => n != node).Ask("CLUSTER", "REPLICATE", lab.Nodes[2].Ask("CLUSTER", "MYID")!));
        await RestartWithNewId(lab, node);

        await lab.Form();

        Assert.Equal((0, ""), await lab.Formed());
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_primary_that_returns_empty_after_its_replacement_rejoins_its_shard_by_itself()
    {
        using var lab = await Lab.Cluster().Up();
        lab.Write(Keys);
        var (old, successor) = (lab.Nodes[0], lab.Nodes[1]);
        await Eventually.Equal(3, () => successor.Ask("CLUSTER", "NODES")!.Split("slave ").Length - 1);
        old.Kill();
        await Eventually.Equal("master", () => successor.Role, story: lab.Logs);

        Lab.Crash([old], filesStay: false);

        await Eventually.Equal((successor.Address, "up"), () => (old.PrimaryAddress, old.Info("master_link_status")), story: lab.Logs);
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_removed_node_that_is_down_and_owns_slots_is_reported()
    {
        using var lab = await Lab.Cluster(shards: 4).Up();
        lab.Write(Keys);
        var dropped = lab.Shrink(2);
        foreach (var node in dropped)
            node.Kill();
        await Eventually.Equal(true, () => lab.First.Ask("CLUSTER", "NODES")!.Split('\n').Any(line => line.Contains(dropped[0].Address, StringComparison.Ordinal) && line.Contains("master,fail", StringComparison.Ordinal)));

        var (exitCode, output) = await lab.Formed();

        Assert.Equal(1, exitCode);
        MessageAssert.Contains($"{dropped[0].Address} ... 4096 ... [dropped-owner-down]", output);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_replica_reconnects_to_a_primary_whose_new_address_it_learned_by_gossip()
    {
        using var lab = await Lab.Cluster().Up();
        lab.Write(Keys);
        var (primary, replica, witness) = (lab.Nodes[0], lab.Nodes[1], lab.Nodes[2]);
        // Only the restarted replica gets the short time back, so it suspects the primary but cannot be elected.
        lab.SetDetectionTime(120_000);
        primary.Kill();
        replica.Kill();
        lab.Move(primary, replica);
        replica.Start();
        await Eventually.Equal(expected: true, () => Knows(witness, replica));
        primary.Start();
        await Eventually.Equal(expected: true, () => Knows(replica, primary));

        await lab.Form();

        Assert.Equal((0, ""), await lab.Formed());
        Assert.Equal(primary.Address, replica.PrimaryAddress);
        Assert.Equal(Keys, lab.Count());
    }

    private static bool Knows(Node node, Node other) => node.Ask("CLUSTER", "NODES") is { } table && table.Contains($" {other.Address}@", StringComparison.Ordinal);

    /// <summary>Restarts a node with a new cluster id, while the other nodes are frozen and cannot tell it its previous id.</summary>
    private static async Task RestartWithNewId(Lab lab, Node node)
    {
        node.Kill();
        var id = string.Create(CultureInfo.InvariantCulture, $"{node.Port:x40}");
        await File.WriteAllTextAsync(Path.Combine(node.DataDirectory, "nodes.conf"), $"{id} :0@0 myself,master - 0 0 0 connected\nvars currentEpoch 0 lastVoteEpoch 0\n");
        var others = lab.Nodes.Where(n => n != node).ToList();
        others.ForEach(n => n.Freeze());
        node.Start();
        await Eventually.Equal(id, () => node.Ask("CLUSTER", "MYID"));
        others.ForEach(n => n.Thaw());
    }
}
