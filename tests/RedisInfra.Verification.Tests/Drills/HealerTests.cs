using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the repair of nodes that an interrupted drill left disturbed.</summary>
[Runs(Needs.Linux)]
public sealed class HealerTests : IDisposable
{
    private readonly string _commandLog = Path.GetTempFileName();

    [Fact]
    public async Task A_running_node_is_resumed_but_not_restarted()
    {
        var healing = await HealAsync(Deployments.Healthy(), "d-0");
        Assert.Equal(new(Succeeded: true, "d-0 runs"), healing);
        Assert.Equal(["thaw d-0"], await ReadCommandLogAsync());
    }

    [Fact]
    public async Task A_loading_node_is_not_restarted()
    {
        Assert.True((await HealAsync(Deployments.Healthy().Refuse("d-0 PING", "LOADING Redis is loading the dataset in memory"), "d-0")).Succeeded);
        Assert.Equal(["thaw d-0"], await ReadCommandLogAsync());
    }

    [Fact]
    public async Task An_unreachable_node_is_restarted()
    {
        var healing = await HealAsync(Deployments.Healthy().Lose("d-1"), "d-0", "d-1");
        Assert.True(healing.Succeeded, healing.Detail);
        MessageAssert.Verify("d-0 ... d-1", healing.Detail);
        Assert.Equal(["restart d-1", "thaw d-0", "thaw d-1"], (await ReadCommandLogAsync()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_failed_resume_is_ignored_and_a_failed_restart_is_reported()
    {
        var nodes = Deployments.Healthy().Lose("d-0");
        var healing = await HealAsync(nodes, node => new() { Crash = "true", Freeze = "true", Thaw = "exit 1", Restart = "echo no disk >&2; exit 2" }, "d-0");
        Assert.False(healing.Succeeded);
        MessageAssert.Verify("d-0 ... 2 ... no disk ... [restart-failed]", healing.Detail);
    }

    [Fact]
    public async Task A_node_that_may_be_isolated_is_reconnected()
    {
        NodeControl Control(string node) => new()
        {
            Crash = "true",
            Freeze = "true",
            Thaw = $"echo thaw {node} >>{_commandLog}",
            Restart = "exit 1",
            Partition = new() { Means = "", Cut = "exit 1", Join = $"echo join {node} >>{_commandLog}", Aside = "exit 1" },
        };
        Assert.True((await HealAsync(Deployments.Healthy(), Control, "d-0")).Succeeded);
        Assert.Equal(["thaw d-0", "join d-0"], await ReadCommandLogAsync());
    }

    [Fact]
    public async Task Nodes_that_no_longer_exist_need_no_repair()
    {
        Assert.True((await HealAsync(Deployments.Healthy(), "d-9")).Succeeded);
        Assert.Empty(await ReadCommandLogAsync());
    }

    public void Dispose() => File.Delete(_commandLog);

    private Task<string[]> ReadCommandLogAsync() => File.ReadAllLinesAsync(_commandLog);

    private Task<Healing> HealAsync(FakeNodes nodes, params string[] names) => HealAsync(
        nodes,
        node => new() { Crash = "true", Freeze = "true", Thaw = $"echo thaw {node} >>{_commandLog}", Restart = $"echo restart {node} >>{_commandLog}" },
        names);

    private static Task<Healing> HealAsync(FakeNodes nodes, Func<string, NodeControl> control, params string[] names) =>
        new Healer(Deployments.Sentinel, nodes, new ShellCommands(TimeProvider.System), TimeSpan.FromSeconds(30), new JumpingTime(), CancellationToken.None).HealAsync(
            from node in Deployments.Sentinel.Nodes where names.Contains(node.Name) select node with { Control = control(node.Name) });
}
