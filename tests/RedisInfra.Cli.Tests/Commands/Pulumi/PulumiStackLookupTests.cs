using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The day-two commands find a stack through the Pulumi CLI or in a targets file.</summary>
[Runs(Needs.Linux)]
public sealed class PulumiStackLookupTests : IDisposable
{
    private const string Password = "the-applications-password";

    private readonly ProjectRig _rig = new();
    private readonly FakePulumi _pulumi = new();

    public PulumiStackLookupTests()
    {
        _rig["Pulumi.yaml"] = "name: redisinfra\n";
        _rig["Pulumi.local.yaml"] = StackOn("local");
        _rig["Pulumi.cloud.yaml"] = StackOn("kubernetes");
        _rig.SearchPath = _pulumi.Directory;
    }

    private static RunningDeployment Cache { get; } = new()
    {
        Name = "cache",
        Stack = "local",
        Topology = "standalone",
        Platform = "local",
        Password = Password,
        Shape = new() { Failover = FailoverMode.None, Primaries = 1, ReplicasPerPrimary = 0 },
        Nodes = [new() { Name = "cache-node-0", Kind = NodeKind.Data, Role = NodeRole.Primary, Host = "127.0.0.1", Port = 1, Control = new() { Crash = "false", Restart = "false" } }],
    };

    public void Dispose()
    {
        _rig.Dispose();
        _pulumi.Dispose();
    }

    // The texts are those of the Pulumi CLI 3.125.
    [Theory]
    [InlineData("cloud", "PULUMI_ACCESS_TOKEN must be set for login during non-interactive CLI sessions", 1, "[pulumi-not-logged-in]")]
    [InlineData("local", "PULUMI_ACCESS_TOKEN must be set for login during non-interactive CLI sessions", 1, "[not-deployed]")]
    [InlineData("cloud", "no stack named 'cloud' found", 1, "[not-deployed]")]
    [InlineData("clod", "no stack named 'clod' found", 2, "[unknown-stack]")]
    [InlineData("cloud", "failed to decrypt: incorrect passphrase, please set PULUMI_CONFIG_PASSPHRASE", 2, "[wrong-passphrase]")]
    [InlineData("cloud", "constructing secrets manager: passphrase must be set with PULUMI_CONFIG_PASSPHRASE", 2, "[missing-passphrase]")]
    [InlineData("cloud", "the bucket is on fire", 1, "the bucket is on fire [pulumi-failed]")]
    public async Task A_failure_of_the_pulumi_cli_gets_a_code(string stack, string error, int exitCode, string expected)
    {
        _pulumi.Fails(error);

        Assert.Equal(exitCode, await _rig.RunAsync("status", "--stack", stack));
        Assert.Contains(expected, _rig.Error);
    }

    [Theory]
    [InlineData("cloud", "https://www.pulumi.com/", "[pulumi-not-found]")]
    [InlineData("local", "redisinfra up --stack local", "[not-deployed]")]
    public async Task Without_the_pulumi_cli_only_a_pulumi_stack_asks_for_it(string stack, string remedy, string code)
    {
        _rig.SearchPath = null;

        Assert.Equal(1, await _rig.RunAsync("status", "--stack", stack));
        Assert.All([remedy, "--targets", code], part => Assert.Contains(part, _rig.Error));
    }

    [Theory]
    [InlineData("""{ "url": "x" }""", "[no-targets-output]")]
    [InlineData("""{ "targets": { "web": "a host" } }""", "[no-targets-output]")]
    [InlineData(Password, "[pulumi-failed]")]
    public async Task Unexpected_outputs_are_reported_without_showing_them(string outputs, string code)
    {
        _pulumi.Prints("output", outputs);

        Assert.Equal(1, await _rig.RunAsync("status"));
        Assert.Contains(code, _rig.Error);
        Assert.DoesNotContain(Password, _rig.Error);
    }

    [Fact]
    public async Task A_stack_that_both_engines_deployed_is_refused_until_one_is_destroyed()
    {
        using var rig = new CommandRig { SearchPath = _pulumi.Directory };
        await rig.RunAsync("up", "--skip-drills");
        Deploy(Cache);
        Assert.Equal(0, await rig.RunAsync("status"));
        Assert.Empty(_pulumi.Calls); // nothing suggests that Pulumi knows the stack

        rig.Write("Pulumi.local.yaml", "secretsprovider: passphrase\nconfig: { redisinfra:content: one }\n");
        Assert.Equal(1, await rig.RunAsync("status"));
        Assert.Contains("[deployed-by-both-engines]", rig.Error);

        Assert.Equal(0, await rig.RunAsync("destroy", "--yes"));
        Assert.Equal(0, await rig.RunAsync("status"));
        Assert.Empty(_pulumi.Updates);
    }

