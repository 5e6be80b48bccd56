using System.Buffers.Binary;

namespace RedisInfra.Backups;

/// <summary>Walks a listpack or a ziplist, and throws <see cref="InvalidDataException"/> at any length or count that does not fit.</summary>
internal ref struct PackedReader
{
    private const byte End = 0xFF;
    private const int UnknownCount = ushort.MaxValue;

    private readonly ReadOnlySpan<byte> _packed;
    private readonly bool _isZiplist;
    private readonly int _headerLength;
    private int _next;
    private int _previousLength;

    public PackedReader(ReadOnlySpan<byte> packed, bool isZiplist = false)
    {
        _packed = packed;
        _isZiplist = isZiplist;
        _next = _headerLength = isZiplist ? Ziplist.HeaderLength : Listpack.HeaderLength;
        if (packed.Length <= _headerLength || BinaryPrimitives.ReadInt32LittleEndian(packed) != packed.Length || packed[^1] != End)
            throw new InvalidDataException("a collection does not have the length that its header gives");
    }

    public PackedElement Current { get; private set; }

    /// <summary>The number of elements that were read.</summary>
    public int Count { get; private set; }

    public bool MoveNext()
    {
        var rest = _packed[_next..];
        if (rest.Length == 1)
        {
            RequireMatchingHeader();
            return false;
        }

        Current = _isZiplist ? Ziplist.ReadElement(rest, ref _previousLength) : Listpack.ReadElement(rest, out _previousLength);
        _next += _previousLength;
        Count++;
        return _next < _packed.Length ? true : throw new InvalidDataException("a collection lacks its end");
    }

    /// <summary>Reads an element that must exist.</summary>
    public PackedElement Next() => MoveNext() ? Current : throw new InvalidDataException("a collection lacks an element");

    public long NextInteger() => Next().Integer ?? throw new InvalidDataException("a collection has a string in place of a number");

    public void SkipRest()
    {
        while (MoveNext())
            continue;
    }

    /// <summary>Returns the remaining elements, with integers as decimal text.</summary>
    public List<byte[]> ReadRest()
    {
        var elements = new List<byte[]>();
        while (MoveNext())
            elements.Add(Current.ToArray());
        return elements;
    }

    private readonly void RequireMatchingHeader()
    {
        var count = BinaryPrimitives.ReadUInt16LittleEndian(_packed[(_headerLength - sizeof(ushort))..]);
        var hasWrongTail = _isZiplist && BinaryPrimitives.ReadInt32LittleEndian(_packed[sizeof(int)..]) != _next - _previousLength;
        if (hasWrongTail || (count != UnknownCount && count != Count))
            throw new InvalidDataException("a collection does not have the elements that its header gives");
    }
}
