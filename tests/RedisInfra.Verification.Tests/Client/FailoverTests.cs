using System.Globalization;
using System.Net;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

/// <summary>Takes RedisInfra.Client through failovers of real servers, at the default timeouts.</summary>
[Runs(Needs.Isolation)]
public sealed class FailoverTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [ThoroughData(1)]
    [InlineData(2)]
    public Task Writers_and_subscribers_leave_a_hung_Sentinel_primary_for_good(int replicas) =>
        FreezePrimaryAsync(new SentinelTopology { Replicas = replicas });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task Writers_and_subscribers_leave_a_hung_cluster_primary_for_good() => FreezePrimaryAsync(new ClusterTopology());

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Subscribers_of_plain_channels_leave_each_hung_cluster_primary()
    {
        await using var deployment = await RealDeployment.StartAsync(new ClusterTopology(), new RedisSettings(), 22200);
        // SignalR uses such channels. The library spreads them over the primaries, so each primary gets some.
        using var application = new Backplane(deployment.Running.ConnectionString)
        {
            Channels = [.. Enumerable.Range(0, 12).Select(number => RedisChannel.Literal($"news-{number}"))],
        };
        await application.StartAsync();

        string[] keyOfEachShard = ["b", "c", "a"];
        foreach (var key in keyOfEachShard)
            await FreezePrimaryAsync(deployment.Running, application, key);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("")]
    [ThoroughData("protocol=resp2,configChannel=,tiebreaker=")]
    public async Task A_replaced_primary_that_nothing_fences_is_not_used_until_it_is_a_replica(string options)
    {
        await using var old = await PlainServer.StartAsync();
        await using var promoted = await PlainServer.StartAsync($"replicaof 127.0.0.1 {old.Port}");
        await WaitForSyncAsync(promoted);
        using var application = new Backplane(
            $"{old.Address},{promoted.Address},abortConnect=false,syncTimeout=1000,configCheckSeconds=1,{options}");
        await application.StartAsync();

        await old.SignalAsync("STOP");
        await application.WaitForAsync(HealthStatus.Unhealthy);
        await promoted.AskAsync("REPLICAOF NO ONE");
        await application.WaitForMessagesAsync();
        await application.WaitForAsync(HealthStatus.Degraded);
        await old.SignalAsync("CONT");
        await old.AskAsync("CONFIG RESETSTAT");
        var probing = Eventually.TrueAsync(async () => await CountRoleQueriesAsync(old) >= 10);
        var written = await WriteUntilAsync(application.Database, "news", probing);

        Assert.Equal("0", await old.AskAsync("DBSIZE"));
        await AssertKeptAsync(application.Database, "news", written);
        await old.AskAsync($"REPLICAOF 127.0.0.1 {promoted.Port}");
        await application.WaitForAsync(HealthStatus.Healthy);
        await WaitForSyncAsync(old);

        // A switchover closes no connection, and a message that is published on a replica stays there.
        await Eventually.TrueAsync(async () => await promoted.AskAsync("FAILOVER") == "OK");
        await Eventually.TrueAsync(async () => await old.AskAsync("PUBSUB NUMSUB news") == "news\n2");
    }

    private static async Task FreezePrimaryAsync(RedisTopology topology)
    {
        await using var deployment = await RealDeployment.StartAsync(topology, new RedisSettings(), 22200);
        using var application = new Backplane(deployment.Running.ConnectionString);
        await application.StartAsync();
        await FreezePrimaryAsync(deployment.Running, application, "news");
    }

    /// <summary>Freezes the primary that has the key until it is replaced.</summary>
    private static async Task FreezePrimaryAsync(RunningDeployment deployment, Backplane application, string key)
    {
        var address = (IPEndPoint)(await Unanswered.RetryAsync(() => application.Database.IdentifyEndpointAsync(key, CommandFlags.DemandMaster)))!;
        var primary = deployment.Nodes.Single(node => node.Port == address.Port).Control!;

        await RealDeployment.ShAsync(primary.Freeze!);
        await application.WaitForAsync(HealthStatus.Degraded);
        await application.WaitForMessagesAsync();
        await WaitForSentinelsAsync(deployment, address);
        await RealDeployment.ShAsync(primary.Thaw!);
        var written = await WriteUntilAsync(application.Database, key, application.WaitForAsync(HealthStatus.Healthy));

        await AssertKeptAsync(application.Database, key, written);
        await application.WaitForMessagesAsync();
    }

    // During a full synchronization, Redis may accept FAILOVER and then abort it.
    private static Task WaitForSyncAsync(PlainServer replica) => Eventually.TrueAsync(
        async () => (await replica.AskAsync("INFO replication")).Contains("master_link_status:up", StringComparison.Ordinal));

    private static async Task WaitForSentinelsAsync(RunningDeployment deployment, IPEndPoint old)
    {
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        foreach (var sentinel in deployment.Sentinels)
        {
            Task<string?> AskAsync() => nodes.SentinelPrimaryAsync(sentinel, Login.Operator, deployment.SentinelMaster!);
            await Eventually.TrueAsync(async () => await Unanswered.RetryAsync(AskAsync) != old.ToString());
        }
    }

    /// <summary>Returns the acknowledged writes. A refused write fails the test.</summary>
    private static async Task<List<string>> WriteUntilAsync(IDatabase database, string key, Task end)
    {
        var written = new List<string>();
        await Eventually.TrueAsync(async () =>
        {
            var member = Guid.NewGuid().ToString();
            try
            {
                await database.SetAddAsync(key, member);
                written.Add(member);
            }
            catch (Exception e) when (Unanswered.Is(e))
            {
                // The write was not acknowledged, so it may be missing.
            }

            return end.IsCompleted && written.Count > 0;
        });
        await end;
        return written;
    }

    private static async Task AssertKeptAsync(IDatabase database, string key, List<string> written)
    {
        var members = await Unanswered.RetryAsync(() => database.SetMembersAsync(key, CommandFlags.DemandMaster));
        Assert.Empty(written.Except(members.ToStringArray(), StringComparer.Ordinal));
    }

    private static async Task<int> CountRoleQueriesAsync(PlainServer server) =>
        (await server.AskAsync("INFO commandstats")).Split("cmdstat_role:calls=") is [_, var rest]
            ? int.Parse(rest.Split(',')[0], CultureInfo.InvariantCulture)
            : 0;
}
