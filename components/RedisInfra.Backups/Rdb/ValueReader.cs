namespace RedisInfra.Backups;

/// <summary>Reads a key's value, and splits a large one, so that it neither fills this process nor blocks a server.</summary>
/// <remarks>
/// If it splits, it also rewrites a value with <see cref="BoundaryElements"/>, so that every server can load what it returns.
/// A piece has about 512 KiB. Redis 8.8.0 to 8.8.4 and 8.10.0 to 8.10.3, and Valkey 8.0.8 and 9.1.0 to 9.1.2, encode an element of 16,378, 2,097,146 or
/// 268,435,450 bytes differently from all other releases (redis/redis#16109, valkey-io/valkey#4819), so such a value is sent element by element.
/// </remarks>
internal sealed class ValueReader(RdbInput input, int version, bool splits)
{
    /// <summary>The most bytes that cannot be split, whatever the machine.</summary>
    private const long LargestPieceEver = 2_000_000_000;

    private const int PieceBytes = 512 * 1024;

    /// <summary>A server only copies a string, so a string may stay whole up to a greater length than a collection.</summary>
    private const int LongestWholeText = 4 * 1024 * 1024;

    /// <summary>Added to each string's length, because many short elements take a server longer than a few long ones.</summary>
    private const int WeightOfString = 16;

    private readonly bool _isValkey = RdbFormat.IsValkey(version);
    private readonly byte[]?[] _emptyPayloads = new byte[byte.MaxValue][];

    private RdbEntry? _previousPiece;
    private RdbEntry? _waitingPiece;
    private IEnumerator<ReadOnlyMemory<byte>>? _textParts;
    private byte[] _beforeCount = [];
    private byte _type;

    /// <summary>The items of a collection, or the bytes of a string, that are still to be read.</summary>
    private ulong _remaining;

    /// <summary>The most bytes that cannot be split and still fit into this process, which holds several copies of them.</summary>
    public static long LargestPiece { get; } = Math.Min(LargestPieceEver, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 8);

    /// <summary>If set, it checks each value that is not passed over.</summary>
    public ValueCheck? Check { get; init; }

    /// <summary>The templates of the snapshot that is read.</summary>
    public HashTemplates Templates => field ??= new();

    private bool RefersToTemplate => !_isValkey && _type is RdbType.RedisTemplateListpackReference or RdbType.RedisTemplateArrayReference;

    private bool IsPieceFull => input.Skipped.Bytes + (input.Skipped.Strings * WeightOfString) >= PieceBytes;

    /// <summary>Checks a value that came from <c>DUMP</c>, and splits it if it is large.</summary>
    public static IEnumerable<RdbEntry> Split(RdbEntry whole)
    {
        if (whole.Kind == ValueKind.Opaque)
        {
            yield return whole;
            yield break;
        }

        var payload = new RdbInput(whole.Value);
        var reader = new ValueReader(payload, whole.Format, splits: true) { Check = ValueCheck.ForLoad() };
        for (var entry = reader.ReadFirst(whole, payload.Byte()); entry is not null; entry = reader.ReadNext())
            yield return entry;
    }

    /// <param name="checks">Whether the value must be one that a later pass can load.</param>
    public RdbEntry Skip(RdbEntry key, byte type, bool checks = false)
    {
        _type = type;
        input.Skipped = default;
        var start = input.Consumed;
        try
        {
            if (RefersToTemplate)
                Templates.SkipReference(input, type, captures: false);
            else
                SkipWhole(checks ? Check : null);
        }
        catch (InvalidDataException e)
        {
            throw Damaged(key, e);
        }

        if (checks && input.Consumed - start > LargestPieceEver && RdbType.KindOf(type, _isValkey) == ValueKind.Opaque)
            throw new BackupException($"the key {key.QuotedKey} has more than 2 GB that cannot be split, so it could never be loaded. Divide or delete it [value-too-large]");
        var payload = _emptyPayloads[type] ??= DumpPayload.Of([type], version);
        return key with { Value = payload, IsSkipped = true, MeasuredSize = input.Skipped };
    }

    /// <summary>Returns the key with its whole value, or with the first piece.</summary>
    public RdbEntry ReadFirst(RdbEntry key, byte type)
    {
        _type = type;
        return Read(key);
    }

    /// <summary>Returns the next piece, or null if the value is complete.</summary>
    public RdbEntry? ReadNext()
    {
        (var waiting, _waitingPiece) = (_waitingPiece, null);
        return _previousPiece is null ? waiting : Read(_previousPiece);
    }

    private static InvalidDataException Damaged(RdbEntry key, InvalidDataException cause)
    {
        var hasCode = cause.Message.EndsWith(']');
        return new($"the key {key.QuotedKey} is damaged: {cause.Message}{(hasCode ? "" : " [value-unreadable]")}", cause);
    }

