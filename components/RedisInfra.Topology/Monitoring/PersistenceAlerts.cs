using System.Collections.Immutable;
using static RedisInfra.Topology.AlertExpressions;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>The alerts on saving and losing data.</summary>
internal static class PersistenceAlerts
{
    public static ImmutableArray<AlertRule> All { get; } =
    [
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
    ];
}
