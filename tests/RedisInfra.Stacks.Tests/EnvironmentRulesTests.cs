using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>The rules for production stacks, and the settings that a Kubernetes stack needs.</summary>
public sealed class EnvironmentRulesTests
{
    private const string ProductionDefaults = """
        { "platform": { "kind": "kubernetes", "protect": true }, "monitoring": { "enabled": true }, "tls": { "enabled": true },
          "backup": { "because": "a test" } }
        """;

    [Theory]
    [InlineData("""{ "auth": { "enabled": false } }""", "auth.enabled: false")]
    [InlineData("""{ "persistence": { "mode": "none" } }""", "persistence.mode: none")]
    [InlineData("""{ "monitoring": { "enabled": false } }""", "monitoring.enabled: false")]
    [InlineData("""{ "platform": { "kind": "docker" }, "monitoring": { "ui": { "enabled": true } } }""", "monitoring.ui.enabled: true: ")]
    [InlineData("""{ "tls": { "enabled": false } }""", "tls.enabled: false: ... waivers.tls")]
    [InlineData("""{ "platform": { "protect": false } }""", "platform.protect: false")]
    [InlineData("""{ "platform": { "drillPods": true } }""", "platform.drillPods: true: ")]
    [InlineData("""{ "platform": { "image": "redis:latest" } }""", "platform.image: redis:latest")]
    [InlineData("""{ "topology": { "kind": "standalone" } }""", "topology: standalone")]
    [InlineData("""{ "topology": { "kind": "cluster", "replicasPerShard": 0 } }""", "topology: cluster")]
    public void Production_refuses_unsafe_settings(string deployment, string facts)
    {
        var error = Assert.Throws<SettingsException>(() => Read("prod", deployment));
        MessageAssert.Verify($"redisinfra:deployments.cache.{facts}", error.Message);
    }

    [Theory]
    [InlineData("""{ "auth": { "enabled": false } }""")]
    [InlineData("""{ "topology": { "kind": "standalone" } }""")]
    [InlineData("""{ "platform": { "drillPods": true } }""")]
    public void Staging_accepts_settings_that_production_refuses(string deployment) => Read("staging", deployment);

    [Theory]
    [InlineData("""{ "cache": "unprotect" }""", true)]
    [InlineData("""{ "other": "unprotect" }""", false)]
    [InlineData("""{ "cache": "remove-3fa9c1d2" }""", false)]
    public void Production_lifts_protection_only_for_the_deployment_that_confirms_it(string confirm, bool isAccepted)
    {
        var error = Record.Exception(() => Read("prod", """{ "platform": { "protect": false } }""", confirm: confirm));
        Assert.Equal(isAccepted ? null : "production-rule", (error as SettingsException)?.Errors.Single().Code ?? error?.Message);
    }

    [Fact]
    public void Production_accepts_disabled_TLS_with_a_documented_reason() =>
        Read("prod", """{ "tls": { "enabled": false, "because": "the mesh encrypts" } }""");

    [Fact]
    public void The_environment_setting_overrides_the_stack_name()
    {
        Read("prod", """{ "auth": { "enabled": false } }""", environment: "development");
        Assert.Throws<SettingsException>(() => Read("blue", """{ "auth": { "enabled": false } }""", environment: "production"));
    }

    [Fact]
    public void Production_refuses_the_crash_drill() => Assert.Contains(
        "redisinfra:verification.drills: crash", Assert.Throws<SettingsException>(() => Read("prod", "{}", drills: "[\"crash\"]")).Message);

    [Fact]
    public void A_drill_without_a_verification_image_needs_no_advice()
    {
        var staging = Read("staging", "{}", drills: "[\"graceful\"]");
        Assert.Equal([DrillKind.Graceful], staging.Deployments[0].Settings.Verification.Drills);
        Assert.Empty(staging.Advice);
    }

    [Theory]
    [InlineData("false", true)]
    [InlineData("true", false)]
    public void A_drill_that_deletes_pods_gets_advice_without_drillPods(string granted, bool warned)
    {
        var staging = Read("staging", $$"""{ "platform": { "verificationImage": "verifier:1", "drillPods": {{granted}} } }""", drills: "[\"crash\"]");
        var advice = staging.Advice.SingleOrDefault(a => a.Path == "redisinfra:deployments.cache.platform.drillPods");
        Assert.Equal(warned, MessageAssert.Has("crash", advice?.Message));
    }

