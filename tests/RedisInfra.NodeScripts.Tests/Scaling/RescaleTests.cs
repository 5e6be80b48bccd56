using System.Diagnostics;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Adding and removing nodes and shards without losing data.</summary>
public sealed class RescaleTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_shard_gets_its_share_of_slots_after_an_interrupted_rebalance()
    {
        using var lab = await Lab.Cluster(shards: 4).WithLongNodeTimeout().Up();
        Fill(lab);
        using (var cli = Process.Start(new ProcessStartInfo("redis-cli", [
            "--user", "operator", "--no-auth-warning", "--cluster", "reshard", lab.First.Address, "--cluster-yes",
            "--cluster-slots", "400", "--cluster-from", lab.Nodes[6].Ask("CLUSTER", "MYID")!, "--cluster-to", lab.First.Ask("CLUSTER", "MYID")!])
        { UseShellExecute = false, Environment = { ["REDISCLI_AUTH"] = "operator-password" }, RedirectStandardOutput = true })!)
        {
            await cli.StandardOutput.ReadToEndAsync();
        }

        // The other nodes learn of the move a little later.
        await Eventually.TrueAsync(async () => MessageAssert.Has("3 ... 3696 ... 4096 ... [slots-uneven]", (await lab.Formed()).Output));
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
        AssertComplete(lab);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Nodes_that_leave_take_no_data_with_them()
    {
        using var lab = await Lab.Cluster(shards: 4).WithLongNodeTimeout().Up();
        Fill(lab);
        var removed = lab.Shrink(2);
        var log = new List<string>();
        foreach (var node in removed)
        {
            var (exitCode, output) = await node.Run(["leave"], new(StringComparer.Ordinal) { ["LEAVE_SECONDS"] = "180" }); // other tests share the machine
            Assert.True(exitCode == 0, output);
            log.Add(output);
        }

        Assert.Contains(Codes.SlotsMoving, string.Concat(log), StringComparison.Ordinal);
        await lab.Form();
        AssertComplete(lab);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_removed_shard_migrates_its_keys_although_writes_require_its_dead_replica()
    {
        using var lab = await Lab.Cluster(shards: 4).Up();
        Fill(lab);
        foreach (var node in lab.Nodes)
            Assert.Equal("OK", node.Ask("CONFIG", "SET", "min-replicas-to-write", "1"));
        var removed = lab.Shrink(2);
        removed.Single(node => node.Role is "slave").Kill();
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
        AssertComplete(lab);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_dropped_primary_hands_over_to_a_planned_replica_without_loss() => DropThePrimary("manual");

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task Sentinel_replaces_a_removed_primary_without_loss() => DropThePrimary("sentinel");

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("manual")]
    [InlineData("sentinel")]
    public async Task A_removed_primary_that_rejects_every_password_is_replaced(string failover)
    {
        using var lab = await Lab.Small(failover).Up();
        lab.Write(100);
        Assert.Equal(0, (await lab.First.Run("stop")).ExitCode);
        lab.First.Start();
        await lab.WaitForReplication();

        var dropped = lab.Primary();
        Assert.NotEqual(lab.First, dropped);
        lab.Shrink(1);
        dropped.Ask("ACL", "SETUSER", "replication", "resetpass", ">another");
        dropped.Ask("CLIENT", "KILL", "USER", "replication");
        // Reset the sentinels so that they know no replica to promote, as after a restart at new addresses.
        foreach (var sentinel in lab.Sentinels)
            Assert.Equal("1", sentinel.Ask("SENTINEL", "RESET", "mymaster"));
        dropped.Ask("ACL", "SETUSER", "operator", "resetpass", ">another");
        await lab.Form();

        Assert.Equal(100, lab.Count());
    }

    private static async Task DropThePrimary(string failover)
    {
        using var lab = await Lab.Of(failover).Up();
        var (exitCode, output) = await lab.First.Run("stop"); // so that a later node is the primary
        Assert.True(exitCode == 0, output);
        lab.First.Start();
        await lab.WaitForReplication();
        var primary = lab.Primary();
        var all = lab.Nodes.ToList();
        using var writer = new Writer(all);
        await Eventually.Equal(expected: true, () => writer.Acknowledged > 100);

        var place = lab.Nodes.IndexOf(primary);
        lab.Shrink(lab.Nodes.Count - place);
        await lab.Form();

        Assert.Contains(lab.Primary(), lab.Nodes);
        Assert.Equal(0, await writer.Lost(lab.Primary));
    }

    private static void Fill(Lab lab)
    {
        foreach (var i in Enumerable.Range(0, 300))
            Assert.Contains("OK", lab.Nodes.Select(node => node.Ask("SET", Key(i), "kept")));
    }

    private static void AssertComplete(Lab lab) =>
        Assert.All(Enumerable.Range(0, 300), i => Assert.Contains("kept", lab.Nodes.Select(node => node.Ask("GET", Key(i)))));

    private static string Key(int number) => "key:" + number;
}
