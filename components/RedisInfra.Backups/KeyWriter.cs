using System.Globalization;
using Polly;
using Polly.Retry;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Writes keys to a deployment, whichever node has their slot, and goes on over failovers.</summary>
internal sealed class KeyWriter : IAsyncDisposable
{
    /// <summary>What is on its way at a time: so much bounds the memory, and fills the connection.</summary>
    private const int MostCommands = 2000;
    private const long MostBytes = 16 * 1024 * 1024;

    /// <summary>What a deployment says while it fails over, loads, or moves slots.</summary>
    private static readonly HashSet<string> s_passing = new(StringComparer.Ordinal)
    {
        "connection", "timeout", "READONLY", "LOADING", "MASTERDOWN", "NOREPLICAS", "CLUSTERDOWN", "TRYAGAIN", "MOVED", "ASK", "BUSY", "NOAUTH",
    };

    private readonly ConnectionMultiplexer _connection;
    private readonly LargeValues _large;
    private readonly ResiliencePipeline _patience;
    private readonly TimeProvider _time;
    private readonly long _asked;
    private readonly DateTimeOffset _then;

    /// <summary>How many of the keys that were written end in which second since 1970.</summary>
    private readonly Dictionary<long, long> _ends = [];

    /// <summary>The same of the first of a hash's fields.</summary>
    private readonly Dictionary<long, long> _fades = [];

    private KeyWriter(ConnectionMultiplexer connection, DateTimeOffset then, long asked, TimeProvider time)
    {
        (_connection, _large, _then, _asked, _time) = (connection, new(connection), then, asked, time);
        _patience = new ResiliencePipelineBuilder { TimeProvider = time }.AddRetry(new RetryStrategyOptions
        {
            ShouldHandle = new PredicateBuilder().Handle<Exception>(e => RedisFailure.Is(e) && s_passing.Contains(RedisFailure.WordOf(e))),
            BackoffType = DelayBackoffType.Exponential,
            Delay = TimeSpan.FromMilliseconds(50),
            MaxDelay = TimeSpan.FromSeconds(5),
            MaxRetryAttempts = 20,
        }).Build();
    }

    /// <summary>As the operator: an application may not restore.</summary>
    public static async Task<KeyWriter> ConnectAsync(RunningDeployment deployment, TimeProvider time)
    {
        var options = ConfigurationOptions.Parse(deployment.ConnectionString).Trusting(deployment.Certificates);
        if (deployment.OperatorPassword is { } password)
            (options.User, options.Password) = (AclUsers.Operator, password);
        (options.AllowAdmin, options.SyncTimeout, options.AsyncTimeout) = (true, 30_000, 30_000);
        var connection = await ConnectionMultiplexer.ConnectAsync(options);
        var asked = time.GetTimestamp();
        var then = (long[])(await connection.GetDatabase().ExecuteAsync("TIME"))!; // seconds and microseconds
        return new(connection, DateTimeOffset.FromUnixTimeSeconds(then[0]).AddMicroseconds(then[1]), asked, time);
    }

    /// <summary>By the servers' clock, as keys expire: this machine's may say another time. Ahead by as long as an answer takes, never behind.</summary>
    public DateTimeOffset Now => _then + _time.GetElapsedTime(_asked);

    /// <summary>How many of the keys that were written have ended since, to the second.</summary>
    public long Ended => Passed(_ends);

    /// <summary>How many of the keys that were written may have gone with their fields.</summary>
    public long Fading => Passed(_fades);

    public HashSet<RedisKey> Streams { get; } = [];

    private long Passed(Dictionary<long, long> moments) => moments.Where(m => m.Key <= Now.ToUnixTimeSeconds()).Sum(m => m.Value);

