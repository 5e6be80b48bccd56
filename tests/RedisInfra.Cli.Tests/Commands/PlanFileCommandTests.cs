namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>up --plan</c> applies the approved plan and refuses any other.</summary>
[Runs(Needs.Linux)]
public sealed class PlanFileCommandTests : IDisposable
{
    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_saved_plan_can_be_applied_only_once()
    {
        Assert.Equal(0, await _rig.RunAsync("preview", "--plan", "agreed.json"));
        Assert.DoesNotContain("one", await File.ReadAllTextAsync(_rig["agreed.json"]), StringComparison.Ordinal); // the plan contains no setting values
        Assert.Equal(0, await _rig.RunAsync("up", "--plan", "agreed.json"));
        Assert.Equal("one", _rig.File);

        Assert.Equal(2, await _rig.RunAsync("up", "--plan", "agreed.json"));
        MessageAssert.Verify("create Command file ... [no-longer-needed]", _rig.Error);
    }

    [Fact]
    public async Task A_changed_value_invalidates_the_saved_plan()
    {
        await _rig.RunAsync("up");
        _rig.Write("Pulumi.local.yaml", "config: { redisinfra:content: two }\n");
        await _rig.RunAsync("preview", "--plan", "agreed.json");
        _rig.Write("Pulumi.local.yaml", "config: { redisinfra:content: three }\n");
        Assert.Equal(2, await _rig.RunAsync("up", "--plan", "agreed.json"));
        MessageAssert.Verify("[value-changed]", _rig.Error);
        Assert.Equal("one", _rig.File);
    }

    [Fact]
    public async Task Drift_invalidates_the_saved_plan()
    {
        _rig.Probe = $"test -e {_rig["file"]}";
        await _rig.RunAsync("up");
        await _rig.RunAsync("preview", "--plan", "agreed.json");
        File.Delete(_rig["file"]);
        Assert.Equal(2, await _rig.RunAsync("up", "--plan", "agreed.json"));
        MessageAssert.Verify("repair Command file ... [not-planned]", _rig.Error);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{ "schema": 2, "stack": "local", "operations": [], "salt": "", "digest": "" }""")]
    [InlineData("no plan")]
    public async Task An_invalid_plan_file_is_refused_before_anything_runs(string text)
    {
        _rig.Write("agreed.json", text);
        Assert.Equal(2, await _rig.RunAsync("up", "--plan", "agreed.json"));
        Assert.Contains("--plan ", _rig.Error, StringComparison.Ordinal);
        Assert.Null(_rig.File);
    }

    [Fact]
    public async Task A_plan_for_another_stack_is_refused()
    {
        await _rig.RunAsync("preview", "--plan", "agreed.json");
        _rig.Write("Pulumi.other.yaml", "config: { redisinfra:content: one }\n");
        Assert.Equal(2, await _rig.RunAsync("up", "--stack", "other", "--plan", "agreed.json"));
        MessageAssert.Verify("local ... other ... [plan-of-other-stack]", _rig.Error);
    }
}