    private RdbEntry Read(RdbEntry key)
    {
        try
        {
            var entry = key.Piece?.Kind switch
            {
                null => Begin(key),
                ValueKind.Text => ReadTextPiece(key, key.Piece.TextLength),
                ValueKind.Stream when _remaining == 0 => ReadStreamState(key),
                _ => ReadItems(key),
            };
            if (entry.Size.Bytes > input.CaptureLimit && entry.Kind != ValueKind.Opaque)
                throw new ValueTooLargeException();
            _previousPiece = entry.EndsKey ? null : entry;
            var mayBeMisread = splits && input.LongestSkipped >= BoundaryElements.Shortest && BoundaryElements.AreIn(entry);
            return mayBeMisread ? WithoutListpacks(entry) : entry;
        }
        catch (InvalidDataException e)
        {
            throw Damaged(key, e);
        }
        catch (ValueTooLargeException e)
        {
            throw new BackupException(
                $"the key {key.QuotedKey} has more than {input.CaptureLimit >> 20} MiB that cannot be split, such as one element or a "
                + "module's value. The limit is an eighth of this process's memory, and at most 2 GB. Raise `platform.resources.jobs` "
                + "for a Job, run the command on a larger machine, or leave the key out with --match [value-too-large]", e);
        }
    }

    private RdbEntry WithoutListpacks(RdbEntry entry)
    {
        if (!entry.IsStream)
            return entry with { Value = RdbConverter.Expand(entry, version), MeasuredSize = null };
        (var nodes, _waitingPiece) = StreamValue.Divide(entry);
        return nodes;
    }

    private void SkipWhole(ValueCheck? check)
    {
        if (check is null || _type == RdbType.Text)
            RdbValue.Skip(input, _type, _isValkey);
        else
            check.Skip(input, _type, _isValkey);
    }

    private RdbEntry Begin(RdbEntry key)
    {
        if (RefersToTemplate)
            return EndCapture(key, Templates.SkipReference(input, _type, captures: true), piece: null) with { MeasuredSize = null };
        var kind = splits ? RdbType.KindOf(_type, _isValkey) : ValueKind.Opaque;
        if (kind == ValueKind.Text)
            return BeginText(key);
        if (kind == ValueKind.Opaque || RdbValue.ItemSkipperOf(_type, _isValkey) is null)
        {
            input.BeginCapture();
            SkipWhole(Check);
            return EndCapture(key, [_type], piece: null);
        }

        Check?.Begin(_type, _isValkey);
        _beforeCount = input.Bytes(RdbValue.BytesBeforeCount(_type));
        _remaining = input.Length();
        return ReadItems(key);
    }

    private RdbEntry BeginText(RdbEntry key)
    {
        input.BeginCapture();
        var (stored, length, isPacked) = input.TextHeader();
        if (length <= LongestWholeText)
        {
            input.Skip(stored);
            return EndCapture(key, [_type], piece: null);
        }

        input.EndCapture();
        _remaining = (ulong)length;
        _textParts = isPacked ? Lzf.UnpackInParts(input, stored, length, PieceBytes).GetEnumerator() : null;
        return ReadTextPiece(key, length);
    }

    private RdbEntry ReadTextPiece(RdbEntry key, long textLength)
    {
        var part = _textParts?.MoveNext() == true ? _textParts.Current : input.Bytes(Math.Min(_remaining, PieceBytes));
        _remaining -= (ulong)part.Length;
        return key with
        {
            Value = DumpPayload.Of(new RdbOutput().Byte(_type).Length(part.Length).ToArray(), part.Span, version),
            MeasuredSize = null,
            Piece = new(ValueKind.Text, IsFirst: key.Piece is null, IsLast: _remaining == 0, textLength),
        };
    }

    private RdbEntry ReadItems(RdbEntry key)
    {
        var skipItem = Check is { } check ? check.SkipItem : RdbValue.ItemSkipperOf(_type, _isValkey)!;
        var count = 0L;
        input.BeginCapture();
        for (; _remaining > 0 && !IsPieceFull; _remaining--, count++)
            skipItem(input);
        if (_remaining == 0)
            Check?.EndItems();

        var kind = RdbType.KindOf(_type, _isValkey);
        var piece = new ValuePiece(kind, IsFirst: key.Piece is null, IsLast: _remaining == 0);
        var isWhole = piece is { IsFirst: true, IsLast: true };
        if (kind == ValueKind.Stream)
        {
            if (!isWhole)
                return EndCapture(key, StartOf(RdbType.List, 2 * count), piece with { IsLast = false });
            SkipStreamState(entries: input.Length());
        }

        return EndCapture(key, StartOf(_type, count), isWhole ? null : piece);
    }

    private RdbEntry ReadStreamState(RdbEntry key)
    {
        const byte NoNodes = 0, NoEntries = 0;
        var entries = input.Length();
        input.BeginCapture();
        SkipStreamState(entries);
        return EndCapture(key, [_type, NoNodes, NoEntries], new(ValueKind.Stream, IsFirst: false, IsLast: true));
    }

    private void SkipStreamState(ulong entries)
    {
        var state = RdbValue.SkipStreamState(input, RdbValue.StreamVersionOf(_type), static (_, skip) => skip());
        Check?.EndStream(entries, state);
    }

    private byte[] StartOf(byte type, long count) => new RdbOutput().Byte(type).Bytes(_beforeCount).Length(count).ToArray();

    private RdbEntry EndCapture(RdbEntry key, ReadOnlySpan<byte> start, ValuePiece? piece) =>
        key with { Value = DumpPayload.Of(start, input.EndCapture(), version), MeasuredSize = input.Skipped, Piece = piece };
}