    /// <param name="report">Told how many keys are written, every now and then.</param>
    /// <exception cref="RedisServerException">The deployment refuses for good.</exception>
    public async Task<KeyTally> WriteAsync(IAsyncEnumerable<RdbEntry> entries, Action<long> report, CancellationToken stop)
    {
        var (tally, bytes) = (new KeyTally(), 0L);
        var sent = new List<Task>(MostCommands);
        await foreach (var entry in entries.WithCancellation(stop))
        {
            if (Refill.IsMarker(entry))
                continue;
            if (entry.ExpiresAt is { } end && end <= Now.ToUnixTimeMilliseconds())
            {
                tally += new KeyTally(Expired: 1);
                continue;
            }

            await _large.MakeRoomAsync(entry.Value.Length);
            sent.Add(entry.Key is null ? LoadAsync(entry, stop) : RestoreAsync(entry, replaces: false, stop));
            if (entry.Key is not null && entry.FadesAt is { } fades)
                _fades[fades / 1000] = _fades.GetValueOrDefault(fades / 1000) + 1;
            bytes += entry.Value.Length;
            tally += new KeyTally(entry.Key is null ? 0 : 1, entry.ExpiresAt is null ? 0 : 1);
            if (sent.Count == MostCommands || bytes > MostBytes)
            {
                await Task.WhenAll(sent);
                sent.Clear();
                bytes = 0;
                report(tally.Written);
            }
        }

        await Task.WhenAll(sent);
        report(tally.Written);
        return tally;
    }

    /// <summary>Has the servers take a value of so many bytes.</summary>
    public Task MakeRoomAsync(long bytes) => _large.MakeRoomAsync(bytes);

    public Task WriteAsync(RdbEntry entry, CancellationToken stop) => RestoreAsync(entry, replaces: true, stop);

    /// <summary>How many of the keys aren't there, though their time isn't up.</summary>
    public async Task<long> CountMissingAsync(IAsyncEnumerable<RdbEntry> entries, CancellationToken stop)
    {
        var missing = 0L;
        await foreach (var some in entries.Where(e => e.Key is not null && !Refill.IsMarker(e)).Chunk(MostCommands).WithCancellation(stop))
        {
            var there = await Task.WhenAll(some.Select(entry =>
                AskAsync(entry.Database, keys => keys.KeyExistsAsync(entry.Key, CommandFlags.DemandMaster), stop)));
            missing += some.Zip(there).Count(e => !e.Second && !(e.First.FadesAt <= Now.ToUnixTimeMilliseconds()) && !(e.First.ExpiresAt <= Now.ToUnixTimeMilliseconds()));
        }

        return missing;
    }

    public async Task<string?> ReadAsync(string key, CancellationToken stop) =>
        await AskAsync(0, keys => keys.StringGetAsync(key, CommandFlags.DemandMaster), stop);

    public Task DeleteAsync(RedisKey key, int database, CancellationToken stop) =>
        AskAsync(database, keys => keys.KeyDeleteAsync(key), stop);

    public Task EmptyAsync() => Task.WhenAll(Primaries.Select(p => p.FlushAllDatabasesAsync()));

    public async ValueTask DisposeAsync()
    {
        await _large.DisposeAsync();
        await _connection.DisposeAsync();
    }

    private IEnumerable<IServer> Primaries => _connection.GetServers().Where(s => s is { IsConnected: true, IsReplica: false });

    private async Task<T> AskAsync<T>(int database, Func<IDatabase, Task<T>> command, CancellationToken stop) =>
        await _patience.ExecuteAsync(async _ => await command(_connection.GetDatabase(database)), stop);

    /// <param name="replaces">Else what is there stays: it was written before an interruption, or by a client since.</param>
    private async Task RestoreAsync(RdbEntry entry, bool replaces, CancellationToken stop)
    {
        if (entry.ExpiresAt / 1000 is { } end)
            _ends[end] = _ends.GetValueOrDefault(end) + 1;
        if (entry.IsStream)
            Streams.Add(entry.Key);
        object[] words = [(RedisKey)entry.Key, (entry.ExpiresAt ?? 0).ToString(CultureInfo.InvariantCulture), entry.Value, "ABSTTL", .. replaces ? ["REPLACE"] : Array.Empty<string>()];
        try
        {
            await AskAsync(entry.Database, keys => keys.ExecuteAsync("RESTORE", words), stop);
        }
        catch (RedisServerException e) when (!replaces && e.Message.StartsWith("BUSYKEY", StringComparison.Ordinal))
        {
        }
    }

    // Functions aren't keys: each primary needs them.
    private Task<RedisResult[]> LoadAsync(RdbEntry library, CancellationToken stop) => Task.WhenAll(Primaries.Select(primary =>
        _patience.ExecuteAsync(async _ => await primary.ExecuteAsync("FUNCTION", "LOAD", "REPLACE", library.Value), stop).AsTask()));
}
