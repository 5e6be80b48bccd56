using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>Letter case and quotes change neither a deployment nor the settings that an update compares with those of the last update.</summary>
public sealed class SpellingTests
{
    private const string Defaults = """{ "platform": { "kind": "local" }, "topology": { "kind": "sentinel", "replicas": 1 } }""";

    [Theory]
    [InlineData("""{ "topology": { "kind": "Sentinel", "sentinels": "5" } }""", """{ "topology": { "kind": "sentinel", "sentinels": 5 } }""")]
    [InlineData("""{ "topology": { "kind": "CLUSTER", "shards": "04" } }""", """{ "topology": { "kind": "cluster", "shards": 4 } }""")]
    [InlineData("""{ "memory": { "policy": "AllKeys-LRU" }, "persistence": { "mode": "AOF" } }""", """{ "memory": { "policy": "allkeys-lru" }, "persistence": { "mode": "aof" } }""")]
    [InlineData("""{ "auth": { "enabled": "False" }, "tls": { "enabled": "true", "issuer": "selfsigned" } }""", """{ "auth": { "enabled": false }, "tls": { "enabled": true, "issuer": "selfSigned" } }""")]
    [InlineData(
        """{ "auth": { "disabledCommands": ["EVAL"], "users": { "a": { "keys": ["A:*"], "commands": "BullMQ" }, "b": { "keys": ["*"], "commands": ["Read", "+SET"] } } } }""",
        """{ "auth": { "disabledCommands": ["eval"], "users": { "a": { "keys": ["A:*"], "commands": "bullmq" }, "b": { "keys": ["*"], "commands": ["read", "+set"] } } } }""")]
    [InlineData("""{ "platform": { "kind": "Kubernetes", "ipFamilies": ["IPV4"] } }""", """{ "platform": { "kind": "kubernetes", "ipFamilies": ["ipv4"] } }""")]
    [InlineData(
        """{ "memory": { "limit": "1.5 GB" }, "failover": { "downAfter": "3 Sec", "timeout": "1m30s" } }""",
        """{ "memory": { "limit": "1536Mi" }, "failover": { "downAfter": "3s", "timeout": "90s" } }""")]
    [InlineData("""{ "topology": "Sentinel", "platform": "docker" }""", """{ "topology": { "kind": "sentinel" }, "platform": { "kind": "docker" } }""")]
    [InlineData("""{ "topology": "cluster" }""", """{ "topology": { "kind": "cluster" } }""")]
    [InlineData("""{ "auth": { "enabled": "off" }, "tls": { "enabled": "Yes" } }""", """{ "auth": { "enabled": false }, "tls": { "enabled": true } }""")]
    [InlineData("""{ "auth": { "enabled": "on" }, "tls": { "enabled": "no" } }""", """{ "auth": { "enabled": true }, "tls": { "enabled": false } }""")]
    [InlineData(
        """{ "auth": { "users": { "a": { "keys": "shop:*", "channels": "news" } } } }""",
        """{ "auth": { "users": { "a": { "keys": ["shop:*"], "channels": ["news"] } } } }""")]
    [InlineData("""{ "platform": { "kind": "kubernetes", "ipFamilies": "IPV4" } }""", """{ "platform": { "kind": "kubernetes", "ipFamilies": ["ipv4"] } }""")]
    [InlineData("""{ "backup": { "to": { "s3": "s3://bucket/path" } } }""", """{ "backup": { "to": { "s3": "bucket/path" } } }""")]
    public void Another_spelling_is_the_same_deployment(string typed, string documented)
    {
        var (actual, expected) = (Read(typed).Deployments[0], Read(documented).Deployments[0]);

        Assert.Equal(expected.Topology, actual.Topology);
        Assert.Equal(expected.Plan.Fingerprint, actual.Plan.Fingerprint);
        Assert.Equal(expected.Settings.Backup, actual.Settings.Backup);
        Assert.Equal(expected.Written, actual.Written);
        Assert.Equal(
            AclUsers.ApplicationsRules(NodeKind.Data, expected.Settings.Auth),
            AclUsers.ApplicationsRules(NodeKind.Data, actual.Settings.Auth));
    }

    [Fact]
    public void Documented_spellings_are_recorded_as_they_were_written()
    {
        var written = Read("""{ "tls": { "enabled": true, "minimumVersion": 1.3 }, "auth": { "users": { "a": { "keys": ["A:*"], "commands": ["read", "+set"] } } } }""").Deployments[0].Written;

        Assert.Equal(
            ["""["read","\u002Bset"]""", """["A:*"]""", "local", "true", "1.3", "sentinel", "1"],
            written.Values.Select(setting => setting.Value));
    }

