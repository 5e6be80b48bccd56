using System.Globalization;
using System.IO.Hashing;
using System.Runtime.CompilerServices;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>
/// Reads a source key by key, while clients may write to it. It asks for no more at once than the source can buffer.
/// Failures are thrown as <see cref="IOException"/>.
/// </summary>
/// <param name="only">The only database to read, which then appears as database 0. Null for all.</param>
internal sealed class KeyScan(ConnectionMultiplexer connection, IReadOnlyList<IServer> primaries, int? only, SourceMemory memory)
{
    private const int BatchSize = 500;

    /// <summary>The keys that one <c>SCAN</c> lists. Each page costs a round trip, and blocks the server for a few milliseconds.</summary>
    private const int PageSize = 5000;

    /// <summary>About what a key's name, and a request for that key, take in the server's buffers.</summary>
    private const int BytesPerKey = 128;

    /// <summary>Hashes of the keys that <see cref="ReadAllAsync"/> has read, because <c>SCAN</c> may return a key more than once.</summary>
    private readonly HashSet<UInt128> _seen = [];
    private bool _refusesSizes;

    /// <summary>The size that a key of unknown size counts for. It follows the largest of the recent values.</summary>
    private long _assumedBytes = SizedKey.AssumedBytes;

    /// <summary>The hash slots of each primary. If null, every key counts as its holder's own.</summary>
    public IReadOnlyDictionary<IServer, IReadOnlySet<int>>? Slots { get; init; }

    public bool ReadsAllDatabases => only is null;

    private int SourcePageSize => (int)Math.Min(PageSize, memory.Window / BytesPerKey);

    /// <summary>Returns whether clients are sent to that primary for a key.</summary>
    public bool IsOwner(IServer primary, RedisKey key) => Slots is null || Slots[primary].Contains(connection.HashSlot(key));

    /// <param name="orphans">Gets the keys that the primary has and does not own.</param>
    public async IAsyncEnumerable<RdbEntry> ReadAllAsync(
        IServer primary, OrphanKeys orphans, Func<DateTimeOffset> now, [EnumeratorCancellation] CancellationToken stop)
    {
        await memory.RefreshIfDueAsync(primaries);
        await foreach (var (database, keys) in ListAsync([primary], only, "*", stop, SourcePageSize))
        {
            var isOwned = keys.ToLookup(key => IsOwner(primary, key));
            foreach (var key in isOwned[false])
                orphans.Add(new(database, key), expires: false);
            var unseen = isOwned[true].Where(key => _seen.Add(XxHash128.HashToUInt128((byte[]?)key, seed: database)));
            foreach (var entry in await ReadAsync(database, unseen, now))
            {
                if (entry.Value.Length > 0)
                    yield return entry;
            }
        }
    }

    /// <summary>Lists the source's keys in batches.</summary>
    public async IAsyncEnumerable<(int Database, RedisKey[] Keys)> ListAsync([EnumeratorCancellation] CancellationToken stop)
    {
        await memory.RefreshIfDueAsync(primaries);
        foreach (var primary in primaries)
        {
            await using var batches = ListAsync([primary], only, "*", stop, SourcePageSize).GetAsyncEnumerator(stop);
            while (await AskSourceAsync(() => batches.MoveNextAsync().AsTask(), stop))
                yield return (batches.Current.Database, Array.FindAll(batches.Current.Keys, key => IsOwner(primary, key)));
        }
    }

    /// <summary>Lists the keys of any servers, in batches.</summary>
    /// <param name="only">The only database to list, as database 0. Null for all.</param>
    public static async IAsyncEnumerable<(int Database, RedisKey[] Keys)> ListAsync(
        IEnumerable<IServer> servers, int? only, string pattern, [EnumeratorCancellation] CancellationToken stop,
        int pageSize = PageSize)
    {
        foreach (var server in servers)
        {
            foreach (var (database, _, _) in await CountAsync(server, only))
            {
                await foreach (var keys in server.KeysAsync(only ?? database, pattern, pageSize).Chunk(BatchSize).WithCancellation(stop))
                    yield return (database, keys);
            }
        }
    }

