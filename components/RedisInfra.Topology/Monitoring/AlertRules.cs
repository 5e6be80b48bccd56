using System.Collections.Immutable;
using static RedisInfra.Topology.AlertExpressions;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>
/// The alert definitions. Except for <see cref="StorageAlerts"/> and <see cref="GatewayAlerts"/>, they use only metrics that redis_exporter can collect as the monitor user, which can read neither keys nor the
/// configuration. If you change an expression, update its series in the promtool tests.
/// </summary>
internal static class AlertRules
{
    /// <summary>The command that a data node's monitor loop sends every few seconds while it is armed, as the server's statistics name it.</summary>
    internal const string HeartbeatCommand = "client|getredir";

    /// <summary>
    /// The label matchers that leave out what the exporter tries on every scrape and may not run. If it could run COMMAND INFO,
    /// it would go on to CONFIG GET on Valkey, which reveals passwords.
    /// </summary>
    internal const string NotDeniedToExporter = "cmd!=\"slowlog|get\",cmd!=\"command|info\"";

    private const string IfLostForGood =
        "Start the nodes that are down. To give up their data, run `redisinfra failover` if a replica runs, or else `redisinfra repair --accept-loss`";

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
            // A primary that waits for an absent peer runs no server, so possibly none is up.
            Expression: (d, _) => $"{(d.Replicas > 0 ? $"count({d["redis_up"]}) > 0" : AnyNodeUp(d))} unless count({Primaries(d)} or {d["redis_master_link_up"]} == 1) > 0",
            Summary: $"there is no primary, so writes fail. {IfLostForGood}")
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
            Summary: "some keys are unavailable because only {{ humanize $value }} hash slots are served. " + IfLostForGood)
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
            Expression: SlowCommandsAbove,
            Summary: "{{ $labels.node }} has logged at least {{ printf \"%.0f\" $value }} slow commands in ten minutes")
        {
            Threshold = 10,
        },
        new(
            "RedisErrors", Warning, Minutes: 10,
            Expression: FailureShareAbove,
            Summary: "{{ humanize $value }} % of the commands on {{ $labels.node }}, or of one command's calls, fail")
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
            "RedisClientsDropped", Warning, Minutes: 0,
            Expression: DroppedClientsAbove,
            Summary: "{{ $labels.node }} has disconnected clients whose buffers overflowed, so they lost messages or replies"),
        new(
            "RedisFsyncSlow", Warning, Minutes: 1,
            Expression: (d, threshold) => $"increase({d.Over("redis_aof_delayed_fsync", "5m")}) > {threshold}",
            Summary: "the disk of {{ $labels.node }} has delayed {{ printf \"%.0f\" $value }} fsyncs of the AOF in five minutes")
        {
            Applies = d => d.Settings.Persistence.AppendOnly,
            Threshold = 2,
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
        .. GatewayAlerts.All,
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
}
