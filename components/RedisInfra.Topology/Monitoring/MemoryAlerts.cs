using System.Collections.Immutable;
using static RedisInfra.Topology.AlertExpressions;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>The alerts on memory and eviction.</summary>
internal static class MemoryAlerts
{
    public static ImmutableArray<AlertRule> All { get; } =
    [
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
    ];
}
