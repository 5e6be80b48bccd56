using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;

namespace RedisInfra.Backups;

/// <summary>Reads the elements of RDB data: bytes, lengths and strings.</summary>
internal sealed class RdbInput
{
    /// <summary>The longest key, function library or other string that is read whole from a snapshot. Servers allow no longer key by default.</summary>
    private const long LongestName = 512 * 1024 * 1024;

    /// <summary>The longest string of any kind.</summary>
    private const ulong LongestString = 1UL << 40;

    private const int BufferLength = 64 * 1024;

    private readonly Stream _stream;
    private readonly byte[] _buffer;
    private byte[] _text = [];
    private long _beforeBuffer;
    private int _summed;
    private int _next;
    private int _end;
    private int? _capturedUpTo;

    public RdbInput(Stream stream) => (_stream, _buffer) = (stream, new byte[BufferLength]);

    public RdbInput(byte[] payload) => (_stream, _buffer, _end) = (Stream.Null, payload, payload.Length);

    /// <summary>The offset of the next byte, when reading a payload.</summary>
    public int Position => _next;

    /// <summary>The number of bytes that were read.</summary>
    public long Consumed => _beforeBuffer + _next;

    /// <summary>The length of the longest string since <see cref="BeginCapture"/>, without compression.</summary>
    public long LongestSkipped { get; private set; }

    /// <summary>The strings that were skipped since this property was last set.</summary>
    public ValueSize Skipped { get; set; }

    /// <summary>The most bytes that one capture may hold.</summary>
    public long CaptureLimit { get; init; } = Array.MaxLength;

    // Created on first use, because a restore makes an instance for each value, which needs neither.
    private ArrayBufferWriter<byte> Captured => field ??= new();

    private Crc64 RunningChecksum => field ??= new(DumpPayload.Checksum);

    public byte Byte()
    {
        if (_next == _end)
            Fill();
        return _buffer[_next++];
    }

    public void Skip(ulong count)
    {
        RequireAvailable(count);
        while (count > 0)
            count -= (ulong)Take((int)Math.Min(count, int.MaxValue)).Length;
    }

    public byte[] Bytes(ulong count)
    {
        RequireAvailable(count);
        var bytes = Allocate(count);
        Read(bytes);
        return bytes;
    }

    public void Read(Span<byte> bytes)
    {
        for (var rest = bytes; rest.Length > 0;)
        {
            var taken = Take(rest.Length);
            taken.CopyTo(rest);
            rest = rest[taken.Length..];
        }
    }

    /// <summary>Returns the CRC-64 of all bytes read so far.</summary>
    public ulong Checksum()
    {
        RunningChecksum.Append(_buffer.AsSpan(_summed, _next - _summed));
        _summed = _next;
        return RunningChecksum.GetCurrentHashAsUInt64();
    }

