using System.IO.Hashing;

namespace RedisInfra.Backups;

/// <summary>Finds the end of a serialized value without decoding it. The servers decode it in <c>RESTORE</c>.</summary>
internal static class RdbValue
{
    private const int PackedStreamId = 16;

    /// <exception cref="NotSupportedException">The type is unknown, such as one added after Redis 8.12 or Valkey 9.2.</exception>
    public static void Skip(RdbInput input, byte type, bool ofValkey)
    {
        if (ofValkey && type > RdbType.ValkeyPathHash)
            throw Unsupported($"value type {type}");
        switch (type)
        {
            case 0 or 9 or 10 or 11 or 12 or 13 or 16 or 17 or 20: // strings, and collections that are encoded as one string
                input.SkipText();
                break;
            case RdbType.Module:
                input.Length();
                SkipModule(input);
                break;
            case RdbType.ValkeyPathHash when ofValkey:
                SkipPathHash(input);
                break;
            case RdbType.RedisTemplatedListpack or RdbType.RedisTemplatedArray:
                HashTemplates.Skip(input, type);
                break;
            case RdbType.RedisBitmap:
                input.Length(); // its length as a string
                input.SkipText();
                break;
            case RdbType.RedisRateLimit:
                input.Length();
                break;
            case RdbType.RedisHashListpackWithTtls or RdbType.RedisSetListpackWithTtls:
                input.Skip(sizeof(long));
                input.SkipText();
                break;
            case RdbType.RedisArray:
                SkipArray(input);
                break;
            case var _ when StreamVersionOf(type) is > 0 and var version:
                SkipStream(input, version, static (_, skip) => skip());
                break;
            default:
                var skipItem = ItemSkipperOf(type, ofValkey) ?? throw Unsupported($"value type {type}");
                input.Skip(BytesBeforeCount(type));
                for (var count = input.Length(); count > 0; count--)
                    skipItem(input);
                break;
        }
    }

    public static NotSupportedException Unsupported(string what) =>
        new($"unsupported RDB {what}. The data is damaged, or from a server after Redis 8.12 and Valkey 9.2, which needs a newer RedisInfra [rdb-unsupported]");

    /// <summary>Returns how to skip one item of a value that has a count and that many items. Null for other types.</summary>
    public static Action<RdbInput>? ItemSkipperOf(byte type, bool ofValkey) => type switch
    {
        RdbType.List or RdbType.Set or RdbType.ListOfZiplists => static input => input.SkipText(),
        RdbType.SortedSetWithTextScores => SkipMemberWithTextScore,
        RdbType.Hash => SkipPair,
        RdbType.SortedSet => static input => SkipTextAnd(input, sizeof(double)),
        RdbType.ListOfListpacks => SkipListNode,
        RdbType.ValkeyHashWithTtls when ofValkey => SkipValkeyField,
        RdbType.RedisHashWithTtls => SkipRedisField,
        RdbType.RedisSetWithTtls => SkipRedisMember,
        _ when StreamVersionOf(type) > 0 => SkipPair, // a node's first ID and its listpack
        _ => null,
    };

    /// <summary>Redis' hashes and sets with TTLs start with the earliest expiry time.</summary>
    public static ulong BytesBeforeCount(byte type) => type is RdbType.RedisHashWithTtls or RdbType.RedisSetWithTtls ? sizeof(long) : 0UL;

    /// <summary>Returns the stream encoding version of a value type, or 0 if the type is not a stream.</summary>
    public static int StreamVersionOf(byte type) => type switch { 15 => 1, 19 => 2, 21 => 3, 26 => 4, 27 => 5, _ => 0 };

    /// <summary>Skips a module's data, in which each item starts with an opcode that gives its type.</summary>
    /// <returns>Whether there was more than counts of zero, which the search module saves if it has no index.</returns>
    public static bool SkipModule(RdbInput input)
    {
        var hasContent = false;
        while (input.Length() is not 0 and var part)
        {
            hasContent |= part > 2;
            switch (part)
            {
                case 1 or 2:
                    hasContent |= input.Length() != 0;
                    break;
                case 3:
                    input.Skip(sizeof(float));
                    break;
                case 4:
                    input.Skip(sizeof(double));
                    break;
                case 5:
                    input.SkipText();
                    break;
                default:
                    throw new InvalidDataException($"invalid opcode {part} in module data");
            }
        }

        return hasContent;
    }

