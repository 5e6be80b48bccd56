using RedisInfra.Engine.State;
using RedisInfra.Engine.Verifying;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Drill budgets, the production guard, and recovery from an interrupted drill.</summary>
[Runs(Needs.Linux)]
public sealed class DrillCommandTests : IDisposable
{
    private readonly CommandRig _rig = new();

    private string Journal => _rig[".redisinfra/local.drill"];

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Up_and_verify_use_the_current_budgets_of_the_stack_file()
    {
        WriteStack("redisinfra:verification: { budgets: { writeGap: 4s } }");
        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Equal(TimeSpan.FromSeconds(4), _rig.Request!.Settings!.Budgets.All.WriteGap);

        WriteStack("redisinfra:verification: { budgets: { crash: { writeGap: 6s } } }");
        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "crash"));
        Assert.Null(_rig.Request.Settings!.Budgets.All.WriteGap);
        Assert.Equal(TimeSpan.FromSeconds(6), _rig.Request.Settings!.Budgets.Own[DrillKind.Crash].WriteGap);

        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "crash", "-c", "redisinfra:verification.budgets.writeGap=1s"));
        Assert.Equal(TimeSpan.FromSeconds(1), _rig.Request.Settings!.Budgets.All.WriteGap);
    }

    [Fact]
    public async Task A_drill_that_did_not_run_fails_verify_until_the_user_leaves_it_out()
    {
        await _rig.RunAsync("up", "--skip-drills");
        (_rig.Drill, _rig.DrillDetail) = (_ => VerificationStatus.NotApplicable, "iptables refuses [not-permitted]");

        Assert.Equal(1, await _rig.RunAsync("verify", "--drill", "partition", "--leave-out", "no-replica", "--json", "-"));
        MessageAssert.Contains("partition ... --leave-out not-permitted ... [verification-incomplete]", _rig.Out);
        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "partition", "--leave-out", "not-permitted"));

        _rig.DrillsRun.Clear();
        Assert.Equal(2, await _rig.RunAsync("verify", "--drill", "partition", "--leave-out", "not-permited"));
        MessageAssert.Contains("not-permitted ... [unknown-value]", _rig.Error);
        Assert.Empty(_rig.DrillsRun);
    }

    [Fact]
    public async Task A_drill_gets_the_probe_and_the_output_and_the_state_do_not()
    {
        WriteStack("redisinfra:verification: { probe: 'http://shop.example.com/?token=s3cret' }");
        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.EndsWith("s3cret", _rig.Request!.Settings!.Probe, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", _rig.Out + await File.ReadAllTextAsync(_rig[".redisinfra/local.json"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_log_and_the_table_show_the_writes_that_a_passed_drill_lost()
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.LostWrites = 762;

        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "partition"));
        MessageAssert.Contains("partition: passed, 762 of 3000", _rig.Out);
        Assert.Matches(@"partition +passed .* 762\b", _rig.Out);
    }

    [Fact]
    public async Task Invalid_budgets_block_drills_but_not_checks()
    {
        await _rig.RunAsync("up", "--skip-drills");
        WriteStack("redisinfra:verification: { budgets: { writeGap: 0s, crush: {} } }");

        Assert.Equal(2, await _rig.RunAsync("verify", "--drill", "crash"));
        Assert.Contains("redisinfra:verification.budgets.writeGap: 0s: ", _rig.Error, StringComparison.Ordinal);
        Assert.Contains("redisinfra:verification.budgets.crush: ", _rig.Error, StringComparison.Ordinal);
        Assert.Empty(_rig.DrillsRun);
        Assert.Equal(0, await _rig.RunAsync("verify"));
    }

    [Fact]
    public async Task With_targets_the_stack_files_budgets_and_environment_are_ignored()
    {
        WriteStack("redisinfra:environment: production\n  redisinfra:verification: { budgets: { writeGap: 4s } }");
        _rig.Write("targets.json", """{ "cache": "as the rig says" }""");

        Assert.Equal(0, await _rig.RunAsync("verify", "--targets", "targets.json", "--drill", "crash"));
        Assert.Null(_rig.Request!.Settings); // the budgets in the targets apply
    }

    [Fact]
    public async Task Targets_that_do_not_name_their_environment_are_production_by_the_name_of_the_stack()
    {
        _rig.Write("targets.json", """{ "cache": "as the rig says" }""");

        Assert.Equal(2, await _rig.RunAsync("verify", "--targets", "targets.json", "--stack", "prod", "--drill", "crash"));
        MessageAssert.Contains("--disturb-production ... [production-rule]", _rig.Error);
        Assert.Empty(_rig.DrillsRun);
        Assert.Equal(0, await _rig.RunAsync("verify", "--targets", "targets.json", "--stack", "prod", "--drill", "crash", "--disturb-production"));
        Assert.True(_rig.Request!.IsProduction); // so the drill holds no fault
    }

    [Fact]
    public async Task Disruptive_drills_in_production_need_an_explicit_flag()
    {
        WriteStack("redisinfra:environment: production");
        _rig.DrillsOfStack = [];
        await _rig.RunAsync("up");

        Assert.Equal(2, await _rig.RunAsync("verify", "--drill", "crash", "--drill", "graceful", "--drill", "restart"));
        MessageAssert.Verify("error: --drill crash, restart: ... --drill graceful ... --disturb-production ... [production-rule]", _rig.Error);
        Assert.Empty(_rig.DrillsRun);

        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "graceful"));
        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "crash", "--disturb-production"));
        Assert.Equal([DrillKind.Graceful, DrillKind.Crash], _rig.DrillsRun);
        Assert.Equal(0, await _rig.RunAsync("verify", "--disturb-production"));
    }

    [Fact]
    public async Task A_stack_is_production_by_its_name_unless_its_file_says_otherwise()
    {
        _rig.DrillsOfStack = [];
        _rig.Write("Pulumi.production.yaml", "config: { redisinfra:content: one }\n");
        await _rig.RunAsync("up", "--stack", "production");
        Assert.Equal(2, await _rig.RunAsync("verify", "--stack", "production", "--drill", "crash"));
        MessageAssert.Contains("--disturb-production ... [production-rule]", _rig.Error);

        Assert.Equal(0, await _rig.RunAsync("verify", "--stack", "production", "--drill", "crash", "-c", "redisinfra:environment=staging"));
    }

    [Fact]
    public async Task Without_a_deployment_record_a_drill_journals_its_nodes_in_a_file()
    {
        var seen = "";
        await _rig.RunAsync("up", "--skip-drills");
        _rig.DuringDrill = () => seen = File.ReadAllText(Journal);

        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "crash"));
        Assert.Equal("""{"cache":["cache-node-0"]}""", seen);
        Assert.False(File.Exists(Journal));
    }

    [Theory]
    [InlineData("verify")]
    [InlineData("up")]
    public async Task An_interrupted_drill_is_repaired_first_and_reported(string command)
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Write(".redisinfra/local.drill", """{"cache":["cache-node-0"],"gone":["gone-node-0"]}""");

        Assert.Equal(0, await _rig.RunAsync(command));
        Assert.Equal(["cache: cache-node-0"], _rig.Repairs);
        MessageAssert.Verify("cache ... as the rig says ... [drill-healed]", _rig.Out);
        Assert.False(File.Exists(Journal));

        await _rig.RunAsync(command);
        Assert.Single(_rig.Repairs);
    }

    [Fact]
    public async Task A_failed_drill_repair_is_retried_by_the_next_run()
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Write(".redisinfra/local.drill", """{"cache":["cache-node-0"]}""");
        _rig.RepairSucceeds = false;
        await _rig.RunAsync("verify");
        _rig.RepairSucceeds = true;
        await _rig.RunAsync("verify");
        Assert.Equal(2, _rig.Repairs.Count);
        Assert.False(File.Exists(Journal));
    }

    [Fact]
    public async Task A_damaged_drill_journal_only_causes_a_warning()
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Write(".redisinfra/local.drill", "{");

        Assert.Equal(0, await _rig.RunAsync("verify", "--json", "-"));
        MessageAssert.Contains($"warning: {Journal}:", _rig.Error);
        Assert.Empty(_rig.Repairs);
        Assert.Equal(0, await _rig.RunAsync("verify"));
        Assert.Equal("", _rig.Error);
    }

    [Fact]
    public async Task The_switchover_write_gap_is_saved_for_the_next_preview()
    {
        await _rig.RunAsync("up", "--skip-drills");
        var paths = StatePaths.Of(_rig[".redisinfra"], "local");
        await _rig.RunAsync("verify", "--drill", "crash");
        Assert.Empty(SwitchoverCosts.Read(paths));

        await _rig.RunAsync("verify", "--drill", "graceful");
        Assert.Equal(200, SwitchoverCosts.Read(paths)["cache"]);
        _rig.Write(".redisinfra/local.handovers", "{");
        Assert.Empty(SwitchoverCosts.Read(paths));
    }

    [Fact]
    public async Task Destroy_removes_the_drill_journal_and_switchover_timings()
    {
        await _rig.RunAsync("up", "--skip-drills");
        await _rig.RunAsync("verify", "--drill", "graceful");
        Assert.True(File.Exists(_rig[".redisinfra/local.handovers"]));
        _rig.Write(".redisinfra/local.drill", """{"cache":["cache-node-0"]}""");
        _rig.Write(".redisinfra/local.drill.damaged", "{");

        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes"));
        Assert.Empty(_rig.Repairs);
        Assert.False(Directory.Exists(_rig[".redisinfra"]));
    }

    private void WriteStack(string config) => _rig.Write("Pulumi.local.yaml", $"config:\n  redisinfra:content: one\n  {config}\n");
}
