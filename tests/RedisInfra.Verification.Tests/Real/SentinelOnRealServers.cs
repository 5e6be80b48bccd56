using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the checks and drills on a real Sentinel deployment.</summary>
public sealed class SentinelOnRealServers(SentinelOnRealServers.Fixture fixture) : IClassFixture<SentinelOnRealServers.Fixture>
{
    [Fact, Runs(Needs.Redis)]
    public async Task Every_check_passes() => Expect.Passed(await fixture.CheckAsync(), "tls", "cluster", "users", "exporter");

    [Fact, Runs(Needs.Redis)]
    public async Task A_switchover_loses_nothing_and_the_primary_gets_its_role_back()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var before = Assert.Single(await Shard.FindAsync(deployment, nodes)).Primary;

        var drill = await fixture.DrillAsync(DrillKind.Graceful);
        Expect.LossFree(drill);
        Assert.DoesNotContain(drill.Warnings ?? [], warning => warning.Contains("[no-answer]", StringComparison.Ordinal));
        Assert.True((await nodes.ReplicationAsync(before)).IsPrimary);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_frozen_primary_is_replaced_and_resumes_as_a_replica()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var elections = await ElectionWatch.BeginAsync(ContextOf(deployment, nodes), DrillKind.Graceful);

        var drill = await fixture.DrillAsync(DrillKind.Freeze);
        Expect.Thawed(drill);
        // A graceful drill would have reported this election.
        Assert.Contains((await elections!.ExplainAsync(drill)).Warnings!.Value, warning => warning.Contains("[unplanned-failover]", StringComparison.Ordinal));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_crash_is_survived_and_measured() => Expect.FailedOver(await fixture.DrillAsync(DrillKind.Crash));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_frozen_sentinel_is_reported_by_name()
    {
        var deployment = await fixture.RunningAsync();
        var sentinel = deployment.Sentinels.Last();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        await RealDeployment.ShAsync(sentinel.Control!.Freeze!);
        try
        {
            var finding = await new PingCheck().RunOnceAsync(ContextOf(deployment, nodes));
            MessageAssert.Contains($"{sentinel.Name}: {sentinel.Address} ... [unreachable]", Assert.Single(finding.Problems));
        }
        finally
        {
            await RealDeployment.ShAsync(sentinel.Control.Thaw!);
        }
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_client_connects_through_a_tunnel_that_is_slower_than_its_timeout()
    {
        var direct = await fixture.RunningAsync();
        var distant = new CountingTunnel(direct.Nodes[0].Host) { Latency = TimeSpan.FromSeconds(6) };

        using var client = await ApplicationClient.OpenAsync(direct with { Gateway = distant });

        Assert.True(client.Multiplexer.IsConnected);
    }

    private static VerificationContext ContextOf(RunningDeployment deployment, IRedisNodes nodes) =>
        new(deployment, nodes) { ConnectAsync = async () => await ApplicationClient.ConnectAsync(deployment) };

    public sealed class Fixture() : RealFixture(new SentinelTopology(), Quick, 21000);
}