    /// <summary>Skips a stream that has the given encoding version.</summary>
    /// <param name="laterPart">
    /// Called for each part of the stream that was added after version 1. It receives the version that added the part, and a function that
    /// skips the part and returns its item count. The callback must call that function.
    /// </param>
    public static void SkipStream(RdbInput input, int version, Action<int, Func<ulong>> laterPart)
    {
        Repeat(input.Length(), () => SkipPair(input));
        input.Length(); // the number of entries
        SkipStreamState(input, version, laterPart);
    }

    /// <summary>Skips what follows a stream's entries and their number, such as its consumer groups.</summary>
    public static StreamState SkipStreamState(RdbInput input, int version, Action<int, Func<ulong>> laterPart)
    {
        var lastId = new UInt128(input.Length(), input.Length());
        var hasOwners = true;
        if (version >= 2)
            laterPart(2, () => SkipStatistics(input, 5)); // the first ID, the highest deleted ID and the entries added
        Repeat(input.Length(), () =>
        {
            input.SkipText();
            SkipLengths(input, 2);
            if (version >= 2)
                laterPart(2, () => SkipStatistics(input, 1)); // the entries that the group has read

            // The hashes of a group's pending IDs and those of its consumers cancel each other out.
            var balance = 0UL;
            ulong SkipOwnedIds()
            {
                var count = input.Length();
                Repeat(count, () => balance -= HashOfStreamId(input));
                return count;
            }

            Repeat(input.Length(), () =>
            {
                balance += HashOfStreamId(input);
                input.Skip(sizeof(long));
                input.Length();
            });
            Repeat(input.Length(), () =>
            {
                SkipTextAnd(input, sizeof(long));
                if (version >= 3)
                    laterPart(3, () => SkipActiveTime(input));
                SkipOwnedIds();
            });
            if (version >= 5)
                laterPart(5, SkipOwnedIds); // the IDs of the entries that XNACK released
            hasOwners &= balance == 0;
        });
        if (version >= 4)
            laterPart(4, () => SkipProducers(input));
        return new(lastId, hasOwners);
    }

    private static void SkipPair(RdbInput input)
    {
        input.SkipText();
        input.SkipText();
    }

    private static void SkipMemberWithTextScore(RdbInput input)
    {
        input.SkipText();
        if (input.Byte() is < 253 and var length)
            input.Skip(length);
    }

    private static void SkipListNode(RdbInput input)
    {
        input.Length(); // the container type
        input.SkipText();
    }

    private static void SkipValkeyField(RdbInput input)
    {
        SkipPair(input);
        input.Skip(sizeof(long));
    }

    private static void SkipRedisField(RdbInput input)
    {
        input.Length(); // the offset from the earliest expiry time
        SkipPair(input);
    }

    private static void SkipRedisMember(RdbInput input)
    {
        input.Length(); // the offset from the earliest expiry time
        input.SkipText();
    }

    /// <summary>Skips each path with its fields and values.</summary>
    private static void SkipPathHash(RdbInput input) => Repeat(input.Length(), () =>
    {
        input.SkipText();
        Repeat(input.Length(), () => SkipPair(input));
    });

    /// <summary>Skips an optional insert position, and then each element with its index.</summary>
    private static void SkipArray(RdbInput input)
    {
        var count = input.Length();
        SkipLengths(input, input.Byte());
        Repeat(count, () =>
        {
            input.Length();
            if (input.Byte() is 1 or 2) // a number
                input.Skip(sizeof(long));
            else
                input.SkipText();
        });
    }

    private static ulong SkipStatistics(RdbInput input, int count)
    {
        SkipLengths(input, count);
        return 0;
    }

    private static ulong SkipActiveTime(RdbInput input)
    {
        input.Skip(sizeof(long));
        return 0;
    }

    private static ulong HashOfStreamId(RdbInput input)
    {
        Span<byte> id = stackalloc byte[PackedStreamId];
        input.Read(id);
        return XxHash3.HashToUInt64(id);
    }

    /// <summary>Skips the settings, the idempotent producers with their message IDs, and the statistics.</summary>
    private static ulong SkipProducers(RdbInput input)
    {
        SkipLengths(input, 2);
        var producers = input.Length();
        Repeat(producers, () =>
        {
            input.SkipText();
            Repeat(input.Length(), () =>
            {
                input.SkipText();
                SkipLengths(input, 2);
            });
        });
        SkipLengths(input, 2);
        return producers;
    }

    private static void SkipTextAnd(RdbInput input, int count)
    {
        input.SkipText();
        input.Skip((ulong)count);
    }

    private static void SkipLengths(RdbInput input, int count) => Repeat((ulong)count, () => input.Length());

    private static void Repeat(ulong times, Action read)
    {
        for (; times > 0; times--)
            read();
    }
}
