using FsCheck;
using FsCheck.Fluent;

namespace RedisInfra.Topology.Tests;

/// <summary>Validation of the topology, memory, failover, module and alert settings.</summary>
public sealed class SettingsRulesTests
{
    public static TheoryData<string, string, RedisTopology> InvalidTopologies { get; } = new()
    {
        { "topology.replicas", "1 ... 10 ... [out-of-range]", new ReplicationTopology { Replicas = -1 } },
        { "topology.replicas", "1 ... 10 ... [out-of-range]", new ReplicationTopology { Replicas = 0 } },
        { "topology.replicas", "1 ... 10 ... [out-of-range]", new SentinelTopology { Replicas = 0 } },
        { "topology.sentinels", "3 ... 5 ... [even-sentinels]", new SentinelTopology { Sentinels = 4 } },
        { "topology.sentinels", "3 ... 9 ... [out-of-range]", new SentinelTopology { Sentinels = 1 } },
        { "topology.quorum", "2 ... 3 ... [out-of-range]", new SentinelTopology { Quorum = 1 } },
        { "topology.quorum", "2 ... 3 ... [out-of-range]", new SentinelTopology { Quorum = 4 } },
        { "topology.master", "[invalid-name]", new SentinelTopology { Master = "my master" } },
        { "topology.shards", "3 ... 100 ... [out-of-range]", new ClusterTopology { Shards = 2 } },
        { "topology.replicasPerShard", "0 ... 5 ... [out-of-range]", new ClusterTopology { ReplicasPerShard = -1 } },
    };

    [Theory]
    [MemberData(nameof(InvalidTopologies))]
    public void An_impossible_topology_is_refused_with_its_path_and_a_remedy(
        string path, string facts, RedisTopology topology)
    {
        var error = Assert.Single(SettingsRules.Validate(topology, new()));
        Assert.Equal(path, error.Path);
        MessageAssert.Verify(facts, error.Describe());
        Assert.NotNull(error.Found);
    }

    [Fact]
    public void All_errors_are_reported_together()
    {
        var errors = SettingsRules.Validate(
            new SentinelTopology { Replicas = 0, Sentinels = 2 },
            new() { Failover = new() { DownAfter = TimeSpan.Zero }, Networking = new() { Port = 80 } });
        Assert.Equal(
            ["topology.replicas", "topology.sentinels", "topology.sentinels", "networking.port", "failover.downAfter"],
            errors.Select(e => e.Path));
    }

    [Fact]
    public void Maxmemory_at_the_limit_is_refused_and_the_remedy_is_accepted()
    {
        RedisSettings With(MemorySize max) => new() { Memory = new() { MaxMemory = max } };
        var fits = MemoryBudget.For(new(), new SentinelTopology().Shape(new())).Fits;

        var error = Assert.Single(SettingsRules.Validate(new SentinelTopology(), With(new MemorySettings().Limit)));
        Assert.Equal("memory.maxmemory", error.Path);
        Assert.Contains(fits.ToString(), error.Message);
        Assert.Empty(SettingsRules.Validate(new SentinelTopology(), With(fits)));
    }

    [Fact]
    public void A_limit_that_leaves_nothing_for_data_is_refused()
    {
        var error = Assert.Single(SettingsRules.Validate(
            new ReplicationTopology(), new() { Memory = new() { Limit = MemorySize.Mebibytes(10) } }));
        Assert.Equal("memory.limit", error.Path);
    }

    [Fact]
    public void A_failover_timeout_below_twice_downAfter_is_refused()
    {
        var error = Assert.Single(SettingsRules.Validate(
            new SentinelTopology(), new() { Failover = new() { Timeout = TimeSpan.FromSeconds(9) } }));
        Assert.Equal("failover.timeout", error.Path);
        MessageAssert.Verify("downAfter ... 5s", error.Message);
    }

    // Sentinel first pings a promoted node after one second. With a `downAfter` that short, a measured run had two failovers in three seconds and lost 448 writes.
    [Fact]
    public void A_downAfter_below_two_seconds_is_refused()
    {
        var error = Assert.Single(SettingsRules.Validate(
            new SentinelTopology(), new() { Failover = new() { DownAfter = TimeSpan.FromSeconds(1) } }));
        Assert.Equal("failover.downAfter", error.Path);
        MessageAssert.Verify("2s", error.Message);
    }

    [Fact]
    public void Every_accepted_Sentinel_topology_has_a_majority_quorum() =>
        Prop.ForAll(
            Gen.Choose(-3, 12).Four().ToArbitrary(),
            n =>
            {
                var (replicas, sentinels, quorum, set) = n;
                var topology = new SentinelTopology
                {
                    Replicas = replicas,
                    Sentinels = sentinels,
                    Quorum = set % 2 == 0 ? quorum : null,
                };
                var shape = topology.Shape(new());
                var isValid = sentinels is 3 or 5 or 7 or 9 && replicas is >= 1 and <= 10
                    && shape.Quorum * 2 > sentinels && shape.Quorum <= sentinels;
                return isValid == !topology.Validate().Any();
            }).QuickCheckThrowOnFailure();

    [Fact]
    public void The_derived_maxmemory_and_its_overhead_fit_every_memory_limit() =>
        Prop.ForAll(
            (from mebibytes in Gen.Choose(16, 1 << 18)
             from mode in Gen.Elements(Enum.GetValues<PersistenceMode>())
             from replicas in Gen.Choose(0, 10)
             select (mebibytes, mode, replicas)).ToArbitrary(),
            x =>
            {
                var settings = new RedisSettings
                {
                    Memory = new() { Limit = MemorySize.Mebibytes(x.mebibytes) },
                    Persistence = new() { Mode = x.mode },
                };
                var shape = new ReplicationTopology { Replicas = x.replicas }.Shape(settings);
                var budget = MemoryBudget.For(settings, shape);
                var spent = MemoryBudget.Base.Bytes + budget.ReplicaBuffer.Bytes + budget.ClientBuffers.Bytes
                    + (x.replicas > 0 ? budget.Backlog.Bytes : 0) + budget.Fits.Bytes * (1 + budget.ForkShare);
                return spent <= settings.Memory.Limit.Bytes
                    && (x.mode == PersistenceMode.None || budget.Fits.Bytes < 0.7 * settings.Memory.Limit.Bytes);
            }).QuickCheckThrowOnFailure();

    [Fact]
    public void A_module_needs_an_absolute_path_and_arguments_without_special_characters() => Assert.Equal(
        ["modules[1]", "modules[2]", "modules[3]"],
        SettingsRules.Validate(new StandaloneTopology(), new() { Modules = ["/opt/a.so RATE 0.01", "a.so", "/opt/a.so $(id)", "/opt/a.so --port 1"] }).Select(e => e.Path));

    [Fact]
    public void An_unknown_alert_name_is_refused_with_a_suggestion()
    {
        var alerts = new AlertSettings { Off = ["RedisForkSlow", "RedisForkSlo"], Thresholds = new AlertSettings().Thresholds.Entries.Add("RedisFrokSlow", 1) };
        var errors = SettingsRules.Validate(new StandaloneTopology(), new() { Monitoring = new() { Alerts = alerts } }).ToList();
        Assert.Equal(["monitoring.alerts.off[1]", "monitoring.alerts.thresholds.RedisFrokSlow"], errors.Select(e => e.Path));
        Assert.All(errors, e => MessageAssert.Verify("`RedisForkSlow` ... [unknown-value]", e.Describe()));
    }
}
