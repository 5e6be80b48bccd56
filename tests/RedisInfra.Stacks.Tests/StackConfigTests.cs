using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>Reading a stack file: merging the defaults, and reporting invalid settings.</summary>
public sealed class StackConfigTests
{
    private const string Local = """{ "platform": { "kind": "local" } }""";

    [Fact]
    public void Defaults_are_merged_into_each_deployment_recursively()
    {
        var config = Read(
            """{ "platform": { "kind": "local" }, "memory": { "limit": "256Mi", "policy": "allkeys-lru" } }""",
            """
            {
              "a": { "topology": { "kind": "standalone" } },
              "b": { "topology": { "kind": "replication", "replicas": 1 }, "memory": { "limit": "512Mi" } }
            }
            """);

        Assert.Equal(["a", "b"], config.Deployments.Select(d => d.Name));
        Assert.Equal(MemorySize.Mebibytes(256), config.Deployments[0].Settings.Memory.Limit);
        Assert.Equal(MemorySize.Mebibytes(512), config.Deployments[1].Settings.Memory.Limit);
        Assert.All(config.Deployments, d => Assert.Equal(EvictionPolicy.AllKeysLru, d.Settings.Memory.Policy));
        Assert.Equal(new ReplicationTopology { Replicas = 1 }, config.Deployments[1].Topology);
    }

    [Fact]
    public void Defaults_for_another_topology_are_ignored()
    {
        var config = Read(
            """{ "platform": { "kind": "local" }, "topology": { "kind": "sentinel", "sentinels": 5 } }""",
            """{ "a": { "topology": { "kind": "standalone" } }, "b": {} }""");
        Assert.Equal(new StandaloneTopology(), config.Deployments[0].Topology);
        Assert.Equal(new SentinelTopology { Sentinels = 5 }, config.Deployments[1].Topology);
    }

    [Fact]
    public void Written_settings_are_recorded_by_path_except_those_of_another_topology()
    {
        var config = Read(
            """{ "platform": { "kind": "local" }, "topology": { "kind": "sentinel", "sentinels": 5 }, "memory": { "limit": "256Mi", "policy": "allkeys-lru" } }""",
            """
            {
              "a": {
                "topology": { "kind": "standalone" }, "memory": { "limit": "1Gi" },
                "auth": { "password": "abcdefghijklmnopqrstuvwxyz", "users": { "shop": { "keys": ["shop:*"], "password": "zyxwvutsrqponmlkjihgfedcba" } } }
              }
            }
            """);
        Assert.Equal(
            [
                ("auth.password", "hidden"), ("auth.users.shop.keys", """["shop:*"]"""), ("auth.users.shop.password", "hidden"),
                ("memory.limit", "1Gi"), ("memory.policy", "allkeys-lru"), ("platform.kind", "local"), ("topology.kind", "standalone"),
            ],
            config.Deployments.Single().Written.Select(s => (s.Key, s.Value.IsHidden([]) ? "hidden" : s.Value.Value)));
    }

    [Theory]
    [InlineData("redisinfra:defaults.tls.because", "tls.because")] // as redisinfra reports it
    [InlineData("redisinfra:defaults", "platform.directory tls.because")] // as the Pulumi CLI reports it
    [InlineData("redisinfra:deployments", "")]
    public void Any_encrypted_setting_is_hidden(string encrypted, string hidden)
    {
        var config = Read(
            """{ "platform": { "kind": "local", "directory": "nodes" }, "memory": { "limit": "256Mi" }, "tls": { "because": "of whom" } }""",
            """{ "a": { "topology": { "kind": "standalone" } } }""");
        Assert.Equal(hidden, string.Join(' ', config.Deployments.Single().Written.Where(s => s.Value.IsHidden([encrypted])).Select(s => s.Key)));
    }

