namespace RedisInfra.Backups;

/// <summary>Decompresses strings that a server compressed with LibLZF.</summary>
internal static class Lzf
{
    /// <summary>The longest match takes three bytes.</summary>
    public const int HighestRatio = LongestMatch / 3;

    private const int MinimumMatchLength = 2;
    private const int LongMatchMarker = 7;

    /// <summary>The longest distance of a back reference.</summary>
    private const int Window = 8192;

    private const int LongestMatch = MinimumMatchLength + LongMatchMarker + byte.MaxValue;

    /// <summary>Reads and decompresses a whole string.</summary>
    /// <exception cref="InvalidDataException">The data is damaged.</exception>
    public static void Unpack(RdbInput input, ulong packed, Span<byte> text)
    {
        if (UnpackInto(text, start: 0, text.Length, input).Consumed != packed)
            throw Damaged();
    }

    /// <summary>Reads and decompresses a string in parts of about the given length. Each is valid until the next is read.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> UnpackInParts(RdbInput input, ulong packed, long length, int partLength)
    {
        var text = new byte[Window + partLength + LongestMatch];
        for (var start = 0; length > 0; start = Window)
        {
            var (end, consumed) = UnpackInto(text, start, start + (int)Math.Min(length, partLength), input);
            length -= end - start;
            packed -= consumed;
            if (length < 0 || (length == 0 && packed != 0))
                throw Damaged();
            yield return text.AsMemory(start..end);
            if (length > 0)
                text.AsSpan(end - Window, Window).CopyTo(text);
        }
    }

    private static (int End, ulong Consumed) UnpackInto(Span<byte> text, int start, int leastEnd, RdbInput input)
    {
        var (to, consumed) = (start, 0UL);
        while (to < leastEnd)
        {
            int control = input.Byte();
            if (control < 32)
            {
                if (control >= text.Length - to)
                    throw Damaged();
                input.Read(text.Slice(to, control + 1));
                consumed += (ulong)control + 2;
                to += control + 1;
                continue;
            }

            var isLong = control >> 5 == LongMatchMarker;
            var count = MinimumMatchLength + (control >> 5) + (isLong ? input.Byte() : 0);
            var back = to - ((control & 31) << 8) - input.Byte() - 1;
            consumed += isLong ? 3UL : 2UL;
            if (back < 0 || count > text.Length - to)
                throw Damaged();
            // Copies byte by byte, because a back reference may overlap the bytes that it produces.
            for (; count > 0; count--)
                text[to++] = text[back++];
        }

        return (to, consumed);
    }

    private static InvalidDataException Damaged() => new("a compressed string is damaged");
}
