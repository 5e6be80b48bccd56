using System.Buffers.Binary;
using System.Globalization;

namespace RedisInfra.Backups;

/// <summary>
/// Skips values as <see cref="RdbValue"/> does, but looks inside them, and throws <see cref="InvalidDataException"/> for a damaged one.
/// <c>RESTORE</c> stores a compact encoding unread, so a server would accept the damage, and abort when a client reads the key.
/// </summary>
/// <param name="longestText">A longer string is skipped unchecked.</param>
/// <param name="mostMembers">How many members of one collection are searched for a duplicate.</param>
/// <remarks>
/// RESTORE stores a small collection without reading it, so a server can accept a damaged value and abort when a client reads it. Duplicate members are
/// found among the first 16 million, or 1.5 million in a Job with the default resources. Of a module's value, an array, a Roaring bitmap or a path hash,
/// only the end is checked, and without a checksum a primary parses it before the load. Without a checksum, a changed byte inside a string cannot be
/// noticed. A backup checks only listpacks up to 4 MiB, and the first 4,096 members of a collection.
/// </remarks>
internal sealed class ValueCheck(long longestText, int mostMembers)
{
    private const ulong PlainNode = 1, PackedNode = 2;

    private readonly DistinctMembers _members = new(mostMembers);
    private StreamCheck _stream;
    private byte _type;
    private bool _ofValkey;

    /// <summary>Checks all that a load can hold.</summary>
    public static ValueCheck ForLoad() => new(ValueReader.LargestPiece, (int)Math.Min(1 << 24, ValueReader.LargestPiece / (2 * sizeof(ulong))));

    /// <summary>Needs little memory, because a backup reads several shards at once. A server's hash tables have no duplicates.</summary>
    public static ValueCheck ForBackup() => new(longestText: 4 * 1024 * 1024, mostMembers: 4096);

    /// <summary>Starts a value, of which <see cref="SkipItem"/> then gets each item.</summary>
    public void Begin(byte type, bool ofValkey)
    {
        (_type, _ofValkey, _stream) = (type, ofValkey, default);
        _members.Clear();
    }

    /// <summary>Skips a whole value.</summary>
    public void Skip(RdbInput input, byte type, bool ofValkey)
    {
        Begin(type, ofValkey);
        var isOnlyOfValkey = ofValkey && type > RdbType.ValkeyHashWithTtls;
        if (!isOnlyOfValkey && RdbValue.ItemSkipperOf(type, ofValkey) is not null)
            SkipItems(input);
        else if (isOnlyOfValkey || !TrySkipPacked(input))
            RdbValue.Skip(input, type, ofValkey);
        EndItems();
    }

    public void SkipItem(RdbInput input)
    {
        switch (_type)
        {
            case RdbType.Set or RdbType.Hash or RdbType.ValkeyHashWithTtls:
                SkipMember(input, hasValue: _type != RdbType.Set);
                input.Skip(_type == RdbType.ValkeyHashWithTtls ? sizeof(long) : 0UL);
                break;
            case RdbType.RedisHashWithTtls or RdbType.RedisSetWithTtls:
                input.Length(); // the offset from the earliest expiry time
                SkipMember(input, hasValue: _type == RdbType.RedisHashWithTtls);
                break;
            case RdbType.SortedSet:
                SkipMember(input, hasValue: false);
                Require(!double.IsNaN(BitConverter.Int64BitsToDouble(input.Int64())), "a score is not a number");
                break;
            case RdbType.ListOfZiplists:
                SkipListNode(input, isZiplist: true);
                break;
            case RdbType.ListOfListpacks:
                var container = input.Length();
                Require(container is PlainNode or PackedNode, "a list has a node of an unknown kind");
                if (container == PackedNode)
                    SkipListNode(input, isZiplist: false);
                else
                    input.SkipText();
                break;
            case var _ when RdbValue.StreamVersionOf(_type) > 0:
                _stream.SkipNode(input, longestText);
                break;
            default:
                RdbValue.ItemSkipperOf(_type, _ofValkey)!(input);
                break;
        }
    }

    /// <summary>Ends a value's items.</summary>
    public void EndItems() => Require(_members.AreDistinct(), "a member occurs twice");

    /// <summary>Compares what follows a stream's nodes with those nodes.</summary>
    public void EndStream(ulong entries, StreamState state) => _stream.End(entries, state);

