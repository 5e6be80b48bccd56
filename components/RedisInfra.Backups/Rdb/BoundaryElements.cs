using System.Buffers.Binary;

namespace RedisInfra.Backups;

/// <summary>
/// Finds strings of 16,378, 2,097,146 or 268,435,450 bytes in listpacks. Some releases write the length after such an element one byte
/// shorter than all others, and a server aborts when it reads the other form (redis/redis#16109, valkey-io/valkey#4819). No form suits
/// all servers, so such a value is sent without its listpacks, and each server builds its own.
/// </summary>
internal static class BoundaryElements
{
    /// <summary>A shorter listpack has no such element.</summary>
    public const int Shortest = (1 << 14) - 1;

    private const byte LongText = 0xF0;
    private const int LongTextHeader = 5;

    /// <param name="length">The bytes of an element's header and content.</param>
    public static bool IsBoundary(long length) => length is Shortest or (1 << 21) - 1 or (1 << 28) - 1;

    /// <summary>Returns whether a whole value, or a piece that is no stream's, has such an element.</summary>
    public static bool AreIn(RdbEntry entry)
    {
        var hasListpacks = entry.Type is RdbType.ListOfListpacks or RdbType.HashListpack or RdbType.SetListpack or RdbType.SortedSetListpack
            or RdbType.RedisHashListpackWithTtls or RdbType.RedisSetListpackWithTtls or RdbType.RedisTemplatedListpack or RdbType.RedisTemplatedArray;
        if (entry.Kind == ValueKind.Opaque || !(hasListpacks || entry.IsStream) || entry.Size.Bytes < Shortest)
            return false;
        var elements = ValueElements.Of(entry);
        return entry.IsStream ? elements.Exists(node => MayBeIn(node)) : elements.Exists(element => IsBoundary(LongTextHeader + element.Length));
    }

    /// <summary>Searches a listpack for the header of such an element. Content that looks the same does no harm.</summary>
    private static bool MayBeIn(ReadOnlySpan<byte> listpack)
    {
        const byte LowestByteOfLength = (Shortest - LongTextHeader) & 0xFF;
        while (listpack.IndexOf([LongText, LowestByteOfLength]) is >= 0 and var index && listpack.Length - index > LongTextHeader)
        {
            listpack = listpack[(index + 1)..];
            if (IsBoundary(LongTextHeader + (long)BinaryPrimitives.ReadUInt32LittleEndian(listpack)))
                return true;
        }

        return false;
    }
}
