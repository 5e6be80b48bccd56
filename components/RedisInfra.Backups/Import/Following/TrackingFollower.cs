using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Follows a source that refuses replication, by copying each key that client tracking reports.</summary>
internal sealed class TrackingFollower(SourceDeployment source, TimeProvider time) : IChangeFollower
{
    private const int BatchSize = 500;

    private static readonly TimeSpan s_pingTimeout = TimeSpan.FromSeconds(30);

    private readonly IReadOnlyList<NodeAddress> _tracked = source.Addresses;
    private readonly List<ChangeFeed> _feeds = [];
    private readonly HashSet<RedisKey> _streams = [];

    /// <summary>The keys that were reported, and are not yet copied.</summary>
    private readonly HashSet<RedisKey> _pending = [];
    private readonly RecopyThrottle _throttle = new(time);
    private long _swaps;
    private long _changes;

    public long Followed { get; private set; }

    public long CurrentAsOf { get; private set; } = time.GetTimestamp();

    public int Outdated => _pending.Count;

    /// <summary>Starts to record changes. Call this before the initial copy.</summary>
    public async Task ListenAsync(CancellationToken stop)
    {
        foreach (var primary in source.Primaries)
            _feeds.Add(await ChangeFeed.OpenAsync(await source.Settings.DialAsync(primary, stop), source.Settings.Credentials, stop));
        _swaps = await CountSwapsAsync();
    }

    /// <summary>Notes a written key if it is a stream, because client tracking does not report the progress of consumer groups.</summary>
    public void RememberStream(RdbEntry entry)
    {
        if (entry.IsStream)
            _streams.Add(entry.Key);
    }

    public Task<bool> CatchUpAsync(ChangeWriter target, CancellationToken stop) => FollowAsync(target, throttles: false, stop);

    public Task<bool> KeepUpAsync(ChangeWriter target, CancellationToken stop) => FollowAsync(target, throttles: true, stop);

    // Client tracking sends no values.
    public Task ApplyReceivedAsync(ChangeWriter target, CancellationToken stop) => Task.CompletedTask;

    // Client tracking names a key without its database.
    public IReadOnlyCollection<DatabaseKey> ListUncertainKeys() =>
        [.. _pending.Union(_feeds.SelectMany(feed => feed.Peek())).Select(key => new DatabaseKey(0, key))];

    public async Task DrainAsync(ChangeWriter target, CancellationToken stop)
    {
        await CatchUpAsync(target, stop);
        await CopyStreamsAsync([.. _streams], target, stop);
    }

    /// <summary>Copies those of the keys that are streams.</summary>
    public async Task CopyStreamsAsync(RedisKey[] keys, ChangeWriter target, CancellationToken stop)
    {
        foreach (var streams in keys.Where(_streams.Contains).Chunk(BatchSize))
            await CopyFromAllDatabasesAsync(target, streams, stop);
    }

    public ValueTask DisposeAsync()
    {
        _feeds.ForEach(feed => feed.Dispose());
        return ValueTask.CompletedTask;
    }

    private async Task<bool> FollowAsync(ChangeWriter target, bool throttles, CancellationToken stop)
    {
        if (!_tracked.SequenceEqual(source.Addresses))
            throw new HistoryLostException("a primary has changed, and client tracking cannot be resumed");
        var (before, began) = (_changes, time.GetTimestamp());
        try
        {
            await CopyChangesAsync(target, throttles, stop);
        }
        catch (IOException e)
        {
            throw new HistoryLostException(e.Message, e);
        }

        CurrentAsOf = began;
        return _changes > before;
    }

    private async Task CopyChangesAsync(ChangeWriter target, bool throttles, CancellationToken stop)
    {
        var answers = await Task.WhenAll(_feeds.Select(feed => feed.AnswersAsync(s_pingTimeout, time, stop)));
        stop.ThrowIfCancellationRequested();
        if (answers.Contains(false))
            throw new IOException("stopped reporting changed keys");
        var changes = _feeds.ConvertAll(feed => feed.Take());
        var reported = changes.SelectMany(change => change.Keys).ToList();
        _pending.UnionWith(reported);
        var swaps = await CountSwapsAsync();
        if (changes.Exists(change => change.Flushed) || swaps != _swaps)
        {
            // Copy every key again, because the source does not report which keys or databases were flushed or swapped.
            var present = KeyScan.ListAsync(target.Writer.Primaries, only: null, "*", stop);
            await foreach (var (database, keys) in present.Concat(source.Scan.ListAsync(stop)))
                await CopyAsync(target, database, keys, stop);
        }

        _swaps = swaps;
        foreach (var keys in _pending.Where(key => !throttles || !_throttle.Postpones(key)).ToList().Chunk(BatchSize))
        {
            Followed += await CopyFromAllDatabasesAsync(target, keys, stop);
            _pending.ExceptWith(keys);
        }

        _changes += reported.Count(_pending.Contains);
    }

    private async Task<long> CountSwapsAsync() => (await WriteCounters.ReadAsync(source.Primaries, [])).Sum(counters => counters.Swaps);

    /// <summary>Copies the keys in every database, because client tracking names a key without its database.</summary>
    private async Task<long> CopyFromAllDatabasesAsync(ChangeWriter target, RedisKey[] keys, CancellationToken stop)
    {
        var written = 0L;
        foreach (var database in (await source.Scan.CountAsync()).Select(count => count.Database).Union(target.Writer.Databases).ToList())
            written += await CopyAsync(target, database, keys, stop);
        return written;
    }

    private async Task<long> CopyAsync(ChangeWriter target, int database, RedisKey[] keys, CancellationToken stop)
    {
        var entries = await source.Scan.ReadAsync(database, keys, () => target.Writer.Now);
        var (written, deleted) = await target.CopyAsync(entries, stop);
        _throttle.NoteCopies(entries);
        _changes += written + deleted;
        return written;
    }
}
