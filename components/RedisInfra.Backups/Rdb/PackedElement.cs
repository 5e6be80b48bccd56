using System.Buffers.Binary;

namespace RedisInfra.Backups;

/// <summary>An element of a listpack or a ziplist: a string, or an integer that stands for its decimal text.</summary>
/// <param name="length">The bytes of its header and content.</param>
internal readonly ref struct PackedElement(int length, ReadOnlySpan<byte> text, long? integer)
{
    public int Length => length;

    public ReadOnlySpan<byte> Text { get; } = text;

    public long? Integer => integer;

    public static PackedElement OfText(ReadOnlySpan<byte> data, int header, long length) => new(
        header + (int)length, length <= data.Length - header ? data.Slice(header, (int)length) : throw Overlong(), integer: null);

    /// <summary>Reads a signed little-endian integer that follows a header of one byte.</summary>
    public static PackedElement OfInteger(ReadOnlySpan<byte> data, int width)
    {
        var bytes = OfText(data, header: 1, width).Text;
        long value = (sbyte)bytes[^1];
        for (var index = width - 2; index >= 0; index--)
            value = (value << 8) | bytes[index];
        return new(1 + width, [], value);
    }

    /// <summary>Reads four little-endian bytes that follow a header of one byte.</summary>
    public static uint LongLengthOf(ReadOnlySpan<byte> data) => BinaryPrimitives.ReadUInt32LittleEndian(OfText(data, header: 1, sizeof(uint)).Text);

    public byte[] ToArray() => integer is { } number ? Digits.Of(number) : Text.ToArray();

    private static InvalidDataException Overlong() => new("an element is longer than its collection");
}
