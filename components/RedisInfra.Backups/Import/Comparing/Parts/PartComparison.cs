using System.Globalization;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>
/// Compares one key in parts that neither block the source nor fill its memory. Each step returns a finding, or null if its parts are equal.
/// </summary>
internal sealed class PartComparison(KeyComparer comparer, DatabaseKey key, CancellationToken stop)
{
    private const string NoType = "none";

    private readonly PartSize _size = new(comparer.Sides.Source.Memory);

    /// <summary>The source's type at the last reading. A key that is about to expire has none.</summary>
    private string _type = NoType;

    public async Task<string?> RunAsync()
    {
        try
        {
            if (await CompareHeadsAsync() is { } difference)
                return difference;
            var finding = await CompareValuesAsync();
            // Each side expires a key by its own clock, which may have happened between the readings of a part.
            var hasExpired = finding is not null && await CompareHeadsAsync() is null && _type is NoType;
            return hasExpired ? null : finding;
        }
        catch (ValueTooLargeException)
        {
            return KeyDifference.TooLargeToDecode;
        }
        catch (RefusedException e) when (KeyDifference.IsWrongType(e) || e.Message.StartsWith("NOPERM", StringComparison.Ordinal))
        {
            return KeyDifference.IsWrongType(e) ? KeyDifference.Changing : KeyDifference.TooLargeToRead;
        }
    }

