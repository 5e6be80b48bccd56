using System.Net;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the checks and drills on a real Redis Cluster.</summary>
public sealed class ClusterOnRealServers(ClusterOnRealServers.Fixture fixture) : IClassFixture<ClusterOnRealServers.Fixture>
{
    [Fact, Runs(Needs.Redis)]
    public async Task Every_check_passes() => Expect.Passed(await fixture.CheckAsync(), "tls", "sentinels", "users", "exporter");

    [Fact, Runs(Needs.Redis)]
    public async Task Querying_every_cluster_node_opens_one_connection_per_node()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        await Task.WhenAll(deployment.Nodes.Select(node => nodes.TextAsync(node, Login.Operator, "CLUSTER", "NODES")));

        // Other tests' connections may still be closing.
        await Eventually.TrueAsync(async () => (await nodes.TextAsync(deployment.Nodes[0], Login.Operator, "CLIENT", "LIST")).Split(" name=redisinfra ").Length == 2);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_restart_of_all_nodes_loses_nothing_that_was_on_disk() => Expect.Restarted(await fixture.DrillAsync(DrillKind.Restart));

    [Fact, Runs(Needs.Redis)]
    public async Task A_switchover_loses_nothing() => Expect.LossFree(await fixture.DrillAsync(DrillKind.Graceful));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_frozen_primary_is_replaced_and_resumes_as_a_replica() => Expect.Thawed(await fixture.DrillAsync(DrillKind.Freeze));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_primary_that_restarts_empty_loses_nothing_that_a_replica_has() =>
        Expect.Succeeded(await fixture.DrillAsync(DrillKind.Rebirth));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_crash_is_survived_and_measured() => Expect.FailedOver(await fixture.DrillAsync(DrillKind.Crash));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_client_leaves_a_replaced_primary_that_hangs_without_waiting_for_a_timeout()
    {
        var deployment = await fixture.RunningAsync();
        using var clients = new HostedClients(("events", $"{deployment.ConnectionString},syncTimeout=30000", null));
        await clients.WaitForAsync("events", HealthStatus.Healthy);
        var database = clients["events"].GetDatabase();
        var port = ((IPEndPoint)(await database.IdentifyEndpointAsync("absent"))!).Port;

        await fixture.WhileFrozenAsync(deployment.Nodes.Single(node => node.Port == port), async () =>
        {
            await Assert.ThrowsAsync<RedisConnectionException>(() => database.KeyDeleteAsync("absent"));
            await clients.WaitForAsync("events", HealthStatus.Degraded, $":{port}");
        });
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_health_check_fails_while_any_one_shard_refuses_writes()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        using var clients = new HostedClients(("events", deployment.ConnectionString, ""));
        await clients.WaitForAsync("events", HealthStatus.Healthy);
        foreach (var shard in await Shard.FindAsync(deployment, nodes))
        {
            await nodes.TextAsync(shard.Primary, Login.Operator, "ACL", "SETUSER", "default", "resetkeys");
            try
            {
                await clients.WaitForAsync("events", HealthStatus.Unhealthy, "NOPERM");
            }
            finally
            {
                await nodes.TextAsync(shard.Primary, Login.Operator, "ACL", "SETUSER", "default", "allkeys");
            }
        }
    }

    public sealed class Fixture() : RealFixture(new ClusterTopology(), Quick, 21100);
}
