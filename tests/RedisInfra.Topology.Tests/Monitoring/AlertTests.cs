using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Topology.Tests.Monitoring;

/// <summary>Uses promtool to check that each alert fires on its failure, and that no alert fires on a healthy deployment.</summary>
public sealed partial class AlertTests
{
    private const string First = "orders-node-0";
    private const string Second = "orders-node-1";
    private const string ArchiverHeartbeat = "cmd=\"client|trackinginfo\"";

    private static readonly SentinelTopology s_sentinel = new() { Replicas = 2 };
    private static readonly RedisSettings s_store = new() { Monitoring = new() { Enabled = true }, Persistence = new() { Mode = PersistenceMode.Both } };
    private static readonly RedisSettings s_backedUp = s_store with { Backup = new() { Schedule = "*/5 * * * *", To = new() { Pvc = "backups" } } };
    private static readonly RedisSettings s_archived = s_store with { Backup = s_backedUp.Backup with { Continuous = true } };
    private static readonly RedisSettings s_cache = s_store with { Memory = new() { Policy = EvictionPolicy.AllKeysLru } };
    private static readonly RedisSettings s_volatile = s_store with { Memory = new() { Policy = EvictionPolicy.VolatileLru } };

    /// <summary>Each alert with a failure that must trigger it. Most failures begin after twenty minutes (40 samples).</summary>
    private static readonly ImmutableArray<(string Alert, Action<Series> Inject)> s_sentinelFailures =
    [
        ("RedisNodeDown", s => s.Set("redis_up", Second, "1x40 0")),
        // the node hangs, which blocks its exporter too
        ("RedisNodeDown", s => s
            .Set("redis_up", Second, "1x40 stale _")
            .Set("up", Second, "1x40 0")),
        ("RedisUnwatched", s => SetOnAllNodes(s, "up", "1x40 0x5 stale _")), // its pods are gone, too
        ("RedisUnwatched", s => SetOnAllNodes(s, "up", "1x40 stale _")),
        ("RedisNoPrimary", s => SetOnAllNodes(s.SetPrimary(First, until: 40), "redis_master_link_up", "1x40 0")),
        // The primary waits for its replicas, so no server runs.
        ("RedisNoPrimary", StopAllServers),
        ("RedisTwoPrimaries", s => s.SetPrimary(Second, from: 40)),
        ("RedisReplicaUnlinked", s => s.Set("redis_master_link_up", Second, "1x40 0")),
        ("RedisReplicaMissing", s => s.Set("redis_master_link_up", Second, "1x40 stale _")),
        ("RedisReplicaLags", s => s.SetReplicaLag(First, "1x40 40 stale _")), // then the primary disconnects the replica
        ("RedisFailover", s => s.SetPrimary(First, until: 40).SetPrimary(Second, from: 42).Set("redis_up", First, "1x40 0x20 1")),
        // The old primary's host is gone.
        ("RedisFailover", s => s
            .SetPrimary(First, until: 40)
            .SetPrimary(Second, from: 42)
            .Set("redis_up", First, "1x40 stale _")
            .Set("up", First, "1x40 0")),
        ("RedisNoQuorum", s => s.Set("redis_sentinel_master_ckquorum_status", "orders-sentinel-0", "1x40 0")),
        ("RedisSentinelMissing", s => s.Set("redis_sentinel_master_ok_sentinels", "orders-sentinel-0", "3x40 2")),
        ("RedisProtectionOff", s => s.Set("redis_commands_total", Second, "0+30x40 1200", Series.Heartbeat)),
        ("RedisProtectionOff", s => s.Set("redis_commands_total", Second, "_", Series.Heartbeat)), // a loop of an earlier release
        ("RedisMemoryHigh", s => s.Set("redis_memory_used_bytes", First, "10000000x40 51000000")),
        ("RedisMemoryFull", s => s.Set("redis_memory_used_bytes", First, "10000000x40 55000000")),
        ("RedisWritesRejected", s => s.SetErrors(First, "OOM", "_x40 3 4 4")),
        ("RedisWritesRejected", s => s.SetErrors(First, "OOM", "_x40 500")), // the first burst is over before it is scraped
        ("RedisWritesRejected", s => s.SetErrors(First, "NOREPLICAS", "_x40 1+50")),
        ("RedisWritesRejected", s => s.SetErrors(Second, "READONLY", "_x40 1+50")), // a client that missed a failover
        ("RedisMainThreadSaturated", s => s.Set("redis_cpu_user_main_thread_seconds_total", First, "0+12x40 480+20")),
        ("RedisLoginsFailed", s => s.SetErrors(First, "WRONGPASS", "1x40 1+5")),
        ("RedisLoginsFailed", s => s.Set("redis_acl_access_denied_auth_total", "orders-sentinel-0", "1x40 1+5")),
        ("RedisClientsDropped", s => s.Set("redis_client_output_buffer_limit_disconnections_total", First, "0x40 3")),
        ("RedisClientsDropped", s => s.Set("redis_evicted_clients_total", First, "0x40 3")),
        ("RedisFsyncSlow", s => s.Set("redis_aof_delayed_fsync", First, "0x40 0+2")),
        ("RedisMemoryLimit", s => s.Set("redis_memory_used_rss_bytes", First, "10000000x40 130000000")),
        ("RedisConnectionsRejected", s => s.Set("redis_rejected_connections_total", First, "0x40 0+1")),
        ("RedisClientsMany", s => s.Set("redis_connected_clients", First, "20x40 9000")),
        ("RedisClientsBlocked", s => s.Set("redis_blocked_clients", First, "0x40 200")),
        ("RedisCommandsSlow", s => s.Set("redis_commands_duration_seconds_total", First, "0+1x40 0+200", "cmd=\"get\"")),
        ("RedisSlowLogGrows", s => s.Set("redis_slowlog_length", First, "3x40 3+1")),
        ("RedisSlowLogGrows", s => s
            .Set("redis_slowlog_length", First, "128")
            .Set("redis_latency_spike_last", First, "5x40 1200+30", "event_name=\"command\"")),
        // One application's scripts all fail, beside a much busier application.
        ("RedisErrors", s => s
            .Set("redis_commands_total", First, "0+900000", "cmd=\"get\"")
            .Set("redis_commands_total", First, "0+90", "cmd=\"evalsha\"")
            .Set("redis_commands_rejected_calls_total", First, "0", "cmd=\"evalsha\"")
            .Set("redis_commands_failed_calls_total", First, "0x40 0+90", "cmd=\"evalsha\"")),
        ("RedisErrors", s => s.Set("redis_commands_failed_calls_total", First, "0x40 0+50", "cmd=\"get\"")),
        ("RedisSaveFailed", s => s.Set("redis_aof_last_write_status", First, "1x40 0")),
        ("RedisSaveFailed", s => s.Set("redis_rdb_last_bgsave_status", First, "1x40 0")),
        ("RedisPersistenceOff", s => s.Set("redis_aof_enabled", First, "1x40 0")),
        ("RedisSaveLate", s => s.Set("redis_rdb_last_save_timestamp_seconds", First, "0")),
        ("RedisForkSlow", s => s.Set("redis_latest_fork_seconds", First, "0.01x40 2")),
        ("RedisKeysLost", s => s.Set("redis_db_keys", First, "1000x40 10", "db=\"db0\"").Set("redis_uptime_in_seconds", First, "100000x40 0+30")),
        // The node returns after a quarter of an hour.
        ("RedisKeysLost", s => s
            .Set("redis_db_keys", First, "1000x40 stale _x30 10", "db=\"db0\"")
            .Set("redis_uptime_in_seconds", First, "100000x40 stale _x30 0+30")),
    ];