    public static TheoryData<string, string, string> InvalidSettings { get; } = new()
    {
        { """{ "topology": { "kind": "cluster", "shards": 2 } }""", "topology.shards", "3 ... 100 ... [out-of-range]" },
        { """{ "topology": { "kind": "cluster", "shards": "three" } }""", "topology.shards", "[wrong-type]" },
        { """{ "topology": { "kind": "cluster", "shards": 3.5 } }""", "topology.shards", "[wrong-type]" },
        { """{ "topology": { "kind": "sentinel", "sentinels": 4 } }""", "topology.sentinels", "[even-sentinels]" },
        { """{ "topology": { "kind": "sentinel", "quorum": 1 } }""", "topology.quorum", "2 ... 3 ... [out-of-range]" },
        { """{ "topology": { "kind": "sentinel", "replicas": 0 } }""", "topology.replicas", "1 ... 10 ... [out-of-range]" },
        { """{ "topology": { "kind": "replication", "replicas": -1 } }""", "topology.replicas", "1 ... 10 ... [out-of-range]" },
        { """{ "topology": { "kind": "standalone", "replicas": 2 } }""", "topology.replicas", "[unknown-key]" },
        { """{ "topology": { "kind": "sentinal" } }""", "topology.kind", "`sentinel` ... [unknown-value]" },
        { """{ "topology": { "replicas": 2 } }""", "topology.kind", "[missing]" },
        { """{ "topology": "clustr" }""", "topology.kind", "cluster ... [unknown-value]" },
        { """{ "topology": { "kind": "standalone" }, "platform": { "kind": "moon" } }""", "platform.kind", "local" },
        { """{ "topology": { "kind": "standalone" }, "memroy": {} }""", "memroy", "`memory` ... [unknown-key]" },
        { """{ "topology": { "kind": "standalone" }, "memory": { "limt": "1Gi" } }""", "memory.limt", "`limit` ... [unknown-key]" },
        { """{ "topology": { "kind": "standalone" }, "memory": { "limit": "12Qi" } }""", "memory.limit", "256Mi" },
        { """{ "topology": { "kind": "standalone" }, "memory": { "maxmemory": "128Mi" } }""", "memory.maxmemory", "memory.limit ... [out-of-range]" },
        { """{ "topology": { "kind": "standalone" }, "memory": { "policy": "lru" } }""", "memory.policy", "allkeys-lru" },
        { """{ "topology": { "kind": "standalone" }, "memory": 5 }""", "memory", "[wrong-type]" },
        { """{ "topology": { "kind": "standalone" }, "persistence": { "mode": "disk" } }""", "persistence.mode", "aof, both, none, rdb" },
        { """{ "topology": { "kind": "standalone" }, "auth": { "enabled": "maybe" } }""", "auth.enabled", "true ... false ... [wrong-type]" },
        { """{ "topology": { "kind": "standalone" }, "auth": { "password": "pass,word-of-16-characters" } }""", "auth.password", "[invalid-password]" },
        { """{ "topology": { "kind": "standalone" }, "failover": { "downAfter": 5 } }""", "failover.downAfter", "5s ... [wrong-type]" },
        { """{ "topology": { "kind": "standalone" }, "networking": { "port": 70000 } }""", "networking.port", "65000" },
        { """{ "topology": { "kind": "standalone" }, "monitoring": { "ui": { "enabled": true } } }""", "monitoring.ui.enabled", "[unsupported-on-platform]" },
        { """{ "topology": { "kind": "standalone" }, "monitoring": { "prometheus": { "enabled": true } } }""", "monitoring.prometheus.enabled", "monitoring.enabled: true ... [needs-other-setting]" },
        { """{ "topology": { "kind": "standalone" }, "monitoring": { "enabled": true, "prometheus": { "enabled": true, "port": 80 } } }""", "monitoring.prometheus.port", "1024 ... [out-of-range]" },
        { """{ "topology": { "kind": "standalone" }, "monitoring": { "enabled": true, "prometheus": { "enabled": true, "port": 6379 } } }""", "networking.port", "prometheus ... [address-conflict]" },
    };

    [Theory]
    [MemberData(nameof(InvalidSettings))]
    public void An_invalid_setting_is_refused_with_its_path_and_a_remedy(string deployment, string path, string facts)
    {
        var error = Assert.Single(Errors(Local, $$"""{ "cache": {{deployment}} }"""));
        Assert.Equal($"redisinfra:deployments.cache.{path}", error.Path);
        MessageAssert.Verify(facts, error.Describe());
    }

    [Fact]
    public void An_invalid_default_is_reported_once_under_defaults()
    {
        var error = Assert.Single(Errors(
            """{ "platform": { "kind": "local" }, "memory": { "limit": "12Qi" } }""",
            """{ "a": { "topology": { "kind": "standalone" } }, "b": { "topology": { "kind": "cluster" } } }"""));
        Assert.Equal("redisinfra:defaults.memory.limit", error.Path);
        Assert.Equal("12Qi", error.Found);
    }