    /// <summary>Counts the keys, and the keys with a TTL, in each database of each primary.</summary>
    public Task<List<(int Database, long Keys, long Expiring)>> CountAsync() =>
        AskSourceAsync(async () => (await Task.WhenAll(primaries.Select(p => CountAsync(p, only)))).SelectMany(d => d).ToList());

    /// <summary>Returns the databases that have keys and are not read.</summary>
    public async Task<List<int>> ListSkippedDatabasesAsync()
    {
        var counts = only is null ? [] : await Task.WhenAll(primaries.Select(p => CountAsync(p, only: null)));
        return [.. counts.SelectMany(d => d).Select(d => d.Database).Where(database => database != only).Distinct().Order()];
    }

    /// <summary>Returns a snapshot's entry as this scan would read it, or null if its database is not read. A function library belongs to no database.</summary>
    public RdbEntry? Select(RdbEntry entry) => entry switch
    {
        _ when only is null || entry.Key is null => entry,
        _ when entry.Database == only => entry with { Database = 0 },
        _ => null,
    };

    /// <inheritdoc cref="ReadAsync(SizedKey[], Func{DateTimeOffset})"/>
    public async Task<RdbEntry[]> ReadAsync(int database, IEnumerable<RedisKey> names, Func<DateTimeOffset>? now)
    {
        var keys = await MeasureIfLimitedAsync([.. names.Select(name => new DatabaseKey(database, name))]);
        return await ReadAsync(keys, now);
    }

    /// <summary>Reads keys. The value is empty if a key does not exist.</summary>
    /// <param name="now">The deployment's clock, or null to read the source's own expiry time.</param>
    public Task<RdbEntry[]> ReadAsync(SizedKey[] keys, Func<DateTimeOffset>? now) => InWindowsAsync(keys, async window =>
    {
        var entries = await Task.WhenAll(window.Select(key => KeyDump.ReadAsync(DatabaseOf(key.Database), key, now)));
        NoteLargestValue(entries.Max(entry => entry.Value.Length));
        return entries;
    });

    /// <summary>Reads keys in as few transactions as the source allows, each with its position in the replication stream.</summary>
    /// <param name="read">Must send its commands before it first waits.</param>
    public Task<(T[] Values, ReplicationPosition Position)[]> ReadWithPositionsAsync<T>(
        SizedKey[] keys, Func<IDatabaseAsync, DatabaseKey, Task<T>> read)
    {
        async Task<(T[] Values, ReplicationPosition Position)> ReadTogetherAsync(IEnumerable<DatabaseKey> together)
        {
            var transaction = DatabaseOf(together.First().Database).CreateTransaction();
            var values = Task.WhenAll(together.Select(key => read(transaction, key)));
            var info = transaction.ExecuteAsync("INFO", "replication");
            await transaction.ExecuteAsync(CommandFlags.DemandMaster);
            return (await values, ReplicationPosition.OfPrimary(InfoReply.Parse((string)(await info)!)));
        }

        var isCluster = primaries[0].ServerType == ServerType.Cluster;
        return InWindowsAsync(keys, window =>
        {
            var transactions = window.GroupBy(key => (key.Database, Slot: isCluster ? connection.HashSlot(key.Name) : 0));
            return Task.WhenAll(transactions.Select(ReadTogetherAsync));
        });
    }

    /// <summary>Saves the round trip if the sizes do not matter.</summary>
    public async Task<SizedKey[]> MeasureIfLimitedAsync(DatabaseKey[] keys) => memory.IsLimited
        ? await AskAboutEachAsync(keys, window => Task.WhenAll(window.Select(MeasureOneAsync)))
        : Array.ConvertAll(keys, key => new SizedKey(key, Bytes: null));

    /// <summary>Adapts the size that is assumed for unmeasured keys to the largest value of the last window.</summary>
    public void NoteLargestValue(long bytes) => _assumedBytes = Math.Max(_assumedBytes * 9 / 10, bytes);

