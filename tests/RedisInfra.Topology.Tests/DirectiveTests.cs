namespace RedisInfra.Topology.Tests;

/// <summary>Validating and rendering the directives under <c>redis</c> in a stack file.</summary>
public sealed class DirectiveTests
{
    public static TheoryData<string, string, string> InvalidDirectives { get; } = new()
    {
        { "maxclient", "100", "`maxclients` ... [unknown-key]" },
        { "maxmemory", "1Gi", "memory.maxmemory ... [reserved-directive]" },
        { "slave-priority", "1", "replica-priority ... [reserved-directive]" },
        { "dir", "/data", "platform ... [reserved-directive]" },
        { "replica-read-only", "no", "[reserved-directive]" },
        { "loadmodule", "/opt/search.so", "modules ... [reserved-directive]" },
        { "maxclients", "many", "1 ... 4294967295 ... [invalid-value]" },
        { "maxclients", "0", "1 ... 4294967295 ... [invalid-value]" },
        { "activedefrag", "on", "yes ... no ... [invalid-value]" },
        { "client-query-buffer-limit", "1k", "1Mi ... [invalid-value]" },
        { "maxmemory-clients", "101%", "5% ... [invalid-value]" },
        { "notify-keyspace-events", "x", "`K` ... `E` ... [invalid-value]" },
        { "notify-keyspace-events", "K?", "[invalid-value]" },
        { "notify-keyspace-events", "AKEn", "`n` ... `A` ... [invalid-value]" },
        { "notify-keyspace-events", "Eg$lshzxetdn", "`n` ... `A` ... [invalid-value]" },
        { "client-output-buffer-limit", "replica 0 0 0", "memory.replicaBuffer ... [invalid-value]" },
        { "client-output-buffer-limit", "", "pubsub 64Mi 16Mi 60 ... [invalid-value]" },
        { "loglevel", "notice\nport 1", "debug ... verbose ... notice ... warning ... [invalid-value]" },
    };

    [Theory]
    [MemberData(nameof(InvalidDirectives))]
    public void An_unknown_reserved_or_invalid_directive_is_refused_with_a_remedy(string name, string value, string facts)
    {
        var error = Assert.Single(SettingsRules.Validate(new SentinelTopology(), With(name, value)));
        Assert.Equal($"redis.{name}", error.Path);
        MessageAssert.Verify(facts, error.Describe().ReplaceLineEndings(" "));
    }

    [Theory]
    [InlineData("maxmemory-clients", "64Mi", "67108864")]
    [InlineData("maxmemory-clients", "05%", "5%")]
    [InlineData("notify-keyspace-events", "Ex", "xE")]
    [InlineData("notify-keyspace-events", "KEg$lshzxetd", "AKE")]
    [InlineData("notify-keyspace-events", "Enx", "xnE")]
    [InlineData("notify-keyspace-events", "", "")]
    [InlineData("hz", "020", "20")]
    [InlineData("tcp-keepalive", "300", "300")]
    [InlineData("lazyfree-lazy-expire", "no", "no")]
    public void A_directive_is_normalized_and_written_once_to_data_nodes_only(string name, string value, string written)
    {
        var plan = Samples.Plan(new SentinelTopology(), With(name, value));
        Assert.All(plan.DataNodes, node => Assert.Equal(new Directive(name, written), Assert.Single(node.Directives, d => d.Name == name)));
        Assert.All(plan.Sentinels, node => Assert.DoesNotContain(node.Directives, d => d.Name == name));
    }

    [Theory]
    [MemberData(nameof(Samples.Kinds), MemberType = typeof(Samples))]
    public void A_pubsub_buffer_limit_leaves_the_replica_buffer_limit_unchanged(string kind)
    {
        static string? Buffers(RedisPlan plan) => plan.Nodes[0].Directives.SingleOrDefault(d => d.Name == "client-output-buffer-limit")?.Value;
        var usual = Buffers(Samples.Plan(Samples.Topology(kind))) ?? "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60";
        var asked = Buffers(Samples.Plan(Samples.Topology(kind), With("client-output-buffer-limit", "pubsub 64Mi 16Mi 30")));
        Assert.Equal(usual.Replace("pubsub 33554432 8388608 60", "pubsub 67108864 16777216 30", StringComparison.Ordinal), asked);
    }