    [Fact]
    public void All_errors_are_reported_together()
    {
        var errors = Errors(
            """{ "platfrom": { "kind": "local" } }""",
            """{ "a": { "topology": { "kind": "cluster", "shards": 2 } }, "B": { "topology": { "kind": "moon" } } }""");
        Assert.Equal(
            [
                "redisinfra:defaults.platfrom",
                "redisinfra:deployments.B",
                "redisinfra:deployments.B.platform.kind",
                "redisinfra:deployments.B.topology.kind",
                "redisinfra:deployments.a.platform.kind",
                "redisinfra:deployments.a.topology.shards",
            ],
            errors.Select(e => e.Path).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Errors_never_contain_a_password()
    {
        var secret = "hunter2-but,longer-than-16";
        var errors = Errors(Local, $$"""
            { "a": { "topology": { "kind": "standalone" }, "auth": { "password": {{JsonSerializer.Serialize(secret)}} } } }
            """);
        Assert.DoesNotContain(secret, new SettingsException(errors).Message);
    }

    [Fact]
    public void Deployments_that_would_share_a_port_are_refused()
    {
        var error = Errors(Local, """
            { "a": { "topology": { "kind": "standalone" } }, "b": { "topology": { "kind": "standalone" } } }
            """).First();
        Assert.Equal("redisinfra:deployments.b.networking.port", error.Path);
        Assert.Equal("127.0.0.1:6379", error.Found);
        Assert.Contains("a-node-0", error.Message);
    }

    [Fact]
    public void A_stack_has_one_Prometheus_on_one_port()
    {
        var error = Assert.Single(Errors("""{ "platform": { "kind": "local" }, "monitoring": { "enabled": true, "prometheus": { "enabled": true } } }""", """
            { "a": { "topology": { "kind": "standalone" } }, "b": { "topology": { "kind": "cluster" }, "monitoring": { "prometheus": { "port": 9091 } } } }
            """));
        MessageAssert.Verify("redisinfra:deployments.b.monitoring.prometheus.port: 9091: ... 9090 ... redisinfra:defaults ... [prometheus-port-differs]", error.Describe());
    }

    [Theory]
    [InlineData("local", "alerts:9093", "alerts:9093: ... [invalid-value]")]
    [InlineData("local", "https://user:hunter2@alerts.example.com", "... [invalid-value]")]
    [InlineData("docker", "http://localhost:9093", "http://localhost:9093: ... [alertmanager-out-of-reach]")]
    public void An_Alertmanager_that_Prometheus_cannot_use_is_refused(string platform, string url, string facts)
    {
        var error = Assert.Single(Errors(
            $$"""{ "platform": { "kind": "{{platform}}" }, "monitoring": { "enabled": true, "prometheus": { "enabled": true, "alertmanagers": ["{{url}}"] } } }""",
            """{ "a": { "topology": { "kind": "standalone" } } }"""));
        MessageAssert.Contains($"monitoring.prometheus.alertmanagers: {facts}", error.Describe());
        Assert.DoesNotContain("hunter2", error.Describe(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_stack_has_one_list_of_Alertmanagers()
    {
        var error = Assert.Single(Errors("""{ "platform": { "kind": "local" }, "monitoring": { "enabled": true, "prometheus": { "enabled": true } } }""", """
            { "a": { "topology": { "kind": "standalone" } },
              "b": { "topology": { "kind": "cluster" }, "monitoring": { "prometheus": { "alertmanagers": ["http://127.0.0.1:9093"] } } } }
            """));
        MessageAssert.Contains("deployments.b.monitoring.prometheus.alertmanagers: ... [prometheus-alertmanagers-differ]", error.Describe());
    }

    [Fact]
    public void An_unsupported_Prometheus_is_reported_where_it_was_configured()
    {
        var error = Assert.Single(Errors(
            """{ "platform": { "kind": "kubernetes" }, "monitoring": { "enabled": true, "prometheus": { "enabled": true } } }""", """{ "a": { "topology": { "kind": "standalone" } } }"""));
        Assert.Equal("redisinfra:defaults.monitoring.prometheus.enabled", error.Path);
        MessageAssert.Verify("platform.scrape: podMonitor", error.Message);
    }

    [Fact]
    public void A_cluster_bus_counts_as_a_port()
    {
        var error = Errors(Local, """
            {
              "a": { "topology": { "kind": "cluster" } },
              "b": { "topology": { "kind": "standalone" }, "networking": { "port": 17001 } }
            }
            """).First();
        Assert.Equal("127.0.0.1:17001", error.Found);
    }

    [Fact]
    public void Deployments_whose_names_collide_with_a_node_are_refused()
    {
        var error = Errors(Local, """
            {
              "a": { "topology": { "kind": "standalone" } },
              "a-node-0": { "topology": { "kind": "standalone" }, "networking": { "port": 7000 } }
            }
            """).First();
        Assert.Equal("name-conflict", error.Code);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("5")]
    [InlineData("nothing")]
    public void A_stack_without_deployments_is_refused(string deployments) =>
        Assert.Contains(Errors(Local, deployments), e => e.Path == "redisinfra:deployments");

    [Fact]
    public void An_unknown_top_level_key_is_refused_with_a_suggestion()
    {
        var config = new Dictionary<string, string> { ["redisinfra:deploymets"] = "{}" };
        var errors = Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(config, FileSystem.Root, "test")).Errors;
        Assert.Contains(errors, e => e.Path == "redisinfra:deploymets" && e.Message.Contains("`deployments`"));
    }

    private static IReadOnlyList<SettingError> Errors(string defaults, string deployments) =>
        Assert.Throws<SettingsException>(() => Read(defaults, deployments)).Errors;

    private static StackConfig Read(string defaults, string deployments) => SchemaCheckedConfig.Read(
        new Dictionary<string, string>
        {
            ["redisinfra:defaults"] = defaults,
            ["redisinfra:deployments"] = deployments,
        },
        FileSystem.Root,
        "test");
}
