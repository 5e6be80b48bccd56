using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Random;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Engine;

/// <summary>The embedded engine's plan, apply and destroy, with real shell commands as resources.</summary>
[Runs(Needs.Linux)]
public sealed class EngineTests : IDisposable
{
    private readonly EngineRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_new_resource_is_created_and_an_unchanged_one_is_left_alone()
    {
        var first = await _rig.UpAsync(() => FileResource.Create(_rig, "a"));
        var second = await _rig.UpAsync(() => FileResource.Create(_rig, "a"));

        Assert.Equal(1, first.Count(OperationKind.Create));
        Assert.All(second.Done, done => Assert.Equal(OperationKind.Same, done.Kind));
        Assert.Equal(["create a"], _rig.Log);
        Assert.Equal("one", _rig.FileContents["a"]);
    }

    [Fact]
    public async Task If_only_outputs_change_they_are_saved_without_a_second_program_run()
    {
        var runs = 0;
        Func<IDictionary<string, object?>> Program(string size) => () =>
        {
            runs++;
            FileResource.Create(_rig, "a");
            return new Dictionary<string, object?>(StringComparer.Ordinal) { ["size"] = size };
        };
        await _rig.UpAsync(Program("small"));
        runs = 0;
        var outcome = await _rig.UpAsync(Program("large"));

        Assert.Equal((1, 1, "large"), (runs, outcome.Count(OperationKind.Same), (string?)_rig.State().Outputs.Plain["size"]));
    }

    [Fact]
    public async Task A_changed_input_runs_update_in_place()
    {
        await _rig.UpAsync(() => FileResource.Create(_rig, "a"));
        await _rig.UpAsync(() => FileResource.Create(_rig, "a", "two"));

        Assert.Equal(["create a", "update a"], _rig.Log);
        Assert.Equal("two", _rig.FileContents["a"]);
    }

    [Fact]
    public async Task Without_an_update_command_a_change_runs_create()
    {
        void Program(string value) => _ = new Command("c", new CommandArgs { Create = $"echo {value} >> {_rig["log"]}" });
        await _rig.UpAsync(() => Program("first"));
        await _rig.UpAsync(() => Program("second"));

        Assert.Equal(["first", "second"], _rig.Log);
    }

    [Fact]
    public async Task A_changed_trigger_creates_the_replacement_and_then_deletes_the_old_resource()
    {
        await _rig.UpAsync(() => FileResource.Create(_rig, "a", trigger: "1"));
        var outcome = await _rig.UpAsync(() => FileResource.Create(_rig, "a", trigger: "2"));

        Assert.Equal(1, outcome.Count(OperationKind.Replace));
        Assert.Equal(["create a", "create a", "delete a"], _rig.Log);
        Assert.Single(_rig.State().Resources);
    }

    [Fact]
    public async Task Removed_resources_are_deleted_newest_first()
    {
        void Chain()
        {
            var first = FileResource.Create(_rig, "first");
            var second = FileResource.Create(_rig, "second", after: [first]);
            FileResource.Create(_rig, "third", after: [second]);
        }

        await _rig.UpAsync(Chain);
        var outcome = await _rig.UpAsync(() => { });

        Assert.Equal(["delete third", "delete second", "delete first"], _rig.Log[3..]);
        Assert.Equal(3, outcome.Count(OperationKind.Delete));
        Assert.Empty(_rig.State().Resources);
    }

    [Fact]
    public async Task A_resource_is_deleted_before_a_dependency_that_was_added_later()
    {
        await _rig.UpAsync(() => FileResource.Create(_rig, "old"));
        await _rig.UpAsync(() => FileResource.Create(_rig, "old", "two", after: [FileResource.Create(_rig, "new")]));
        await _rig.DestroyAsync();

        Assert.Equal(["delete old", "delete new"], _rig.Log[^2..]);
    }

    [Fact]
    public async Task Destroy_deletes_everything_and_leaves_no_state()
    {
        await _rig.UpAsync(() =>
        {
            FileResource.Create(_rig, "a");
            FileResource.Create(_rig, "b");
        });
        var outcome = await _rig.DestroyAsync();

        Assert.True(outcome.Succeeded);
        Assert.Empty(_rig.FileContents);
        Assert.False(Directory.Exists(_rig.Paths.Directory));
    }

