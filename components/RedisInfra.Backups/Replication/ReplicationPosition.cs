using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>A point in a replication stream.</summary>
/// <param name="History">The replication ID, which changes with each promotion.</param>
internal readonly record struct ReplicationPosition(string History, long Offset)
{
    /// <exception cref="IOException">The server is not a primary.</exception>
    public static ReplicationPosition OfPrimary(InfoReply info) => info["role"] is "master" && info.Number("master_repl_offset") is { } offset
        ? new(info["master_replid"], offset)
        : throw new IOException("a primary has become a replica");
}
