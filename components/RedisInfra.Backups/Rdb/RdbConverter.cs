namespace RedisInfra.Backups;

/// <summary>Rewrites a value for a server that cannot read its RDB version. Most types are the same in all versions, and only get another version number.</summary>
internal static class RdbConverter
{
    /// <summary>Returns the <c>RESTORE</c> payload in the given version.</summary>
    /// <exception cref="NotSupportedException">That version cannot hold the value. The message says what the value is.</exception>
    public static byte[] Convert(RdbEntry entry, int version) => entry.Type switch
    {
        _ when entry.HasFieldTtls => ConvertHash(HashField.Read(entry.Value), version).ToPayload(version),
        _ when entry.IsStream => ConvertStream(entry, version).ToPayload(version),
        _ when entry.HasMemberTtls => Expand(entry, version),
        RdbType.SetListpack when version < RdbFormat.LastShared => Expand(entry, version),
        RdbType.HashListpack or RdbType.SortedSetListpack or RdbType.ListOfListpacks when version < RdbFormat.Oldest => Expand(entry, version),
        <= RdbType.LastShared => Relabel(entry, version),
        RdbType.ValkeyPathHash when RdbFormat.IsValkey(entry.Format) => throw new NotSupportedException("a path hash"),
        var type when RdbFormat.IsValkey(entry.Format) => throw new NotSupportedException($"a value of RDB type {type}"),
        RdbType.RedisTemplatedListpack or RdbType.RedisTemplatedArray =>
            RdbFormat.CanRead(version, RdbFormat.Redis810) ? Relabel(entry, version) : Expand(entry, version),
        RdbType.RedisArray => RdbFormat.CanRead(version, RdbFormat.Redis88) ? Relabel(entry, version) : throw new NotSupportedException("an array"),
        RdbType.RedisBitmap => throw new NotSupportedException("a Roaring bitmap"),
        var type => throw new NotSupportedException($"a value of RDB type {type}"),
    };

    /// <summary>Returns the payload of a list, set, sorted set or hash that lists its elements one by one, without a compact encoding.</summary>
    public static byte[] Expand(RdbEntry entry, int version) => (entry.Kind switch
    {
        _ when entry.HasFieldTtls => ConvertHash(HashField.Read(entry.Value), version),
        _ when entry.HasMemberTtls => ConvertSet(HashField.Read(entry.Value), version),
        ValueKind.List => Write(RdbType.List, ValueElements.Of(entry)),
        ValueKind.Set => Write(RdbType.Set, ValueElements.Of(entry)),
        ValueKind.Hash => Write(RdbType.Hash, ValueElements.Of(entry), perItem: 2),
        _ => ExpandSortedSet(ValueElements.Of(entry)),
    }).ToPayload(version);

    private static byte[] Relabel(RdbEntry entry, int version) => DumpPayload.Of(DumpPayload.ValueOf(entry.Value), version);

    private static RdbOutput ConvertSet(List<HashField> members, int version)
    {
        if (members.TrueForAll(member => member.ExpiresAt is null))
            return Write(RdbType.Set, members.ConvertAll(member => member.Name));
        return RdbFormat.CanRead(version, RdbFormat.Redis812)
            ? HashField.WriteForRedis(members, RdbType.RedisSetWithTtls)
            : throw new NotSupportedException("a set with member TTLs");
    }

    private static RdbOutput ConvertHash(List<HashField> fields, int version)
    {
        if (version > RdbFormat.LastShared && fields.Exists(f => f.ExpiresAt is not null))
            return RdbFormat.IsValkey(version) ? HashField.WriteForValkey(fields) : HashField.WriteForRedis(fields);

        // Write a plain hash. Redis keeps the field TTL encoding even after the last TTL was removed.
        var output = new RdbOutput().Byte(RdbType.Hash).Length(fields.Count);
        foreach (var field in fields)
        {
            if (field.ExpiresAt is not null)
                throw new NotSupportedException("a hash with field TTLs");
            output.Text(field.Name).Text(field.Value);
        }

        return output;
    }

    private static RdbOutput Write(byte type, List<byte[]> elements, int perItem = 1) =>
        elements.Aggregate(new RdbOutput().Byte(type).Length(elements.Count / perItem), (output, element) => output.Text(element));

    private static RdbOutput ExpandSortedSet(List<byte[]> membersAndScores)
    {
        var output = new RdbOutput().Byte(RdbType.SortedSet).Length(membersAndScores.Count / 2);
        foreach (var pair in membersAndScores.Chunk(2))
            output.Text(pair[0]).Int64(BitConverter.DoubleToInt64Bits(Digits.ToScore(pair[1])));
        return output;
    }

    /// <summary>Copies a stream without the parts that later versions added.</summary>
    private static RdbOutput ConvertStream(RdbEntry entry, int version)
    {
        var newest = version switch
        {
            < RdbFormat.Oldest => RdbType.Stream1,
            < RdbFormat.LastShared => RdbType.Stream2,
            _ when RdbFormat.CanRead(version, RdbFormat.Redis88) => RdbType.RedisStream5,
            _ when RdbFormat.CanRead(version, RdbFormat.Redis86) => RdbType.RedisStream4,
            _ => RdbType.Stream3,
        };
        var type = Math.Min(entry.Type, newest);
        var input = new RdbInput(entry.Value);
        var output = new RdbOutput().Byte(type);
        var copied = 1; // the offset up to which the payload is dealt with, at first only its type
        RdbValue.SkipStream(input, RdbValue.StreamVersionOf(input.Byte()), (addedIn, skip) =>
        {
            var start = input.Position;
            var items = skip();
            if (addedIn <= RdbValue.StreamVersionOf(type))
                return;
            if (items > 0)
                throw new NotSupportedException("a stream with idempotent producers or with entries released by XNACK");
            output.Bytes(entry.Value.AsSpan(copied..start));
            copied = input.Position;
        });
        return output.Bytes(DumpPayload.ValueOf(entry.Value)[copied..]);
    }
}
