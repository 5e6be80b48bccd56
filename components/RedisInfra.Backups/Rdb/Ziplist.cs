using System.Buffers.Binary;

namespace RedisInfra.Backups;

/// <summary>Reads the compact encoding that came before listpacks. Redis 6 uses it.</summary>
internal static class Ziplist
{
    public const int HeaderLength = 10;

    private const byte LongPreviousLength = 0xFE;

    /// <summary>Returns the elements, with integers as decimal text.</summary>
    public static List<byte[]> Read(byte[] ziplist) => new PackedReader(ziplist, isZiplist: true).ReadRest();

    /// <param name="length">The bytes that the previous element takes, which each element repeats. It is set to this element's.</param>
    public static PackedElement ReadElement(ReadOnlySpan<byte> rest, scoped ref int length)
    {
        var (prefix, previous) = rest[0] == LongPreviousLength ? (1 + sizeof(uint), PackedElement.LongLengthOf(rest)) : (1, rest[0]);
        if (previous != length || rest[0] > LongPreviousLength || rest.Length < prefix + 2)
            throw new InvalidDataException("the two lengths of an element differ");
        var element = Decode(rest[prefix..]);
        length = prefix + element.Length;
        return element;
    }

    private static PackedElement Decode(ReadOnlySpan<byte> rest) => rest[0] switch
    {
        < 0x40 => PackedElement.OfText(rest, header: 1, rest[0]),
        < 0x80 => PackedElement.OfText(rest, header: 2, BinaryPrimitives.ReadUInt16BigEndian(rest) & 0x3FFF),
        < 0xC0 => PackedElement.OfText(rest, header: 5, BinaryPrimitives.ReverseEndianness(PackedElement.LongLengthOf(rest))),
        0xC0 => PackedElement.OfInteger(rest, 2),
        0xD0 => PackedElement.OfInteger(rest, 4),
        0xE0 => PackedElement.OfInteger(rest, 8),
        0xF0 => PackedElement.OfInteger(rest, 3),
        0xFE => PackedElement.OfInteger(rest, 1),
        > 0xF0 and < 0xFE => new(length: 1, [], rest[0] - 0xF1),
        _ => throw new InvalidDataException($"invalid ziplist encoding {rest[0]:x2}"),
    };
}
