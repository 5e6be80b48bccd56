using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Finds from a node's <c>INFO</c> whether it can resume a replication stream. A refused <c>PSYNC</c> would make it fork.</summary>
internal static class ReplicationResume
{
    /// <summary>The last offset that a node's current history shares with its previous one.</summary>
    public static long BranchOffset(InfoReply node) => (node.Number("second_repl_offset") ?? 0) - 1;

    /// <summary>Returns how much of the received stream belongs to a node's history, or null if that history is unrelated.</summary>
    public static ReplicationPosition? SharedPosition(ReplicationPosition received, InfoReply node)
    {
        if (node["master_replid"] == received.History)
            return received;
        // The old primary may have sent writes that its successor never got. The stream then resumes where the two parted.
        var wasPromoted = node["master_replid2"] == received.History;
        return wasPromoted ? received with { Offset = Math.Min(received.Offset, BranchOffset(node)) } : null;
    }

    public static bool HasBacklogFrom(ReplicationPosition position, InfoReply node) =>
        node.Number("repl_backlog_active") is not 0 && !(position.Offset + 1 < node.Number("repl_backlog_first_byte_offset"));
}
