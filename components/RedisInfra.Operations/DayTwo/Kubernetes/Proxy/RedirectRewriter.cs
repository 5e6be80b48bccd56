using System.Buffers;
using System.Buffers.Text;
using System.Text;

namespace RedisInfra.Operations;

/// <summary>Replaces the address in each MOVED and ASK reply of one connection. Values that only look like such a reply stay as they are.</summary>
/// <param name="map">Returns the <c>host:port</c> to use for a node's <c>host:port</c>.</param>
internal sealed class RedirectRewriter(Func<string, string> map)
{
    private readonly ArrayBufferWriter<byte> _line = new();
    private long _bulkBytesLeft;

    /// <summary>Takes the server's next bytes and returns those for the client. An incomplete line is kept for the next call.</summary>
    public ReadOnlyMemory<byte> Rewrite(ReadOnlySpan<byte> received)
    {
        var output = new ArrayBufferWriter<byte>();
        while (!received.IsEmpty)
        {
            int length;
            if (_bulkBytesLeft > 0)
            {
                length = (int)Math.Min(_bulkBytesLeft, received.Length);
                output.Write(received[..length]);
                _bulkBytesLeft -= length;
            }
            else
            {
                var lineEnd = received.IndexOf((byte)'\n');
                length = lineEnd >= 0 ? lineEnd + 1 : received.Length;
                _line.Write(received[..length]);
                if (lineEnd >= 0)
                    EndLine(output);
            }

            received = received[length..];
        }

        return output.WrittenMemory;
    }

    private void EndLine(ArrayBufferWriter<byte> output)
    {
        var line = _line.WrittenSpan;
        var isRedirect = line.StartsWith("-MOVED "u8) || line.StartsWith("-ASK "u8);
        if (isRedirect && Encoding.UTF8.GetString(line).TrimEnd().Split(' ') is [var kind, var slot, var address])
            output.Write(Encoding.UTF8.GetBytes($"{kind} {slot} {map(address)}\r\n"));
        else
            output.Write(line);

        var startsBulk = line[0] is (byte)'$' or (byte)'=' or (byte)'!';
        if (line.StartsWith("$EOF:"u8))
            _bulkBytesLeft = long.MaxValue; // a snapshot of unknown length follows
        else if (startsBulk && Utf8Parser.TryParse(line[1..], out long size, out _) && size >= 0)
            _bulkBytesLeft = size + 2; // CRLF follows the value
        _line.ResetWrittenCount();
    }
}
