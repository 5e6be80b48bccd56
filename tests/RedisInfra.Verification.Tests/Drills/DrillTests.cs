using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests drills that fail or do not apply. Successful drills are tested on real servers.</summary>
[Runs(Needs.Linux)] // its doubles are shell commands
public sealed class DrillTests : IDisposable
{
    private readonly string _commandLog = Path.GetTempFileName();
    private readonly JumpingTime _time = new();

    [Fact]
    public async Task Without_a_replica_there_is_nothing_to_drill()
    {
        var result = await RunAsync(Deployments.Standalone, Deployments.Healthy().Answer("d-0 INFO replication", RecordedReplies.Info("lone-primary")), DrillKind.Crash);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[no-replica]", result.Detail);
        Assert.Null(result.WriteGapMs);
    }

    [Fact]
    public async Task Where_no_node_can_be_disturbed_there_is_nothing_to_drill()
    {
        var result = await RunAsync(Deployments.Sentinel, Deployments.Healthy(), DrillKind.Graceful);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[no-node-control]", result.Detail);
    }

    [Fact]
    public async Task A_node_with_only_a_switchover_command_runs_the_graceful_drill_but_not_the_crash_drill()
    {
        var deployment = Deployments.Sentinel with
        {
            Nodes = [.. Deployments.Sentinel.Nodes.Select(n => n with { HandOver = $"echo {n.Name} >>{_commandLog}; exit 4" })],
        };
        var result = await RunAsync(deployment, Deployments.Healthy(), DrillKind.Graceful);
        MessageAssert.Contains("d-0 ... 4 ... [switchover-failed]", result.Detail);
        Assert.Equal(["d-0"], await ReadCommandLogAsync());
        Assert.Equal(VerificationStatus.NotApplicable, (await RunAsync(deployment, Deployments.Healthy(), DrillKind.Crash)).Status);
    }

    [Fact]
    public async Task The_freeze_drill_does_not_apply_without_automatic_failover()
    {
        var result = await RunAsync(Deployments.Replication.Controlled("true", "true"), Deployments.Healthy(), DrillKind.Freeze);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("crash ... [manual-failover]", result.Detail);
    }

    [Fact]
    public async Task The_rebirth_drill_does_not_apply_if_the_platform_cannot_delete_data()
    {
        var result = await RunAsync(Disturbable("true"), Deployments.Healthy(), DrillKind.Rebirth);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[unsupported-on-platform]", result.Detail);
    }

    [Fact]
    public async Task The_partition_drill_needs_node_isolation_and_automatic_failover()
    {
        var result = await RunAsync(Disturbable("true"), Deployments.Healthy(), DrillKind.Partition);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[unsupported-on-platform]", result.Detail);
        result = await RunAsync(Deployments.Replication.Controlled("true", "true"), Deployments.Healthy(), DrillKind.Partition);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[manual-failover]", result.Detail);
    }

    [Fact]
    public async Task No_node_is_isolated_if_the_client_on_its_side_cannot_write()
    {
        var partition = new NodePartition { Means = "", Cut = $"echo cut >>{_commandLog}", Join = $"echo joined >>{_commandLog}", Aside = "exit 1" };
        var result = await RunAsync(Partitionable(partition), Deployments.Healthy(), DrillKind.Partition);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Verify("d-0 ... [write-failed]", result.Detail);
        Assert.Empty(await ReadCommandLogAsync());
    }

    [Fact]
    public async Task The_partition_drill_does_not_apply_without_permission_to_isolate_a_node()
    {
        var partition = new NodePartition { Means = "", May = "echo Permission denied >&2; exit 4", Cut = "exit 1", Join = "exit 1", Aside = "exit 1" };
        var result = await RunAsync(Partitionable(partition), Deployments.Healthy(), DrillKind.Partition);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("Permission denied ... [not-permitted]", result.Detail);
    }

