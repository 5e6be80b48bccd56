using System.Globalization;
using System.Text;

namespace RedisInfra.Verification;

/// <summary>A minimal RESP client that reads one-line replies and bulk strings.</summary>
internal sealed class RawConnection(Stream stream) : IRawConnection
{
    // A bulk string has its length in bytes, so each byte must be one character.
    private readonly StreamReader _reader = new(stream, Encoding.Latin1);

    public async Task<string> AskAsync(params string[] words)
    {
        await stream.WriteAsync(Encode(words));
        var line = await _reader.ReadLineAsync() ?? throw new IOException("the connection was closed");
        if (line is not ['$', .. var digits] || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var length))
            return line;
        var text = new char[length + "\r\n".Length];
        if (await _reader.ReadBlockAsync(text) < text.Length)
            throw new IOException("the connection was closed");
        return $"{line}\n{text.AsSpan(0, length)}";
    }

    /// <summary>Encodes a command as a RESP array.</summary>
    public static byte[] Encode(string[] words)
    {
        var command = new StringBuilder().Append(CultureInfo.InvariantCulture, $"*{words.Length}\r\n");
        foreach (var word in words)
            command.Append(CultureInfo.InvariantCulture, $"${Encoding.UTF8.GetByteCount(word)}\r\n{word}\r\n");
        return Encoding.UTF8.GetBytes(command.ToString());
    }

    public void Dispose() => _reader.Dispose();
}