    [Fact]
    public void Labels_are_read_and_a_cluster_must_be_named_before_anything_is_deployed()
    {
        var staging = Read("staging", """{ "platform": { "labels": { "team": "shop" } } }""");
        Assert.Equal("shop", Assert.IsType<KubernetesPlatform>(staging.Deployments[0].Platform).Labels["team"]);
        Assert.Contains("redisinfra:cluster", Assert.Throws<SettingsException>(staging.CheckCluster).Message);
    }

    [Fact]
    public void A_cluster_stack_conflicts_with_a_context()
    {
        var values = new Dictionary<string, string>
        {
            ["redisinfra:cluster"] = """{ "stack": "acme/aks/prod", "context": "aks" }""",
            ["redisinfra:defaults"] = ProductionDefaults,
            ["redisinfra:deployments"] = """{ "cache": { "topology": { "kind": "standalone" } } }""",
        };
        var error = Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(values, FileSystem.Root, "test"));
        Assert.Contains("redisinfra:cluster.stack", error.Message);
    }

    [Fact]
    public void An_existing_secret_is_refused_on_the_local_platform()
    {
        var error = Assert.Throws<SettingsException>(
            () => Read("test", """{ "platform": { "kind": "local" }, "auth": { "existingSecret": "shop" } }"""));
        Assert.Contains("auth.existingSecret: shop", error.Message);
    }

    [Theory]
    [InlineData("prod", "{}", true)]
    [InlineData("prod", """{ "platform": { "kind": "docker" }, "backup": { "to": { "directory": "backups" } } }""", true)]
    [InlineData("prod", """{ "waivers": { "backup": " " } }""", true)]
    [InlineData("staging", "{}", false)]
    [InlineData("prod", """{ "waivers": { "backup": "the disks have snapshots" } }""", false)]
    [InlineData("prod", """{ "backup": { "because": "only a cache" } }""", false)]
    [InlineData("prod", """{ "persistence": { "mode": "none" }, "memory": { "policy": "allkeys-lru" } }""", false)]
    [InlineData("prod", """{ "platform": { "kind": "docker" }, "backup": { "continuous": true, "to": { "directory": "backups" } } }""", false)]
    [InlineData("prod", """{ "platform": { "verificationImage": "verifier:1" }, "backup": { "schedule": "0 3 * * *", "to": { "pvc": "backups" } } }""", false)]
    public void Production_with_persistence_needs_backups_or_a_reason(string stack, string deployment, bool isRefused) => Assert.Equal(
        isRefused ? ["redisinfra:deployments.cache.backup.schedule"] : [], BreachesOf(() => Read(stack, deployment, waivesBackups: false)));

    [Theory]
    [InlineData("shop-prod", null, "redisinfra:deployments.cache.tls.enabled redisinfra:environment")]
    [InlineData("shop-prod", "production", "redisinfra:deployments.cache.tls.enabled")]
    [InlineData("shop-prod", "development", "")]
    [InlineData("products", null, "")]
    public void A_refusal_says_that_the_name_has_decided(string stack, string? environment, string paths) =>
        Assert.Equal(paths, string.Join(' ', BreachesOf(() => Read(stack, """{ "tls": { "enabled": false } }""", environment))));

    [Theory]
    [InlineData("'name': 'shop'", true)]
    [InlineData("'authorizedRanges': ['20.1.2.3', '0.0.0.0/0']", true)]
    [InlineData("'azureRbac': true, 'localAccounts': true", true)]
    [InlineData("'openBecause': ' '", true)]
    [InlineData("'authorizedRanges': ['20.1.2.0/24']", false)]
    [InlineData("'azureRbac': true", false)]
    [InlineData("'adminGroups': ['6f9619ff-8b86-d011-b42d-00c04fc964ff']", false)]
    [InlineData("'openBecause': 'no fixed address'", false)]
    [InlineData("'existing': true, 'resourceGroup': 'shared'", false)]
    public void An_AKS_cluster_that_admits_certificates_from_anywhere_is_refused_in_production_and_gets_a_warning_elsewhere(string settings, bool isOpen)
    {
        var cluster = $"{{ 'aks': {{ 'location': 'swedencentral', {settings} }} }}".Replace('\'', '"');
        string[] expected = isOpen ? ["redisinfra:cluster.aks.authorizedRanges"] : [];

        Assert.Equal(expected, BreachesOf(() => Read("prod", "{}", cluster: cluster)));
        Assert.Equal(expected, Read("staging", "{}", cluster: cluster).Advice.Select(advice => advice.Path));
    }

    [Theory]
    [InlineData("""{ "auth": { "enabled": false }, "waivers": { "auth": "a private network" } }""", "")]
    [InlineData("""{ "topology": { "kind": "standalone" }, "waivers": { "replicas": "a cache" } }""", "")]
    [InlineData("""{ "topology": { "kind": "standalone" }, "waivers": { "replicas": " ", "auth": "other" } }""", "production-rule")]
    [InlineData("""{ "persistence": { "mode": "none" }, "memory": { "policy": "allkeys-lru" } }""", "")]
    [InlineData("""{ "persistence": { "mode": "none" }, "waivers": { "persistence": "sessions" } }""", "")]
    [InlineData("""{ "platform": { "storage": { "ephemeral": true } } }""", "conflicting-settings")]
    [InlineData("""{ "platform": { "scrapeInterval": "30s" } }""", "needs-other-setting")]
    [InlineData("""{ "platform": { "service": { "type": "loadBalancer" }, "networkPolicy": { "enabled": false } }, "networking": { "allow": ["10.0.0.0/8"] } }""", "")]
    [InlineData("""{ "platform": { "kind": "docker", "existingNetwork": "shop_default" } }""", "conflicting-settings")]
    [InlineData("""{ "redis": { "appendonly": "no" } }""", "reserved-directive")]
    [InlineData("""{ "redis": { "lua-time-limit": 1, "busy-reply-threshold": 2 } }""", "conflicting-settings")]
    [InlineData("""{ "bundledModules": true, "auth": { "defaultCommands": ["+keys", "+ft._list"] } }""", "")]
    [InlineData("""{ "bundledModules": true, "auth": { "users": { "app": { "keys": ["*"], "commands": ["+@json"] } } } }""", "")]
    [InlineData("""{ "bundledModules": true, "auth": { "defaultCommands": ["+ft.craete"] } }""", "unknown-redis-command")]
    [InlineData("""{ "bundledModules": true, "auth": { "defaultCommands": ["+@search"] } }""", "")]
    [InlineData("""{ "bundledModules": true, "auth": { "defaultCommands": ["-@search"] } }""", "invalid-acl-rule")]
    [InlineData("""{ "auth": { "defaultCommands": ["+@search"] } }""", "unknown-acl-category")]
    [InlineData("""{ "auth": { "defaultCommands": ["+ft.create"] } }""", "unknown-redis-command")]
    [InlineData("""{ "auth": { "defaultCommands": ["+config"] } }""", "operator-command")]
    [InlineData("""{ "auth": { "defaultCommands": ["+@all"] } }""", "invalid-acl-rule")]
    public void An_existing_setup_is_refused_only_if_it_cannot_work_or_lacks_a_reason(string deployment, string code)
    {
        var error = Record.Exception(() => Read("prod", deployment));
        Assert.Equal(code, (error as SettingsException)?.Errors.Single().Code ?? error?.Message ?? "");
    }

    [Theory]
    [InlineData("""{ "memory": { "maxmemory": "127Mi" } }""", "[maxmemory-above-estimate]", true)]
    [InlineData("""{ "modules": ["/opt/notes.so"], "auth": { "defaultCommands": ["+note.set"] } }""", "[module-command-unchecked]", false)]
    public void A_risk_that_the_owner_chose_gets_advice(string deployment, string code, bool isWarning) =>
        Assert.Contains(Read("prod", deployment).Advice, advice => advice.IsWarning == isWarning && advice.Message.EndsWith(code, StringComparison.Ordinal));

    private static IEnumerable<string> BreachesOf(Func<StackConfig> read)
    {
        var errors = Record.Exception(read) is { } thrown ? Assert.IsType<SettingsException>(thrown).Errors.ToList() : [];
        Assert.All(errors, error => Assert.Equal("production-rule", error.Code));
        return errors.Select(error => error.Path);
    }

    private static StackConfig Read(
        string stack, string deployment, string? environment = null, string drills = "[]", string confirm = "{}", string cluster = "{}", bool waivesBackups = true)
    {
        var values = new Dictionary<string, string>
        {
            ["redisinfra:confirm"] = confirm,
            ["redisinfra:cluster"] = cluster,
            ["redisinfra:defaults"] = waivesBackups ? ProductionDefaults : ProductionDefaults.Replace("a test", "", StringComparison.Ordinal),
            ["redisinfra:deployments"] = $$"""{ "cache": {{WithDefaultTopology(deployment)}} }""",
            ["redisinfra:verification"] = $$"""{ "drills": {{drills}} }""",
        };
        if (environment is not null)
        {
            values["redisinfra:environment"] = environment;
        }

        return SchemaCheckedConfig.Read(values, FileSystem.Root, stack);
    }

    private static string WithDefaultTopology(string deployment)
    {
        var settings = JsonNode.Parse(deployment)!;
        settings["topology"] ??= new JsonObject { ["kind"] = "sentinel" };
        return settings.ToJsonString();
    }
}