    [Fact]
    public async Task A_resource_that_a_probe_finds_missing_is_recreated()
    {
        void Program() => FileResource.Create(_rig, "a", probe: "test -e \"$THING\"");
        await _rig.UpAsync(Program);
        Assert.All((await _rig.UpAsync(Program)).Done, done => Assert.Equal(OperationKind.Same, done.Kind));
        File.Delete(_rig["things/a"]);

        var plan = await _rig.PlanAsync(Program);
        var outcome = await _rig.UpAsync(Program);

        Assert.Equal(OperationKind.Repair, Assert.Single(plan.Operations).Kind);
        Assert.Equal(1, outcome.Count(OperationKind.Repair));
        Assert.Equal("one", _rig.FileContents["a"]);
    }

    [Fact]
    public async Task A_successful_commands_stderr_is_printed_once()
    {
        void Program(string script) => _ = new Command("loud", new CommandArgs { Create = script });

        await _rig.UpAsync(() => Program("echo 'a loss' >&2"));
        Assert.Equal(["  a loss"], _rig.Messages);
        await _rig.UpAsync(() => Program("echo 'a loss' >&2"));
        Assert.Equal(["  a loss"], _rig.Messages);
    }

    [Fact]
    public async Task A_commands_stderr_is_printed_while_the_command_runs()
    {
        var release = Path.Combine(_rig.Root, "release");
        var script = $"echo '83 s left' >&2; until [ -e '{release}' ]; do sleep 0.1; done; printf moved >&2";
        var update = _rig.UpAsync(() => { _ = new Command("slow", new CommandArgs { Create = script }); });
        try
        {
            await Eventually.TrueAsync(() => _rig.Messages.Contains("  83 s left", StringComparer.Ordinal));
        }
        finally
        {
            await File.WriteAllTextAsync(release, "");
            await update;
        }

        Assert.Equal(["  83 s left", "  moved"], _rig.Messages);
    }

    [Fact]
    public async Task A_failure_blocks_only_its_dependents_and_reports_stderr()
    {
        void Program(string script)
        {
            var bad = new Command("bad", new CommandArgs { Create = script });
            FileResource.Create(_rig, "after-bad", after: [bad]);
            FileResource.Create(_rig, "alone");
        }

        var failed = await _rig.UpAsync(() => Program("echo 'no such disk' >&2; exit 3"));
        Assert.Equal(["alone"], _rig.FileContents.Keys);
        MessageAssert.Verify("create Command bad: ... 3 ... no such disk", Assert.Single(failed.Failures).ToString());

        var retried = await _rig.UpAsync(() => Program("true"));
        Assert.True(retried.Succeeded);
        Assert.Equal(["after-bad", "alone"], _rig.FileContents.Keys);
    }

