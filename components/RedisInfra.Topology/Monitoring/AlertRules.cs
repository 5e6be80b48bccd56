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
            Summary: "{{ $labels.node }} is not responding",
            Runbook: """
                A node, or its exporter sidecar, does not answer. A node that is at `maxclients` or runs a long script also refuses its exporter. If
                `status` reports `[primary-silent]` or `[role-unknown]`, the node may still be serving its clients, so fix the cause that `status` names
                instead of replacing the node.

                Otherwise read the node's log, and look for an OOM kill, a full disk or damaged files
                (docs/how-to/troubleshooting.md#data-files-are-damaged). Then repair the deployment. If the primary of `replication` cannot return, promote
                a replica (docs/how-to/troubleshooting.md#manual-failover).
                """),
        new(
            "RedisUnwatched", Critical, Minutes: 2,
            Expression: (d, _) => $"absent({d["up"]} == 1)",
            Summary: "no exporter can be scraped, so the state of the nodes is unknown",
            Runbook: """
                Prometheus gets no metrics from this deployment, so most other alerts cannot fire. Run `status`, and repair what is down. If everything
                runs, read the error on Prometheus' *Targets* page. On Kubernetes, the NetworkPolicy admits Prometheus from the namespace that is set in
                `platform.networkPolicy.monitoringNamespace`.
                """),
        new(
            "RedisNoPrimary", Critical, Minutes: 0.5,
            // A primary that waits for an absent peer runs no server, so possibly none is up.
            Expression: (d, _) => $"{(d.Replicas > 0 ? $"count({d["redis_up"]}) > 0" : AnyNodeUp(d))} unless count({Primaries(d)} or {d["redis_master_link_up"]} == 1) > 0",
            Summary: $"there is no primary, so writes fail. {IfLostForGood}",
            Runbook: """
                No node is the primary, so all writes fail. With sentinels, run `SENTINEL CKQUORUM mymaster` on a sentinel, and read that sentinel's log.
                Then see There is no primary (docs/how-to/troubleshooting.md#there-is-no-primary).
                """)
        {
            Applies = d => !d.IsCluster,
        },
        new(
            "RedisTwoPrimaries", Critical, Minutes: 1,
            Expression: (d, _) => $"count(count by (node) ({Primaries(d)})) > 1",
            Summary: "{{ humanize $value }} nodes are primary, so writes to one of them will be lost",
            Runbook: """
                Two nodes act as the primary (split brain). One of them will become a replica, and the writes that only that node accepted will no longer be
                served. If the sentinels or the cluster demote that node by themselves, those writes are lost.

                1. Find both primaries with `status`. If you need keys that only one of them has, copy them now.
                2. Restore the network between them.
                3. If both nodes remain primaries, repair the deployment. The repair stops the writes on one of them, saves a snapshot in `damaged-<time>/`
                   on that node's volume, and makes the node a replica. If the node cannot save the snapshot, the repair fails and erases nothing.
                4. Read the keys that you need from that snapshot (docs/how-to/troubleshooting.md#recover-replaced-writes).

                With `replication`, the repair can refuse to demote a node that was promoted with `REPLICAOF NO ONE`. Send `SHUTDOWN SAVE` to the node whose
                writes you give up, and repair again.
                """)
        {
            Applies = d => !d.IsCluster,
        },
        new(
            "RedisClusterDown", Critical, Minutes: 0.5,
            Expression: (d, _) => $"{d["redis_cluster_state"]} == 0 {UnlessLoading(d)}",
            Summary: "{{ $labels.node }} reports that the cluster is down",
            Runbook: """
                A node refuses commands, because some slots have no primary or because the node cannot reach a majority of the primaries. Look for `fail` in
                `CLUSTER NODES`, read those nodes' logs, and check the network. Then repair the deployment. No replica can be elected while half of the
                primaries are down. If those primaries are lost for good, do a manual failover (docs/how-to/troubleshooting.md#manual-failover).
                """)
        {
            Applies = d => d.IsCluster,
        },
        new(
            "RedisSlotsUncovered", Critical, Minutes: 0.5,
            Expression: (d, _) => $"min({d["redis_cluster_slots_ok"]}) < {d.Shape.Slots}",
            Summary: "some keys are unavailable because only {{ humanize $value }} hash slots are served. " + IfLostForGood,
            Runbook: """
                Some slots have no working primary. If `memory.policy` is `noeviction`, the whole cluster refuses commands. With any other policy, the
                cluster still serves the other slots. Proceed as for RedisClusterDown. If no replica of the shard runs, see There is no primary
                (docs/how-to/troubleshooting.md#there-is-no-primary).
                """)
        {
            Applies = d => d.IsCluster,
        },
        new(
            "RedisReplicaUnlinked", Warning, Minutes: 2,
            Expression: (d, _) => $"{d["redis_master_link_up"]} == 0 {UnlessLoading(d)}",
            Summary: "{{ $labels.node }} has lost the link to its primary",
            Runbook: """
                A replica is disconnected from its primary, so a failover to it would lose writes. This alert does not fire while the replica loads or
                synchronizes data, but `RedisReplicaMissing` does.

                1. If `INFO replication` shows `master_sync_in_progress:1`, wait. If the sync starts again and again, run `status`. If it reports
                   `[disk-full]` for the replica or its primary, free space on that node's volume or expand the volume. Otherwise raise
                   `memory.replicaBuffer`.
                2. Read the replica's log. A timeout points to the network or the primary. `WRONGPASS` is expected after a `[sync-backoff]` line. Any other
                   `WRONGPASS` means that someone changed the `replication` user or `masterauth`, so undo that change.
                3. Repair the deployment.
                """)
        {
            Applies = d => d.Replicas > 0,
        },
        new(
            "RedisReplicaMissing", Warning, Minutes: 5,
            Expression: (d, _) => $"{AnyNodeUp(d)} unless count({d["redis_master_link_up"]} == 1) >= {d.Replicas}",
            Summary: "fewer replicas are connected than configured",
            Runbook: """
                Fewer replicas are connected than planned, so another failure could cause an outage. Find the replica with `status`. If it is loading or
                synchronizing, wait. Otherwise repair the deployment.
                """)
        {
            Applies = d => d.Replicas > 0,
        },
        new(
            "RedisReplicaLags", Warning, Minutes: 0,
            Expression: (d, threshold) => $"{d["redis_connected_slave_lag_seconds", d.PlannedReplicaMatchers]} > {threshold}",
            Summary: "replica {{ $labels.slave_ip }}:{{ $labels.slave_port }} has not acknowledged its primary for {{ humanize $value }} s",
            Runbook: """
                The replica in the label `slave_ip` has not acknowledged its primary for {threshold} seconds. With two or more replicas, the primary refuses
                writes if all its replicas are silent for that long. Check the replica's CPU, swap, disk and network. If it hangs, kill its process or
                delete its pod, and then repair the deployment.
                """)
        {
            Applies = d => d.Replicas > 0,
            Threshold = 10,
        },
        new(
            "RedisFailover", Info, Minutes: 0,
            Expression: (d, _) => PrimaryChangedAfterOutage(d),
            Summary: "the primary changed after a node went down or restarted",
            Runbook: """
                In the last ten minutes, the primary changed, and a node or its exporter was down. If `diagnose` finds no cause, read the previous primary's
                log.
                """)
        {
            Applies = d => d.Shape.Detection > TimeSpan.Zero,
        },
        new(
            "RedisNoQuorum", Critical, Minutes: 1,
            Expression: (d, _) => $"{d["redis_sentinel_master_ckquorum_status"]} == 0",
            Summary: "the sentinels have no quorum and cannot perform a failover",
            Runbook: """
                Too few sentinels reach each other, so a failed primary would not be replaced. `SENTINEL CKQUORUM mymaster` says how many are usable. Read
                the missing sentinels' logs, check the network, and repair the deployment.
                """)
        {
            Applies = d => d.Shape.Sentinels > 0,
        },
        new(
            "RedisSentinelMissing", Warning, Minutes: 5,
            Expression: (d, _) => $"min({d["redis_sentinel_master_ok_sentinels"]}) < {d.Shape.Sentinels}",
            Summary: "{{ humanize $value }} sentinels are healthy, fewer than configured",
            Runbook: """
                Fewer sentinels are healthy than planned, and another failure may cost the quorum. Find the sentinel with `status`, read its log, and repair
                the deployment.
                """)
        {
            Applies = d => d.Shape.Sentinels > 0,
        },
        new(
            "RedisProtectionOff", Warning, Minutes: 5,
            Expression: (d, _) => LoadedWithoutHeartbeat(d),
            Summary: "the monitor loop of {{ $labels.node }} is not armed, or is from an earlier release; run `up`, or `restart` on Kubernetes",
            Runbook: """
                The monitor loop is not working properly on this data node. If the node is a primary, it will not stop its writes
                (docs/reference/failover.md#split-brain) when it is cut off. If it is a replica, it cannot take over in a fast failover.

                Run `status`, which also checks the sentinels' loops. It names the cause.

                On `local` and Docker, run `pulumi up` or `redisinfra up`, which restarts the monitor loop without restarting the server. On Kubernetes, or
                if the problem remains, run `redisinfra restart`. If `status` reports `[reply-unreadable]`, use a supported server
                (docs/reference/support-matrix.md).
                """)
        {
            Applies = d => d.Replicas > 0,
        },
        new(
            "RedisMemoryHigh", Warning, Minutes: 10,
            Expression: MaxMemoryUsageAbove,
            Summary: "{{ $labels.node }} uses {{ humanize $value }} % of maxmemory",
            Runbook: """
                A node uses more than {threshold}% of `maxmemory`. At 100%, writes fail unless the node can evict keys. Delete keys that `diagnose` names,
                or give them a TTL. If the data is needed, raise `memory.limit` or add shards.

                What this alert and `RedisMemoryFull` measure depends on `memory.policy`:

                | Policy | Memory that counts |
                |---|---|
                | `noeviction` | All memory. |
                | `volatile-*` | The memory of keys without a TTL, estimated from their share of the key count. |
                | `allkeys-*` | None, because a full cache is normal. If you set the alert's threshold, all memory counts. |
                """)
        {
            Applies = d => !d.Settings.Memory.EvictsAnyKey || d.HasThreshold("RedisMemoryHigh"),
            Threshold = 80,
        },
        new(
            "RedisMemoryFull", Critical, Minutes: 5,
            Expression: MaxMemoryUsageAbove,
            Summary: "{{ $labels.node }} uses {{ humanize $value }} % of maxmemory, and will reject writes when it is full and has no key to evict",
            Runbook: """
                A node uses {threshold}% of `maxmemory`, counted as for RedisMemoryHigh, and may soon reject writes. Raise `memory.limit`, and
                `memory.maxmemory` if you set it. To free memory at once, delete the largest keys that `diagnose` finds with `UNLINK`.
                """)
        {
            Applies = d => !d.Settings.Memory.EvictsAnyKey || d.HasThreshold("RedisMemoryFull"),
            Threshold = 90,
        },
        new(
            "RedisWritesRejected", Critical, Minutes: 2,
            Expression: RejectedWritesAbove,
            Summary: "{{ $labels.node }} rejects writes with {{ $labels.err }}",
            Runbook: """
                A node answers writes with the error in the label `err`. The threshold is the number of such errors in five minutes, by default 0. A
                switchover causes `NOREPLICAS` and `READONLY` for a moment, so these two count only if they continue for two minutes.

                | Error | Cause and fix |
                |---|---|
                | `OOM` | The node is full and has no key to evict. A `volatile-*` policy evicts only keys that have a TTL. Proceed as for RedisMemoryFull. |
                | `MISCONF` | The node cannot write to its disk. Proceed as for RedisSaveFailed. |
                | `NOREPLICAS` | The primary has lost its replicas, or is cut off (docs/reference/failover.md#split-brain). Proceed as for RedisReplicaUnlinked. |
                | `READONLY` | A client writes to a replica, usually because it missed a failover. Restart that client, and let it discover the primary (docs/how-to/clients.md). |
                """),
        new(
            "RedisMemoryLimit", Critical, Minutes: 5,
            Expression: HeadroomUsageAbove,
            Summary: "{{ $labels.node }} has used {{ humanize $value }} % of the headroom between maxmemory and its memory limit, and risks an OOM kill",
            Runbook: """
                The process has used {threshold}% of the headroom between `maxmemory` and `memory.limit`, and risks an OOM kill. `diagnose` reports
                fragmentation, and `MEMORY DOCTOR` other causes. Disconnect clients with a large `omem` in `CLIENT LIST`, or restart a fragmented node. If
                the alert returns, raise `memory.limit`.
                """)
        {
            Threshold = 90,
        },
        new(
            "RedisEvictionsRise", Warning, Minutes: 10,
            Expression: EvictionsRoseByFactor,
            Summary: "{{ $labels.node }} evicts {{ humanize $value }} keys per second, far more than before",
            Runbook: """
                A cache evicts keys at more than {threshold} times the previous hour's rate. In the output of `diagnose`, look for large keys, or a prefix
                that uses more memory than you expect. If the load is legitimate, raise `memory.limit`.
                """)
        {
            Applies = d => d.Settings.Memory.IsCache,
            Threshold = 2,
        },
        new(
            "RedisHitRateLow", Info, Minutes: 15,
            Expression: HitRateBelow,
            Summary: "{{ $labels.node }} has a hit rate of {{ humanize $value }} %",
            Runbook: """
                Fewer than {threshold}% of a cache's reads find their key. A new cache needs time to fill. Otherwise run `INFO stats`. If `evicted_keys`
                grows, raise `memory.limit`. If `expired_keys` grows, consider longer expiry times.
                """)
        {
            Applies = d => d.Settings.Memory.IsCache || d.HasThreshold("RedisHitRateLow"),
            Threshold = 80,
        },
        new(
            "RedisConnectionsRejected", Warning, Minutes: 0,
            Expression: (d, threshold) => $"increase({d.Over("redis_rejected_connections_total", "5m")}) > {threshold}",
            Summary: "{{ $labels.node }} is rejecting connections because it has too many clients",
            Runbook: """
                A node reached `maxclients` in the last five minutes. Look for an unbounded pool or a leak, and restart that application. A failover does
                not help, because the clients would fill the new primary too. If the connections are needed, raise `redis.maxclients`.
                """),
        new(
            "RedisClientsMany", Warning, Minutes: 5,
            Expression: (d, threshold) => $"{d["redis_connected_clients"]} > {threshold}",
            Summary: "{{ $labels.node }} has {{ humanize $value }} clients and will reject connections beyond `maxclients`",
            Runbook: """
                A node has {threshold} connections, or 80% of `maxclients` if that is lower. Proceed as for RedisConnectionsRejected. If you raise
                `redis.maxclients`, raise this alert's threshold too. A threshold that you set must be below `maxclients`, or the alert uses 80% of
                `maxclients`.
                """)
        {
            Threshold = 8000,
            Limit = LimitToMaxClients,
        },
        new(
            "RedisClientsBlocked", Warning, Minutes: 5,
            Expression: (d, threshold) => $"{d["redis_blocked_clients"]} > {threshold}",
            Summary: "{{ humanize $value }} clients of {{ $labels.node }} are waiting in a blocking command",
            Runbook: """
                More than {threshold} clients wait in a command such as `BLPOP`. They have the flag `b` in `CLIENT LIST`. If they are workers that normally
                wait for jobs, raise this alert's threshold. Otherwise check whether the application that fills their queue has stopped.
                """)
        {
            Threshold = 100,
        },
        new(
            "RedisCommandsSlow", Warning, Minutes: 5,
            Expression: MeanLatencyAbove,
            Summary: "{{ $labels.cmd }} takes {{ humanize $value }} ms on average on {{ $labels.node }} and blocks other clients",
            Runbook: """
                The command in the label `cmd` takes more than {threshold} ms on average, and all other clients wait. Look for scans of all keys, long
                scripts, `SORT` and very large values, and change that client.
                """)
        {
            Threshold = 100,
        },
        new(
            "RedisMainThreadSaturated", Warning, Minutes: 5,
            Expression: MainThreadUsageAbove,
            Summary: "the main thread of {{ $labels.node }} uses {{ humanize $value }} % of a core, so commands wait for their turn",
            Runbook: """
                A node's main thread, which runs all commands, uses more than {threshold}% of one core. More load only adds latency, and more cores do not
                run commands faster. If `diagnose` finds a hot key, cache it in the application, or split it. If the load is even, add shards.

                The alert measures CPU time, so lower its threshold if the node has a CPU limit below one core. With `redis.io-threads`, some servers spend
                CPU time waiting for those threads, so compare with the latency that clients see.
                """)
        {
            Threshold = 90,
        },
        new(
            "RedisSlowLogGrows", Warning, Minutes: 0,
            Expression: SlowCommandsAbove,
            Summary: "{{ $labels.node }} has logged at least {{ printf \"%.0f\" $value }} slow commands in ten minutes",
            Runbook: """
                A node logged more than {threshold} slow commands in ten minutes. Proceed as for RedisCommandsSlow. While the log is full, the alert counts
                only the commands that take as long as `monitoring.latency`, and at most one for each scrape. `SLOWLOG RESET` empties the log.
                """)
        {
            Threshold = 10,
        },
        new(
            "RedisErrors", Warning, Minutes: 10,
            Expression: FailureShareAbove,
            Summary: "{{ humanize $value }} % of the commands on {{ $labels.node }}, or of one command's calls, fail",
            Runbook: """
                More than {threshold}% of a node's commands fail, at a rate of more than one failure in ten seconds. Or most calls of one command fail, more
                than once a second. `INFO errorstats` counts the errors by type, and Clients fail (docs/how-to/troubleshooting.md#clients-fail) has the
                fixes.

                The alert ignores the exporter's own calls of `SLOWLOG GET` and `COMMAND INFO`, which fail because the exporter may not run them. In a
                cluster, the alert also ignores commands that Redis rejects without running them, as with `MOVED`, `NOPERM` or `OOM`.
                """)
        {
            Threshold = 1,
        },
        new(
            "RedisLoginsFailed", Warning, Minutes: 5,
            Expression: FailedLoginsAbove,
            Summary: "{{ $labels.node }} has refused {{ printf \"%.0f\" $value }} logins with a wrong user or password in five minutes",
            Runbook: """
                A node has refused more than {threshold} logins in five minutes with `WRONGPASS`. Usually an application still has the password from before
                a rotation. `ACL LOG` on the node shows the user and the client's address. Give that client the current password, or block it if it is not
                yours.

                The alert also counts logins on sentinels, but not clients that send no password. It is suppressed while a replica is disconnected, because
                of `[sync-backoff]`.
                """)
        {
            Threshold = 10,
        },
        new(
            "RedisClientsDropped", Warning, Minutes: 0,
            Expression: DroppedClientsAbove,
            Summary: "{{ $labels.node }} has disconnected clients whose buffers overflowed, so they lost messages or replies",
            Runbook: """
                A node has disconnected a client or a replica in the last five minutes, because its output or query buffer reached the limit, or because of
                `maxmemory-clients`. A subscriber has then lost messages. `diagnose` names the client. Make it read faster or send less at once, or raise
                `redis.client-output-buffer-limit` for short bursts.
                """),
        new(
            "RedisFsyncSlow", Warning, Minutes: 1,
            Expression: (d, threshold) => $"increase({d.Over("redis_aof_delayed_fsync", "5m")}) > {threshold}",
            Summary: "the disk of {{ $labels.node }} has delayed {{ printf \"%.0f\" $value }} fsyncs of the AOF in five minutes",
            Runbook: """
                More than {threshold} times in five minutes, a node has waited two seconds for an fsync of its AOF. Writes may stall, and a crash of the
                host loses more than the usual second of them. Check the volume's limits for IOPS and throughput, and what else uses the disk. Then use a
                faster volume.
                """)
        {
            Applies = d => d.Settings.Persistence.AppendOnly,
            Threshold = 2,
        },
        new(
            "RedisSaveFailed", Critical, Minutes: 1,
            Expression: (d, _) => AnySaveFailed(d),
            Summary: "{{ $labels.node }} can't write its data to disk",
            Runbook: """
                A node's last snapshot, AOF write or AOF rewrite failed. A failed snapshot or AOF write normally makes the node refuse writes, but a failed
                rewrite alone does not. **Do not restart the node**, because it may have the only copy of recent writes.

                1. Read the node's log. Usually the disk is full.
                2. Free space, or expand the volume (docs/how-to/kubernetes-changes.md#expand-storage).
                3. Run `BGSAVE` if a snapshot failed, and `BGREWRITEAOF` if an AOF rewrite failed. Redis retries a failed AOF write by itself. The alert
                   clears once each operation that failed has succeeded.
                """)
        {
            Applies = d => d.HasPersistence,
        },
        new(
            "RedisPersistenceOff", Warning, Minutes: 10,
            Expression: (d, _) => $"{d["redis_aof_enabled"]} == 0",
            Summary: "{{ $labels.node }} has AOF turned off, although it is configured to be on",
            Runbook: """
                A node's AOF is off although `persistence.mode` asks for it, so a crash would lose recent writes. Fix any disk error in its log, and run
                `CONFIG SET appendonly yes`.
                """)
        {
            Applies = d => d.Settings.Persistence.AppendOnly,
        },
        new(
            "RedisSaveLate", Warning, Minutes: 5,
            Expression: SnapshotOlderThan,
            Summary: "{{ $labels.node }} has unsaved changes, and its last snapshot was {{ humanize $value }} minutes ago",
            Runbook: """
                A snapshot is overdue. The node has enough unsaved changes to trigger a save point. Yet its last snapshot is more than {threshold} minutes
                old, and also older than the longest interval among its save points. Run `BGSAVE`. If `LASTSAVE` does not change, look for a disk or fork
                error in the log.
                """)
        {
            Applies = d => d.Settings.Persistence.Snapshots,
            Threshold = 60,
            Limit = LimitToSavePoints,
        },
        new(
            "RedisForkSlow", Info, Minutes: 0,
            Expression: (d, threshold) => $"1000 * {d["redis_latest_fork_seconds"]} > {threshold}",
            Summary: "{{ $labels.node }} was blocked for {{ humanize $value }} ms by its last fork",
            Runbook: """
                The node's last fork blocked it for more than {threshold} ms. The alert stays until a later fork is faster. The pause grows with the data,
                so add shards or use a faster machine if clients suffer.
                """)
        {
            Threshold = 1000,
        },
        new(
            "RedisKeysLost", Critical, Minutes: 1,
            Expression: KeysAfterRestartBelow,
            Summary: "{{ $labels.node }} restarted with only {{ humanize $value }} % of its keys",
            Runbook: """
                A node restarted with less than {threshold}% of its keys. **Do not restart any other node**, because a replica may still have them. Compare
                `INFO keyspace` on all nodes, and check that the node has its original volume. Then see Recover lost data
                (docs/how-to/backups.md#recover-lost-data).
                """)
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
            Summary: "the TLS certificates expire in {{ humanize $value }} days",
            Runbook: """
                A certificate, or a CA in its chain, expires within {threshold} days. After that, neither clients nor nodes can connect. For a CA, follow
                these steps (docs/how-to/security.md#replace-your-ca). With `tls.issuer: files`, first replace the certificate files. With `files` or
                `selfSigned`, run `pulumi up` or `redisinfra up`, or render and apply the stack. If you installed `alerts.yml` in your own Prometheus,
                generate it again (docs/how-to/monitoring.md#use-your-own-prometheus-and-grafana).
                """)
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