    [Fact]
    public async Task A_frozen_node_is_resumed_even_if_the_drill_fails()
    {
        var control = new NodeControl
        {
            Crash = "true",
            Freeze = $"echo frozen >>{_commandLog}",
            Thaw = $"echo thawed >>{_commandLog}",
            Restart = $"echo restarted >>{_commandLog}",
        };
        var deployment = Deployments.Sentinel with { Nodes = [.. Deployments.Sentinel.Nodes.Select(n => n with { Control = control })] };
        var result = await RunAsync(deployment, Deployments.Healthy(), DrillKind.Freeze);
        MessageAssert.Contains("d-0 ... [no-promotion]", result.Detail);
        Assert.Equal(["frozen", "thawed"], await ReadCommandLogAsync());
    }

    [Fact]
    public async Task A_drill_does_not_start_on_an_unhealthy_deployment()
    {
        var result = await RunAsync(Disturbable("true"), Deployments.Healthy().Lose("d-1"), DrillKind.Crash);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Verify("ping: d-1 ... [deployment-unhealthy]", result.Detail);
        Assert.Empty(await ReadCommandLogAsync());
        Assert.Null(result.Acknowledged);
    }

    [Fact]
    public async Task A_failed_crash_command_is_reported_and_the_node_is_still_restarted()
    {
        var result = await RunAsync(Disturbable("echo no such process >&2; exit 3"), Deployments.Healthy(), DrillKind.Crash);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("crash ... d-0 ... 3 ... no such process ... [fault-command-failed]", result.Detail);
        Assert.Single(await ReadCommandLogAsync());
    }

    [Fact]
    public async Task Without_a_promotion_the_crashed_node_is_restarted_and_the_write_gap_is_reported()
    {
        var client = new FakeClient();
        var result = await RunAsync(Disturbable("true"), Deployments.Healthy(), DrillKind.Crash, client);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("d-0 ... [no-promotion]", result.Detail);
        Assert.Single(await ReadCommandLogAsync());
        Assert.Null(result.PromoteMs);
        Assert.NotNull(result.WriteGapMs);
        Assert.True(result.Acknowledged > 0);
        Assert.Empty(client.Keys);
    }

    [Fact]
    public async Task A_failure_to_restart_the_crashed_node_is_reported()
    {
        var result = await RunAsync(Deployments.Sentinel.Controlled("exit 1", "exit 2"), Deployments.Healthy(), DrillKind.Crash);
        MessageAssert.Contains("d-0 ... 2 ... [undo-failed]", result.Detail);
    }

    [Fact]
    public async Task Lost_writes_beyond_the_budget_fail_a_drill()
    {
        var client = new FakeClient { Loses = key => key.EndsWith(":0", StringComparison.Ordinal) };
        var result = await RunAsync(Disturbable("true"), Deployments.Healthy(), DrillKind.Graceful, client);
        Assert.Equal(2, result.AcknowledgedLost);
        MessageAssert.Contains("2 ... 0 ... [writes-lost]", result.Detail);
    }

