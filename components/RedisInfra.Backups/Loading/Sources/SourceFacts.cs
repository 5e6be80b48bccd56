namespace RedisInfra.Backups;

/// <summary>Describes the source of a restore or import: its server, its memory use, and which of its data can be read.</summary>
/// <param name="Server">The server that held the data; null if unknown.</param>
/// <param name="Memory">The bytes that the data used there, at most; 0 if unknown.</param>
/// <param name="IsCluster">Whether that server is known to be a Redis Cluster.</param>
/// <param name="IsVerified">False for a file without a checksum, whose values may be damaged.</param>
/// <param name="ListsLibraries">False for a server that refuses to show its function libraries.</param>
/// <param name="HasModuleData">Whether a module stored data outside keys, which cannot be loaded.</param>
internal sealed record SourceFacts(
    ServerVersion? Server = null, long Memory = 0, bool IsCluster = false, bool IsVerified = true, bool ListsLibraries = true, bool HasModuleData = false)
{
    /// <summary>The sum of the primaries' <c>maxmemory</c> that is known to have held the data; null if unknown.</summary>
    public long? Capacity { get; init; }
}