    public static void Require(bool holds, string damage)
    {
        if (!holds)
            throw new InvalidDataException(damage);
    }

    private static void CheckIntegers(ReadOnlySpan<byte> set)
    {
        const int HeaderLength = 2 * sizeof(uint);
        var width = set.Length < HeaderLength ? 0 : BinaryPrimitives.ReadInt32LittleEndian(set);
        var fits = width is 2 or 4 or 8 && (long)width * BinaryPrimitives.ReadUInt32LittleEndian(set[sizeof(uint)..]) == set.Length - HeaderLength;
        Require(fits, "a set of integers does not have the length that its header gives");
        long? previous = null;
        for (var rest = set[HeaderLength..]; !rest.IsEmpty; rest = rest[width..])
        {
            var member = width switch
            {
                2 => BinaryPrimitives.ReadInt16LittleEndian(rest),
                4 => BinaryPrimitives.ReadInt32LittleEndian(rest),
                _ => BinaryPrimitives.ReadInt64LittleEndian(rest),
            };
            Require(!(member <= previous), "a set of integers is out of order");
            previous = member;
        }
    }

    private static double ScoreOf(PackedElement score)
    {
        const NumberStyles Decimal = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        if (score.Integer is { } integer)
            return integer;
        if (score.Text.SequenceEqual("inf"u8) || score.Text.SequenceEqual("-inf"u8))
            return score.Text[0] == '-' ? double.NegativeInfinity : double.PositiveInfinity;
        return double.TryParse(score.Text, Decimal, CultureInfo.InvariantCulture, out var parsed) ? parsed : double.NaN;
    }

    private void SkipItems(RdbInput input)
    {
        input.Skip(RdbValue.BytesBeforeCount(_type));
        for (var count = input.Length(); count > 0; count--)
            SkipItem(input);
        if (RdbValue.StreamVersionOf(_type) is > 0 and var version)
            EndStream(input.Length(), RdbValue.SkipStreamState(input, version, static (_, skip) => skip()));
    }

    /// <summary>Skips a collection that is encoded as one string. Returns false for other types.</summary>
    private bool TrySkipPacked(RdbInput input)
    {
        var hasTtls = _type is RdbType.RedisHashListpackWithTtls or RdbType.RedisSetListpackWithTtls;
        var isZiplist = _type is RdbType.ListZiplist or RdbType.HashZiplist or RdbType.SortedSetZiplist;
        var isListpack = hasTtls || _type is RdbType.SetListpack or RdbType.HashListpack or RdbType.SortedSetListpack;
        if (!isZiplist && !isListpack && _type != RdbType.SetOfIntegers)
            return false;
        input.Skip(hasTtls ? sizeof(long) : 0UL);
        if (!input.TryText(longestText, out var packed))
            return true;
        if (_type == RdbType.SetOfIntegers)
            CheckIntegers(packed);
        else if (_type == RdbType.ListZiplist)
            new PackedReader(packed, isZiplist).SkipRest();
        else
            CheckMembers(new(packed, isZiplist), hasTtls);
        return true;
    }

    /// <summary>Members are sorted by their scores or expiry times, and those without a TTL come last.</summary>
    private void CheckMembers(PackedReader elements, bool hasTtls)
    {
        var kind = RdbType.KindOf(_type, ofValkey: false);
        var previous = double.NegativeInfinity;
        while (elements.MoveNext())
        {
            _members.Add(elements.Current);
            if (kind == ValueKind.Hash)
                elements.Next();
            if (!hasTtls && kind != ValueKind.SortedSet)
                continue;
            var rank = hasTtls ? RankOfExpiry(elements.NextInteger()) : ScoreOf(elements.Next());
            Require(rank >= previous, "a score or an expiry time is invalid or out of order");
            previous = rank;
        }

        static double RankOfExpiry(long expiresAt) => expiresAt switch
        {
            0 => double.PositiveInfinity,
            > 0 and <= HashField.LatestInRedis => expiresAt,
            _ => double.NaN,
        };
    }

    private void SkipMember(RdbInput input, bool hasValue)
    {
        if (_members.IsFull)
            input.SkipText();
        else if (input.TryText(longestText, out var member))
            _members.Add(member);
        if (hasValue)
            input.SkipText();
    }

    private void SkipListNode(RdbInput input, bool isZiplist)
    {
        if (input.TryText(longestText, out var node))
            new PackedReader(node, isZiplist).SkipRest();
    }
}