    [Fact]
    public async Task A_failed_update_is_reported_and_a_running_one_keeps_commands_out()
    {
        Deploy(Cache);
        const string Refused = """{ "kind": "update", "result": "failed", "resourceChanges": { "same": 1 } }""";
        const string Failed = """{ "kind": "update", "result": "failed", "resourceChanges": { "same": 1, "update": 2 } }""";
        _pulumi.Prints("history", $$"""[{{Refused}}, { "kind": "update", "result": "succeeded" }, {{Failed}}]""");
        Assert.Equal(0, await _rig.RunAsync("outputs"));
        Assert.DoesNotContain("the last up failed", _rig.Error);

        _pulumi.Prints("history", $"[{Refused}, {Failed}]");
        Assert.Equal(0, await _rig.RunAsync("outputs", "--json"));
        Assert.Single(JsonNode.Parse(_rig.Out)!["failures"]!.AsArray());

        _pulumi.Prints("history", """[{ "kind": "update", "result": "in-progress" }]""");
        Assert.Equal(1, await _rig.RunAsync("restart"));
        Assert.Contains(Codes.StackLocked, _rig.Error);
    }

    [Theory]
    [InlineData("restart")]
    [InlineData("repair")]
    [InlineData("rotate")]
    [InlineData("backup --to backups")]
    [InlineData("import --deployment cache --from dump.rdb")]
    [InlineData("verify --drill crash")]
    public async Task A_command_that_changes_or_disturbs_takes_the_lock(string command)
    {
        Deploy(Cache);
        using var held = StackLock.Take(_rig.PathOf(".redisinfra"), "local");

        foreach (var source in new[] { "--stack local", "--targets targets.json" })
        {
            Assert.Equal(1, await _rig.RunAsync($"{command} {source}".Split(' ')));
            Assert.Contains(Codes.StackLocked, _rig.Error);
        }
    }

    [Theory]
    [InlineData("logs", "Azure Monitor")]
    [InlineData("restart", "az redis force-reboot")]
    [InlineData("repair", "redisinfra verify")]
    [InlineData("connect", "Entra token")]
    public async Task An_unsupported_operation_names_the_alternative(string command, string alternative)
    {
        Deploy(Cache with { Platform = "azure-cache", Service = new() { NeedsToken = true } });

        Assert.NotEqual(0, await _rig.RunAsync(command.Split(' ')));
        Assert.All([alternative, "[unsupported-on-platform]"], part => Assert.Contains(part, _rig.Out + _rig.Error));
    }

    [Theory]
    [InlineData("status", "the management API reports sku.name Premium")]
    [InlineData("status", "[entra-token-unavailable]")]
    [InlineData("backup --to backups", "[entra-token-unavailable]")]
    [InlineData("import --deployment cache --from dump.rdb", "[entra-token-unavailable]")]
    public async Task A_command_on_a_service_without_keys_asks_for_a_token(string command, string expected)
    {
        Deploy(Cache with { Platform = "azure-cache", Password = null, Service = new() { NeedsToken = true, Show = """echo '{"sku.name": "Premium"}'""" } });
        await File.WriteAllBytesAsync(_rig.PathOf("dump.rdb"), [.. "REDIS0003"u8, 255]);
        _rig.Verification = VerificationRun.Create(TimeProvider.System, RestoreDrill.RunFreshAsync, new(() => throw new Azure.Identity.CredentialUnavailableException("signed-out")));

        Assert.Equal(1, await _rig.RunAsync(command.Split(' ')));
        Assert.All([expected, "signed-out"], part => Assert.Contains(part, _rig.Out + _rig.Error));
    }

