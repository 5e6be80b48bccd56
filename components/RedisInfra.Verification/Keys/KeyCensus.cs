using System.Collections.Immutable;
using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A deployment's key counts at one point in time.</summary>
internal sealed record KeyCensus
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(150);

    public required DateTimeOffset At { get; init; }

    public required string Platform { get; init; }

    /// <summary>The data nodes that were planned.</summary>
    public required ImmutableSortedSet<string> Nodes { get; init; }

    /// <summary>The count of each shard's primary or, without a primary, of the node with the most keys. Shards where no node answered are omitted.</summary>
    public required ImmutableSortedDictionary<int, KeyCount> Shards { get; init; }

    /// <summary>The planned number of shards.</summary>
    public required int Planned { get; init; }

    /// <summary>Whether data is persisted to disk and survives a restart.</summary>
    public required bool Persistent { get; init; }

    /// <summary>The shards in which a replica held data.</summary>
    [JsonIgnore]
    public ImmutableSortedSet<int> ShardsWithReplicaData { get; init; } = [];

    /// <summary>The stored name.</summary>
    [JsonInclude]
    private ImmutableSortedSet<int> Copied { get => ShardsWithReplicaData; init => ShardsWithReplicaData = value; }

    /// <summary>True if the count was taken before a change, and no verification has confirmed the keys since.</summary>
    public bool Unproven { get; init; }

    /// <summary>
    /// Identifies each node's last start without data files, by node name. The value is empty if the node has no record of one. Nodes that did not
    /// answer are omitted. Null in a count by a release whose nodes kept no such record.
    /// </summary>
    public ImmutableSortedDictionary<string, string>? EmptyStarts { get; init; }

    public long Keys => Shards.Values.Sum(s => s.Keys);

    /// <summary>The nodes that answered.</summary>
    internal ImmutableHashSet<string> Counted { get; init; } = [];

    private ImmutableSortedDictionary<string, string> KnownStarts =>
        EmptyStarts ?? Nodes.ToImmutableSortedDictionary(n => n, _ => "", StringComparer.Ordinal);

    /// <summary>Creates a census without key counts, which still reveals a shard that starts empty later.</summary>
    public static KeyCensus WithoutCounts(RunningDeployment deployment, ImmutableSortedDictionary<string, string>? emptyStarts) => new()
    {
        At = default,
        Platform = deployment.Platform,
        Nodes = deployment.DataNodes.Select(n => n.Name).ToImmutableSortedSet(StringComparer.Ordinal),
        Planned = deployment.DataNodes.Select(n => n.Shard ?? 0).Distinct().Count(),
        Persistent = deployment.DataNodes.Any(Durability.HasPersistence),
        Shards = ImmutableSortedDictionary<int, KeyCount>.Empty,
        EmptyStarts = emptyStarts,
    };

    /// <summary>Drops the empty-start records of nodes that are deleted on purpose, so that new nodes with the same names may start empty.</summary>
    public KeyCensus WithoutStartsOf(IEnumerable<string> nodes) => this with { EmptyStarts = KnownStarts.RemoveRange(nodes) };

    /// <summary>Returns whether a node has started empty since the earlier census, with no peer to supply the data.</summary>
    public bool StartedAloneSince(KeyCensus earlier, string node) =>
        KnownStarts.TryGetValue(node, out var start)
        && EmptyStartReader.WasAlone(start)
        && earlier.KnownStarts.TryGetValue(node, out var earlierStart)
        && earlierStart != start;

    /// <summary>Returns whether a node has had its data files without interruption since the earlier census.</summary>
    internal bool KeptFilesSince(KeyCensus earlier, string node) =>
        KnownStarts.TryGetValue(node, out var start) && earlier.KnownStarts.GetValueOrDefault(node) == start;

    /// <summary>Returns this census with the removal counters of an earlier one, so that removals since then cannot explain missing keys.</summary>
    internal KeyCensus WithRemovalsOf(KeyCensus earlier) => this with
    {
        Shards = Shards.ToImmutableSortedDictionary(
            s => s.Key, s => earlier.Shards.TryGetValue(s.Key, out var then) ? s.Value with { Removed = then.Removed } : s.Value),
    };

    /// <summary>The keys that each process has evicted since it started. Replicas are included, because they may have been primaries.</summary>
    internal ImmutableDictionary<string, long> Evicted { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>Returns whether a node evicted keys since the earlier count, or was full enough to have evicted some before it exited.</summary>
    internal bool HasEvictedSince(KeyCensus earlier) =>
        Evicted.Any(p => p.Value > earlier.Evicted.GetValueOrDefault(p.Key)) || earlier.Shards.Values.Any(s => s.Evicts);

    /// <summary>Whether every planned shard has a primary.</summary>
    internal bool HasAllPrimaries => Shards.Count == Planned && Shards.Values.All(s => s.IsPrimary);

    /// <summary>Counts the keys repeatedly, until every shard has a primary or the timeout passes without progress.</summary>
    internal static Task<KeyCensus> TakeAsync(
        RunningDeployment deployment, IRedisNodes nodes, TimeSpan timeout, TimeProvider time, CancellationToken cancellation) =>
        new DataWait(deployment, nodes, time)
            .UntilAsync(() => TakeAsync(deployment, nodes, time), census => census.HasAllPrimaries, timeout, s_pause, cancellation);

    /// <summary>Counts the keys once, on all nodes that reply.</summary>
    internal static async Task<KeyCensus> TakeAsync(RunningDeployment deployment, IRedisNodes nodes, TimeProvider time)
    {
        var replies = await Task.WhenAll(deployment.DataNodes.Select(async node => (Shard: node.Shard ?? 0, Count: await CountAsync(nodes, node))));
        var counts = replies.Select(reply => reply.Count).OfType<KeyCount>().ToList();
        var shards = replies.Where(reply => reply.Count is not null).GroupBy(reply => reply.Shard, reply => reply.Count!).ToList();
        return WithoutCounts(deployment, emptyStarts: null) with
        {
            At = time.GetUtcNow(),
            Counted = [.. counts.Select(c => c.Node)],
            ShardsWithReplicaData = [.. shards.Where(s => s.Any(c => c is { IsPrimary: false, Keys: > 0 })).Select(s => s.Key)],
            Evicted = counts
                .DistinctBy(c => c.Process, StringComparer.Ordinal)
                .ToImmutableDictionary(c => c.Process, c => c.Evicted, StringComparer.Ordinal),
            Shards = shards.ToImmutableSortedDictionary(
                s => s.Key, s => s.OrderByDescending(c => c.IsPrimary).ThenByDescending(c => c.Keys).First()),
        };
    }

    private static async Task<KeyCount?> CountAsync(IRedisNodes nodes, RunningNode node)
    {
        try
        {
            var info = await nodes.TextAsync(node, Login.Operator, "INFO", "all");
            var fields = InfoReply.Parse(info);
            if (fields["loading"] is "1")
                return null;
            var count = KeyCount.Parse(node, info);
            if (!count.IsPrimary || fields["cluster_enabled"] is not "1")
                return count;
            var own = (await nodes.ClusterNodesAsync(node)).Where(n => n.IsMyself).ToList();
            return count with { Slots = own.SelectMany(n => n.Slots).Sum(range => range.Count), MovesSlots = own.Exists(n => n.MovesSlots) };
        }
        catch (RedisNodeException)
        {
            return null;
        }
    }
}
