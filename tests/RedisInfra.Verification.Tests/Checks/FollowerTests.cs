namespace RedisInfra.Verification.Tests;

/// <summary>A follower, such as a migration tool, neither fails a check nor stands in for a planned replica.</summary>
public sealed class FollowerTests
{
    [Theory]
    [InlineData("ip=127.0.0.1,port=0,state=online,offset=0,lag=0")]
    [InlineData("ip=10.0.0.9,port=7001,state=online,offset=0,lag=50")]
    [InlineData("ip=10.0.0.9,port=6379,state=wait_bgsave,offset=0,lag=0")]
    public async Task A_follower_is_listed_and_fails_no_check(string entry)
    {
        var nodes = Deployments.Healthy().Answer("d-0 INFO replication", $"{Deployments.PrimaryInfo}\r\nslave1:{entry}\r\n");

        var finding = await new ReplicationCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, nodes));

        Assert.True(finding.IsHealthy, finding.Detail);
        MessageAssert.Contains("d-0", finding.Detail);
    }

    [Fact]
    public async Task A_follower_does_not_hide_a_missing_replica()
    {
        var info = Deployments.PrimaryInfo.Replace("port=7001", "port=9999", StringComparison.Ordinal);
        var nodes = StatusTests.Healthy().Answer("d-0 INFO replication", info).Answer("d-0 INFO", info)
            .Answer("* SENTINEL REPLICAS mymaster", new[] { SeenBySentinel("slave", priority: "0") });
        var context = Deployments.Context(Deployments.Sentinel, nodes);

        MessageAssert.Contains("d-0 ... [replica-count]", (await new ReplicationCheck().RunOnceAsync(context)).Detail);
        MessageAssert.Contains("d-0 ... [replica-count]", Assert.Single((await DeploymentStatusReader.ReadAsync(context)).Problems));
        Assert.False((await new SentinelCheck().RunOnceAsync(context)).IsHealthy);
    }

    [Theory]
    [InlineData("s_down,slave,disconnected", "100", false)]
    [InlineData("slave", "0", false)]
    [InlineData("slave", "100", true)]
    public async Task Only_a_follower_that_sentinels_could_promote_causes_a_warning(string flags, string priority, bool warns)
    {
        string[][] replicas = [RecordedReplies.Pairs("sentinel-replicas"), SeenBySentinel(flags, priority)];
        var nodes = Deployments.Healthy().Answer("* SENTINEL REPLICAS mymaster", replicas);

        var finding = await new SentinelCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, nodes));

        Assert.True(finding.IsHealthy, finding.Detail);
        Assert.Equal(warns, MessageAssert.Has("127.0.0.1:9999 ... [follower-promotable]", finding.Warning ?? ""));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_follower_neither_satisfies_nor_delays_a_wait_for_replicas()
    {
        await using var primary = await PlainServer.StartAsync();
        await using var replica = await PlainServer.StartAsync($"replicaof 127.0.0.1 {primary.Port}");
        await using var follower = await PlainServer.StartAsync($"replicaof 127.0.0.1 {primary.Port}");
        var deployment = Deployments.Replication with { Nodes = [Deployments.Replication.Nodes[1] with { Port = replica.Port }] };
        using var connection = new RawConnection(await RawConnectionFactory.OpenAsync("127.0.0.1", primary.Port, null, null, CancellationToken.None));
        var wait = new ReplicaWait(connection, deployment, TimeProvider.System);
        await Eventually.TrueAsync(async () => await connection.AskAsync("WAIT", "2", "100") is ":2");

        await replica.SignalAsync("STOP");
        await connection.AskAsync("INCR", "writes");
        Assert.Equal(":1", await connection.AskAsync("WAIT", "1", "60000"));
        Assert.Equal(0, await wait.ForAsync(1, TimeSpan.FromMilliseconds(200)));

        await replica.SignalAsync("CONT");
        await follower.SignalAsync("STOP");
        await connection.AskAsync("INCR", "writes");
        Assert.Equal(1, await wait.ForAsync(1, TimeSpan.FromHours(1)).WaitAsync(TimeSpan.FromSeconds(30), TimeProvider.System));
    }

    private static string[] SeenBySentinel(string flags, string priority) =>
        RecordedReplies.Pairs("sentinel-replicas", ("name", "127.0.0.1:9999"), ("flags", flags), ("slave-priority", priority));
}