    [Fact]
    public async Task All_failures_of_a_run_are_reported()
    {
        var outcome = await _rig.UpAsync(() =>
        {
            _ = new Command("x", new CommandArgs { Create = "exit 1" });
            _ = new Command("y", new CommandArgs { Create = "exit 2" });
        });

        Assert.Equal(["x", "y"], outcome.Failures.Select(f => f.Operation!.Resource.Name).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Nothing_is_deleted_after_a_failure_because_the_program_may_be_incomplete()
    {
        await _rig.UpAsync(() => FileResource.Create(_rig, "kept"));
        await _rig.UpAsync(() => _ = new Command("bad", new CommandArgs { Create = "exit 1" }));

        Assert.Equal(["kept"], _rig.FileContents.Keys);
    }

    [Fact]
    public async Task A_failed_delete_keeps_its_dependencies_and_is_retried()
    {
        void Program(string delete)
        {
            var needed = FileResource.Create(_rig, "needed");
            _ = new Command("user", new CommandArgs { Create = "true", Delete = delete }, new CustomResourceOptions { DependsOn = { needed } });
        }

        await _rig.UpAsync(() => Program($"test -e {_rig["may-go"]}"));
        Assert.False((await _rig.DestroyAsync()).Succeeded);
        Assert.Equal(["needed"], _rig.FileContents.Keys);

        File.WriteAllText(_rig["may-go"], "");
        Assert.True((await _rig.DestroyAsync()).Succeeded);
        Assert.Empty(_rig.FileContents);
    }

    [Fact]
    public async Task A_plan_lists_the_changes_without_applying_them()
    {
        await _rig.UpAsync(() =>
        {
            FileResource.Create(_rig, "same");
            FileResource.Create(_rig, "changed");
            FileResource.Create(_rig, "replaced", trigger: "1", holdsData: true);
            FileResource.Create(_rig, "gone");
        });
        var before = (_rig.Log, File.ReadAllText(_rig.Paths.Snapshot));

        var plan = await _rig.PlanAsync(() =>
        {
            FileResource.Create(_rig, "same");
            FileResource.Create(_rig, "changed", "two");
            FileResource.Create(_rig, "replaced", trigger: "2", holdsData: true);
            FileResource.Create(_rig, "new");
        });

        Assert.Equal(
            ["changed Update environment", "gone Delete ", "new Create ", "replaced Replace triggers", "same Same "],
            plan.Operations.Select(o => $"{o.Resource.Name} {o.Kind} {string.Join(',', o.Changed)}").Order(StringComparer.Ordinal));
        Assert.Equal("replaced", Assert.Single(plan.Operations, o => o.LosesData).Resource.Name);
        Assert.Equal(before.Log, _rig.Log);
        Assert.Equal(before.Item2, File.ReadAllText(_rig.Paths.Snapshot));
    }

    [Fact]
    public async Task A_dependent_of_a_changed_resource_is_planned_as_changing_too()
    {
        void Program(string text)
        {
            var source = new Command("source", new CommandArgs { Create = $"echo {text}" });
            _ = new Command("user", new CommandArgs { Create = "cat", Stdin = source.Stdout });
        }

        await _rig.UpAsync(() => Program("one"));
        var plan = await _rig.PlanAsync(() => Program("two"));

        Assert.Equal(2, plan.Count(OperationKind.Update));
    }

    [Fact]
    public async Task A_resource_is_in_a_later_wave_than_its_dependencies()
    {
        await _rig.UpAsync(() =>
        {
            var a = FileResource.Create(_rig, "a");
            var b = FileResource.Create(_rig, "b");
            FileResource.Create(_rig, "c", after: [a, b]);
        });

        var waves = _rig.State().Resources.ToDictionary(r => r.Key.Name, r => r.Wave, StringComparer.Ordinal);
        Assert.True(waves["c"] > waves["a"] && waves["c"] > waves["b"]);
    }

    [Fact]
    public async Task A_command_gets_its_stdin_environment_directory_and_previous_output()
    {
        void Program(string content) => _ = new Command("c", new CommandArgs
        {
            Create = "echo made; echo why >&2",
            Update = "{ cat; echo; echo \"$WHAT in $PWD after $PULUMI_COMMAND_STDOUT and $PULUMI_COMMAND_STDERR\"; } > said",
            Stdin = content,
            Environment = { ["WHAT"] = "this" },
            Dir = _rig.Root,
        });
        await _rig.UpAsync(() => Program("one"));
        await _rig.UpAsync(() => Program("two"));

        Assert.Equal($"two\nthis in {_rig.Root} after made and why\n", File.ReadAllText(_rig["said"]));
    }

    [Fact]
    public async Task A_command_does_not_inherit_the_stacks_configuration_or_passphrase()
    {
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", """{"test:password":"hidden"}""");
        Environment.SetEnvironmentVariable("PULUMI_CONFIG_PASSPHRASE", "hidden");
        try
        {
            await _rig.UpAsync(() => _ = new Command("c", new CommandArgs { Create = $"env > {_rig["said"]}" }));
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
            Environment.SetEnvironmentVariable("PULUMI_CONFIG_PASSPHRASE", null);
        }

        Assert.DoesNotContain("hidden", File.ReadAllText(_rig["said"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_programs_exception_is_reported_without_a_stack_trace()
    {
        var error = await Assert.ThrowsAsync<CommandException>(() => _rig.PlanAsync(() => throw new InvalidOperationException("three shards at least")));

        Assert.Equal("three shards at least", error.Message);
    }

    [Fact]
    public async Task A_settings_error_from_the_program_is_rethrown_unwrapped()
    {
        var refused = new SettingsException([new("redisinfra:deployments.a.networking.port", "6379", "is in use")]);

        var error = await Assert.ThrowsAsync<SettingsException>(() => _rig.PlanAsync(() => throw new RunException(refused.Message, refused)));
        Assert.Same(refused, error);
    }

    [Theory]
    [InlineData("kubernetes:apps/v1:StatefulSet", "kubernetes:* ... pulumi up ... [render-only]")]
    [InlineData("acme:index:Rocket", "acme:index:Rocket: ... pulumi up ... [unsupported-resource]")]
    public async Task An_unsupported_resource_is_refused_before_anything_starts(string type, string facts)
    {
        var error = await Assert.ThrowsAsync<CommandException>(() => _rig.UpAsync(() =>
        {
            FileResource.Create(_rig, "a");
            _ = new CustomResource(type, "it", ResourceArgs.Empty, options: null);
        }));

        MessageAssert.Contains(facts, error.Message);
        Assert.Equal(ExitCodes.Usage, error.ExitCode);
        Assert.Empty(_rig.Log);
    }

    [Fact]
    public async Task Two_resources_of_one_name_are_refused()
    {
        var error = await Assert.ThrowsAsync<CommandException>(() => _rig.PlanAsync(() =>
        {
            FileResource.Create(_rig, "twin");
            FileResource.Create(_rig, "twin", "other");
        }));

        Assert.Contains("twin", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Outputs_are_kept_plain_and_masked()
    {
        await _rig.UpAsync(() =>
        {
            var password = new RandomPassword("p", new RandomPasswordArgs { Length = 24 });
            return new Dictionary<string, object?>(StringComparer.Ordinal)
            {
                ["deployments"] = new Dictionary<string, object?>(StringComparer.Ordinal)
                {
                    ["cache"] = Output.Create(new Dictionary<string, object?>(StringComparer.Ordinal) { ["password"] = password.Result, ["port"] = 6379 }),
                },
                ["list"] = new[] { Output.Create("x"), Output.CreateSecret("y") },
            };
        });

        var outputs = _rig.State().Outputs;
        Assert.Equal(24, ((string)outputs.Plain["deployments"]!["cache"]!["password"]!).Length);
        Assert.Equal("""{"deployments":{"cache":{"password":"[secret]","port":6379}},"list":["x","[secret]"]}""", outputs.Masked.ToJsonString());
    }

    [Fact]
    public async Task No_secret_is_in_any_file_of_the_state()
    {
        const string Secret = "s3cr3t-in-clear";
        await _rig.UpAsync(() =>
        {
            _ = new Command("c", new CommandArgs { Create = "cat", Stdin = Output.CreateSecret(Secret), Environment = { ["P"] = Secret } });
            return new Dictionary<string, object?>(StringComparer.Ordinal) { ["password"] = Output.CreateSecret(Secret) };
        });

        foreach (var file in Directory.GetFiles(_rig.Paths.Directory).Where(file => Path.GetFileName(file) != ".gitignore"))
        {
            Assert.DoesNotContain(Secret, File.ReadAllText(file), StringComparison.Ordinal);
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }

        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(_rig.Paths.Directory));
    }

    [Fact]
    public async Task An_interrupted_run_finishes_running_operations_and_starts_no_new_ones()
    {
        using var stop = new CancellationTokenSource();
        void Program()
        {
            var slow = new Command("slow", new CommandArgs
            {
                Create = $"touch {_rig["begun"]}; while ! test -e {_rig["go-on"]}; do sleep 0.01; done; touch {_rig["finished"]}",
            });
            FileResource.Create(_rig, "later", after: [slow]);
        }

        var up = _rig.UpAsync(Program, stop: stop.Token);
        await Eventually.TrueAsync(() => File.Exists(_rig["begun"]));
        await stop.CancelAsync();
        File.WriteAllText(_rig["go-on"], "");
        var outcome = await up;

        Assert.True(outcome.Interrupted);
        Assert.True(File.Exists(_rig["finished"]));
        Assert.Empty(_rig.FileContents);
        Assert.Equal(ResourceStatus.Done, Assert.Single(_rig.State().Resources).Status);
    }
}