    /// <summary>Returns the next stream ID, or null after the highest.</summary>
    private static string? After(object? id)
    {
        var numbers = Array.ConvertAll(RespReader.TextOf(id).Split('-'), number => ulong.Parse(number, CultureInfo.InvariantCulture));
        var next = new UInt128(numbers[0], numbers[1]) + 1;
        return next == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"{(ulong)(next >> 64)}-{(ulong)next}");
    }

    /// <summary>Returns some values of a reply that alternates between names and values.</summary>
    private static object?[] FieldsIn(object? reply, params string[] names) =>
        [.. Replies.ElementsOf(reply).Chunk(2).Where(field => names.Contains(RespReader.TextOf(field[0]), StringComparer.Ordinal)).Select(field => field[1])];

    private Task<string?> CompareHeadsAsync() => CompareAsync(new(side => [side.Expiry, new("TYPE")], DifferenceOfHeads), _ => { });

    private string? DifferenceOfHeads(object?[] theirs, object?[] ours)
    {
        var soon = comparer.Now + KeyDifference.ClockToleranceMilliseconds;
        var (theirExpiry, ourExpiry) = (comparer.Source.ExpiryIn(theirs[0]), comparer.Target.ExpiryIn(ours[0]));
        string TypeIn(object? reply, long? expiresAt) => reply is null || expiresAt <= soon ? NoType : RespReader.TextOf(Replies.Accepted(reply));

        var haveSameExpiry = KeyDifference.AreClose(theirExpiry, ourExpiry, comparer.Tolerance);
        _type = TypeIn(theirs[1], theirExpiry);
        return (_type, TypeIn(ours[1], ourExpiry)) switch
        {
            (NoType, NoType) => null,
            (_, NoType) => KeyDifference.Missing,
            (NoType, _) => KeyDifference.Extra,
            var (their, our) when their != our => KeyDifference.OtherType,
            _ => haveSameExpiry ? null : KeyDifference.OtherExpiry,
        };
    }

    private Task<string?> CompareValuesAsync() => _type switch
    {
        NoType => Task.FromResult<string?>(null),
        "string" => CompareStringsAsync(),
        "list" => CompareListsAsync(),
        "set" => CompareMembersAsync("SSCAN", "SCARD", stride: 1, members => MemberLookup.InSet(members, comparer)),
        "zset" => CompareMembersAsync("ZSCAN", "ZCARD", stride: 2, MemberLookup.InSortedSet),
        "hash" => CompareMembersAsync("HSCAN", "HLEN", stride: 2, fields => MemberLookup.InHash(fields, comparer)),
        "stream" => CompareStreamsAsync(),
        _ => Task.FromResult<string?>(KeyDifference.TooLargeToRead),
    };

    private async Task<string?> CompareAsync(ValuePart part, Action<object?[]> onMatch)
    {
        var source = comparer.Sides.Source;
        await source.Memory.RefreshIfDueAsync(source.Primaries);
        return await comparer.ComparePartAsync(key, part, onMatch, stop);
    }

    private async Task<T> AskAsync<T>(SideReader side, KeyQuery query, Func<object?, T> read)
    {
        using var spool = new ReplySpool();
        return read((await side.AskAsync([key], [query], spool, stop))[0]);
    }

    private async Task<string?> CompareStringsAsync()
    {
        for (var (start, isLast) = (0L, false); !isLast;)
        {
            var end = start + _size.Bytes;
            var part = ValuePart.Of([new("GETRANGE", start, end - 1)]);
            if (await CompareAsync(part, replies => isLast = start + Replies.LengthOf(replies) < end) is { } finding)
                return finding;
            start = end;
        }

        return null;
    }

    /// <summary>A change at a list's head moves the indexes. So that no element is skipped, each part must have the last one of the part before.</summary>
    private async Task<string?> CompareListsAsync()
    {
        const int MaxPasses = 4, ElementsToGrow = 2000;
        var budget = MaxPasses * (await AskAsync(comparer.Source, new("LLEN"), Replies.NumberOf) + ElementsToGrow);
        (long Index, UInt128 Hash) last = default;
        for (var moves = false; budget > 0;)
        {
            var count = _size.Elements + 1;
            var start = Math.Max(0, moves ? last.Index - (_size.Elements / 2) : last.Index);
            UInt128[] elements = [];
            var finding = await CompareAsync(ValuePart.Of([new("LRANGE", start, start + count - 1)]), replies =>
            {
                elements = Array.ConvertAll(Replies.ElementsOf(replies[0]), Replies.HashOf);
                _size.Adapt(elements.Length, Replies.LengthOf(replies));
            });
            if (finding is not null)
                return finding;
            budget -= count;
            var mayHaveSkipped = start > 0 && !elements.Contains(last.Hash);
            if (mayHaveSkipped)
                (moves, last.Index) = (true, start);
            else if (elements.Length < count)
                return null;
            else
                last = (start + count - 1, elements[^1]);
        }

        return KeyDifference.Changing;
    }

    /// <param name="stride">The elements that the scan returns for each member.</param>
    private async Task<string?> CompareMembersAsync(string scan, string count, int stride, Func<byte[][], ValuePart> lookUp)
    {
        async Task<string?> LookUpAllAsync(SideReader side)
        {
            var cursor = "0";
            do
            {
                (cursor, var members) = await AskAsync(side, new(scan, cursor, "COUNT", _size.Elements), reply =>
                {
                    var page = Replies.ElementsOf(reply);
                    var elements = Replies.ElementsOf(page[1]);
                    _size.Adapt(elements.Length / stride, Replies.LengthOf(elements));
                    return (RespReader.TextOf(page[0]), elements.Where((_, index) => index % stride == 0).Select(Replies.BytesOf).ToArray());
                });
                if (members.Length > 0 && await CompareAsync(lookUp(members), _ => { }) is { } finding)
                    return finding;
            }
            while (cursor != "0");
            return null;
        }

        if (await LookUpAllAsync(comparer.Source) is { } difference)
            return difference;
        // Different counts prove nothing, because a write may be on its way, and a hash counts expired fields until it removes them.
        var haveSameCount = false;
        var counts = new ValuePart(_ => [new(count)], (theirs, ours) =>
        {
            haveSameCount = Replies.NumberOf(theirs[0]) == Replies.NumberOf(ours[0]);
            return null;
        });
        return await CompareAsync(counts, _ => { }) ?? (haveSameCount ? null : await LookUpAllAsync(comparer.Target));
    }

    /// <summary>Compares what <see cref="ValueDigest"/> does: the entries, the last ID, each group's position and each pending entry's owner.</summary>
    private async Task<string?> CompareStreamsAsync()
    {
        static object?[] GroupsIn(object? reply) => [.. Replies.ElementsOf(reply).Select(group => FieldsIn(group, "name", "last-delivered-id"))];

        var lastId = "";
        byte[][] groups = [];
        var state = ValuePart.Of(
            [new("XINFO STREAM"), new("XINFO GROUPS")], replies => [FieldsIn(replies[0], "last-generated-id"), GroupsIn(replies[1])]);
        var finding = await CompareAsync(state, replies =>
        {
            lastId = RespReader.TextOf(FieldsIn(replies[0], "last-generated-id")[0]);
            groups = [.. Replies.ElementsOf(replies[1]).Select(group => Replies.BytesOf(FieldsIn(group, "name")[0]))];
        });
        finding ??= await CompareRangesAsync((start, count) => new("XRANGE", start, lastId, "COUNT", count));
        foreach (var group in groups)
            finding ??= await CompareRangesAsync((start, count) => new("XPENDING", group, start, lastId, count));
        return finding;
    }

    /// <summary>Compares the first two elements of each entry, which are its ID, and its fields or its owner.</summary>
    private async Task<string?> CompareRangesAsync(Func<string, int, KeyQuery> range)
    {
        static object?[] EntriesIn(object?[] replies) => [.. Replies.ElementsOf(replies[0]).Select(entry => Replies.ElementsOf(entry)[..2])];

        for (var start = "-"; start is not null;)
        {
            var count = _size.Elements;
            var finding = await CompareAsync(ValuePart.Of([range(start, count)], EntriesIn), replies =>
            {
                var entries = Replies.ElementsOf(replies[0]);
                _size.Adapt(entries.Length, Replies.LengthOf(entries));
                start = entries.Length < count ? null : After(Replies.ElementsOf(entries[^1])[0]);
            });
            if (finding is not null)
                return finding;
        }

        return null;
    }
}