    [Theory]
    [InlineData("cluster-enabled", "no", false)]
    [InlineData("tls-port", "0", false)]
    [InlineData("tls-replication", "no", false)]
    [InlineData("tls-session-caching", "yes", false)]
    [InlineData("tls-session-cache-size", "20480", false)]
    [InlineData("syslog-ident", "redis", false)]
    [InlineData("syslog-facility", "local0", false)]
    [InlineData("locale-collate", "", false)]
    [InlineData("set-max-listpack-entries", "128", false)]
    [InlineData("pidfile", "/var/run/redis_6379.pid", true)]
    [InlineData("replica-announce-port", "0", true)]
    [InlineData("client-output-buffer-limit", "replica 256mb 64mb 60 pubsub 32mb 8mb 60", true)]
    public void A_default_is_accepted_and_changes_nothing(string name, string value, bool warns)
    {
        var topology = new SentinelTopology();
        var settings = With(name, value);

        Assert.Empty(SettingsRules.Validate(topology, settings));
        Assert.Equal(Samples.Plan(topology, new()).Nodes[0].Configuration, Samples.Plan(topology, settings).Nodes[0].Configuration);
        Assert.Equal(warns, SettingsRules.Advise(topology, settings).Any(advice => advice.Path == $"redis.{name}"));
    }

    [Theory]
    [InlineData("cluster-enabled", "no", "reserved-directive")]
    [InlineData("tls-port", "0", "reserved-directive")]
    [InlineData("tls-cluster", "no", "reserved-directive")]
    [InlineData("tls-auth-clients", "yes", "reserved-directive")]
    [InlineData("pidfile", "/run/mine.pid", "reserved-directive")]
    [InlineData("set-max-listpack-entries", "64", "unknown-key")]
    public void A_value_that_the_nodes_would_contradict_is_refused(string name, string value, string code)
    {
        var settings = With(name, value) with { Tls = new() { Enabled = true } };

        Assert.Equal(code, Assert.Single(SettingsRules.Validate(new ClusterTopology(), settings)).Code);
    }

    [Fact]
    public void A_cluster_has_one_database() =>
        MessageAssert.Verify("redis.databases: 32: ... [cluster-databases]", Assert.Single(SettingsRules.Validate(new ClusterTopology(), With("databases", "32"))).Describe());

    [Theory]
    [InlineData("hz", "20", false)]
    [InlineData("io-threads", "2", true)]
    public void Removing_a_directive_or_setting_a_startup_directive_requires_a_restart(string name, string value, bool restart)
    {
        var now = RunningNode.Of(Samples.Plan(new ReplicationTopology()).Nodes[0], control: null);
        var planned = Samples.Plan(new ReplicationTopology(), With(name, value)).Nodes[0];
        Assert.Equal(restart, LiveSettings.RequiresRestart(now, planned));
        Assert.True(LiveSettings.RequiresRestart(RunningNode.Of(planned, control: null), Samples.Plan(new ReplicationTopology()).Nodes[0]));
    }

    [Theory]
    [InlineData("900")]
    [InlineData("0 1")]
    [InlineData("900 1 ")]
    [InlineData("")]
    public void Save_points_are_pairs(string text)
    {
        var error = Assert.Single(SettingsRules.Validate(new StandaloneTopology(), new() { Persistence = new() { SavePoints = text } }));
        Assert.Equal("persistence.savePoints", error.Path);
    }

    private static RedisSettings With(string name, string value) => new() { Directives = new RedisSettings().Directives.Entries.Add(name, value) };
}
