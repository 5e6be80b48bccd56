using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>
/// The alert definitions. Except for <see cref="StorageAlerts"/>, they use only metrics that redis_exporter can collect as the monitor user, which can read neither keys nor the
/// configuration. If you change an expression, update its series in the promtool tests.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class AlertRules
{
    /// <summary>The command that a data node's monitor loop sends every few seconds while it is armed, as the server's statistics name it.</summary>
    internal const string HeartbeatCommand = "client|getredir";

    /// <summary>
    /// The label matchers that leave out what the exporter tries on every scrape and may not run. If it could run COMMAND INFO,
    /// it would go on to CONFIG GET on Valkey, which reveals passwords.
    /// </summary>
    internal const string NotDeniedToExporter = "cmd!=\"slowlog|get\",cmd!=\"command|info\"";

    private const long DefaultMaxClients = 10_000;

    // In the expressions, `d` is the deployment, and `d["metric"]` is the PromQL selector for that metric of its nodes.
    internal static ImmutableArray<AlertRule> All { get; } =
    [
        new(
            "RedisNodeDown", Critical, Minutes: 1,
            Expression: (d, _) => $"{d["redis_up"]} == 0 or {d["up"]} == 0 unless on () max({d["up"]}) == 0",
            Summary: "{{ $labels.node }} is not responding"),
        new(
            "RedisUnwatched", Critical, Minutes: 2,
            Expression: (d, _) => $"absent({d["up"]} == 1)",
            Summary: "no exporter can be scraped, so the state of the nodes is unknown"),
        new(
            "RedisNoPrimary", Critical, Minutes: 0.5,
            Expression: (d, _) => $"{AnyNodeUp(d)} unless count({Primaries(d)} or {d["redis_master_link_up"]} == 1) > 0",
            Summary: "there is no primary, so writes fail")
        {
            Applies = d => !d.IsCluster,
        },
        new(
            "RedisTwoPrimaries", Critical, Minutes: 1,
            Expression: (d, _) => $"count(count by (node) ({Primaries(d)})) > 1",
            Summary: "{{ humanize $value }} nodes are primary, so writes to one of them will be lost")
        {
            Applies = d => !d.IsCluster,
        },
        new(
            "RedisClusterDown", Critical, Minutes: 0.5,
            Expression: (d, _) => $"{d["redis_cluster_state"]} == 0 {UnlessLoading(d)}",
            Summary: "{{ $labels.node }} reports that the cluster is down")
        {
            Applies = d => d.IsCluster,
        },
        new(
            "RedisSlotsUncovered", Critical, Minutes: 0.5,
            Expression: (d, _) => $"min({d["redis_cluster_slots_ok"]}) < {d.Shape.Slots}",
            Summary: "some keys are unavailable because only {{ humanize $value }} hash slots are served")
        {
            Applies = d => d.IsCluster,
        },
        new(
            "RedisReplicaUnlinked", Warning, Minutes: 2,
            Expression: (d, _) => $"{d["redis_master_link_up"]} == 0 {UnlessLoading(d)}",
            Summary: "{{ $labels.node }} has lost the link to its primary")
        {
            Applies = d => d.Replicas > 0,
        },
        new(
            "RedisReplicaMissing", Warning, Minutes: 5,
            Expression: (d, _) => $"{AnyNodeUp(d)} unless count({d["redis_master_link_up"]} == 1) >= {d.Replicas}",
            Summary: "fewer replicas are connected than configured")
        {
            Applies = d => d.Replicas > 0,
        },
        new(
            "RedisReplicaLags", Warning, Minutes: 0,
            Expression: (d, threshold) => $"{d["redis_connected_slave_lag_seconds", d.PlannedReplicaMatchers]} > {threshold}",
            Summary: "replica {{ $labels.slave_ip }}:{{ $labels.slave_port }} has not acknowledged its primary for {{ humanize $value }} s")
        {
            Applies = d => d.Replicas > 0,
            Threshold = 10,
        },
        new(
            "RedisFailover", Info, Minutes: 0,
            Expression: (d, _) => PrimaryChangedAfterOutage(d),
            Summary: "the primary changed after a node went down or restarted")
        {
            Applies = d => d.Shape.Detection > TimeSpan.Zero,
        },
        new(
            "RedisNoQuorum", Critical, Minutes: 1,
            Expression: (d, _) => $"{d["redis_sentinel_master_ckquorum_status"]} == 0",
            Summary: "the sentinels have no quorum and cannot perform a failover")
        {
            Applies = d => d.Shape.Sentinels > 0,
        },
        new(
            "RedisSentinelMissing", Warning, Minutes: 5,
            Expression: (d, _) => $"min({d["redis_sentinel_master_ok_sentinels"]}) < {d.Shape.Sentinels}",
            Summary: "{{ humanize $value }} sentinels are healthy, fewer than configured")
        {
            Applies = d => d.Shape.Sentinels > 0,
        },
        new(
            "RedisProtectionOff", Warning, Minutes: 5,
            Expression: (d, _) => LoadedWithoutHeartbeat(d),
            Summary: "the monitor loop of {{ $labels.node }} is not armed, or is from an earlier release; run `up`, or `restart` on Kubernetes")
        {
            Applies = d => d.Replicas > 0,
        },
        new(
            "RedisMemoryHigh", Warning, Minutes: 10,
            Expression: MaxMemoryUsageAbove,
            Summary: "{{ $labels.node }} uses {{ humanize $value }} % of maxmemory")
        {
            Applies = d => !d.Settings.Memory.EvictsAnyKey || d.HasThreshold("RedisMemoryHigh"),
            Threshold = 80,
        },
        new(
            "RedisMemoryFull", Critical, Minutes: 5,
            Expression: MaxMemoryUsageAbove,
            Summary: "{{ $labels.node }} uses {{ humanize $value }} % of maxmemory, and will reject writes when it is full and has no key to evict")
        {
            Applies = d => !d.Settings.Memory.EvictsAnyKey || d.HasThreshold("RedisMemoryFull"),
            Threshold = 90,
        },
        new(
            "RedisWritesRejected", Critical, Minutes: 2,
            Expression: RejectedWritesAbove,
            Summary: "{{ $labels.node }} rejects writes with {{ $labels.err }}"),
        new(
            "RedisMemoryLimit", Critical, Minutes: 5,
            Expression: HeadroomUsageAbove,
            Summary: "{{ $labels.node }} has used {{ humanize $value }} % of the headroom between maxmemory and its memory limit, and risks an OOM kill")
        {
            Threshold = 90,
        },
        new(
            "RedisEvictionsRise", Warning, Minutes: 10,
            Expression: EvictionsRoseByFactor,
            Summary: "{{ $labels.node }} evicts {{ humanize $value }} keys per second, far more than before")
        {
            Applies = d => d.Settings.Memory.IsCache,
            Threshold = 2,
        },
        new(
            "RedisHitRateLow", Info, Minutes: 15,
            Expression: HitRateBelow,
            Summary: "{{ $labels.node }} has a hit rate of {{ humanize $value }} %")
        {
            Applies = d => d.Settings.Memory.IsCache || d.HasThreshold("RedisHitRateLow"),
            Threshold = 80,
        },
        new(
            "RedisConnectionsRejected", Warning, Minutes: 0,
            Expression: (d, threshold) => $"increase({d.Over("redis_rejected_connections_total", "5m")}) > {threshold}",
            Summary: "{{ $labels.node }} is rejecting connections because it has too many clients"),
        new(
            "RedisClientsMany", Warning, Minutes: 5,
            Expression: (d, threshold) => $"{d["redis_connected_clients"]} > {threshold}",
            Summary: "{{ $labels.node }} has {{ humanize $value }} clients and will reject connections beyond `maxclients`")
        {
            Threshold = 8000,
            Limit = LimitToMaxClients,
        },
        new(
            "RedisClientsBlocked", Warning, Minutes: 5,
            Expression: (d, threshold) => $"{d["redis_blocked_clients"]} > {threshold}",
            Summary: "{{ humanize $value }} clients of {{ $labels.node }} are waiting in a blocking command")
        {
            Threshold = 100,
        },
        new(
            "RedisCommandsSlow", Warning, Minutes: 5,
            Expression: MeanLatencyAbove,
            Summary: "{{ $labels.cmd }} takes {{ humanize $value }} ms on average on {{ $labels.node }} and blocks other clients")
        {
            Threshold = 100,
        },
        new(
            "RedisMainThreadSaturated", Warning, Minutes: 5,
            Expression: MainThreadUsageAbove,
            Summary: "the main thread of {{ $labels.node }} uses {{ humanize $value }} % of a core, so commands wait for their turn")
        {
            Threshold = 90,
        },
        new(
            "RedisSlowLogGrows", Warning, Minutes: 0,
            Expression: (d, threshold) => $"delta({d.Over("redis_slowlog_length", "10m")}) > {threshold}",
            Summary: "{{ $labels.node }} has logged {{ printf \"%.0f\" $value }} slow commands in ten minutes")
        {
            Threshold = 10,
        },
        new(
            "RedisErrors", Warning, Minutes: 10,
            Expression: FailureShareAbove,
            Summary: "{{ humanize $value }} % of the commands on {{ $labels.node }} fail")
        {
            Threshold = 1,
        },
        new(
            "RedisLoginsFailed", Warning, Minutes: 5,
            Expression: FailedLoginsAbove,
            Summary: "{{ $labels.node }} has refused {{ printf \"%.0f\" $value }} logins with a wrong user or password in five minutes")
        {
            Threshold = 10,
        },
        new(
            "RedisSaveFailed", Critical, Minutes: 1,
            Expression: (d, _) => AnySaveFailed(d),
            Summary: "{{ $labels.node }} can't write its data to disk")
        {
            Applies = d => d.HasPersistence,
        },
        new(
            "RedisPersistenceOff", Warning, Minutes: 10,
            Expression: (d, _) => $"{d["redis_aof_enabled"]} == 0",
            Summary: "{{ $labels.node }} has AOF turned off, although it is configured to be on")
        {
            Applies = d => d.Settings.Persistence.AppendOnly,
        },
        new(
            "RedisSaveLate", Warning, Minutes: 5,
            Expression: SnapshotOlderThan,
            Summary: "{{ $labels.node }} has unsaved changes, and its last snapshot was {{ humanize $value }} minutes ago")
        {
            Applies = d => d.Settings.Persistence.Snapshots,
            Threshold = 60,
            Limit = LimitToSavePoints,
        },
        new(
            "RedisForkSlow", Info, Minutes: 0,
            Expression: (d, threshold) => $"1000 * {d["redis_latest_fork_seconds"]} > {threshold}",
            Summary: "{{ $labels.node }} was blocked for {{ humanize $value }} ms by its last fork")
        {
            Threshold = 1000,
        },
        new(
            "RedisKeysLost", Critical, Minutes: 1,
            Expression: KeysAfterRestartBelow,
            Summary: "{{ $labels.node }} restarted with only {{ humanize $value }} % of its keys")
        {
            Applies = d => d.HasPersistence,
            Threshold = 50,
        },
        .. StorageAlerts.All,
        // The exporter has no metric for certificate expiry, so the rule contains the expiry time. Renewing the certificates regenerates the rule.
        new(
            "RedisCertificatesEnd", Warning, Minutes: 0,
            Expression: (d, threshold) => $"(vector({d.CertificatesEnd!.Value.ToUnixTimeSeconds()}) - time()) / 86400 < {threshold}",
            Summary: "the TLS certificates expire in {{ humanize $value }} days")
        {
            Applies = d => d.CertificatesEnd is not null,
            Threshold = 30,
        },
    ];

    /// <summary>The names of all alerts.</summary>
    public static IEnumerable<string> Names => All.Select(a => a.Name);

    /// <summary>Returns whether an alert applies to a deployment and is not turned off.</summary>
    public static bool Has(WatchedDeployment deployment, string name) => Of(deployment).Any(a => a.Name == name);

    /// <summary>Returns the alerts that apply to a deployment and are not turned off.</summary>
    internal static IEnumerable<AlertRule> Of(WatchedDeployment deployment)
    {
        var monitoring = deployment.Settings.Monitoring;
        if (monitoring is not { Enabled: true, Alerts.Enabled: true })
            return [];
        return All.Where(alert => alert.Applies(deployment) && !monitoring.Alerts.Off.Contains(alert.Name, StringComparer.Ordinal));
    }

    // Suppresses an alert while no node responds, because RedisNodeDown or RedisUnwatched reports that.
    private static string AnyNodeUp(WatchedDeployment d) => $"count({d["redis_up"]} == 1) > 0";

    private static string Primaries(WatchedDeployment d) => d["redis_instance_info", "role=\"master\""];

    // A large node loads or copies its data for minutes. RedisReplicaMissing reports a replica that does not finish.
    private static string UnlessLoading(WatchedDeployment d) =>
        $"unless on (node) ({d["redis_loading_dump_file"]} == 1 or {d["redis_master_sync_in_progress"]} == 1)";

    // Only data nodes have these metrics.
    private static string LoadedWithoutHeartbeat(WatchedDeployment d)
    {
        var heartbeats = d["redis_commands_total", $"cmd=\"{HeartbeatCommand}\""];
        return $"{d["redis_loading_dump_file"]} == 0 unless on (node) rate({heartbeats}[5m]) > 0";
    }

    // The replica and AOF buffers of a busy node do not count towards maxmemory.
    private static string MaxMemoryUsageAbove(WatchedDeployment d, int threshold)
    {
        var used = d["redis_memory_used_bytes"];
        var counted = $"{used} - {d["redis_mem_not_counted_for_eviction_bytes"]} or {used}";
        var usage = $"100 * ({counted}) / ({d["redis_memory_max_bytes"]} > 0)";
        if (d.Settings.Memory is not { IsCache: true, EvictsAnyKey: false })
            return $"{usage} > {threshold}";

        // A volatile-* cache is healthy while it is full of keys that it can evict. So only the share of keys without a TTL counts.
        var keys = $"sum by (node) ({d["redis_db_keys"]})";
        var keysWithoutTtl = $"{keys} - sum by (node) ({d["redis_db_keys_expiring"]})";
        return $"{usage} > on (node) group_left () {threshold} * {keys} / (({keysWithoutTtl}) > 0)";
    }

    // Every switchover causes a burst of READONLY or NOREPLICAS, so those count only while each scrape finds more of them.
    private static string RejectedWritesAbove(WatchedDeployment d, int threshold)
    {
        const string OfRoleChange = "NOREPLICAS|READONLY";
        return $"increase({Errors(d, $"OOM|MISCONF|{OfRoleChange}")}[5m]) > {threshold} unless irate({Errors(d, OfRoleChange)}[5m]) == 0";
    }

    // NOAUTH is left out, because healthy clients and probes cause it before they log in.
    private static string FailedLoginsAbove(WatchedDeployment d, int threshold)
    {
        var failedLogins = $"increase({Errors(d, "WRONGPASS")}[5m]) > {threshold}";
        // A replica pauses between failed syncs by logging in with a wrong user. RedisReplicaUnlinked reports that.
        var replicaWasUnlinked = $"min_over_time({d.Over("redis_master_link_up", "5m")}) == 0";
        return d.Replicas > 0 ? $"{failedLogins} unless on () {replicaWasUnlinked}" : failedLogins;
    }

    private static string Errors(WatchedDeployment d, string codes) => d["redis_errors_total", $"err=~\"{codes}\""];

    private static string MainThreadUsageAbove(WatchedDeployment d, int threshold)
    {
        var user = Rate(d, "redis_cpu_user_main_thread_seconds_total", "5m");
        var system = Rate(d, "redis_cpu_sys_main_thread_seconds_total", "5m");
        return $"100 * ({user} + {system}) > {threshold} {UnlessLoading(d)}";
    }

    private static string Rate(WatchedDeployment d, string metric, string time) => $"rate({d.Over(metric, time)})";

    // Needs more than one failure in ten seconds, because on an idle node a client's denied handshake is already a large share.
    private static string FailureShareAbove(WatchedDeployment d, int threshold)
    {
        var commands = $"sum by (node) ({Rate(d, "redis_commands_total", "5m")})";
        return $"100 * ({Failures(d)} > 0.1) / ({commands} > 1) > {threshold}";
    }

    // A cluster's rejected calls are left out, because every redirect to another node counts as one.
    private static string Failures(WatchedDeployment d)
    {
        var failed = $"sum by (node) ({Rate(d, "redis_commands_failed_calls_total", "5m")})";
        if (d.IsCluster)
            return failed;
        var rejected = d["redis_commands_rejected_calls_total", NotDeniedToExporter];
        return $"{failed} + sum by (node) (rate({rejected}[5m]))";
    }

    // Measures the headroom above maxmemory, because a full cache uses nearly all of its memory limit by design.
    private static string HeadroomUsageAbove(WatchedDeployment d, int threshold)
    {
        var maxMemory = MemoryBudget.For(d.Settings, d.Shape).MaxMemory.Bytes;
        var headroom = d.Settings.Memory.Limit.Bytes - maxMemory;
        return string.Create(CultureInfo.InvariantCulture, $"100 * ({d["redis_memory_used_rss_bytes"]} - {maxMemory}) / {headroom} > {threshold}");
    }

    private static string PrimaryChangedAfterOutage(WatchedDeployment d)
    {
        var recentPrimaries = $"count(count by (node) (last_over_time({Primaries(d)}[10m])))";
        var nodeWasDown = $"min(min_over_time({d.Over("redis_up", "10m")})) == 0";
        var exporterWasDown = $"min(min_over_time({d.Over("up", "10m")})) == 0";
        return $"{recentPrimaries} > {d.Shape.Primaries} and ({nodeWasDown} or {exporterWasDown})";
    }

    private static string EvictionsRoseByFactor(WatchedDeployment d, int threshold)
    {
        const string Metric = "redis_evicted_keys_total";
        var now = Rate(d, Metric, "10m");
        var previousHour = $"rate({d.Over(Metric, "1h")} offset 10m)";
        var oneHourAgo = $"rate({d.Over(Metric, "10m")} offset 1h)";
        return $"{now} > {threshold} * {previousHour} and {now} > 1 and {oneHourAgo} > 0";
    }

    private static string HitRateBelow(WatchedDeployment d, int threshold)
    {
        var hits = Rate(d, "redis_keyspace_hits_total", "15m");
        var reads = $"{hits} + {Rate(d, "redis_keyspace_misses_total", "15m")}";
        return $"100 * {hits} / ({reads}) < {threshold} and ({reads}) > 10";
    }

    private static string MeanLatencyAbove(WatchedDeployment d, int threshold)
    {
        var seconds = Rate(d, "redis_commands_duration_seconds_total", "5m");
        var commands = Rate(d, "redis_commands_total", "5m");
        return $"1000 * {seconds} / ({commands} > 0) > {threshold}";
    }

    private static string AnySaveFailed(WatchedDeployment d) =>
        $"{d["redis_aof_last_write_status"]} == 0 or {d["redis_aof_last_bgrewrite_status"]} == 0 or {d["redis_rdb_last_bgsave_status"]} == 0";

    private static string SnapshotOlderThan(WatchedDeployment d, int threshold)
    {
        var ageInMinutes = $"(time() - {d["redis_rdb_last_save_timestamp_seconds"]}) / 60";
        // By design, changes stay unsaved until they are numerous enough for a save point.
        var allowedChanges = SavePoints(d).Min(point => point.Changes) - 1;
        return $"{ageInMinutes} > {threshold} and {d["redis_rdb_changes_since_last_save"]} > {allowedChanges}";
    }

    // A snapshot is not late before the longest interval of the save points has passed.
    private static int LimitToSavePoints(WatchedDeployment d, int minutes) =>
        int.CreateSaturating(Math.Max(minutes, SavePoints(d).Max(point => point.Seconds) / 60));

    private static string KeysAfterRestartBelow(WatchedDeployment d, int threshold)
    {
        var keys = $"sum by (node) ({d["redis_db_keys"]})";
        // The last key count seen up to ten minutes ago, even if the node was down for a while. A recreated pod has a new `instance` label.
        var keysBefore = $"min by (node) (sum by (node, instance) (last_over_time({d.Over("redis_db_keys", "1h")} offset 10m)))";
        var restartedAndLoaded = $"{d["redis_uptime_in_seconds"]} < 600 {UnlessLoading(d)}";
        return $"100 * ({keys}) / ({keysBefore} > 100) < {threshold} and on (node) ({restartedAndLoaded})";
    }

    // A node never has more clients than maxclients, so a higher threshold would silence the alert.
    private static int LimitToMaxClients(WatchedDeployment d, int clients)
    {
        var isUsable = d.HasThreshold("RedisClientsMany") && clients < MaxClients(d);
        return isUsable ? clients : (int)Math.Min(clients, MaxClients(d) * 8 / 10);
    }

    private static long MaxClients(WatchedDeployment d)
    {
        if (!d.Settings.Directives.TryGetValue("maxclients", out var configured))
            return DefaultMaxClients;
        return long.TryParse(configured.Text, CultureInfo.InvariantCulture, out var maxClients) ? maxClients : DefaultMaxClients;
    }

    private static IEnumerable<(long Seconds, long Changes)> SavePoints(WatchedDeployment d) => d.Settings.Persistence.SavePoints
        .Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(number => long.Parse(number, CultureInfo.InvariantCulture))
        .Chunk(2)
        .Select(pair => (pair[0], pair[1]));
}