    [Fact]
    public void A_size_or_duration_of_an_earlier_release_is_recorded_as_it_was_written()
    {
        var written = Read("""{ "memory": { "limit": "1024Mi" }, "failover": { "timeout": "60s" } }""").Deployments[0].Written;

        Assert.Equal(("1024Mi", "60s"), (written["memory.limit"].Value, written["failover.timeout"].Value));
    }

    [Theory]
    [InlineData("RedisInfra:environment", "`redisinfra:environment`")]
    [InlineData("redis-infra:Verification", "`redisinfra:verification`")]
    [InlineData("shop:redisinfra.environment", "`redisinfra:environment`")]
    [InlineData("shop:redisinfra", "`redisinfra:environment`")]
    [InlineData("redisinfra:enviroment", "`environment`")]
    [InlineData("redisinfra:memory", "`redisinfra:defaults`")]
    public void A_misspelled_key_is_refused_with_the_right_one(string key, string remedy)
    {
        var error = Assert.Single(Assert.Throws<SettingsException>(() => Read("{}", (key, "production"))).Errors);

        Assert.Equal((key, "unknown-key"), (error.Path, error.Code));
        Assert.Contains(remedy, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shop:environment", "production", true)]
    [InlineData("shop:tls", """{ "enabled": true }""", true)]
    [InlineData("shop:environment", "dev", false)]
    [InlineData("azure-native:environment", "usgovernment", false)]
    [InlineData("redis-infra:owner", "shop", false)]
    [InlineData("redis:cluster", "east", false)]
    public void A_key_of_another_namespace_is_allowed_and_gets_a_warning_if_it_looks_like_ours(string key, string value, bool warns) =>
        Assert.Equal(warns, Read("{}", (key, value)).Advice.Any(advice => advice.Path == key));

    [Fact]
    public void A_project_with_a_name_like_ours_keeps_its_own_keys()
    {
        var project = Directory.CreateTempSubdirectory("redisinfra-project-");
        try
        {
            File.WriteAllText(Path.Combine(project.FullName, "Pulumi.yaml"), "name: redis-infra\nruntime: dotnet\n");
            var values = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["redisinfra:deployments"] = """{ "cache": { "topology": { "kind": "standalone" }, "platform": { "kind": "local" } } }""",
                ["redis-infra:cluster"] = "east",
                ["redis-infra:environment"] = "production",
            };

            var advice = StackConfig.Read(values, project.FullName, "local").Advice;

            Assert.Equal("redis-infra:environment", Assert.Single(advice, each => each.Path.StartsWith("redis-infra:", StringComparison.Ordinal)).Path);
        }
        finally
        {
            project.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("""{ "redis": { "maxclients:100": null } }""", "redis.maxclients: has no value")]
    [InlineData("""{ "memory": { "limit": "512\u200bMi" } }""", "512<U+200B>Mi")]
    public void A_mistake_that_is_hard_to_see_is_shown(string deployment, string message) =>
        Assert.Contains(message, Assert.Throws<SettingsException>(() => Read(deployment)).Message, StringComparison.Ordinal);

    [Fact]
    public void Settings_of_the_whole_stack_take_any_letter_case()
    {
        var config = Read("{}", ("redisinfra:environment", "Staging"), ("redisinfra:verification", """{ "drills": ["Graceful"] }"""));

        Assert.Equal((StackEnvironment.Staging, DrillKind.Graceful), (config.Environment, config.Verification.Drills.Single()));
    }

    [Theory]
    [InlineData("1", "out-of-range")]
    [InlineData("", "wrong-type")]
    [InlineData("3.0", "wrong-type")]
    [InlineData("1,000", "wrong-type")]
    public void A_number_in_quotes_is_validated_like_any_other(string shards, string code)
    {
        var error = Assert.Single(Assert.Throws<SettingsException>(() => Read($$"""{ "topology": { "kind": "Cluster", "shards": "{{shards}}" } }""")).Errors);

        Assert.Equal(("redisinfra:deployments.x.topology.shards", code), (error.Path, error.Code));
    }

    private static StackConfig Read(string deployment, params (string Key, string Value)[] more) => SchemaCheckedConfig.Read(
        more.Append((Key: "redisinfra:defaults", Value: Defaults)).Append((Key: "redisinfra:deployments", Value: $$"""{ "x": {{deployment}} }"""))
            .ToDictionary(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal),
        FileSystem.Root,
        "test");
}
