using RedisInfra.Engine.Secrets;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>redisinfra config</c> edits one setting, keeps the rest of the file, and never writes an invalid value or a plain secret.</summary>
public sealed class ConfigCommandTests : IDisposable
{
    private const string File = """
        # Why there is a stack.
        config:
          redisinfra:defaults:
            platform: { kind: local } # where
            # As much as a laptop has.
            memory: { limit: 128Mi }
          redisinfra:deployments:
            cache: { topology: { kind: standalone } }
            sessions:
              topology:
                kind: sentinel
                sentinels: 3 # odd

        """;

    private readonly ProjectRig _rig = new();

    public ConfigCommandTests()
    {
        _rig["Pulumi.yaml"] = "name: redisinfra\n";
        _rig["Pulumi.local.yaml"] = File;
    }

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("defaults.memory.limit", "256Mi", "{ limit: 128Mi }", "{ limit: 256Mi }")]
    [InlineData("redisinfra:deployments.sessions.topology.sentinels", "5", "sentinels: 3 # odd", "sentinels: 5 # odd")]
    [InlineData("deployments.cache.memory.policy", "allkeys-lru", "cache: { topology", "cache: { memory: { policy: allkeys-lru }, topology")]
    [InlineData("deployments.cache.topology", "{ kind: replication, replicas: 1 }", "{ topology: { kind: standalone } }", "{ topology: { kind: replication, replicas: 1 } }")]
    [InlineData("deployments.sessions.tls.because", "true", "    sessions:\n", "    sessions:\n      tls: { because: \"true\" }\n")]
    [InlineData("verification.drills", "[graceful, crash]", "config:\n", "config:\n  redisinfra:verification: { drills: [graceful, crash] }\n")]
    [InlineData("pulumi:disable-default-providers", "[docker]", "config:\n", "config:\n  pulumi:disable-default-providers: [docker]\n")]
    public async Task Config_set_changes_only_the_given_setting(string key, string value, string before, string after)
    {
        Assert.Equal((0, ""), (await _rig.RunAsync("config", "set", key, value), _rig.Error));
        Assert.Equal(File.Replace(before, after, StringComparison.Ordinal), _rig["Pulumi.local.yaml"]);
        Assert.Equal(0, await _rig.RunAsync("config", "get", key));
    }

    [Theory]
    [InlineData("deployments.sessions.topology.sentinels", "    kind: sentinel\n        sentinels: 3 # odd\n", "    kind: sentinel\n")]
    [InlineData("defaults.memory", "\n    memory: { limit: 128Mi }\n", "\n")]
    public async Task Config_rm_removes_only_the_given_setting(string key, string before, string after)
    {
        Assert.Equal((0, ""), (await _rig.RunAsync("config", "rm", key), _rig.Error));
        Assert.Equal(File.Replace(before, after, StringComparison.Ordinal), _rig["Pulumi.local.yaml"]);
    }

    [Theory]
    [InlineData("deployments.cache.auth", "{ password: quite-long-and-secret }", "deployments.cache.auth.password")]
    [InlineData("deployments.cache.auth.users.shop", "{ keys: [\"shop:*\"], password: quite-long-and-secret }", "deployments.cache.auth.users.shop.password")]
    [InlineData("defaults", "{ auth: { password: quite-long-and-secret } }", "defaults.auth.password")]
    public async Task A_secret_within_a_group_is_refused_and_never_printed(string key, string value, string secret)
    {
        Assert.Equal(2, await _rig.RunAsync("config", "set", key, value));
        MessageAssert.Verify($"{secret}: ... --secret ... [needs-secret-option]", _rig.Error);
        Assert.DoesNotContain("quite-long", _rig.Out + _rig.Error, StringComparison.Ordinal);
        Assert.Equal(File, _rig["Pulumi.local.yaml"]);
    }

    [Fact]
    public async Task A_plaintext_secret_is_shown_only_with_show_secrets()
    {
        _rig["Pulumi.local.yaml"] = File.Replace("cache: { ", "cache: { auth: { password: quite-long-and-secret }, ", StringComparison.Ordinal);
        Assert.Equal(0, await _rig.RunAsync("config", "get", "deployments.cache"));
        Assert.Contains("[secret]", _rig.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("quite-long", _rig.Out, StringComparison.Ordinal);
        Assert.Equal(0, await _rig.RunAsync("config", "get", "deployments.cache", "--show-secrets"));
        Assert.Contains("quite-long", _rig.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Config_rm_refuses_a_setting_that_ends_in_a_YAML_alias()
    {
        var file = File.Replace("cache: { topology: { kind: standalone } }", "cache: { topology: &one { kind: standalone } }\n    events:\n      topology: *one", StringComparison.Ordinal);
        _rig["Pulumi.local.yaml"] = file;
        Assert.Equal(2, await _rig.RunAsync("config", "rm", "deployments.events"));
        Assert.Contains("[yaml-alias]", _rig.Error, StringComparison.Ordinal);
        Assert.Equal(file, _rig["Pulumi.local.yaml"]);
    }

    [Fact]
    public async Task Config_rm_refuses_a_required_setting()
    {
        Assert.Equal(2, await _rig.RunAsync("config", "rm", "deployments.cache.topology"));
        MessageAssert.Contains("redisinfra:deployments.cache.topology.kind: ... [missing]", _rig.Error);
        Assert.Equal(File, _rig["Pulumi.local.yaml"]);
    }

    [Theory]
    [InlineData("defaults.memory.limit 12Qi", "redisinfra:defaults.memory.limit: 12Qi: ... [wrong-type]")]
    [InlineData("deployments.sessions.topology.sentinels 4", "[even-sentinels]")]
    [InlineData("defaults.memory.polcy x", "defaults.memory.polcy: ... `policy` ... [invalid-key]")]
    [InlineData("memory.limit 1Gi", "defaults.memory.limit ... deployments.NAME.memory.limit")]
    [InlineData("verification.drills[0] crash", "verification.drills[0]: ... [graceful, crash] ... [invalid-key]")]
    [InlineData("defaults.memory 1Gi", "memory ... [not-a-single-value]")]
    [InlineData("deployments.cache.auth.password hunter2", "--secret ... [needs-secret-option]")]
    [InlineData("deployments.cache.auth.password hunter2 --secret", "[secret-in-arguments]")]
    [InlineData("defaults.memory.limit", "[missing-value]")]
    [InlineData("defaults.memory.limit 1Gi --stack locl", "`local` ... [unknown-stack]")]
    public async Task Config_set_does_not_write_an_invalid_value(string arguments, string facts)
    {
        Assert.Equal(2, await _rig.RunAsync(["config", "set", .. arguments.Split(' ')]));
        MessageAssert.Verify(facts, _rig.Error);
        Assert.Equal(File, _rig["Pulumi.local.yaml"]);
    }

    [Fact]
    public async Task Two_invalid_settings_can_be_fixed_one_at_a_time()
    {
        _rig["Pulumi.local.yaml"] = File.Replace("128Mi", "12Qi", StringComparison.Ordinal).Replace("sentinels: 3", "sentinels: 4", StringComparison.Ordinal);
        Assert.Equal(0, await _rig.RunAsync("config", "set", "deployments.sessions.topology.sentinels", "3"));
        Assert.Equal(0, await _rig.RunAsync("config", "set", "defaults.memory.limit", "1Gi"));
    }

    [Fact]
    public async Task A_secret_is_read_without_echo_and_encrypted_in_Pulumis_format()
    {
        (_rig.Secret, _rig.Passphrase) = ("a-password-of-mine", "correct horse");
        Assert.Equal((0, ""), (await _rig.RunAsync("config", "set", "deployments.cache.auth.password", "--secret"), _rig.Error));
        var written = _rig["Pulumi.local.yaml"];
        Assert.DoesNotContain(_rig.Secret, written + _rig.Out, StringComparison.Ordinal);
        Assert.StartsWith("# Why there is a stack.\nencryptionsalt: v1:", written, StringComparison.Ordinal);
        Assert.Contains("cache: { auth: { password: { secure: \"v1:", written, StringComparison.Ordinal);

        // A second secret reuses the salt and replaces the first.
        _rig.Secret = "another-password-of-mine";
        Assert.Equal(0, await _rig.RunAsync("config", "set", "deployments.cache.auth.password", "--secret"));
        Assert.Equal(written.Split('\n')[1], _rig["Pulumi.local.yaml"].Split('\n')[1]);
        var file = StackFile.Read(ProjectFile.Find(_rig.PathOf("")), "local", [], new Passphrases(_ => _rig.Passphrase).Decrypt);
        Assert.Contains("\"password\":\"another-password-of-mine\"", file.Values["redisinfra:deployments"], StringComparison.Ordinal);

        // Without the passphrase, all other settings can still be read and changed.
        _rig.Passphrase = null;
        Assert.Equal(0, await _rig.RunAsync("config", "set", "defaults.memory.limit", "256Mi"));
        await _rig.RunAsync("config", "get", "deployments.cache.auth");
        Assert.Equal("{\"password\":\"[secret]\"}\n", _rig.Out);
        Assert.Equal(2, await _rig.RunAsync("config", "get", "deployments.cache.auth", "--show-secrets"));
        _rig.Passphrase = "correct horse";
        await _rig.RunAsync("config", "get", "deployments.cache.auth.password", "--show-secrets");
        Assert.Equal("another-password-of-mine\n", _rig.Out);
    }

    [Fact]
    public async Task A_short_password_gets_a_warning_and_needs_a_waiver_in_production()
    {
        (_rig.Secret, _rig.Passphrase) = ("hunter2", "correct horse");
        Assert.Equal(0, await _rig.RunAsync("init", "--stack", "dev", "--platform", "kubernetes"));
        Assert.Equal(0, await _rig.RunAsync("config", "set", "--stack", "dev", "deployments.redis.auth.password", "--secret"));
        Assert.Equal(0, await _rig.RunAsync("render", "--stack", "dev", "--out", "manifests"));
        MessageAssert.Contains("auth.password ... [short-password]", _rig.Out + _rig.Error);

        string[] setInProduction = ["config", "set", "--stack", "prod", "deployments.redis.auth.password", "--secret"];
        Assert.Equal(0, await _rig.RunAsync("init", "--stack", "prod", "--platform", "kubernetes"));
        Assert.Equal(2, await _rig.RunAsync(setInProduction));
        MessageAssert.Contains("auth.password ... waivers.shortPassword", _rig.Error);
        Assert.Equal(0, await _rig.RunAsync("config", "set", "--stack", "prod", "deployments.redis.waivers.shortPassword", "moving in"));
        Assert.Equal(0, await _rig.RunAsync(setInProduction));
    }

    [Fact]
    public async Task No_secret_is_encrypted_with_a_passphrase_that_the_pipeline_did_not_expand()
    {
        (_rig.Secret, _rig.Passphrase) = ("k3Vw9QzLr7Xb2NfT5hYc", "$(PULUMI_CONFIG_PASSPHRASE)");
        Assert.Equal(2, await _rig.RunAsync("config", "set", "deployments.cache.auth.password", "--secret"));
        MessageAssert.Contains("PULUMI_CONFIG_PASSPHRASE: ... [secret-placeholder]", _rig.Error);
        Assert.Equal(File, _rig["Pulumi.local.yaml"]);
    }

    [Fact]
    public async Task An_invalid_secret_is_neither_written_nor_printed()
    {
        (_rig.Secret, _rig.Passphrase) = ("too,short", "correct horse");
        Assert.Equal(2, await _rig.RunAsync("config", "set", "deployments.cache.auth.password", "--secret"));
        MessageAssert.Contains("[invalid-password]", _rig.Error);
        Assert.DoesNotContain(_rig.Secret, _rig.Error, StringComparison.Ordinal);
        Assert.Equal(File, _rig["Pulumi.local.yaml"]);
    }

    [Fact]
    public async Task An_unset_setting_is_reported_with_its_default()
    {
        Assert.Equal(1, await _rig.RunAsync("config", "get", "defaults.failover.downAfter"));
        MessageAssert.Verify("error: defaults.failover.downAfter: ... Pulumi.local.yaml ... 5s ... [not-set]", _rig.Error);
        Assert.Equal(2, await _rig.RunAsync("config", "rm", "defaults.failover.downAfter"));
    }
}
