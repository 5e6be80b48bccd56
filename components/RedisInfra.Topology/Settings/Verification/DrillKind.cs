namespace RedisInfra.Topology;

/// <summary>The fault that a drill injects.</summary>
public enum DrillKind
{
    /// <summary>A switchover: the primary is restarted as in a rollout.</summary>
    Graceful,

    /// <summary>The primary's process is killed (SIGKILL) while its host stays up, so the failover need not wait for a timeout.</summary>
    Crash,

    /// <summary>Every node is killed, and all are started again at once, as after a power cut.</summary>
    Restart,

    /// <summary>
    /// The primary's process is paused (SIGSTOP), and resumed after a replica is promoted. It is as silent as a lost host, so the failover waits for the timeout.
    /// </summary>
    Freeze,

    /// <summary>The primary is killed, loses its data, and is restarted at once.</summary>
    Rebirth,

    /// <summary>The primary and one client are isolated from the other nodes, and reconnected after a replica is promoted.</summary>
    Partition,

    /// <summary>
    /// A test restore, with no fault: a backup is taken and loaded into a temporary server, and its keys are counted. The copy is then discarded.
    /// </summary>
    Restore,

    /// <summary>On Kubernetes, every data node and sentinel in the zone whose loss would hurt most is paused, and resumed after the failovers.</summary>
    Zone,
}
