using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>
/// Commands that disrupt and recover one node, so that drills are independent of the platform. Each is a shell command, or a platform-specific
/// command of the program that runs the drills.
/// </summary>
internal sealed record NodeControl
{
    /// <summary>Kills the node's process (SIGKILL).</summary>
    public required string Crash { get; init; }

    /// <summary>Pauses the node's process (SIGSTOP). Null if the platform does not support it.</summary>
    public string? Freeze { get; init; }

    /// <summary>Resumes a paused process (SIGCONT). Null if the platform cannot pause processes.</summary>
    public string? Thaw { get; init; }

    /// <summary>Restarts the node as a rollout would, and waits until it is ready. A primary switches over first. A node that is down is started.</summary>
    public required string Restart { get; init; }

    /// <summary>
    /// Waits until the platform has automatically restarted a node that exited. The restart may happen before other nodes detect the failure. Null if
    /// the platform does not restart nodes.
    /// </summary>
    public string? Return { get; init; }

    /// <summary>The command that recovers a node that is down.</summary>
    [JsonIgnore]
    public string Revive => Return ?? Restart;

    /// <summary>
    /// Kills the node's process, deletes its data, and starts it without waiting until it is ready. Null if the platform does not support it.
    /// </summary>
    public string? Rebirth { get; init; }

    /// <summary>
    /// Prints the last <c>$LINES</c> lines of the node script's and the server's log, and follows the log if <c>$FOLLOW</c> is not empty. Null if the
    /// platform has its own log command.
    /// </summary>
    public string? Log { get; init; }

    /// <summary>Makes this replica the primary in place of a live one, without losing a write. Null if unsupported.</summary>
    public string? Switchover { get; init; }

    /// <summary>Makes this replica the primary in place of a lost one, without a vote. Null if unsupported.</summary>
    public string? Failover { get; init; }

    /// <summary>Prints which of the node's data is damaged, or nothing if all of it is readable. Null if this cannot be checked from this machine.</summary>
    public string? Damage { get; init; }

    /// <summary>Makes a node that is blocked by damaged data start with the data that is still readable.</summary>
    public string? AcceptLoss { get; init; }

    /// <summary>Prints <c>df -Pk</c> for the node's volume. Null if the volume is a directory on this machine.</summary>
    public string? FreeSpace { get; init; }

    /// <summary>Prints how far the node has read or written its data files. Null if this cannot be asked from this machine.</summary>
    public string? Progress { get; init; }

    /// <summary>Commands that isolate the node. Null if the platform cannot partition nodes.</summary>
    public NodePartition? Partition { get; init; }
}