    public long Int64()
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        Read(bytes);
        return BinaryPrimitives.ReadInt64LittleEndian(bytes);
    }

    public ulong Length() => ReadLengthOrEncoding() is (var length, null) ? length : throw new InvalidDataException("a length was expected");

    public byte[] Text() => ReadLengthOrEncoding() switch
    {
        (var length, null) => Bytes(length),
        (_, TextForm.Byte) => Number((sbyte)Byte()),
        (_, TextForm.Short) => Number(BinaryPrimitives.ReadInt16LittleEndian(Bytes(sizeof(short)))),
        (_, TextForm.Int) => Number(BinaryPrimitives.ReadInt32LittleEndian(Bytes(sizeof(int)))),
        _ => Unpack(),
    };

    /// <summary>Reads a string, which is valid until the next read. Skips it and returns false if it is too long. Either way it counts as skipped.</summary>
    public bool TryText(long longest, out ReadOnlySpan<byte> text)
    {
        var (stored, length, form) = ReadTextHeader();
        text = default;
        if (length > longest)
        {
            Skip(stored);
            return false;
        }

        if (form is null && length <= _end - _next)
        {
            text = _buffer.AsSpan(_next, (int)length);
            _next += text.Length;
            return true;
        }

        if (_text.Length < length)
            _text = new byte[Math.Max(length, Math.Min(2L * _text.Length, longest))];
        var content = _text.AsSpan(0, (int)length);
        if (form == TextForm.Packed)
            Lzf.Unpack(this, stored, content);
        else
            Read(content);
        text = form is null or TextForm.Packed ? content : Digits.OfLittleEndian(content);
        return true;
    }

    /// <summary>Reads to the end, and returns whether all of those bytes are among the given ones.</summary>
    public bool EndsWithOnly(SearchValues<byte> allowed)
    {
        for (; _end > 0; (_next, _end) = (0, _stream.Read(_buffer)))
        {
            if (_buffer.AsSpan(_next.._end).ContainsAnyExcept(allowed))
                return false;
        }

        return true;
    }

    public void SkipText() => Skip(TextHeader().Stored);

    /// <summary>Reads up to a string's content, and counts the string as skipped.</summary>
    public (ulong Stored, long Length, bool IsPacked) TextHeader()
    {
        var (stored, length, form) = ReadTextHeader();
        return (stored, length, form == TextForm.Packed);
    }

    /// <summary>Starts to keep the bytes that are read, and resets <see cref="Skipped"/>.</summary>
    public void BeginCapture()
    {
        Captured.ResetWrittenCount();
        _capturedUpTo = _next;
        Skipped = default;
        LongestSkipped = 0;
    }

    /// <summary>Returns the bytes since <see cref="BeginCapture"/>. They are valid until the next read.</summary>
    public ReadOnlySpan<byte> EndCapture()
    {
        var buffered = _buffer.AsSpan(_capturedUpTo!.Value.._next);
        _capturedUpTo = null;
        if (Captured.WrittenCount == 0)
            return buffered;
        AppendToCapture(buffered);
        return Captured.WrittenSpan;
    }

    private static byte[] Number(int value) => Encoding.ASCII.GetBytes(value.ToString(System.Globalization.CultureInfo.InvariantCulture));

    private static InvalidDataException Truncated() => new("the RDB data is truncated [rdb-damaged]");

    private (ulong Stored, long Length, TextForm? Form) ReadTextHeader()
    {
        var (length, form) = ReadLengthOrEncoding();
        var stored = form switch
        {
            null => length,
            TextForm.Packed => Length(),
            _ => 1UL << (int)form, // an integer of one, two or four bytes
        };
        length = form == TextForm.Packed ? Length() : stored;
        RequirePossible(stored, length);
        Skipped = Skipped.WithString((long)length);
        LongestSkipped = Math.Max(LongestSkipped, (long)length);
        return (stored, (long)length, form);
    }

    private byte[] Unpack()
    {
        var (packed, length) = (Length(), Length());
        RequirePossible(packed, length);
        var text = Allocate(length);
        Lzf.Unpack(this, packed, text);
        return text;
    }

    private void RequirePossible(ulong stored, ulong length)
    {
        if (stored > LongestString || length > LongestString || length > stored * Lzf.HighestRatio)
            throw new InvalidDataException($"invalid string length of {length} bytes [rdb-damaged]");
        RequireAvailable(stored);
    }

    /// <summary>Fails at once for a length that goes beyond the end, if that is known.</summary>
    private void RequireAvailable(ulong count)
    {
        if (count > BufferLength && _stream.CanSeek && count > (ulong)(_stream.Length - _stream.Position + _end - _next))
            throw Truncated();
    }

    private byte[] Allocate(ulong length)
    {
        // A payload is in memory already, and its strings are values.
        var limit = _stream == Stream.Null ? CaptureLimit : Math.Min(CaptureLimit, LongestName);
        return length <= (ulong)limit ? new byte[length] : throw new InvalidDataException(
            $"a key or another string has {length} bytes, but the limit is {limit >> 20} MiB. The data is probably damaged [rdb-length-limit]");
    }

    // The first two bits give the size of the length field, or say that the string has a special encoding.
    private (ulong Length, TextForm? Form) ReadLengthOrEncoding()
    {
        var first = Byte();
        return (first >> 6, first & 0x3F) switch
        {
            (0, var length) => ((ulong)length, null),
            (1, var high) => (((ulong)high << 8) | Byte(), null),
            (2, 0) => (BinaryPrimitives.ReadUInt32BigEndian(Bytes(sizeof(uint))), null),
            (2, 1) => (BinaryPrimitives.ReadUInt64BigEndian(Bytes(sizeof(ulong))), null),
            (3, <= (int)TextForm.Packed and var form) => (0, (TextForm)form),
            _ => throw new InvalidDataException($"invalid length encoding {first:x2}"),
        };
    }

    private ReadOnlySpan<byte> Take(int most)
    {
        if (_next == _end)
            Fill();
        var taken = _buffer.AsSpan(_next, Math.Min(most, _end - _next));
        _next += taken.Length;
        return taken;
    }

    private void AppendToCapture(ReadOnlySpan<byte> bytes)
    {
        if ((long)Captured.WrittenCount + bytes.Length > CaptureLimit)
            throw new ValueTooLargeException();
        Captured.Write(bytes);
    }

    private void Fill()
    {
        if (_capturedUpTo is { } start)
        {
            AppendToCapture(_buffer.AsSpan(start.._end));
            _capturedUpTo = 0;
        }

        RunningChecksum.Append(_buffer.AsSpan(_summed, _end - _summed));
        _summed = 0;
        _beforeBuffer += _end;
        (_next, _end) = (0, _stream.Read(_buffer));
        if (_end == 0)
            throw Truncated();
    }

    /// <summary>The special string encodings: an integer of one, two or four bytes, or LZF compression.</summary>
    private enum TextForm
    {
        Byte,
        Short,
        Int,
        Packed,
    }
}