    /// <summary>Returns the function libraries, or null if the source may have some and refuses to show them.</summary>
    public Task<FunctionLibraries?> ReadLibrariesAsync() => AskSourceAsync(async () =>
    {
        var libraries = new FunctionLibraries();
        try
        {
            foreach (var primary in primaries)
                libraries.AddDump((byte[])(await primary.ExecuteAsync("FUNCTION", "DUMP"))!);
            return libraries;
        }
        catch (RedisServerException e) when (!KeyWriter.IsTransient(e))
        {
            // Redis 6 has no functions.
            var infos = await Task.WhenAll(primaries.Select(primary => InfoAsync(primary)));
            var hasNone = Array.TrueForAll(infos, info => ServerVersion.Of(info).Number.Major < 7 || info["number_of_libraries"] is "0");
            return hasNone ? libraries : null;
        }
    });

    public static async Task<InfoReply> InfoAsync(IServer server, RedisValue section = default) => InfoReply.Parse(await server.InfoRawAsync(section) ?? "");

    /// <summary>Turns a failure of the source into an <see cref="IOException"/>, so that it is not reported as the deployment's.</summary>
    public static async Task<T> AskSourceAsync<T>(Func<Task<T>> ask, CancellationToken stop = default)
    {
        try
        {
            return await ask();
        }
        catch (Exception e) when (RedisFailure.Is(e, stop))
        {
            throw new IOException(e is RedisConnectionException ? "the connection to a primary was lost" : RedisFailure.ReasonOf(e), e);
        }
    }

    // Uses INFO, because managed services do not allow CONFIG GET databases.
    public static async Task<List<(int Database, long Keys, long Expiring)>> CountAsync(IServer server, int? only)
    {
        var counts = new List<(int Database, long Keys, long Expiring)>();
        foreach (var field in (await server.InfoAsync("keyspace")).SelectMany(section => section))
        {
            var database = int.Parse(field.Key.AsSpan("db".Length), CultureInfo.InvariantCulture);
            var count = InfoReply.ParseNested(field.Value);
            if (only is null || database == only)
                counts.Add((only is null ? database : 0, count.Number("keys") ?? 0, count.Number("expires") ?? 0));
        }

        return counts;
    }

    private async Task<SizedKey> MeasureOneAsync(DatabaseKey key)
    {
        if (_refusesSizes)
            return new(key, Bytes: null);
        try
        {
            var bytes = await DatabaseOf(key.Database).ExecuteAsync("MEMORY", ["USAGE", key.Name], CommandFlags.DemandMaster);
            return new(key, (long?)bytes ?? 0);
        }
        catch (RedisServerException e) when (!KeyWriter.IsTransient(e))
        {
            _refusesSizes = true;
            return new(key, Bytes: null);
        }
    }

    /// <param name="ask">Sends requests whose replies are small.</param>
    public Task<T[]> AskAboutEachAsync<T>(DatabaseKey[] keys, Func<List<DatabaseKey>, Task<T[]>> ask) =>
        InWindowsAsync(Array.ConvertAll(keys, key => new SizedKey(key, Bytes: 0)), ask);

    /// <summary>Asks for as many keys at a time as fit the source's window, and at least for one.</summary>
    public async Task<T[]> InWindowsAsync<T>(SizedKey[] keys, Func<List<DatabaseKey>, Task<T[]>> ask)
    {
        var replies = new List<T>(keys.Length);
        var waiting = new Queue<SizedKey>(keys);
        while (waiting.Count > 0)
        {
            await memory.RefreshIfDueAsync(primaries);
            var window = TakeWindow(waiting);
            replies.AddRange(await AskSourceAsync(() => ask(window)));
        }

        return [.. replies];
    }

    private List<DatabaseKey> TakeWindow(Queue<SizedKey> waiting)
    {
        var window = new List<DatabaseKey>();
        var room = memory.Window;
        while (waiting.TryPeek(out var next))
        {
            room -= (next.Bytes ?? _assumedBytes) + BytesPerKey;
            if (room < 0 && window.Count > 0)
                break;
            window.Add(waiting.Dequeue().Key);
        }

        return window;
    }

    private IDatabase DatabaseOf(int database) => connection.GetDatabase(only ?? database);
}
