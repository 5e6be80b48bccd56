using System.IO.Hashing;

namespace RedisInfra.Backups;

/// <summary>A key's expiry time and its <c>DUMP</c> payload, which is in memory or in a spool.</summary>
/// <param name="Entry">Its value is empty if the key is missing. Of a spooled payload, it has only what gives the type and the version.</param>
internal readonly record struct KeyReading(RdbEntry Entry, SpooledBytes? Spooled = null)
{
    /// <summary>The bytes at each end of a payload that hold its type with a module's ID, and its version with the checksum.</summary>
    private const int EndBytes = 10;

    public DatabaseKey Key => DatabaseKey.Of(Entry);

    public long Length => Spooled?.Length ?? Entry.Value.Length;

    /// <summary>The value in pieces that fit into memory. Enumerating them throws if <see cref="IsTooLarge"/> holds for one.</summary>
    public IEnumerable<RdbEntry> Pieces
    {
        get
        {
            using var stream = Spooled?.Open(0, Length);
            var input = stream is null
                ? new RdbInput(Entry.Value) { CaptureLimit = ValueReader.LargestPiece }
                : new RdbInput(stream) { CaptureLimit = ValueReader.LargestPiece };
            var reader = new ValueReader(input, Entry.Format, splits: true);
            for (var piece = reader.ReadFirst(Entry, input.Byte()); piece is not null; piece = reader.ReadNext())
                yield return piece.Size.Bytes > ValueReader.LargestPiece ? throw new ValueTooLargeException() : piece;
        }
    }

    public static KeyReading Of(DatabaseKey key, long? expiresAt, object? dump) => Replies.Accepted(dump) switch
    {
        SpooledBytes spooled => new(
            new(key.Database, key.Name, expiresAt, [.. spooled.Read(0, EndBytes), .. spooled.Read(spooled.Length - EndBytes, EndBytes)]), spooled),
        var bytes => new(new(key.Database, key.Name, expiresAt, bytes as byte[] ?? [])),
    };

    /// <summary>Returns whether <see cref="Pieces"/> failed, because one element or a module's value does not fit into memory.</summary>
    public static bool IsTooLarge(Exception e) => e is ValueTooLargeException or BackupException { InnerException: ValueTooLargeException };

    /// <summary>Returns a number that changes when the key is written.</summary>
    public ulong VersionOn(SideReader side)
    {
        var value = Spooled is null ? XxHash3.HashToUInt64(Entry.Value) : (ulong)HashOfValue();
        return value + (ulong)(side.HasExactExpiries ? Entry.ExpiresAt ?? 0 : 0);
    }

    /// <summary>Returns whether both keys, which must exist, are serialized in the same way.</summary>
    public bool HasSameBytes(KeyReading other) => Spooled is null && other.Spooled is null
        ? DumpPayload.ValueOf(Entry.Value).SequenceEqual(DumpPayload.ValueOf(other.Entry.Value))
        : Length == other.Length && HashOfValue() == other.HashOfValue();

    private UInt128 HashOfValue() => Spooled?.HashOfFirst(Length - EndBytes) ?? XxHash128.HashToUInt128(DumpPayload.ValueOf(Entry.Value));
}