    private static readonly ImmutableArray<(string Alert, Action<Series> Inject)> s_cacheFailures =
    [
        ("RedisEvictionsRise", s => s.Set("redis_evicted_keys_total", First, "0+10x130 1300+1000")),
        ("RedisHitRateLow", s => s.Set("redis_keyspace_misses_total", First, "0+100x40 4000+900")),
    ];

    private static readonly ImmutableArray<(string Alert, Action<Series> Inject)> s_certificateFailures = [("RedisCertificatesEnd", _ => { })];

    private static readonly ImmutableArray<(string Alert, Action<Series> Inject)> s_clusterFailures =
    [
        ("RedisClusterDown", s => s.Set("redis_cluster_state", "orders-shard-0-0", "1x40 0")),
        ("RedisSlotsUncovered", s => s.Set("redis_cluster_slots_ok", "orders-shard-0-0", "16384x40 10923")),
    ];

    private static readonly ImmutableArray<(string Alert, Action<Series> Inject)> s_storageFailures =
    [
        ("RedisBackupFailed", s => s.AddBackupJob(5, succeeds: true).AddBackupJob(10, succeeds: false)),
        ("RedisBackupFailed", s => s.AddBackupJob(5, succeeds: false)),
        ("RedisBackupLate", s => s.AddBackupJob(1, succeeds: true).AddBackupJob(60, succeeds: false)),
        ("RedisBackupLate", s => s.AddBackupJob(60, succeeds: true, ns: "other")),
        ("RedisBackupFailed", s => s.AddBackupJob(5, succeeds: false, cluster: "own").AddBackupJob(6, succeeds: true, cluster: "other")),
        ("RedisBackupLate", s => s.AddBackupJob(1, succeeds: true, cluster: "own").AddBackupJob(60, succeeds: true, cluster: "other")),
        ("RedisVolumeFilling", s => s.AddVolume($"data-{First}", 80)),
        ("RedisVolumeFilling", s => s.AddVolume("backups", 80)),
    ];

