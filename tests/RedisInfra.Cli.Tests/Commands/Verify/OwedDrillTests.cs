using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The embedded engine runs the drills of a change until they have passed.</summary>
[Runs(Needs.Linux)]
public sealed class OwedDrillTests : IDisposable
{
    private readonly CommandRig _rig = new() { DrillsOfStack = [DrillKind.Graceful] };

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_failed_drill_fails_every_retry_and_skipping_it_once_does_not_clear_it()
    {
        _rig.Drill = _ => VerificationStatus.Failed;
        Assert.Equal(1, await _rig.RunAsync("up"));
        Assert.Equal(1, await _rig.RunAsync("up"));
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));

        _rig.Drill = _ => VerificationStatus.Passed;
        await AssertOnlyTheNextUpdateDrillsAsync();
    }

    [Fact]
    public async Task Skipped_drills_run_in_the_next_update()
    {
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        await AssertOnlyTheNextUpdateDrillsAsync();
    }

    [Fact]
    public async Task A_drill_that_is_added_to_the_stack_file_runs_without_another_change()
    {
        _rig.DrillsOfStack = [];
        Assert.Equal(0, await _rig.RunAsync("up"));

        _rig.DrillsOfStack = [DrillKind.Graceful];
        await AssertOnlyTheNextUpdateDrillsAsync();
    }

    private async Task AssertOnlyTheNextUpdateDrillsAsync()
    {
        _rig.DrillsRun.Clear();
        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Single(_rig.DrillsRun);
        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Single(_rig.DrillsRun);
    }
}
