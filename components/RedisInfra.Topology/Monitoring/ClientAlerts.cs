using System.Collections.Immutable;
using static RedisInfra.Topology.AlertExpressions;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>The alerts on connections, latency and failed commands.</summary>
internal static class ClientAlerts
{
    public static ImmutableArray<AlertRule> All { get; } =
    [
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
    ];
}
