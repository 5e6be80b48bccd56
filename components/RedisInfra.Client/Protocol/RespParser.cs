using System.Buffers;
using System.Buffers.Text;
using System.Runtime.CompilerServices;

namespace RedisInfra.Client;

/// <summary>Splits RESP2 and RESP3 into tokens, however the bytes arrive. It keeps at most one line, and never a bulk string.</summary>
internal sealed class RespParser
{
    public const int MaxLineBytes = 1024 * 1024;

    // Far above any real length, and far enough below the largest number that no sum with it overflows.
    private const long MaxLength = 1L << 50;

    private readonly ArrayBufferWriter<byte> _partialLine = new();
    private long _bulkBytesLeft;
    private int _lineEndBytesLeft;

    private static ReadOnlySpan<byte> LineEnd => "\r\n"u8;

    /// <summary>Takes the next token from the start of the bytes. Returns false if it took them all without finding one.</summary>
    /// <exception cref="RespProtocolException">The bytes are not RESP.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryRead(scoped ref ReadOnlySpan<byte> bytes, out RespToken token)
    {
        token = default;
        if (bytes.IsEmpty)
            return false;
        if (_lineEndBytesLeft == 0)
            return TryReadShortHeader(ref bytes, out token) || TryReadLine(ref bytes, out token);
        token = ReadBulkPart(ref bytes);
        return true;
    }

    // A shortcut for what TryReadLine also reads. Nearly every line of a replication stream is a short header that has arrived whole.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryReadShortHeader(scoped ref ReadOnlySpan<byte> bytes, out RespToken token)
    {
        const int MaxDigits = 9;
        token = default;
        var line = bytes;
        var type = (char)line[0];
        if (type is not ('$' or '*') || _partialLine.WrittenCount > 0)
            return false;
        var length = 0;
        var end = 1;
        for (; end < line.Length && end <= MaxDigits && char.IsAsciiDigit((char)line[end]); end++)
            length = (10 * length) + (line[end] - '0');
        if (end == 1 || !line[end..].StartsWith(LineEnd))
            return false;

        bytes = line[(end + LineEnd.Length)..];
        token = type == '$' ? BeginBulk(type, line[1..end], length) : new(RespTokenKind.ArrayHeader, type, line[1..end], length);
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private RespToken BeginBulk(char type, ReadOnlySpan<byte> text, long length)
    {
        _bulkBytesLeft = length;
        _lineEndBytesLeft = LineEnd.Length;
        return new(RespTokenKind.BulkHeader, type, text, length);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private RespToken ReadBulkPart(scoped ref ReadOnlySpan<byte> bytes)
    {
        var part = bytes[..(int)Math.Min(bytes.Length, _bulkBytesLeft)];
        bytes = bytes[part.Length..];
        _bulkBytesLeft -= part.Length;
        for (; _lineEndBytesLeft > 0 && !bytes.IsEmpty; _lineEndBytesLeft--)
        {
            if (bytes[0] != LineEnd[^_lineEndBytesLeft])
                throw new RespProtocolException("a string does not have its stated length");
            bytes = bytes[1..];
        }

        return new(_lineEndBytesLeft == 0 ? RespTokenKind.BulkEnd : RespTokenKind.BulkPart, '$', part);
    }

    private bool TryReadLine(scoped ref ReadOnlySpan<byte> bytes, out RespToken token)
    {
        var isContinued = _partialLine.WrittenCount > 0;
        // The first byte decides at once, because another protocol may never send a line end.
        var kind = KindOf(isContinued ? _partialLine.WrittenSpan[0] : bytes[0]);
        var end = bytes.IndexOf((byte)'\n');
        var line = end < 0 ? bytes : bytes[..end];
        if (line.Length > MaxLineBytes - _partialLine.WrittenCount)
            throw new RespProtocolException("a line is too long");
        if (end < 0)
        {
            _partialLine.Write(line);
            bytes = default;
            token = default;
            return false;
        }

        if (isContinued)
        {
            _partialLine.Write(line);
            line = _partialLine.WrittenSpan;
            _partialLine.ResetWrittenCount();
        }

        bytes = bytes[(end + 1)..];
        token = TokenOf(kind, line is [.., (byte)'\r'] ? line[..^1] : line);
        return true;
    }

    private static RespTokenKind KindOf(byte first) => (char)first switch
    {
        '$' or '=' or '!' => RespTokenKind.BulkHeader,
        '*' or '~' or '>' or '%' or '|' => RespTokenKind.ArrayHeader,
        '+' or '-' or ':' or ',' or '#' or '(' => RespTokenKind.Line,
        '_' => RespTokenKind.Null,
        '\r' or '\n' => RespTokenKind.Keepalive,
        _ => throw new RespProtocolException("a line has no known type"),
    };

    private RespToken TokenOf(RespTokenKind kind, ReadOnlySpan<byte> line)
    {
        if (kind == RespTokenKind.Keepalive)
            return line.IsEmpty ? new(kind, '\n', line) : throw new RespProtocolException("a line has no known type");
        var type = (char)line[0];
        var text = line[1..];
        if (kind is RespTokenKind.Line or RespTokenKind.Null)
            return new(kind, type, text);
        if (text is [(byte)'-', (byte)'1'])
            return new(RespTokenKind.Null, type, text);
        if (kind == RespTokenKind.ArrayHeader)
            return new(kind, type, text, type is '%' or '|' ? 2 * LengthIn(text) : LengthIn(text));
        return BeginBulk(type, text, text.StartsWith("EOF:"u8) ? RespToken.UnknownLength : LengthIn(text));
    }

    private static long LengthIn(ReadOnlySpan<byte> text)
    {
        var isNumber = Utf8Parser.TryParse(text, out ulong length, out var digits) && digits == text.Length;
        return isNumber && length <= MaxLength ? (long)length : throw new RespProtocolException("a length is not valid");
    }
}
