using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Backups;

/// <summary>One shard's snapshot in a backup.</summary>
public sealed record BackupFile
{
    public required string Name { get; init; }

    /// <summary>The node that the snapshot was taken from.</summary>
    public required string Node { get; init; }

    /// <summary>The shard's hash slots; null outside a cluster.</summary>
    public string? Slots { get; init; }

    public required long Bytes { get; init; }

    /// <summary>The file's SHA-256 checksum, in hexadecimal.</summary>
    public required string Sha256 { get; init; }

    /// <summary>The RDB format version. A server can read versions up to its own.</summary>
    public required int Format { get; init; }

    /// <summary>The key count of each database; null if an earlier release took the backup, and could not parse its RDB format.</summary>
    public ImmutableSortedDictionary<int, long>? Databases { get; init; }

    /// <summary>The number of keys with a TTL.</summary>
    public long Expiring { get; init; }

    /// <summary>Null in the backups of managed services and of earlier releases, which cannot be bases of an archive.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal SnapshotPosition? Position { get; init; }
}
