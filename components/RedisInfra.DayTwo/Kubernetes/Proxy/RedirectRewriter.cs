using System.Buffers;
using System.Text;
using RedisInfra.Client;

namespace RedisInfra.DayTwo;

/// <summary>Replaces the address in each MOVED and ASK reply of one connection. Values that only look like such a reply stay as they are.</summary>
/// <param name="map">Returns the <c>host:port</c> to use for a node's <c>host:port</c>.</param>
internal sealed class RedirectRewriter(Func<string, string> map)
{
    private readonly RespParser _parser = new();
    private readonly ArrayBufferWriter<byte> _held = new();
    private bool _isUnreadable;

    /// <summary>Takes the server's next bytes and returns those for the client. An incomplete line is kept for the next call.</summary>
    public ReadOnlyMemory<byte> Rewrite(ReadOnlySpan<byte> received)
    {
        var output = new ArrayBufferWriter<byte>();
        try
        {
            while (!_isUnreadable && !received.IsEmpty)
                received = received[RewriteToken(received, output)..];
        }
        catch (RespProtocolException)
        {
            // The rest passes unchanged. It may be a snapshot and the writes that follow it, or a very long line of MONITOR.
            _isUnreadable = true;
            output.Write(_held.WrittenSpan);
        }

        output.Write(received);
        return output.WrittenMemory;
    }

    /// <summary>Returns how many bytes it took.</summary>
    private int RewriteToken(ReadOnlySpan<byte> received, ArrayBufferWriter<byte> output)
    {
        var rest = received;
        var isComplete = _parser.TryRead(ref rest, out var token);
        var taken = received[..^rest.Length];
        _held.Write(taken);
        if (!isComplete)
            return taken.Length;

        var isRedirect = token.Type == '-' && (token.Bytes.StartsWith("MOVED "u8) || token.Bytes.StartsWith("ASK "u8));
        if (isRedirect && Encoding.UTF8.GetString(token.Bytes).Split(' ') is [var kind, var slot, var address])
            output.Write(Encoding.UTF8.GetBytes($"-{kind} {slot} {map(address)}\r\n"));
        else
            output.Write(_held.WrittenSpan);
        _held.ResetWrittenCount();
        return taken.Length;
    }
}