    [Theory]
    [InlineData(0, null)]
    [InlineData(1, "[unplanned-failover]")]
    [InlineData(null, "[no-answer]")]
    public async Task The_graceful_drill_says_whether_the_sentinels_held_an_election(int? elections, string? code)
    {
        var deployment = Deployments.Sentinel with { Nodes = [.. Deployments.Sentinel.Nodes.Select(n => n with { HandOver = "exit 4" })] };
        var asked = 0;
        string[] Vote() => Interlocked.Increment(ref asked) <= deployment.Sentinels.Count() ? ["0", "*", "0"] : ["0", "*", $"{elections}"];
        var nodes = Deployments.Healthy().Answer(Deployments.LastVoteQuery, (Func<string[]>)Vote);

        var result = await RunAsync(deployment, nodes, DrillKind.Graceful);
        string[] codes = ["[unplanned-failover]", "[no-answer]"];
        Assert.Equal(code, codes.SingleOrDefault(each => result.Detail.Contains(each, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task The_total_loss_includes_the_writes_of_raw_connections()
    {
        var nodes = Deployments.Healthy();
        nodes.RawReply = ":0"; // the fake nodes store nothing, so each of these writes is lost
        var result = await RunAsync(Disturbable("true"), nodes, DrillKind.Restart);
        Assert.Equal(0, result.AcknowledgedLost);
        Assert.True(result.DirectLost > 0, result.ToString());
        Assert.Equal((result.DirectLost, result.Acknowledged + result.DirectLost), (result.TotalLost, result.TotalAcknowledged));
    }

    [Fact]
    public async Task Without_persistence_there_is_nothing_to_restart()
    {
        var withoutPersistence = Disturbable("true");
        withoutPersistence = withoutPersistence with
        {
            Nodes = [.. withoutPersistence.Nodes.Select(n => n with { Configuration = n.Configuration.SetItem("appendonly", "no") })],
        };
        var nodes = Deployments.Healthy().Answer("* CONFIG GET appendonly", new[] { "appendonly", "no" })
            .Answer("* CONFIG GET appendonly maxmemory save", new[] { "appendonly", "no", "maxmemory", "1024", "save", "" });
        var result = await RunAsync(withoutPersistence, nodes, DrillKind.Restart);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[no-persistence]", result.Detail);
        Assert.Empty(await ReadCommandLogAsync());
    }

    [Fact]
    public async Task A_restart_kills_and_starts_every_node_even_one_without_a_replica()
    {
        var standalone = Deployments.Standalone.Controlled($"echo killed >>{_commandLog}", $"echo restarted >>{_commandLog}");
        var nodes = Deployments.Healthy().Answer("d-0 INFO replication", RecordedReplies.Info("lone-primary"));
        var result = await RunAsync(standalone, nodes, DrillKind.Restart);
        Assert.True(result.Status == VerificationStatus.Passed, result.Detail);
        Assert.Equal(["killed", "restarted"], await ReadCommandLogAsync());
        Assert.Null(result.PromoteMs);
    }

    [Fact]
    public async Task Writes_from_long_before_a_restart_must_survive_it()
    {
        var client = new FakeClient { Loses = key => key.EndsWith(":0", StringComparison.Ordinal) };
        var result = await RunAsync(Disturbable("true"), Deployments.Healthy(), DrillKind.Restart, client);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("2 ... 0 ... [writes-lost]", result.Detail);
    }

    [Theory]
    [InlineData("-READONLY You can't write against a read only replica.", true)]
    [InlineData("-MOVED 1 127.0.0.1:7000", false)]
    [InlineData("$-1", false)]
    public async Task A_drill_fails_if_a_connection_to_the_old_primary_stays_open_and_read_only(string reply, bool fails)
    {
        var nodes = Deployments.Healthy();
        nodes.RawReply = reply;
        var result = await RunAsync(Disturbable("true"), nodes, DrillKind.Restart);
        Assert.Equal(fails ? VerificationStatus.Failed : VerificationStatus.Passed, result.Status);
        Assert.Equal(fails, MessageAssert.Has("d-0 ... [clients-stranded]", result.Detail));
    }

    public void Dispose() => File.Delete(_commandLog);

    private RunningDeployment Partitionable(NodePartition partition) => Deployments.Sentinel with
    {
        Nodes = [.. Disturbable("true").Nodes.Select(n => n with { Control = n.Control! with { Partition = partition } })],
    };

    private RunningDeployment Disturbable(string crash) => Deployments.Sentinel.Controlled(crash, $"echo restarted >>{_commandLog}");

    private Task<string[]> ReadCommandLogAsync() => File.ReadAllLinesAsync(_commandLog);

    private Task<DrillResult> RunAsync(RunningDeployment deployment, FakeNodes nodes, DrillKind kind, FakeClient? client = null) =>
        SimulatedDrill.RunAsync(Deployments.Context(deployment, nodes, client), kind, _time);
}
