using RedisInfra.Client;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Reads a comparison's source, and asks for no more at once than it can buffer. Failures are thrown as <see cref="IOException"/>.</summary>
internal sealed class SourceReader(SourceDeployment source, KeyWriter writer, TimeProvider time) : SideReader(source.Version, writer)
{
    /// <summary>A transaction blocks the source until it has serialized all of its keys.</summary>
    private const int KeysPerTransaction = 5000;

    private static readonly KeyQuery s_size = new("MEMORY USAGE");
    private static readonly KeyQuery s_exists = new("EXISTS");

    private readonly CancellationToken _replaced = source.Replaced;
    private readonly ShardPipeline[] _shards =
    [
        .. source.Primaries.Select(primary =>
            new ShardPipeline(stop => source.Settings.DialAsync(primary, stop), source.Settings.Credentials, source.Settings.Database, time)),
    ];

    private bool? _tellsSizes;

    public override Task<object?[]> AskAsync(IReadOnlyList<DatabaseKey> keys, KeyQuery[] queries, ReplySpool spool, CancellationToken stop) =>
        UntilFailoverAsync(either => ShardPipeline.AskAsync(ShardOf, keys, queries, spool, either), stop);

    /// <summary>Sends the queries in as few transactions as the source allows.</summary>
    public Task<PositionedReplies[]> AskAtPositionsAsync(
        IReadOnlyList<DatabaseKey> keys, KeyQuery[] queries, ReplySpool spool, CancellationToken stop)
    {
        var primary = source.Primaries[0];
        var shards = keys
            .GroupBy(key => (key.Database, Slot: primary.ServerType == ServerType.Cluster ? primary.Multiplexer.HashSlot(key.Name) : 0))
            .SelectMany(together => together.Chunk(KeysPerTransaction))
            .GroupBy(together => ShardOf(together[0]));
        return UntilFailoverAsync<PositionedReplies[]>(async either =>
        {
            var replies = await Task.WhenAll(shards.Select(shard => shard.Key.AskAtPositionsAsync([.. shard], queries, spool, either)));
            return [.. replies.SelectMany(transactions => transactions)];
        }, stop);
    }

    /// <summary>Returns the memory that each key uses, if the source says.</summary>
    public async Task<SizedKey[]> MeasureAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        // A refusal is found with one key, so that it does not fill the source's ACL log and error counts.
        if (keys.Length > 0)
            _tellsSizes ??= await AskAboutEachAsync(keys[..1], s_size, stop) is not [RefusedException];
        if (_tellsSizes is not true)
            return Array.ConvertAll(keys, key => new SizedKey(key, Bytes: null));
        var sizes = await AskAboutEachAsync(keys, s_size, stop);
        return [.. keys.Select((key, index) => new SizedKey(key, sizes[index] switch
        {
            null => 0,
            RefusedException => null,
            var size => Replies.NumberOf(size),
        }))];
    }

    public async Task<DatabaseKey[]> FindMissingAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        var counts = await AskAboutEachAsync(keys, s_exists, stop);
        return [.. keys.Where((_, index) => Replies.NumberOf(counts[index]) == 0)];
    }

    public Task<KeyReading[]> ReadAsync(SizedKey[] keys, ReplySpool spool, CancellationToken stop) => source.Scan.InWindowsAsync(keys, async window =>
    {
        var readings = await DumpAsync(window, spool, stop);
        source.Scan.NoteLargestValue(readings.Max(reading => reading.Length));
        return readings;
    });

    public Task<(KeyReading[] Values, ReplicationPosition Position)[]> ReadAtPositionsAsync(SizedKey[] keys, ReplySpool spool, CancellationToken stop) =>
        source.Scan.InWindowsAsync(keys, async window => Array.ConvertAll(
            await AskAtPositionsAsync(window, [Expiry, KeyQuery.Dump], spool, stop),
            transaction => (ReadingsIn(transaction.Keys, transaction.Replies), transaction.Position)));

    public override void Dispose() => Array.ForEach(_shards, shard => shard.Dispose());

    private ShardPipeline ShardOf(DatabaseKey key) =>
        source.ShardOf(key.Name) is >= 0 and var shard ? _shards[shard] : throw new IOException("a hash slot has no primary");

    private async Task<object?[]> AskAboutEachAsync(DatabaseKey[] keys, KeyQuery query, CancellationToken stop)
    {
        using var spool = new ReplySpool();
        return await source.Scan.AskAboutEachAsync(keys, window => AskAsync(window, [query], spool, stop));
    }

    // A command to a frozen or lost host would otherwise wait for its timeout.
    private async Task<T> UntilFailoverAsync<T>(Func<CancellationToken, Task<T>> ask, CancellationToken stop)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_replaced, stop);
        try
        {
            return await ask(either.Token);
        }
        catch (OperationCanceledException e) when (!stop.IsCancellationRequested)
        {
            throw new IOException("a primary has changed", e);
        }
    }
}
