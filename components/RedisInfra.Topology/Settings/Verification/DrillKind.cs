namespace RedisInfra.Topology;

/// <summary>The fault that a drill injects.</summary>
public enum DrillKind
{
    /// <summary>A switchover: the primary is restarted as in a rollout.</summary>
    /// <remarks>
    /// <para>The primary must switch over without losing a write. On Kubernetes, the drill deletes its pod.</para>
    /// </remarks>
    Graceful,

    /// <summary>The primary's process is killed (SIGKILL) while its host stays up, so the failover need not wait for a timeout.</summary>
    /// <remarks>
    /// <para>A replica is promoted, or on Kubernetes the primary may restart first. With <c>replication</c>, the drill itself promotes the replica on
    /// <c>local</c> and Docker, and waits for the restart on Kubernetes. There it deletes the pod if the kubelet delays the restart for more than 25
    /// s.</para>
    /// </remarks>
    Crash,

    /// <summary>Every node is killed, and all are started again at once, as after a power cut.</summary>
    /// <remarks>
    /// <para>The nodes must return with every write that persistence guarantees. It needs persistence.</para>
    /// </remarks>
    Restart,

    /// <summary>
    /// The primary's process is paused (SIGSTOP), and resumed after a replica is promoted. It is as silent as a lost host, so the failover waits for the timeout.
    /// </summary>
    /// <remarks>
    /// <para>The old primary must rejoin. It needs automatic failover. On Docker the whole container is paused, and elsewhere only the server.</para>
    /// </remarks>
    Freeze,

    /// <summary>The primary is killed, loses its data, and is restarted at once.</summary>
    /// <remarks>
    /// <para>A replica must be promoted and keep its data. It does not run on Kubernetes.</para>
    /// </remarks>
    Rebirth,

    /// <summary>The primary and one client are isolated from the other nodes, and reconnected after a replica is promoted.</summary>
    /// <remarks>
    /// <para>The old primary must stop accepting writes in time. It needs automatic failover, and does not run on Kubernetes. On <c>local</c> it needs
    /// root and the kernel module <c>xt_cgroup</c>, and on Docker the nodes must use their containers' own addresses.</para>
    /// </remarks>
    Partition,

    /// <summary>
    /// A test restore, with no fault: a backup is taken and loaded into a temporary server, and its keys are counted. The copy is then discarded.
    /// </summary>
    /// <remarks>
    /// <para>The temporary server must have every key. With <c>--stored</c>, a warning about the backups also fails it.</para>
    /// </remarks>
    Restore,

    /// <summary>On Kubernetes, every data node and sentinel in the zone whose loss would hurt most is paused, and resumed after the failovers.</summary>
    /// <remarks>
    /// <para>All shards must accept writes again. It needs automatic failover and two zones, and fails without pausing anything if a shard would not
    /// survive.</para>
    /// </remarks>
    Zone,
}
