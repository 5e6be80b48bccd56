using System.Text.Json.Nodes;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The output, prompts and exit codes of up, preview, destroy, outputs and verify.</summary>
[Runs(Needs.Linux)]
public sealed class CommandTests : IDisposable
{
    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Up_prints_the_plan_progress_endpoints_and_verification()
    {
        Assert.Equal(0, await _rig.RunAsync("up"));

        Assert.Equal("one", _rig.File);
        MessageAssert.Contains("+ ... create ... Command file", _rig.Out);
        MessageAssert.Verify("2 ... create", _rig.Out);
        MessageAssert.Contains("created ... Command file", _rig.Out);
        Assert.Contains("primary 127.0.0.1:6379", _rig.Out, StringComparison.Ordinal);
        Assert.Matches(@"cache +1\D+1\D+passed", _rig.Out);
        Assert.Matches("cache +crash +passed +200 ms +0\n", _rig.Out);
        Assert.Contains("redisinfra connect --deployment cache\n", _rig.Out, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', _rig.Out);
        Assert.Equal("", _rig.Error);
    }

    [Fact]
    public async Task A_second_up_changes_nothing_and_runs_no_drill()
    {
        await _rig.RunAsync("up");
        _rig.DrillsRun.Clear();

        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Contains("Plan: 2 unchanged", _rig.Out, StringComparison.Ordinal);
        Assert.Contains("1 of 1 checks", _rig.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("Write gap", _rig.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("redisinfra connect", _rig.Out, StringComparison.Ordinal);
        Assert.Empty(_rig.DrillsRun);
    }

    [Fact]
    public async Task Up_runs_the_stacks_drills_unless_they_are_skipped()
    {
        await _rig.RunAsync("up", "--skip-drills");
        Assert.Empty(_rig.DrillsRun);

        await _rig.RunAsync("up", "-c", "content=two");
        Assert.Equal([DrillKind.Graceful, DrillKind.Crash], _rig.DrillsRun);
    }

    [Fact]
    public async Task Up_exits_1_with_the_reason_when_a_drill_fails()
    {
        _rig.Drill = kind => kind == DrillKind.Crash ? VerificationStatus.Failed : VerificationStatus.NotApplicable;

        Assert.Equal(1, await _rig.RunAsync("up"));
        Assert.Contains("failed: cache: crash: as the rig says", _rig.Out, StringComparison.Ordinal);
        MessageAssert.Verify("cache: graceful: as the rig says", _rig.Out);
    }

    [Fact]
    public async Task Up_exits_1_after_key_loss_until_the_loss_is_accepted()
    {
        _rig.Keys = new([10]);
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        _rig.Keys = new([10, 0]);
        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills", "-c", "content=two"));
        MessageAssert.Contains("failed: cache: keys: ... 0 ... 10", _rig.Out);
        Assert.Contains("/data", _rig.Out, StringComparison.Ordinal);

        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills", "-c", "content=two"));
        MessageAssert.Contains("failed: cache: keys: ... cache-node-0 ... 0 ... 10", _rig.Out);
        Assert.Equal(1, await _rig.RunAsync("verify"));
        _rig.Keys = new([10, 0]);
        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills", "--accept-loss", "-c", "content=three")); // --accept-loss covers earlier runs, not this one
        Assert.Equal(0, await _rig.RunAsync("up", "--accept-loss", "-c", "content=two"));
        Assert.Equal(0, await _rig.RunAsync("verify"));
    }

    [Fact]
    public async Task Partial_key_loss_fails_later_runs_until_it_is_accepted()
    {
        _rig.Keys = new([10]);
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        _rig.Keys = new([10, 6]);
        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills", "-c", "content=two"));
        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills", "-c", "content=two"));
        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills", "-c", "content=three"));
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills", "--accept-loss", "-c", "content=three"));
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills", "-c", "content=two"));
    }

    [Fact]
    public async Task Key_counts_after_a_failed_drill_do_not_become_the_baseline()
    {
        _rig.Keys = new([10]);
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        _rig.Drill = _ => VerificationStatus.Failed;
        _rig.Keys = new([10, 10, 0]);
        Assert.Equal(1, await _rig.RunAsync("up", "-c", "content=two"));
        Assert.Equal(1, await _rig.RunAsync("verify"));
        MessageAssert.Contains("failed: cache: keys: ... cache-node-0 ... 0 ... 10", _rig.Out);
    }

    [Fact]
    public async Task Destroyed_data_is_not_reported_as_lost()
    {
        _rig.Keys = new([10]);
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes"));
        _rig.Keys = new([0]);
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
    }

    [Fact]
    public async Task Outputs_after_a_failed_run_show_the_values_and_the_failure()
    {
        Assert.Equal(1, await _rig.RunAsync("up", "-c", "create=echo 'disk full' >&2; exit 5"));
        Assert.Equal(0, await _rig.RunAsync("outputs"));
        Assert.Contains("cache.endpoints.primary = 127.0.0.1:6379", _rig.Out, StringComparison.Ordinal);
        MessageAssert.Contains("warning: ... create Command file: ... disk full", _rig.Error);
        await _rig.RunAsync("outputs", "--json");
        Assert.Contains("disk full", (string)JsonNode.Parse(_rig.Out)!["failures"]![0]!, StringComparison.Ordinal);
        Assert.Equal(1, await _rig.RunAsync("verify"));

        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        Assert.Equal(0, await _rig.RunAsync("outputs", "--json"));
        Assert.Equal("", _rig.Error);
        Assert.Null(JsonNode.Parse(_rig.Out)!["failures"]);
    }

    [Fact]
    public async Task A_failed_up_exits_1_with_the_commands_error_output()
    {
        Assert.Equal(1, await _rig.RunAsync("up", "-c", "create=echo 'disk full' >&2; exit 5"));

        MessageAssert.Verify("error: create Command file: ... 5 ... disk full", Assert.Single(_rig.Error.TrimEnd().Split('\n')));
        MessageAssert.Contains("failed ... create ... Command file", _rig.Out);
    }

    [Theory]
    [InlineData("preview", 0)]
    [InlineData("up", 1)]
    public async Task Turning_persistence_off_needs_consent(string command, int exitCode)
    {
        Assert.Equal(0, await _rig.RunAsync("up"));
        _rig.Persistence = PersistenceMode.None;
        _rig.Write("Pulumi.local.yaml", "config: { redisinfra:content: two }\n");
        Assert.Equal(exitCode, await _rig.RunAsync(command));
        MessageAssert.Contains("cache: ... `persistence.mode` ... [confirmation-required]", _rig.Error);
    }

    [Fact]
    public async Task With_json_up_and_preview_print_only_JSON_to_stdout()
    {
        await _rig.RunAsync("preview", "--json");
        var plan = JsonNode.Parse(_rig.Out)!;
        await _rig.RunAsync("up", "--json");
        var run = JsonNode.Parse(_rig.Out)!;

        Assert.Equal((1, 2), ((int)plan["schema"]!, (int)plan["changes"]!));
        Assert.True((bool)run["succeeded"]!);
        Assert.True((bool)run["verification"]!["passed"]!);
        MessageAssert.Contains("created ... Command file", _rig.Error);
    }

    [Fact]
    public async Task The_detailed_exit_code_shows_whether_changes_are_pending()
    {
        Assert.Equal(3, await _rig.RunAsync("preview", "--detailed-exitcode"));
        await _rig.RunAsync("up");
        Assert.Equal(0, await _rig.RunAsync("preview", "--detailed-exitcode"));
        Assert.Equal(0, await _rig.RunAsync("preview", "-c", "content=two"));
    }

    [Fact]
    public async Task Preview_changes_nothing_and_leaves_nothing()
    {
        Assert.Equal(0, await _rig.RunAsync("preview"));

        MessageAssert.Verify("2 ... create", _rig.Out);
        Assert.Null(_rig.File);
        Assert.False(Directory.Exists(_rig[".redisinfra"]));
    }

    [Fact]
    public async Task A_setting_can_be_overridden_for_one_run()
    {
        await _rig.RunAsync("up", "--skip-drills", "-c", "redisinfra:content=other");
        Assert.Equal("other", _rig.File);

        await _rig.RunAsync("up", "--skip-drills");
        Assert.Equal("one", _rig.File);
    }

    [Theory]
    [InlineData("n", 1, "one")]
    [InlineData("", 1, "one")]
    [InlineData("y", 0, null)]
    public async Task Up_asks_for_confirmation_before_data_is_deleted(string answer, int code, string? file)
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Answer = answer;

        Assert.Equal(code, await _rig.RunAsync("up", "--skip-drills", "-c", "trigger=new"));
        MessageAssert.Verify("[y/N]", _rig.Out.Replace('\u001b', '\n'));
        // The old resource is deleted after the new one is created, which removes the file that they share.
        Assert.Equal(file, _rig.File);
    }

    [Fact]
    public async Task There_is_no_prompt_with_yes_or_without_data_loss()
    {
        _rig.Answer = "n";
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills", "-c", "content=two"));
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills", "-c", "trigger=new", "--yes"));
        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes"));
    }

    [Theory]
    [InlineData("--yes")]
    [InlineData("--delete-data")]
    public async Task Without_a_terminal_destroy_deletes_nothing_until_a_flag_confirms_it(string flag)
    {
        await _rig.RunAsync("up", "--skip-drills");

        Assert.Equal(1, await _rig.RunAsync("destroy"));
        MessageAssert.Contains("`redisinfra destroy --stack local --yes` ... [confirmation-required]", _rig.Error);
        Assert.NotNull(_rig.File);

        Assert.Equal(0, await _rig.RunAsync("destroy", flag));
        Assert.Null(_rig.File);
    }

    [Fact]
    public async Task A_client_cancellation_is_a_failed_check_and_not_an_interruption()
    {
        _rig.CheckException = new TaskCanceledException("A task was canceled.");

        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills"));
        MessageAssert.Verify($"failed: cache: ... {_rig.CheckException.Message}", _rig.Out);
        Assert.Empty(_rig.Error); // an interruption is reported there
    }

    [Fact]
    public async Task Destroy_leaves_nothing_and_a_second_destroy_reports_that_nothing_is_deployed()
    {
        await _rig.RunAsync("up", "--skip-drills");

        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes"));
        Assert.Null(_rig.File);
        Assert.False(Directory.Exists(_rig[".redisinfra"]));
        Assert.Equal(0, await _rig.RunAsync("destroy"));
        MessageAssert.Verify("local ... [not-deployed]", _rig.Out);
    }

    [Fact]
    public async Task A_declined_destroy_deletes_nothing()
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Answer = "n";
        Assert.Equal(1, await _rig.RunAsync("destroy"));
        Assert.NotNull(_rig.File);
    }

    [Fact]
    public async Task Destroy_needs_no_stack_file()
    {
        await _rig.RunAsync("up", "--skip-drills");
        File.Delete(_rig["Pulumi.local.yaml"]);

        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes"));
        Assert.Null(_rig.File);
    }

    [Fact]
    public async Task Outputs_hide_secrets_unless_asked_for()
    {
        await _rig.RunAsync("up", "--skip-drills");
        var shown = _rig.Out;

        await _rig.RunAsync("outputs", "--json", "--show-secrets");
        var password = (string)JsonNode.Parse(_rig.Out)!["deployments"]!["cache"]!["password"]!;
        Assert.Equal(20, password.Length);
        Assert.DoesNotContain(password, shown, StringComparison.Ordinal);

        await _rig.RunAsync("outputs", "--json");
        Assert.Equal(
            """{"schema":1,"stack":"local","deployments":{"cache":{"topology":"standalone","platform":"local","endpoints":{"primary":["127.0.0.1:6379"]},"password":"[secret]"}}}""",
            JsonNode.Parse(_rig.Out)!.ToJsonString());

        await _rig.RunAsync("outputs");
        Assert.Contains("cache.password = [secret]", _rig.Out, StringComparison.Ordinal);
        Assert.Contains("cache.endpoints.primary = 127.0.0.1:6379", _rig.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("outputs")]
    [InlineData("verify")]
    public async Task Outputs_and_verify_fail_if_nothing_is_deployed(string command)
    {
        Assert.Equal(1, await _rig.RunAsync(command));
        MessageAssert.Verify("error: ... redisinfra up --stack local ... [not-deployed]", _rig.Error);
    }

    [Fact]
    public async Task Repeated_drills_report_the_median_and_the_maximum()
    {
        await _rig.RunAsync("up", "--skip-drills");

        Assert.Equal(0, await _rig.RunAsync("verify", "--drill", "crash", "--repeat", "4", "--json", "report.json"));
        Assert.Matches(@"crash median +4\D+4 +250 ms", _rig.Out);
        Assert.Matches(@"crash max +4\D+4 +400 ms", _rig.Out);
        var report = JsonNode.Parse(File.ReadAllText(_rig["report.json"]))!;
        Assert.Equal(4, report["deployments"]!["cache"]!["drills"]!.AsArray().Count);
    }

    [Fact]
    public async Task Verify_without_a_drill_only_checks()
    {
        await _rig.RunAsync("up", "--skip-drills");
        _rig.Check = VerificationStatus.Failed;

        Assert.Equal(1, await _rig.RunAsync("verify", "--json", "-"));
        Assert.False((bool)JsonNode.Parse(_rig.Out)!["passed"]!);
        Assert.Empty(_rig.DrillsRun);
    }

    [Theory]
    [InlineData("--drill", "flood")]
    [InlineData("--repeat", "0")]
    [InlineData("--repeat", "often")]
    [InlineData("--deployment", "nope")]
    public async Task Verify_refuses_invalid_option_values(string option, string value)
    {
        await _rig.RunAsync("up", "--skip-drills");

        Assert.Equal(2, await _rig.RunAsync("verify", option, value));
        Assert.StartsWith("error: ", _rig.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dance")]
    [InlineData("up", "--fast")]
    [InlineData("up", "extra")]
    [InlineData("up", "-c", "nonsense")]
    [InlineData("up", "--stack", "../x")]
    [InlineData("up", "--stack", "missing")]
    [InlineData("up", "--cwd", "/")]
    public async Task Bad_usage_exits_2_and_starts_nothing(params string[] args)
    {
        Assert.Equal(2, await _rig.RunAsync(args));

        Assert.StartsWith("error: ", _rig.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", _rig.Error, StringComparison.Ordinal);
        Assert.Null(_rig.File);
    }

    [Fact]
    public async Task Bad_configuration_exits_2_with_one_line_per_error()
    {
        _rig.Validate = () => throw new SettingsException(
            [new("redisinfra:deployments.a", "x", "must be y"), new("redisinfra:deployments.b", null, "is missing")]);

        Assert.Equal(2, await _rig.RunAsync("up"));
        Assert.Equal(
            ["error: redisinfra:deployments.a: x: must be y", "error: redisinfra:deployments.b: is missing"],
            _rig.Error.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        Assert.False(Directory.Exists(_rig[".redisinfra"]));
    }

    [Fact, Runs(Tier.Ci)]
    public async Task A_wrong_passphrase_exits_2_and_the_right_one_works()
    {
        _rig.Write("Pulumi.local.yaml", $"encryptionsalt: {Samples.Salt}\nconfig: {{ redisinfra:content: {{ secure: \"{Samples.TopSecret}\" }} }}\n");
        _rig.Passphrase = Samples.Passphrase;
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        Assert.Equal("top-secret-väl", _rig.File);

        _rig.Passphrase = "wrong";
        foreach (var command in (string[])["up", "preview", "outputs", "destroy", "verify"])
        {
            Assert.Equal(2, await _rig.RunAsync(command));
            Assert.Contains("[wrong-passphrase]", _rig.Error, StringComparison.Ordinal);
        }

        _rig.Passphrase = Samples.Passphrase;
        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Contains("2 unchanged", _rig.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_concurrent_run_exits_1()
    {
        await _rig.RunAsync("up", "--skip-drills");
        using var held = StackLock.Take(_rig[".redisinfra"], "local");

        foreach (var args in (string[][])[["up"], ["destroy"], ["verify", "--drill", "crash"]])
        {
            Assert.Equal(1, await _rig.RunAsync(args));
            MessageAssert.Contains($"{Environment.ProcessId} ... {Codes.StackLocked}", _rig.Error);
        }

        Assert.Equal(0, await _rig.RunAsync("outputs"));
    }

    [Fact]
    public async Task An_internal_error_prints_a_stack_trace_only_in_debug_mode()
    {
        _rig.Validate = () => throw new InvalidTimeZoneException("out of time\nand space");
        Assert.Equal(1, await _rig.RunAsync("up"));
        MessageAssert.Verify($"error: ... InvalidTimeZoneException ... out of time and space ... REDISINFRA_DEBUG=1 ... {Codes.InternalError}", Assert.Single(_rig.Error.TrimEnd().Split('\n')));

        _rig.Debug = "1";
        await _rig.RunAsync("up");
        Assert.Contains("   at ", _rig.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task On_a_terminal_progress_is_shown_in_place()
    {
        _rig.Answer = "y";

        Assert.Equal(0, await _rig.RunAsync("up"));
        Assert.Contains('\u001b', _rig.Out);
        Assert.Matches("created.*Command file", _rig.Out);
        Assert.Contains("cache: crash: passed", _rig.Out, StringComparison.Ordinal);
    }
}
