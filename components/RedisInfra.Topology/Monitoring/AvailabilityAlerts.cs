using System.Collections.Immutable;
using static RedisInfra.Topology.AlertExpressions;
using static RedisInfra.Topology.AlertSeverity;

namespace RedisInfra.Topology;

/// <summary>The alerts on nodes, replication and quorum.</summary>
internal static class AvailabilityAlerts
{
    private const string IfLostForGood =
        "Start the nodes that are down. To give up their data, run `redisinfra failover` if a replica runs, or else `redisinfra repair --accept-loss`";

    public static ImmutableArray<AlertRule> All { get; } =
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
    ];
}
