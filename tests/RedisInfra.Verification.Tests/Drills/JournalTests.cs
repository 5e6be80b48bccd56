using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the journal that allows a repair if the drill's process is killed.</summary>
[Runs(Needs.Linux)] // its doubles are shell commands
public sealed class JournalTests : IDisposable
{
    private readonly string _commandLog = Path.GetTempFileName();
    private readonly JumpingTime _time = new();

    [Fact]
    public async Task A_node_is_journaled_before_the_fault_and_cleared_when_it_runs_again()
    {
        // No replica is promoted, so the drill's cleanup restarts the node.
        await RunAsync(DrillKind.Crash, "true");
        Assert.Equal(["begin d: d-0", "crash", "restart", "end d"], await ReadCommandLogAsync());
    }

    [Fact]
    public async Task The_restart_drill_journals_all_nodes()
    {
        await RunAsync(DrillKind.Restart, "true");
        var entries = await ReadCommandLogAsync();
        Assert.Equal("begin d: d-0, d-1, s-0, s-1, s-2", entries[0]);
        Assert.Equal("end d", entries[^1]);
    }

    [Fact]
    public async Task A_node_that_cannot_be_restarted_stays_in_the_journal()
    {
        await RunAsync(DrillKind.Crash, "exit 1");
        Assert.Equal(["begin d: d-0", "crash", "restart"], await ReadCommandLogAsync());
    }

    [Fact]
    public async Task No_fault_is_injected_if_the_journal_cannot_be_written()
    {
        await Assert.ThrowsAsync<IOException>(() => RunAsync(DrillKind.Crash, "true", new FakeJournal(_commandLog) { IsFull = true }));
        Assert.Empty(await ReadCommandLogAsync());
    }

    public void Dispose() => File.Delete(_commandLog);

    private Task<string[]> ReadCommandLogAsync() => File.ReadAllLinesAsync(_commandLog);

    private Task<DrillResult> RunAsync(DrillKind kind, string restartCommand, FakeJournal? journal = null)
    {
        var deployment = Deployments.Sentinel.Controlled($"echo crash >>{_commandLog}", $"echo restart >>{_commandLog}; {restartCommand}");
        var context = Deployments.Context(deployment, Deployments.Healthy()) with { Journal = journal ?? new FakeJournal(_commandLog) };
        return SimulatedDrill.RunAsync(context, kind, _time);
    }
}
