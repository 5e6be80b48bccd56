using System.Buffers;
using System.Globalization;
using System.Text;

namespace RedisInfra.Backups;

/// <summary>One line of <c>MONITOR</c>, such as <c>+1700000000.000001 [0 10.0.0.1:50000] "GET" "key"</c>.</summary>
/// <param name="Address">The client's address with its port, or <c>lua</c> for a command that a script runs.</param>
internal sealed record MonitoredCommand(int Database, string Address, ReplicatedCommand Command)
{
    public bool IsFromScript => Address is "lua";

    /// <summary>Whether the address is a Unix socket's, which all of its clients share.</summary>
    public bool IsFromUnixSocket => Address.StartsWith("unix:", StringComparison.Ordinal);

    /// <summary>Returns null if the line has another form.</summary>
    public static MonitoredCommand? Parse(ReadOnlySpan<byte> line)
    {
        var start = line.IndexOf(" ["u8);
        var end = line.IndexOf("] \""u8);
        if (start < 0 || end < start)
            return null;
        var origin = Encoding.UTF8.GetString(line[(start + 2)..end]).Split(' ', 2);
        if (origin is not [var number, var address] || !int.TryParse(number, CultureInfo.InvariantCulture, out var database))
            return null;
        return ParseWords(line[(end + 2)..]) is { } words ? new(database, address, new(Offset: 0, words)) : null;
    }

    private static byte[][]? ParseWords(ReadOnlySpan<byte> text)
    {
        List<byte[]> words = [];
        var word = new ArrayBufferWriter<byte>();
        for (; text is [(byte)'"', ..]; text = text.TrimStart((byte)' '))
        {
            word.ResetWrittenCount();
            text = text[1..];
            while (text is not [(byte)'"', ..])
            {
                var plain = text.IndexOfAny((byte)'"', (byte)'\\');
                if (plain < 0)
                    return null;
                word.Write(text[..plain]);
                text = text[plain..];
                if (text[0] == '\\' && !TryUnescape(ref text, word))
                    return null;
            }

            words.Add(word.WrittenSpan.ToArray());
            text = text[1..];
        }

        return text.IsEmpty ? [.. words] : null;
    }

    private static bool TryUnescape(ref ReadOnlySpan<byte> text, ArrayBufferWriter<byte> word)
    {
        if (text is [_, (byte)'x', _, _, ..] && byte.TryParse(text[2..4], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value))
        {
            word.Write([value]);
            text = text[4..];
            return true;
        }

        if (text.Length < 2 || "nrtab\"\\"u8.IndexOf(text[1]) is not (>= 0 and var letter))
            return false;
        word.Write("\n\r\t\a\b\"\\"u8.Slice(letter, 1));
        text = text[2..];
        return true;
    }
}