    [Theory]
    [InlineData("status")]
    [InlineData("verify")]
    [InlineData("drift")]
    [InlineData("logs")]
    [InlineData("restart")]
    [InlineData("backup --to backups")]
    public async Task A_deployment_on_kubernetes_needs_a_kubeconfig_except_for_its_outputs(string command)
    {
        Deploy(Cache with { Platform = "kubernetes", ReachableFromHere = false });

        Assert.Equal(1, await _rig.RunAsync(command.Split(' ')));
        Assert.All(["--kubeconfig", "[no-kubeconfig]"], part => Assert.Contains(part, _rig.Out + _rig.Error));
        Assert.Equal(0, await _rig.RunAsync("outputs", "--targets", "targets.json"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("""{ "cache": null }""")]
    [InlineData("""{ "cache": "[secret]" }""")]
    [InlineData("""{ "cache": "{}" }""")]
    public async Task A_file_without_targets_is_refused(string text)
    {
        _rig["targets.json"] = text;

        Assert.Equal(2, await _rig.RunAsync("status", "--targets", "targets.json"));
        Assert.Contains("[file-unreadable]", _rig.Error);
    }

    [Fact]
    public async Task Targets_name_their_stack_and_need_neither_a_project_nor_the_pulumi_cli()
    {
        Deploy(Cache with { Stack = "prod" });
        File.Delete(_rig.PathOf("Pulumi.yaml"));

        Assert.Equal(0, await _rig.RunAsync("outputs", "--json", "--targets", "targets.json"));
        Assert.Equal("prod", (string?)JsonNode.Parse(_rig.Out)!["stack"]);
        Assert.DoesNotContain(Password, _rig.Out);
        Assert.Equal(0, await _rig.RunAsync("outputs", "--show-secrets", "--targets", "targets.json"));
        Assert.Contains($"cache.password = {Password}", _rig.Out);
        Assert.Equal(2, await _rig.RunAsync("backup", "--to", "backups", "--targets", "targets.json", "--stack", "local"));
        Assert.Contains("[conflicting-options]", _rig.Error);
        Assert.Empty(_pulumi.Calls);
    }

    [Theory]
    [InlineData("bullmq", "ioredis", 0, "BullMQ")]
    [InlineData("rq", "redis-py", 0, "RQ")]
    [InlineData("rq", "redis-py", 16384, "redis-py")]
    [InlineData("bullmq", "redis-py", 0, "redis-py")]
    [InlineData("readwrite", "ioredis", 0, "ioredis")]
    public async Task A_user_with_a_frameworks_preset_gets_that_frameworks_code(string preset, string library, int slots, string title)
    {
        var users = ImmutableSortedDictionary<string, RunningUser>.Empty.Add("mail", new() { Settings = new() { Commands = ["+scan", preset] } });
        Deploy(Cache with { Users = users, Shape = Cache.Shape with { Slots = slots } });

        Assert.Equal(0, await _rig.RunAsync("outputs", "--user", "mail", "--library", library));
        Assert.Contains($" for {title} ", _rig.Out.Split('\n')[0]);
        Assert.Equal(title != library, _rig.Error.Contains($"`{preset}`", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Secrets_are_not_shown_without_the_password_of_an_existing_Secret()
    {
        var node = Cache.Nodes[0] with { Host = "cache-node-0.cache-nodes.shop.svc.cluster.local" };
        Deploy(Cache with { Stack = "cloud", Platform = "kubernetes", Password = null, OperatorPassword = "the-operators", Nodes = [node] });
        string[] outputs = ["outputs", "--stack", "cloud", "--kubeconfig", _rig.PathOf("missing")];

        Assert.Equal(0, await _rig.RunAsync(outputs));
        Assert.Equal(1, await _rig.RunAsync([.. outputs, "--show-secrets"]));
        MessageAssert.Contains("--show-secrets: ... `auth.existingSecret` ... missing", _rig.Error);
        Assert.Empty(_rig.Out);
    }

    [Theory]
    [InlineData("backup --to backups")]
    [InlineData("backups --from backups")]
    [InlineData("restore --deployment cache --from backups")]
    [InlineData("rotate")]
    public async Task Targets_that_name_no_stack_require_the_stack_option(string command)
    {
        Deploy(Cache with { Stack = null });

        Assert.Equal(2, await _rig.RunAsync($"{command} --targets targets.json".Split(' ')));
        Assert.Contains("[stack-required]", _rig.Error);
        Assert.Equal(0, await _rig.RunAsync("backups", "--from", "backups", "--targets", "targets.json", "--stack", "prod"));
    }

    [Theory]
    [InlineData("--stack local")]
    [InlineData("--targets targets.json")]
    public async Task An_unfinished_rotation_stops_the_next_one_and_fails_verify(string source)
    {
        var data = Directory.CreateDirectory(_rig.PathOf("nodes/cache/cache-node-0/data")).FullName;
        Deploy(Cache with { Nodes = [Cache.Nodes[0] with { Data = data }], ReachableFromHere = false });
        DeploymentSpec Rotated(int number) => DeploymentSpec.Of(Cache) with { Rotations = DeploymentSpec.Of(Cache).Rotations.Add("auth.rotation", number) };
        _rig["nodes/cache/record.json"] = RecordFormat.Write(new() { Id = "id", Owner = new("pulumi", "redisinfra", "local"), Applied = Rotated(0), Pending = Rotated(1) });
        _pulumi.Runs("preview", "");

        Assert.Equal(1, await _rig.RunAsync($"rotate {source}".Split(' ')));
        Assert.Contains("[rotation-unfinished]", _rig.Error);
        Assert.Equal(StackOn("local"), _rig["Pulumi.local.yaml"]);

        _rig.Verification = new(
            (_, _) => Task.FromResult(ImmutableArray<CheckResult>.Empty),
            _ => (_, _, _) => throw new NotSupportedException(),
            (_, _, _, _) => throw new NotSupportedException(),
            (_, _, _) => Task.FromResult<KeyCensus?>(null),
            (_, _, _) => throw new NotSupportedException(),
            new Verifier(TimeProvider.System).DescribeAsync,
            TimeProvider.System);
        Assert.Equal(1, await _rig.RunAsync($"verify --json - {source}".Split(' ')));
        Assert.Contains("\"deployed\"", _rig.Out);
    }

    [Fact]
    public async Task A_program_that_creates_the_components_itself_needs_no_deployments_in_its_stack_file()
    {
        _rig["Pulumi.prod.yaml"] = "config: { shop:size: large }\n";
        Deploy(Cache);

        Assert.Equal(2, await _rig.RunAsync("backup", "--stack", "prod"));
        Assert.Contains("[no-backup-target]", _rig.Error);
        Assert.Equal(2, await _rig.RunAsync("verify", "--stack", "prod", "--drill", "crash"));
        Assert.Contains("[production-rule]", _rig.Error);
    }

    [Fact]
    public async Task With_targets_a_rotation_edits_the_stack_file_and_names_the_command_to_run()
    {
        Deploy(Cache);

        Assert.Equal(2, await _rig.RunAsync("rotate", "--targets", "targets.json", "--grace", "1s"));
        Assert.Equal(StackOn("local"), _rig["Pulumi.local.yaml"]);
        Assert.Equal(0, await _rig.RunAsync("rotate", "--targets", "targets.json"));
        Assert.Contains("rotation: 1", _rig["Pulumi.local.yaml"]);
        Assert.Contains("pulumi up --stack local", _rig.Out);
        Assert.Empty(_pulumi.Calls);
    }

    [Fact]
    public async Task A_rotation_applies_no_other_change_and_says_how_to_finish_after_a_failure()
    {
        Deploy(Cache);
        _pulumi.Runs("preview", PulumiDelegationTests.PlansAnUpdate);
        Assert.Equal(1, await _rig.RunAsync("rotate"));
        Assert.Contains("[changes-not-applied]", _rig.Error);
        Assert.Equal(StackOn("local"), _rig["Pulumi.local.yaml"]);
        Assert.Empty(_pulumi.Updates);

        _pulumi.Runs("preview", "");
        _pulumi.Runs("up", "exit 255");
        Assert.Equal(1, await _rig.RunAsync("rotate"));
        Assert.All(["pulumi up --stack local", "[update-required]"], part => Assert.Contains(part, _rig.Error));
    }

    [Fact]
    public async Task The_pulumi_cli_decrypts_a_stack_file_of_another_secrets_provider()
    {
        _rig["Pulumi.local.yaml"] = "secretsprovider: awskms://key\nconfig:\n  redisinfra:deployments:\n    cache: { auth: { password: { secure: abc } } }\n";
        _pulumi.Prints("config", $$"""
            { "redisinfra:deployments": { "secret": true, "objectValue": { "cache": {
              "topology": { "kind": "standalone" }, "platform": { "kind": "local" }, "auth": { "password": "{{Password}}" }, "backup": { "to": { "directory": "backups" } } } } } }
            """);
        Assert.Equal(0, await _rig.RunAsync("backups"));

        _rig.SearchPath = null;
        Assert.Equal(2, await _rig.RunAsync("backups"));
        Assert.All(["[unsupported-secrets-provider]", "[pulumi-not-found]"], code => Assert.Contains(code, _rig.Error));
    }

    private static string StackOn(string platform) =>
        $"config:\n  redisinfra:deployments:\n    cache:\n      topology: {{ kind: standalone }}\n      platform: {{ kind: {platform} }}\n";

    private void Deploy(RunningDeployment deployment)
    {
        _rig["targets.json"] = new JsonObject { [deployment.Name] = deployment.ToJson() }.ToJsonString();
        _pulumi.Prints("output", $$"""{ "targets": {{_rig["targets.json"]}} }""");
    }
}
