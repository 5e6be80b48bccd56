using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A replica whose full syncs keep failing spares its primary.</summary>
public sealed class SyncBackOffTests
{
    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_replica_that_cannot_store_a_snapshot_pauses_between_attempts_and_recovers(bool auth)
    {
        using var lab = await Lab.Sentinel(nodes: 2, auth: auth).WithPersistence("none").Up();
        var (primary, replica) = (lab.First, lab.Nodes[1]);
        lab.Write(20);
        replica.LoseDataset();
        var obstacle = Directory.CreateDirectory(Path.Combine(replica.DataDirectory, "dump.rdb"));
        // A write of its own makes the node's next sync a full one.
        replica.Ask("REPLICAOF", "NO", "ONE");
        replica.Ask("SET", "own", "1");
        replica.Ask("REPLICAOF", "127.0.0.1", primary.Port.ToString(CultureInfo.InvariantCulture));
        await Eventually.Equal(true, () => replica.HasLogged("[sync-backoff]"), story: lab.Logs);

        // A refused login takes a second. Without pauses there would be ten syncs in each.
        var before = FullSyncs(primary);
        await Eventually.Equal(true, () => File.ReadLines(replica.LogFile).Count(line => line.Contains("Unable to AUTH", StringComparison.Ordinal)) > 10, story: lab.Logs);
        Assert.InRange(FullSyncs(primary) - before, 0, 20);

        obstacle.Delete();
        await Eventually.Equal(
            ("up", $"masteruser\n{(auth ? "replication" : "")}"), () => (replica.Info("master_link_status"), replica.Ask("CONFIG", "GET", "masteruser")), story: lab.Logs);
        Assert.Equal("20", replica.Ask("DBSIZE"));
    }

    private static int FullSyncs(Node primary) => int.Parse(primary.Info("sync_full")!, CultureInfo.InvariantCulture);
}
