using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Backups;

/// <summary>One emptying of a deployment. In a cluster, it reaches the shards one after another.</summary>
/// <param name="At">The value of <c>--at</c> that restores the moment before the first shard was emptied.</param>
internal sealed record ArchivedFlush(DateTimeOffset At, string Command)
{
    /// <summary>An application that flushes all day must not make a reader download the archive.</summary>
    private const int MostSegmentsRead = 100;

    /// <summary>Flushes of different shards within this time count as one, because a person may type each of them.</summary>
    public static TimeSpan LongestSpread { get; } = TimeSpan.FromMinutes(5);

    /// <summary>Whether a restore or an import emptied the deployment before it loaded its keys.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ByRestore { get; init; }

    /// <summary>The hash slots of the emptied shards; null if all shards were emptied.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Slots { get; init; }

    /// <summary>When the last of the shards was emptied.</summary>
    [JsonIgnore]
    public DateTimeOffset Until { get; init; }

    /// <summary>Returns the flushes in the segments, newest first.</summary>
    public static async Task<ImmutableArray<ArchivedFlush>> ReadAsync(
        SegmentStore segments, IEnumerable<SegmentName> names, Action<string>? warn, CancellationToken stop)
    {
        var flagged = names.Where(name => name.HasFlush).OrderByDescending(name => name.SealedAt).ToList();
        if (flagged.Count > MostSegmentsRead)
            warn?.Invoke($"{segments.Deployment}: flushes before {MomentText.Of(flagged[MostSegmentsRead].SealedAt)} are not listed");

        var indexes = new List<SegmentIndex>();
        foreach (var name in flagged.Take(MostSegmentsRead))
        {
            if (await segments.TryReadIndexAsync(name, stop) is { } index)
                indexes.Add(index);
            else
                warn?.Invoke($"{segments.DescribeDamage(name)} [backup-damaged]");
        }

        return In(indexes);
    }

    public static ImmutableArray<ArchivedFlush> In(IEnumerable<SegmentIndex> indexes)
    {
        var flushes =
            from index in indexes
            from shard in index.Shards
            from mark in shard.Parts.SelectMany(part => part.Marks)
            where mark.Flush is not null
            orderby mark.At
            select new OfShard(mark, shard.Slots, index.Shards.Length);
        var groups = new Stack<List<OfShard>>();
        foreach (var flush in flushes)
        {
            if (groups.TryPeek(out var group) && Continues(group, flush))
                group.Add(flush);
            else
                groups.Push([flush]);
        }

        return [.. groups.Select(Describe)];
    }

    private static bool Continues(List<OfShard> group, OfShard next)
    {
        var first = group[0].Mark;
        var isOtherShard = group.TrueForAll(flush => flush.Slots != next.Slots);
        var spread = isOtherShard ? LongestSpread : StreamCut.FlushSpread;
        return next.Mark.ByRestore == first.ByRestore && next.Mark.At - first.At <= spread;
    }

    private static ArchivedFlush Describe(List<OfShard> group)
    {
        var shards = group.DistinctBy(flush => flush.Slots, StringComparer.Ordinal).ToList();
        var first = group[0].Mark;
        return new(first.At, first.Flush!)
        {
            ByRestore = first.ByRestore,
            Slots = shards.Count < group[0].ShardCount ? string.Join(' ', shards.Select(flush => flush.Slots)) : null,
            Until = shards[^1].Mark.At,
        };
    }

    private sealed record OfShard(TimeMark Mark, string? Slots, int ShardCount);
}
