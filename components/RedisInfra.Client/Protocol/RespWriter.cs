using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Text;

namespace RedisInfra.Client;

/// <summary>Encodes commands as RESP arrays of bulk strings.</summary>
internal sealed class RespWriter
{
    // The type, a number and two line ends.
    private const int MaxFramingBytes = 16;

    private readonly ArrayBufferWriter<byte> _output = new();

    public ReadOnlyMemory<byte> Written => _output.WrittenMemory;

    public void Clear() => _output.ResetWrittenCount();

    /// <param name="words">Each is a byte array, a string or a number.</param>
    public void WriteCommand(IReadOnlyList<object> words)
    {
        BeginCommand(words.Count);
        foreach (var word in words)
        {
            if (word is byte[] bytes)
                WriteWord(bytes);
            else
                WriteWord(Convert.ToString(word, CultureInfo.InvariantCulture)!);
        }
    }

    /// <summary>Begins a command whose words the caller writes next.</summary>
    public void BeginCommand(int words) => _output.Advance(WriteHeader(_output.GetSpan(MaxFramingBytes), '*', words));

    public void WriteWord(ReadOnlySpan<byte> word)
    {
        var output = _output.GetSpan(MaxFramingBytes + word.Length);
        var header = WriteHeader(output, '$', word.Length);
        word.CopyTo(output[header..]);
        _output.Advance(EndLine(output, header + word.Length));
    }

    public void WriteWord(string word)
    {
        var length = Encoding.UTF8.GetByteCount(word);
        var output = _output.GetSpan(MaxFramingBytes + length);
        var header = WriteHeader(output, '$', length);
        Encoding.UTF8.GetBytes(word, output[header..]);
        _output.Advance(EndLine(output, header + length));
    }

    private static int WriteHeader(Span<byte> output, char type, int length)
    {
        output[0] = (byte)type;
        Utf8Formatter.TryFormat(length, output[1..], out var digits);
        return EndLine(output, 1 + digits);
    }

    private static int EndLine(Span<byte> output, int length)
    {
        output[length] = (byte)'\r';
        output[length + 1] = (byte)'\n';
        return length + 2;
    }
}
