using System.Buffers.Binary;
using System.Numerics;

namespace RedisInfra.Backups;

/// <summary>Reads the compact encoding of small collections.</summary>
internal static class Listpack
{
    public const int HeaderLength = 6;

    /// <summary>The number of elements, or 65,535 if there are more.</summary>
    public static int Count(ReadOnlySpan<byte> listpack) => BinaryPrimitives.ReadUInt16LittleEndian(listpack[sizeof(uint)..]);

    /// <summary>Returns the elements, with integers as decimal text.</summary>
    public static List<byte[]> Read(ReadOnlySpan<byte> listpack) => new PackedReader(listpack).ReadRest();

    /// <param name="rest">At least two bytes.</param>
    /// <param name="length">The bytes that the element takes, with its trailer.</param>
    public static PackedElement ReadElement(ReadOnlySpan<byte> rest, out int length)
    {
        var element = rest[0] switch
        {
            < 0x80 => new(length: 1, [], rest[0]),
            < 0xC0 => PackedElement.OfText(rest, header: 1, rest[0] & 0x3F),
            < 0xE0 => new(length: 2, [], (short)(BinaryPrimitives.ReadInt16BigEndian(rest) << 3) >> 3),
            < 0xF0 => PackedElement.OfText(rest, header: 2, BinaryPrimitives.ReadUInt16BigEndian(rest) & 0xFFF),
            0xF0 => PackedElement.OfText(rest, header: 5, PackedElement.LongLengthOf(rest)),
            0xF1 => PackedElement.OfInteger(rest, 2),
            0xF2 => PackedElement.OfInteger(rest, 3),
            0xF3 => PackedElement.OfInteger(rest, 4),
            0xF4 => PackedElement.OfInteger(rest, 8),
            _ => throw new InvalidDataException($"invalid listpack encoding {rest[0]:x2}"),
        };
        length = element.Length + ReadTrailer(rest[element.Length..], element.Length);
        return element;
    }

    /// <summary>Checks the length that follows an element, seven bits to a byte, and returns its width.</summary>
    private static int ReadTrailer(ReadOnlySpan<byte> trailer, int length)
    {
        var hasLeadingZero = trailer is [0, ..] && BoundaryElements.IsBoundary(length);
        var width = (BitOperations.Log2((uint)length) / 7) + (hasLeadingZero ? 2 : 1);
        for (var index = 0; index < width; index++)
        {
            var expected = ((length >> (7 * (width - 1 - index))) & 0x7F) | (index == 0 ? 0 : 0x80);
            if (index == trailer.Length || trailer[index] != expected)
                throw new InvalidDataException("the two lengths of an element differ");
        }

        return width;
    }
}
