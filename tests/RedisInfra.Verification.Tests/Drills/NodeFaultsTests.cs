using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests how faults are journaled and undone.</summary>
[Runs(Needs.Linux)] // its doubles are shell commands
public sealed class NodeFaultsTests : IDisposable
{
    private readonly string _commandLog = Path.GetTempFileName();

    [Fact]
    public async Task An_isolated_node_is_journaled_first_and_reconnected_by_the_undo()
    {
        var faults = Faults(join: $"echo joined >>{_commandLog}", out var node);
        await faults.IsolateAsync(node);
        MessageAssert.Verify("d-0", await faults.UndoAsync());
        Assert.Equal(["begin d: d-0", "cut", "joined", "end d"], await File.ReadAllLinesAsync(_commandLog));
        Assert.Equal("", await faults.UndoAsync());
    }

    [Fact]
    public async Task A_node_that_cannot_be_reconnected_stays_in_the_journal()
    {
        var faults = Faults(join: "echo no network >&2; exit 1", out var node);
        await faults.IsolateAsync(node);
        var failure = await Assert.ThrowsAsync<DrillStepException>(() => faults.ReconnectAsync(node));
        MessageAssert.Verify("d-0 ... no network ... [fault-command-failed]", failure.Message);
        MessageAssert.Verify("d-0 ... no network ... [undo-failed]", await faults.UndoAsync());
        Assert.Equal(["begin d: d-0", "cut"], await File.ReadAllLinesAsync(_commandLog));
    }

    public void Dispose() => File.Delete(_commandLog);

    private NodeFaults Faults(string join, out RunningNode node)
    {
        var control = new NodeControl
        {
            Crash = "exit 1",
            Freeze = "exit 1",
            Thaw = "exit 1",
            Restart = "exit 1",
            Partition = new() { Means = "", Cut = $"echo cut >>{_commandLog}", Join = join, Aside = "exit 1" },
        };
        node = Deployments.Sentinel.Nodes[0] with { Control = control };
        var context = Deployments.Context(Deployments.Sentinel, Deployments.Healthy()) with { Journal = new FakeJournal(_commandLog) };
        return new NodeFaults(context, TimeSpan.FromSeconds(30), CancellationToken.None);
    }
}
