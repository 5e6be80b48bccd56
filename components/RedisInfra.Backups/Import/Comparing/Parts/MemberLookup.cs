namespace RedisInfra.Backups;

/// <summary>Makes the parts that look up named members of a set or a sorted set, or fields of a hash.</summary>
internal static class MemberLookup
{
    private static readonly Version s_firstWithManyMembers = new(6, 2);

    public static ValuePart InSet(byte[][] members, KeyComparer comparer)
    {
        KeyQuery[] QueriesFor(SideReader side) => HasMemberTtls(side.Server)
            ? [new("SPEXPIRETIME", ["MEMBERS", members.Length, .. members]), new("SMISMEMBER", [.. members])]
            : Queries(side, "SMISMEMBER", "SISMEMBER", members);

        // A member is like a field whose value is 1.
        static object?[] AsFields(object?[] flags) => Array.ConvertAll(flags, flag => Replies.NumberOf(flag) == 0 ? null : flag);

        static object?[] AsHash(object?[] replies) =>
            replies is [object?[] expiries, var flags] ? [expiries, AsFields(Replies.ElementsOf(flags))] : [AsFields(Flatten(replies))];

        return new(QueriesFor, (theirs, ours) => DifferenceOfFields(AsHash(theirs), AsHash(ours), comparer));
    }

    // Versions write the same score with different digits.
    public static ValuePart InSortedSet(byte[][] members) => new(
        side => Queries(side, "ZMSCORE", "ZSCORE", members),
        (theirs, ours) => Flatten(theirs).Select(ScoreIn).SequenceEqual(Flatten(ours).Select(ScoreIn)) ? null : KeyDifference.OtherValue);

    public static ValuePart InHash(byte[][] fields, KeyComparer comparer)
    {
        // The TTLs are read first. Otherwise a field that expires between the two commands would seem to have no TTL.
        KeyQuery[] QueriesFor(SideReader side) => HasFieldTtls(side.Server)
            ? [new("HPEXPIRETIME", ["FIELDS", fields.Length, .. fields]), new("HMGET", [.. fields])]
            : [new("HMGET", [.. fields])];

        return new(QueriesFor, (theirs, ours) => DifferenceOfFields(theirs, ours, comparer));
    }

    private static string? DifferenceOfFields(object?[] theirs, object?[] ours, KeyComparer comparer)
    {
        var soon = comparer.Now + KeyDifference.ClockToleranceMilliseconds;
        foreach (var (their, our) in FieldsIn(theirs, soon).Zip(FieldsIn(ours, soon)))
        {
            if (their.Value != our.Value)
                return KeyDifference.OtherValue;
            if (!KeyDifference.AreClose(their.ExpiresAt, our.ExpiresAt, comparer.Tolerance))
                return KeyDifference.OtherFieldExpiry;
        }

        return null;
    }

    private static bool HasMemberTtls(ServerVersion server) => !server.IsValkey && server.Number >= new Version(8, 12);

    private static bool HasFieldTtls(ServerVersion server) => server.Number >= (server.IsValkey ? new(9, 0) : new Version(7, 4));

    private static KeyQuery[] Queries(SideReader side, string forMany, string forOne, byte[][] members) =>
        side.Server.Number >= s_firstWithManyMembers ? [new(forMany, [.. members])] : Array.ConvertAll(members, member => new KeyQuery(forOne, [member]));

    private static object?[] Flatten(object?[] replies) => replies is [object?[] elements] ? elements : replies;

    private static double? ScoreIn(object? reply) => reply is null ? null : Digits.ToScore(Replies.BytesOf(reply));

    /// <summary>Returns the hash and the expiry time of each field's value. A field that expires soon counts as missing.</summary>
    private static IEnumerable<(UInt128 Value, long? ExpiresAt)> FieldsIn(object?[] replies, long soon)
    {
        var expiries = replies.Length > 1 ? Replies.ElementsOf(replies[0]) : [];
        foreach (var (index, value) in Replies.ElementsOf(replies[^1]).Index())
        {
            long? expiresAt = index < expiries.Length && Replies.NumberOf(expiries[index]) is >= 0 and var at ? at : null;
            yield return value is null || expiresAt <= soon ? (Replies.HashOf(null), null) : (Replies.HashOf(value), expiresAt);
        }
    }
}
