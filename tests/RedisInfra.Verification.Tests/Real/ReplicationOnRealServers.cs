using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the checks and drills on a real primary with replicas and no automatic failover.</summary>
public sealed class ReplicationOnRealServers(ReplicationOnRealServers.Fixture fixture) : IClassFixture<ReplicationOnRealServers.Fixture>
{
    [Fact, Runs(Needs.Redis)]
    public async Task Every_check_passes() => Expect.Passed(await fixture.CheckAsync(), "tls", "sentinels", "cluster", "users", "exporter");

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_restart_of_all_nodes_loses_nothing_that_was_on_disk() => Expect.Restarted(await fixture.DrillAsync(DrillKind.Restart));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_switchover_loses_nothing_and_ends_with_a_failback_to_the_planned_primary()
    {
        Expect.LossFree(await fixture.DrillAsync(DrillKind.Graceful));
        await AssertPlannedPrimaryIsPrimaryAsync();
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_crash_promotes_a_replica_and_ends_with_a_failback_to_the_planned_primary()
    {
        Expect.FailedOver(await fixture.DrillAsync(DrillKind.Crash));
        await AssertPlannedPrimaryIsPrimaryAsync();
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Without_a_failover_command_a_crash_restarts_the_primary()
    {
        var deployment = await fixture.RunningAsync();
        var nodes = deployment.Nodes.Select(node => node with { Control = node.Control! with { Failover = null } });
        var verifier = new Verifier(TimeProvider.System);
        var result = await verifier.DrillAsync(deployment with { Nodes = [.. nodes] }, DrillKind.Crash, CancellationToken.None);
        Assert.True(result.Status == VerificationStatus.Passed, result.Detail);
        await AssertPlannedPrimaryIsPrimaryAsync();
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_failback_leaves_the_primary_alone_if_the_planned_node_became_a_second_primary(bool hasSwitchoverCommand)
    {
        var deployment = await fixture.RunningAsync();
        var (planned, promoted) = (deployment.Nodes[0], deployment.Nodes[1]);
        await SwitchOverToAsync(promoted);
        if (!hasSwitchoverCommand)
            deployment = deployment with { Nodes = [.. deployment.Nodes.Select(node => node with { Control = node.Control! with { Switchover = null } })] };
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var shard = Assert.Single(await Shard.FindAsync(deployment, nodes));
        var context = new VerificationContext(deployment, nodes) { ConnectAsync = () => throw new NotSupportedException() };

        await nodes.TextAsync(planned, Login.Operator, "REPLICAOF", "NO", "ONE");
        await Assert.ThrowsAsync<DrillStepException>(() => new Failback(context, shard.Primary, planned).RunAsync(TimeSpan.FromSeconds(2)));
        Assert.True((await nodes.ReplicationAsync(promoted)).IsPrimary);

        await nodes.TextAsync(planned, Login.Operator, "REPLICAOF", promoted.Host, $"{promoted.Port}");
        Assert.Null(await new Verifier(TimeProvider.System).HandBackAsync(deployment));
        await Eventually.TrueAsync(async () => (await nodes.ReplicationAsync(planned)).Replicas.Length == deployment.Nodes.Length - 1);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_failback_restarts_the_current_primary_if_the_roles_have_changed_meanwhile()
    {
        var deployment = await fixture.RunningAsync();
        var (planned, current, former) = (deployment.Nodes[0], deployment.Nodes[1], deployment.Nodes[2]);
        await SwitchOverToAsync(current);
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var context = new VerificationContext(deployment, nodes) { ConnectAsync = () => throw new NotSupportedException() };
        var withoutSwitchover = planned with { Control = planned.Control! with { Switchover = null } };

        await new Failback(context, former, withoutSwitchover).RunAsync(TimeSpan.FromMinutes(1));

        await AssertPlannedPrimaryIsPrimaryAsync();
        await Eventually.TrueAsync(async () => (await nodes.ReplicationAsync(planned)).Replicas.Length == 2);
    }

    private static Task SwitchOverToAsync(RunningNode node) => Eventually.TrueAsync(async () =>
    {
        var commands = new ShellCommands(TimeProvider.System);
        return await commands.RunAsync(node.Control!.Switchover!, TimeSpan.FromMinutes(3), default) is null;
    });

    private async Task AssertPlannedPrimaryIsPrimaryAsync()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        Assert.Equal(NodeRole.Primary, Assert.Single(await Shard.FindAsync(deployment, nodes)).Primary.Role);
    }

    public sealed class Fixture() : RealFixture(new ReplicationTopology(), Quick, 21200);
}
