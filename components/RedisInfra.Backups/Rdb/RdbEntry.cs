using System.Buffers.Binary;

namespace RedisInfra.Backups;

/// <summary>A key, a piece of a large key, or a function library. The pieces of a key follow each other.</summary>
/// <param name="Key">Null for a library.</param>
/// <param name="ExpiresAt">Unix time in milliseconds; null if the key has no TTL.</param>
/// <param name="Value">The <c>RESTORE</c> payload, or the library's code.</param>
internal sealed record RdbEntry(int Database, byte[]? Key, long? ExpiresAt, byte[] Value)
{
    /// <summary>Null if the value is whole.</summary>
    public ValuePiece? Piece { get; init; }

    /// <summary>Whether the key is not to be loaded. Its payload may then have only the type and the version.</summary>
    public bool IsSkipped { get; init; }

    /// <summary>Whether <c>BLESS</c> protects the key from eviction.</summary>
    public bool IsBlessed { get; init; }

    /// <summary>The size that the reader measured, which saves parsing the value again.</summary>
    public ValueSize? MeasuredSize { get; init; }

    public ValueSize Size => MeasuredSize ?? ValueSize.Of(Value);

    /// <summary>The <c>proto-max-bulk-len</c> that the value needs. A piece is sent unpacked, and the limit covers a whole string.</summary>
    public long LongestArgument => Math.Max(Value.Length, Piece is null ? 0 : Math.Max(Piece.TextLength, Size.Bytes));

    public bool StartsKey => Key is not null && Piece is not { IsFirst: false };

    public bool EndsKey => Key is not null && Piece is not { IsLast: false };

    public byte Type => Value[0];

    public ValueKind Kind => Piece?.Kind ?? RdbType.KindOf(Type, RdbFormat.IsValkey(Format));

    /// <summary>The RDB version of the value.</summary>
    public int Format => DumpPayload.VersionOf(Value);

    public bool IsStream => RdbValue.StreamVersionOf(Type) > 0 && (Type <= RdbType.LastShared || !RdbFormat.IsValkey(Format));

    public bool HasFieldTtls => RdbFormat.IsValkey(Format)
        ? Type is RdbType.ValkeyHashWithTtls
        : Type is RdbType.RedisHashWithTtls or RdbType.RedisHashListpackWithTtls;

    public bool HasMemberTtls => Type is RdbType.RedisSetListpackWithTtls or RdbType.RedisSetWithTtls && !RdbFormat.IsValkey(Format);

    /// <summary>When the first field of a hash or member of a set expires, as Unix time in milliseconds. From then on the key may be gone. Null without field TTLs.</summary>
    public long? FirstFieldExpiresAt => Type switch
    {
        _ when !HasFieldTtls && !HasMemberTtls => null,
        RdbType.ValkeyHashWithTtls => HashField.Read(Value).Min(f => f.ExpiresAt),
        _ => BinaryPrimitives.ReadInt64LittleEndian(Value.AsSpan(1)),
    };

    /// <summary>The ID of a module's data type with its encoding version; 0 for a built-in type.</summary>
    public ulong ModuleType => Type == RdbType.Module ? BinaryPrimitives.ReadUInt64BigEndian(Value.AsSpan(2)) : 0;

    /// <summary>The name of a module's data type, such as <c>ReJSON-RL</c>. The ID holds nine characters of six bits each.</summary>
    public string ModuleTypeName => string.Concat(Enumerable.Range(0, 9).Select(
        i => "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"[(int)((ModuleType >> (58 - (6 * i))) & 63)]));

    /// <summary>The key in quotes for a message, shortened, with unprintable bytes escaped as <c>redis-cli</c> does.</summary>
    public string QuotedKey
    {
        get
        {
            const int MaxLength = 100;
            var key = Key!;
            var ellipsis = key.Length > MaxLength ? "..." : "";
            return $"\"{string.Concat(key.Take(MaxLength).Select(Escape))}\"{ellipsis}";
        }
    }

    private static string Escape(byte value)
    {
        var isPlain = value is >= 32 and < 127 and not ((byte)'"' or (byte)'\\');
        return isPlain ? $"{(char)value}" : $"\\x{value:x2}";
    }
}
