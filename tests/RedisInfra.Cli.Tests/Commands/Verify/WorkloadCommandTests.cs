using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Application workloads run on demand and after a change.</summary>
[Runs(Needs.Linux)]
public sealed class WorkloadCommandTests : IDisposable
{
    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact, Runs(Tier.Ci)]
    public async Task Verify_runs_the_named_workloads_with_the_stack_files_targets()
    {
        _rig.Write("Pulumi.local.yaml", Stack("{ workloads: { lock: { excess: 3 }, queue: {} } }"));
        await _rig.RunAsync("up");
        _rig.WorkloadRuns.Clear();

        Assert.Equal(ExitCodes.Done, await _rig.RunAsync("verify", "--workload", "lock", "--workload", "session", "--for", "1ms"));
        var (deployment, workloads, disturbed) = Assert.Single(_rig.WorkloadRuns);
        Assert.Equal(("cache", false, 3), (deployment, disturbed, workloads[WorkloadKind.Lock].Excess));
        Assert.Equal([WorkloadKind.Session, WorkloadKind.Lock], workloads.Keys);
        Assert.Contains("cache: lock: passed", _rig.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Workloads_run_during_drills()
    {
        await _rig.RunAsync("up");
        Assert.Equal(ExitCodes.Done, await _rig.RunAsync("verify", "--workload", "lock", "--for", "1ms", "--drill", "crash"));
        Assert.True(Assert.Single(_rig.WorkloadRuns).Disturbed);
    }

    [Fact, Runs(Tier.Ci)]
    public async Task Workloads_run_after_a_change_until_they_pass()
    {
        _rig.Write("Pulumi.local.yaml", Stack("{ workloads: { lock: {}, queue: { deployments: [] } } }"));
        _rig.WorkloadStatus = VerificationStatus.Failed;

        Assert.Equal(ExitCodes.Failed, await _rig.RunAsync("up"));
        Assert.Contains("failed: cache: queue: as the rig says", _rig.Out, StringComparison.Ordinal);
        _rig.WorkloadStatus = VerificationStatus.Passed;
        await _rig.RunAsync("up");
        Assert.Equal(2, _rig.WorkloadRuns.Count);
        await _rig.RunAsync("up");
        Assert.Equal(2, _rig.WorkloadRuns.Count);
    }

    [Fact]
    public async Task No_workload_runs_unless_configured()
    {
        await _rig.RunAsync("up");
        await _rig.RunAsync("verify", "--drill", "graceful");
        Assert.Empty(_rig.WorkloadRuns);
    }

    [Fact]
    public async Task An_unknown_workload_or_invalid_duration_is_refused()
    {
        Assert.Equal(ExitCodes.Usage, await _rig.RunAsync("verify", "--workload", "lok"));
        Assert.Equal(ExitCodes.Usage, await _rig.RunAsync("verify", "--workload", "lock", "--for", "soon"));
        MessageAssert.Verify("--for soon: ... 5s", _rig.Error);
    }

    private static string Stack(string verification) => $"config: {{ redisinfra:content: one, redisinfra:verification: {verification} }}\n";
}