    private static readonly ImmutableArray<(string Alert, Action<Series> Inject)> s_archiveFailures =
    [
        ("RedisArchiveLate", s => s.Set("redis_commands_total", First, "0+6x40 240", ArchiverHeartbeat)),
        ("RedisArchiveLate", _ => { }), // it never ran
    ];

    [Fact, Runs(Tier.Ci, "promtool")]
    public void The_archives_alert_follows_its_heartbeat_through_a_failover()
    {
        AssertAlertsFire(s_sentinel, s_archived, s_archiveFailures);
        var plan = Samples.Plan(s_sentinel, s_archived);
        var series = new Series(plan)
            .Set("redis_commands_total", First, "0+6x40 240", ArchiverHeartbeat)
            .Set("redis_commands_total", Second, "_x42 0+6", ArchiverHeartbeat);
        Promtool.AssertAccepts(RulesOf(plan, s_archived, only: "RedisArchiveLate"), [Test(series, alert: null)]);
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void No_alert_fires_for_working_backups_or_the_storage_of_others()
    {
        var plan = Samples.Plan(s_sentinel, s_backedUp);
        var series = new Series(plan).AddBackupJob(30, succeeds: false).AddBackupJob(31, succeeds: true).AddBackupJob(60, succeeds: false, ns: "other")
            .AddVolume($"data-{First}", 50).AddVolume("data-orders-eu-node-0", 99);
        Promtool.AssertAccepts(RulesOf(plan, s_backedUp), [Test(series, alert: null)]);
    }

    [Theory]
    [InlineData("*/15 * * * *", 0.25)]
    [InlineData("0 3 * * *", 24)]
    [InlineData("0 8/4 * * *", 12)]
    [InlineData("0 9,17 * * 1-5", 64)]
    [InlineData("0 3 1 * *", 31 * 24)]
    [InlineData("0 3 1 * 0", 7 * 24)]
    [InlineData("0 3 29 2 *", 1461 * 24)]
    [InlineData("0 3 30 2 *", 0)]
    public void A_backup_is_due_after_the_longest_interval_of_its_schedule(string schedule, double hours) =>
        Assert.Equal(hours, CronSchedule.Parse(schedule)!.LongestInterval().TotalHours);

    [Fact]
    public void Every_alert_has_a_test_case()
    {
        var failures = s_sentinelFailures.Concat(s_cacheFailures).Concat(s_clusterFailures).Concat(s_certificateFailures).Concat(s_storageFailures)
            .Concat(s_archiveFailures).Concat(s_gatewayFailures);
        var tested = failures.Select(failure => failure.Alert).Distinct(StringComparer.Ordinal);
        Assert.Equal(AlertRules.Names.Order(StringComparer.Ordinal), tested.Order(StringComparer.Ordinal));
    }

    [Fact, Runs("promtool")]
    public void Every_dashboard_query_is_valid_PromQL() => Promtool.AssertAccepts(new()
    {
        ["groups"] = new JsonArray(new JsonObject
        {
            ["name"] = "panels",
            ["rules"] = new JsonArray([.. Dashboard.Panels.SelectMany(p => p.Queries).Select((query, i) => new JsonObject
            {
                ["record"] = $"panel_{i}",
                ["expr"] = Dashboard.WithSelectedLabels(query.Expression).Replace("$__rate_interval", "1m", StringComparison.Ordinal),
            })]),
        }),
    });

    [Fact, Runs(Tier.Thorough, "promtool")]
    public void Every_alert_fires_on_its_failure()
    {
        AssertAlertsFire(s_sentinel, s_store, s_sentinelFailures);
        AssertAlertsFire(s_sentinel, s_backedUp, s_storageFailures);
        AssertAlertsFire(s_sentinel, s_cache, s_cacheFailures);
        AssertAlertsFire(new ClusterTopology(), s_store, s_clusterFailures);
        AssertAlertsFire(s_sentinel, s_store, s_certificateFailures, certificatesEnd: DateTimeOffset.UnixEpoch.AddDays(30).AddMinutes(20));
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void No_alert_fires_on_a_healthy_deployment_or_during_a_switchover()
    {
        foreach (var topology in new RedisTopology[] { new StandaloneTopology(), new ReplicationTopology { Replicas = 2 }, s_sentinel, new ClusterTopology() })
        {
            foreach (var settings in new[] { s_store, s_cache })
            {
                var plan = Samples.Plan(topology, settings);
                var tests = new JsonArray(Test(new Series(plan), alert: null));
                if (topology is SentinelTopology)
                {
                    var switchover = new Series(plan)
                        .SetPrimary(First, until: 40)
                        .SetPrimary(Second, from: 40)
                        .Set("redis_loading_dump_file", First, "0x40 1x30 0")
                        .Set("redis_commands_total", First, "0+30x40 stale _x30 0+30", Series.Heartbeat)
                        .Set("redis_uptime_in_seconds", First, "100000x40 0+30");
                    tests.Add(Test(switchover, alert: null));
                }

                Promtool.AssertAccepts(RulesOf(plan, settings), tests);
            }
        }
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void No_alert_fires_on_an_idle_node()
    {
        var settings = s_store with { Persistence = new() { Mode = PersistenceMode.Rdb, SavePoints = "300 100" } };
        var plan = Samples.Plan(s_sentinel, settings);
        var series = new Series(plan)
            .Set("redis_commands_total", First, "0+30", "cmd=\"get\"")
            .Set("redis_commands_rejected_calls_total", First, "0+4", "cmd=\"slowlog|get\"")
            .Set("redis_commands_rejected_calls_total", First, "0+4", "cmd=\"command|info\"")
            .Set("redis_commands_rejected_calls_total", First, "0+1", "cmd=\"config|get\"")
            .Set("redis_rdb_last_save_timestamp_seconds", First, "0");
        Promtool.AssertAccepts(RulesOf(plan, settings), [Test(series, alert: null)]);
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void No_alert_fires_while_a_busy_shard_takes_four_minutes_to_load_and_sync_a_replica()
    {
        const string Primary = "orders-shard-0-0";
        const string Replica = "orders-shard-0-1";
        var plan = Samples.Plan(new ClusterTopology(), s_store);
        var series = new Series(plan)
            .Set("redis_memory_used_bytes", Primary, "55000000")
            .Set("redis_mem_not_counted_for_eviction_bytes", Primary, "10000000")
            .Set("redis_uptime_in_seconds", Replica, "100000x40 0+30")
            .Set("redis_loading_dump_file", Replica, "0x40 1x3 0")
            .Set("redis_cluster_state", Replica, "1x40 0x3 1")
            .Set("redis_master_sync_in_progress", Replica, "0x44 1x3 0")
            .Set("redis_master_link_up", Replica, "1x40 0x7 1")
            .Set("redis_db_keys", Replica, "1000x40 0x7 1000", "db=\"db0\"");
        Promtool.AssertAccepts(RulesOf(plan, s_store), [Test(series, alert: null)]);
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void A_full_volatile_cache_raises_the_memory_alerts_only_if_its_keys_have_no_TTL()
    {
        var plan = Samples.Plan(new StandaloneTopology(), s_volatile);
        Series Full() => new Series(plan).Set("redis_memory_used_bytes", First, "60000000");
        Series WithoutTtls() => Full().Set("redis_db_keys_expiring", First, "950x40 10", "db=\"db0\"");
        Promtool.AssertAccepts(
            RulesOf(plan, s_volatile),
            [Test(Full(), alert: null), Test(WithoutTtls(), "RedisMemoryHigh"), Test(WithoutTtls(), "RedisMemoryFull")]);
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void The_errors_of_checks_drills_and_sync_pauses_raise_no_alert_of_their_own()
    {
        var plan = Samples.Plan(s_sentinel, s_store);
        var drilled = new Series(plan)
            .SetErrors(First, "READONLY", "0x40 900 2000 2000 2000 2900")
            .SetErrors(First, "NOREPLICAS", "0x40 900 2000")
            .SetErrors(First, "WRONGPASS", "0+1")
            .SetErrors(First, "OOM", "500") // from before Prometheus' first scrape
            .SetErrors(First, "NOAUTH", "0+100");
        Promtool.AssertAccepts(RulesOf(plan, s_store, only: "RedisWritesRejected"), [Test(drilled, alert: null)]);

        var pausing = new Series(plan)
            .Set("redis_master_link_up", Second, "1x40 0x40 1")
            .SetErrors(First, "WRONGPASS", "0x40 0+30x40 1200");
        Promtool.AssertAccepts(RulesOf(plan, s_store, only: "RedisLoginsFailed"), [Test(drilled, alert: null), Test(pausing, alert: null)]);
    }

    [Theory]
    [InlineData(EvictionPolicy.AllKeysLru, "RedisMemoryHigh", 65, true)]
    [InlineData(EvictionPolicy.VolatileLru, "RedisMemoryFull", 65, true)]
    [InlineData(EvictionPolicy.NoEviction, "RedisHitRateLow", 65, true)]
    [InlineData(EvictionPolicy.NoEviction, "RedisClientsMany", 9500, true)]
    [InlineData(EvictionPolicy.NoEviction, "RedisClientsMany", 10_000, false)]
    [InlineData(EvictionPolicy.NoEviction, "RedisSaveLate", 7, false)]
    [InlineData(EvictionPolicy.NoEviction, "RedisEvictionsRise", 65, false)]
    [InlineData(EvictionPolicy.NoEviction, "RedisNodeDown", 65, false)]
    public void A_stated_threshold_is_applied_or_causes_a_warning(EvictionPolicy policy, string alert, int threshold, bool isApplied)
    {
        var monitoring = new MonitoringSettings { Enabled = true, Alerts = new() { Thresholds = new AlertSettings().Thresholds.Entries.Add(alert, threshold) } };
        var settings = s_store with { Memory = new() { Policy = policy }, Monitoring = monitoring };
        var deployment = new WatchedDeployment("dev", Samples.Plan(s_sentinel, settings), settings);

        var expression = PrometheusRules.Of(deployment).SingleOrDefault(rule => rule.Alert == alert)?.Expr ?? "";
        Assert.Equal(isApplied, expression.Contains($" {threshold}", StringComparison.Ordinal));
        string[] warnings = isApplied ? [] : [$"monitoring.alerts.thresholds.{alert}"];
        Assert.Equal(warnings, ThresholdAdvice.Of(deployment).Select(advice => advice.Path));
        Assert.Single(ThresholdAdvice.WithoutMonitoring(monitoring with { Enabled = false }));
    }

    [Fact, Runs("promtool")]
    public void The_client_count_alert_scales_with_maxclients()
    {
        var lowMaxClients = s_store with { Directives = s_store.Directives.Entries.Add("maxclients", "5000") };
        AssertAlertsFire(s_sentinel, lowMaxClients, [("RedisClientsMany", s => s.Set("redis_connected_clients", First, "20x40 4500"))]);
    }

    [Fact, Runs(Tier.Ci, "promtool")]
    public void No_alert_fires_for_missing_primary_metrics_or_a_long_save_interval()
    {
        var longSaveInterval = s_store with { Persistence = new() { Mode = PersistenceMode.Rdb, SavePoints = "21600 1" } };
        var plan = Samples.Plan(s_sentinel, longSaveInterval);
        var series = new Series(plan)
            .SetPrimary(First, until: 40)
            .Set("redis_up", First, "1x40 stale _")
            .Set("redis_rdb_last_save_timestamp_seconds", First, "0");
        Promtool.AssertAccepts(RulesOf(plan, longSaveInterval), [Test(series, alert: null)]);
    }

    [Fact]
    public void Only_the_alerts_that_are_on_need_their_metrics()
    {
        const string Metric = "redis_client_output_buffer_limit_disconnections_total";
        var plan = Samples.Plan(s_sentinel, s_store);
        var turnedOff = s_store with { Monitoring = new() { Enabled = true, Alerts = new() { Off = ["RedisClientsDropped"] } } };

        Assert.Equal("RedisClientsDropped", Assert.Single(AlertMetrics.Of(plan, s_store)![Metric]));
        Assert.DoesNotContain(Metric, AlertMetrics.Of(plan, turnedOff)!.Keys, StringComparer.Ordinal);
        Assert.Null(AlertMetrics.Of(plan, new RedisSettings()));
    }

    [Fact]
    public void Alerts_can_be_turned_off_or_given_another_threshold()
    {
        var settings = s_store with
        {
            Monitoring = new() { Enabled = true, Alerts = new() { Off = ["RedisForkSlow"], Thresholds = new AlertSettings().Thresholds.Entries.Add("RedisMemoryHigh", 65) } },
        };
        var rules = RulesOf(Samples.Plan(s_sentinel, settings), settings).ToJsonString();
        Assert.DoesNotContain("RedisForkSlow", rules, StringComparison.Ordinal);
        Assert.Contains("\\u003E 65", rules, StringComparison.Ordinal);
    }

    private static void AssertAlertsFire(
        RedisTopology topology, RedisSettings settings, IEnumerable<(string Alert, Action<Series> Inject)> cases, DateTimeOffset? certificatesEnd = null)
    {
        var plan = Samples.Plan(topology, settings);
        foreach (var ofAlert in cases.GroupBy(c => c.Alert, StringComparer.Ordinal))
        {
            var tests = ofAlert.Select(c =>
            {
                var series = new Series(plan);
                c.Inject(series);
                return Test(series, c.Alert);
            });
            Promtool.AssertAccepts(RulesOf(plan, settings, certificatesEnd, only: ofAlert.Key), new([.. tests]));
        }
    }

    // Builds a promtool test that expects the alert to fire within 85 minutes. With a null alert, it expects no alert to fire.
    private static JsonObject Test(Series series, string? alert) => new()
    {
        ["interval"] = "30s",
        ["input_series"] = series.ToJson(),
        ["promql_expr_test"] = new JsonArray(new JsonObject
        {
            ["expr"] = $"count by (alertname) (count_over_time(ALERTS{{{(alert is null ? "" : $"alertname=\"{alert}\",")}alertstate=\"firing\"}}[85m])) > bool 0",
            ["eval_time"] = "85m",
            ["exp_samples"] = alert is null ? [] : new JsonArray(new JsonObject { ["labels"] = $"{{alertname=\"{alert}\"}}", ["value"] = 1 }),
        }),
    };

    private static void StopAllServers(Series series)
    {
        SetOnAllNodes(series.SetPrimary(First, until: 40), "redis_master_link_up", "1x40 stale _");
        SetOnAllNodes(series, "redis_up", "1x40 0");
    }

    private static void SetOnAllNodes(Series series, string metric, string values)
    {
        foreach (var node in Samples.Plan(s_sentinel, s_store).Nodes)
            series.Set(metric, node.Name, values);
    }

    private static JsonObject RulesOf(RedisPlan plan, RedisSettings settings, DateTimeOffset? certificatesEnd = null, string? only = null)
    {
        var deployment = new WatchedDeployment("dev", plan, settings) { Namespace = "redis", CertificatesEnd = certificatesEnd ?? DateTimeOffset.UnixEpoch.AddYears(2) };
        var alerts = PrometheusRules.Of(deployment).Where(rule => only is null || rule.Alert == only);
        var rules = JsonSerializer.SerializeToNode(alerts, JsonSerializerOptions.Web);
        return new() { ["groups"] = new JsonArray(new JsonObject { ["name"] = "redis", ["rules"] = rules }) };
    }
}
