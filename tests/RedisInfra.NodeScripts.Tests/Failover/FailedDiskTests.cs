using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A cluster's primary that cannot save gives its role to a replica that can.</summary>
public sealed class FailedDiskTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_replica_takes_over_from_a_cluster_primary_that_cannot_save()
    {
        using var lab = await Lab.Cluster().WithPersistence("rdb").Up();
        lab.SetDetectionTime(60_000); // so that only the scripts change a role
        var primary = lab.Primary();
        var replica = lab.FirstShard.Single(node => node != primary);
        Assert.Equal("OK", primary.Ask("SET", "{b}before", "kept"));

        BlockSnapshots(primary);
        primary.Ask("BGSAVE");

        await Eventually.Equal("OK", () => replica.Ask("SET", "{b}after", "value"), story: lab.Logs);
        Assert.Equal("kept", replica.Ask("GET", "{b}before"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(0, "PING")]
    [InlineData(1, "PING")]
    [InlineData(1, "BGSAVE")]
    public async Task A_missing_reply_delays_the_switchover_only_by_seconds(int silentNode, string command)
    {
        using var lab = Lab.Cluster().WithPersistence("rdb");
        var trigger = Path.Combine(lab.DeploymentHome, "drop one reply");
        var drop = $"case $* in *' {lab.Nodes[silentNode].Port} '*{command}*) ! rm '{trigger}' 2>/dev/null || exit 124 ;; esac";
        lab.First.Environment["PATH"] = FaultyClient.Path(lab, drop);
        await lab.Up();
        lab.SetDetectionTime(60_000);
        await File.WriteAllTextAsync(trigger, "");

        BlockSnapshots(lab.First);
        lab.First.Ask("BGSAVE");

        await Eventually.Equal(false, () => File.Exists(trigger), story: lab.Logs);
        await Eventually.Equal("master", () => lab.Nodes[1].Role, seconds: 50, story: lab.Logs);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task A_failed_attempt_is_repeated_soon_and_then_once_a_minute(string shell) => Assert.Equal(
        "8 10 14 22 38 70 130 190",
        await Functions.Run(shell, """
            FAILOVER=cluster INFO_ROLE=master INFO_SAVE_FAILED=yes INFO_APPEND_FAILED=no
            switch_over_from_failed_disk() { printf '%s ' "$sample"; }
            begin_watching_disk
            for sample in $(seq 200); do watch_disk; wait; done
            """));

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_primary_keeps_serving_reads_if_its_replica_cannot_save_either()
    {
        using var lab = await Lab.Cluster().WithPersistence("rdb").Up();
        lab.SetDetectionTime(60_000); // so that only the scripts change a role
        var primary = lab.Primary();
        Assert.Equal("OK", primary.Ask("SET", "{b}before", "kept"));

        foreach (var node in lab.FirstShard)
            BlockSnapshots(node);
        primary.Ask("BGSAVE");

        await Eventually.Equal(true, () => primary.HasLogged("[disk-unwritable]"), story: lab.Logs);
        Assert.Equal("kept", primary.Ask("GET", "{b}before"));
    }

    private static void BlockSnapshots(Node node)
    {
        var snapshot = Path.Combine(node.DataDirectory, "dump.rdb");
        File.Delete(snapshot);
        Directory.CreateDirectory(snapshot);
    }
}
