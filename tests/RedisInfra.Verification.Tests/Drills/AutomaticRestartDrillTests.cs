using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests drills on a platform that restarts a killed node by itself, possibly before the failure is detected.</summary>
public sealed class AutomaticRestartDrillTests
{
    private readonly JumpingTime _time = new();

    [Fact]
    public async Task A_primary_that_restarts_before_a_promotion_is_reported_and_awaited()
    {
        var nodes = Deployments.Healthy();
        var commands = WhenPrimaryCrashes(() => nodes.Answer("d-0 INFO server", "run_id:second\r\n"));
        var result = await RunAsync(Deployments.Sentinel, nodes, commands, DrillKind.Crash);
        Assert.True(result.Status == VerificationStatus.Passed, result.Detail);
        MessageAssert.Contains("d-0 ... [no-failover]", result.Detail);
        Assert.Null(result.PromoteMs);
        Assert.NotNull(result.WriteGapMs);
        Assert.Equal(["crash d-0", "await d-0"], commands.Received);
    }

    [Fact]
    public async Task A_promotion_before_the_primary_restarts_is_measured()
    {
        var nodes = Deployments.Healthy();
        var commands = WhenPrimaryCrashes(() => nodes.Answer("d-1 INFO replication", Deployments.PrimaryInfo));
        var result = await RunAsync(Deployments.Sentinel, nodes, commands, DrillKind.Crash);
        Assert.NotNull(result.PromoteMs);
        Assert.Equal(["crash d-0", "await d-0"], commands.Received);
    }

    [Fact]
    public async Task A_crash_that_leaves_the_process_as_it_was_fails()
    {
        var result = await RunAsync(Deployments.Sentinel, Deployments.Healthy(), new FakeCommands(_ => { }), DrillKind.Crash);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("d-0 ... [no-promotion]", result.Detail);
    }

    [Fact]
    public async Task No_replica_is_promoted_manually_if_the_platform_restarts_the_primary()
    {
        var nodes = Deployments.Healthy(); // these have no reply for REPLICAOF, so a manual promotion would throw
        var commands = WhenPrimaryCrashes(() => nodes.Answer("d-0 INFO server", "run_id:second\r\n"));
        var result = await RunAsync(Deployments.Replication, nodes, commands, DrillKind.Crash);
        MessageAssert.Contains("d-0 ... [no-failover]", result.Detail);
    }

    [Fact]
    public async Task The_restart_drill_waits_for_nodes_that_the_platform_restarts()
    {
        var commands = new FakeCommands(_ => { });
        var result = await RunAsync(Deployments.Replication, Deployments.Healthy(), commands, DrillKind.Restart);
        Assert.True(result.Status == VerificationStatus.Passed, result.Detail);
        Assert.Equal(["crash d-0", "crash d-1", "await d-0", "await d-1"], commands.Received);
    }

    [Theory]
    [InlineData(DrillKind.Freeze)]
    [InlineData(DrillKind.Partition)]
    [InlineData(DrillKind.Rebirth)]
    public async Task A_drill_that_the_platform_does_not_support_gives_the_reason(DrillKind kind)
    {
        var commands = new FakeCommands(_ => { });
        var result = await RunAsync(Deployments.Sentinel, Deployments.Healthy(), commands, kind);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[unsupported-on-platform]", result.Detail);
        Assert.Empty(commands.Received);
    }

    private static FakeCommands WhenPrimaryCrashes(Action effect) => new(command =>
    {
        if (command == "crash d-0")
            effect();
    });

    private Task<DrillResult> RunAsync(RunningDeployment deployment, FakeNodes nodes, FakeCommands commands, DrillKind kind)
    {
        var context = Deployments.Context(deployment.WithAutomaticRestarts(), nodes) with { Commands = commands, Time = _time };
        return SimulatedDrill.RunAsync(context, kind, _time);
    }
}
