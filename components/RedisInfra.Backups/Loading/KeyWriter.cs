using System.Globalization;
using System.Runtime.CompilerServices;
using Polly;
using Polly.Retry;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Writes keys to a deployment's primaries, and retries during failovers and slot migrations.</summary>
internal sealed class KeyWriter : IAsyncDisposable
{
    /// <summary>The limits of one pipelined batch. They bound the memory use, and are large enough to keep the connection busy.</summary>
    private const int MaxBatchCommands = 2000;
    private const long MaxBatchBytes = 8 * 1024 * 1024;

    /// <summary>The errors of a deployment that fails over, loads its data or moves slots.</summary>
    private static readonly HashSet<string> s_transient = new(StringComparer.Ordinal)
    {
        "connection", "timeout", "READONLY", "LOADING", "MASTERDOWN", "NOREPLICAS", "CLUSTERDOWN", "TRYAGAIN", "MOVED", "ASK", "BUSY", "NOAUTH",
    };

    private readonly ConnectionMultiplexer _connection;
    private readonly TemporaryLimits? _limits;
    private readonly ResiliencePipeline _retries;
    private readonly ResiliencePipeline _probeRetries;
    private readonly TimeProvider _time;
    private readonly long _connectTimestamp;
    private readonly DateTimeOffset _serverTimeAtConnect;

    /// <summary>The number of written keys by their expiry time, in Unix seconds.</summary>
    private readonly Dictionary<long, long> _keyExpiries = [];

    /// <summary>The number of written hashes by the expiry time of their earliest field, in Unix seconds.</summary>
    private readonly Dictionary<long, long> _fieldExpiries = [];

    private IReadOnlyCollection<string> _loadedLibraries = [];

    private KeyWriter(ConnectionMultiplexer connection, TemporaryLimits? limits, DateTimeOffset serverTime, long connectTimestamp, TimeProvider time)
    {
        _connection = connection;
        _limits = limits;
        _serverTimeAtConnect = serverTime;
        _connectTimestamp = connectTimestamp;
        _time = time;
        _retries = Retry(attempts: 20, IsTransient);
        // Retry probes for only about ten seconds. A probe changes nothing, so giving up is safe.
        _probeRetries = Retry(attempts: 8, e => IsTransient(e) && !RedisFailure.IsTimedOut(e));
    }

    /// <summary>Connects as the operator user, because application users may not run <c>RESTORE</c>. A managed service has only one login.</summary>
    public static async Task<KeyWriter> ConnectAsync(RunningDeployment deployment, TimeProvider time)
    {
        var options = ConfigurationOptions.Parse(deployment.ConnectionString).WithTlsAndGatewayOf(deployment);
        if (deployment.OperatorPassword is { } password)
            (options.User, options.Password) = (AclUsers.Operator, password);
        options.AllowAdmin = true;
        options.SyncTimeout = 30_000;
        options.AsyncTimeout = 30_000;
        var connection = await ConnectionMultiplexer.ConnectAsync(options);
        var connectTimestamp = time.GetTimestamp();
        var serverTime = (long[])(await connection.GetDatabase().ExecuteAsync("TIME"))!; // seconds and microseconds
        var limits = deployment.Service is null ? new TemporaryLimits(connection) : null; // a managed service allows no CONFIG SET
        return new(connection, limits, DateTimeOffset.FromUnixTimeSeconds(serverTime[0]).AddMicroseconds(serverTime[1]), connectTimestamp, time)
        {
            GroupsStrings = deployment is { Service: null, Shape.Slots: 0 },
        };
    }

    /// <summary>False for a cluster, and for a service that may hide one, because they refuse a command with keys of several hash slots.</summary>
    private bool GroupsStrings { get; init; }

    /// <summary>
    /// The time on the servers' clock, which decides when keys expire and may differ from this machine's. It is ahead by at most one round trip,
    /// and never behind.
    /// </summary>
    public DateTimeOffset Now => _serverTimeAtConnect + _time.GetElapsedTime(_connectTimestamp);

    /// <summary>The number of written keys that have expired by now, with a precision of one second.</summary>
    public long ExpiredKeys => CountExpired(_keyExpiries);

    /// <summary>The number of written hashes that may be gone, because at least one of their fields has expired.</summary>
    public long HashesWithExpiredFields => CountExpired(_fieldExpiries);

    /// <summary>The streams that were written.</summary>
    public HashSet<RedisKey> Streams { get; } = [];

    /// <summary>The databases that were written to.</summary>
    public HashSet<int> Databases { get; } = [];

    public IEnumerable<IServer> Primaries => _connection.GetServers().Where(s => s is { IsConnected: true, IsReplica: false });

    /// <summary>Returns whether the same command may succeed later.</summary>
    public static bool IsTransient(Exception e) => RedisFailure.Is(e) && s_transient.Contains(RedisFailure.WordOf(e));

    private long CountExpired(Dictionary<long, long> expiries) => expiries.Where(m => m.Key <= Now.ToUnixTimeSeconds()).Sum(m => m.Value);

    /// <summary>Writes the keys among the entries, in batches.</summary>
    /// <param name="replaces">Whether to replace existing keys.</param>
    /// <param name="report">Called after each batch with the number of keys written.</param>
    /// <exception cref="RedisServerException">The deployment refused a key.</exception>
    public async Task<KeyTally> WriteAsync(IAsyncEnumerable<RdbEntry> entries, bool replaces, Action<long> report, CancellationToken stop)
    {
        var tally = new KeyTally();
        var sending = Task.CompletedTask;
        try
        {
            // The next batch is read while the servers work on this one.
            await foreach (var batch in BatchesAsync(entries, stop))
            {
                await sending;
                var now = Now.ToUnixTimeMilliseconds();
                var expired = batch.RemoveAll(entry => entry.ExpiresAt <= now);
                tally += new KeyTally(batch.Count, batch.Count(entry => entry.ExpiresAt is not null), expired);
                sending = SendAsync(batch, tally.Written);
            }
        }
        finally
        {
            await sending;
        }

        return tally;

        async Task SendAsync(List<RdbEntry> batch, long total)
        {
            var (groups, others) = GroupsStrings ? StringGroup.Split(batch) : ([], batch);
            Databases.UnionWith(groups.Select(group => group.Entries[0].Database));
            var setting = Task.WhenAll(groups.Select(group => TrySetAsync(group, replaces, stop)));
            await Task.WhenAll(others.Select(entry => RestoreAsync(entry, replaces, stop)).Append(setting));
            var refused = groups.Zip(await setting).Where(group => !group.Second).SelectMany(group => group.First.Entries);
            await Task.WhenAll(refused.Select(entry => RestoreAsync(entry, replaces, stop)));
            report(total);
        }
    }

    /// <inheritdoc cref="TemporaryLimits.AllowValueAsync"/>
    public Task AllowValueAsync(long bytes) => _limits?.AllowValueAsync(bytes) ?? Task.CompletedTask;

    /// <summary>Tests that the key's primary accepts a value, using <c>RESTORE</c> with an expiry time in the past. Nothing is stored or replicated.</summary>
    public async Task ProbeRestoreAsync(RedisKey key, byte[] value, CancellationToken stop)
    {
        object[] arguments = [key, "1", value, "ABSTTL"];
        await _probeRetries.ExecuteAsync(async _ => await _connection.GetDatabase(0).ExecuteAsync("RESTORE", arguments, CommandFlags.DemandMaster), stop);
    }

    /// <summary>Loads the libraries on each primary, and deletes those of an earlier call that are no longer among them.</summary>
    /// <param name="deletesOthers">Whether to delete all other libraries too.</param>
    public async Task LoadLibrariesAsync(FunctionLibraries libraries, bool deletesOthers, CancellationToken stop)
    {
        foreach (var name in _loadedLibraries.Except(libraries.Names, StringComparer.Ordinal))
            await OnEachPrimaryAsync(primary => primary.ExecuteAsync("FUNCTION", "DELETE", name), stop);
        _loadedLibraries = libraries.Names;
        if (!deletesOthers && libraries.Names.Count == 0)
            return;
        var payload = libraries.Write().ToPayload(RdbFormat.Oldest);
        await OnEachPrimaryAsync(primary => primary.ExecuteAsync("FUNCTION", "RESTORE", payload, deletesOthers ? "FLUSH" : "REPLACE"), stop);
    }

    public Task WriteAsync(RdbEntry entry, CancellationToken stop) => RestoreAsync(entry, replaces: true, stop);

    /// <summary>Counts the keys that are absent from the deployment although they have not expired.</summary>
    public async Task<long> CountMissingAsync(IAsyncEnumerable<RdbEntry> entries, CancellationToken stop) =>
        await WhereAbsentAsync(entries, stop).LongCountAsync(entry => !MayHaveExpired(entry), stop);

    /// <summary>Returns the keys that the deployment does not have.</summary>
    public async IAsyncEnumerable<RdbEntry> WhereAbsentAsync(IAsyncEnumerable<RdbEntry> entries, [EnumeratorCancellation] CancellationToken stop)
    {
        await foreach (var batch in BatchesAsync(entries, stop))
        {
            var exists = await Task.WhenAll(batch.Select(entry =>
                WithRetriesAsync(entry.Database, keys => keys.KeyExistsAsync(entry.Key, CommandFlags.DemandMaster), stop)));
            foreach (var entry in batch.Where((_, index) => !exists[index]))
                yield return entry;
        }
    }

    public async Task<string?> ReadAsync(string key, CancellationToken stop) =>
        await WithRetriesAsync(0, keys => keys.StringGetAsync(key, CommandFlags.DemandMaster), stop);

    /// <summary>Deletes a key, and returns whether it existed.</summary>
    public Task<bool> DeleteAsync(RedisKey key, int database, CancellationToken stop) =>
        WithRetriesAsync(database, keys => keys.KeyDeleteAsync(key), stop);

    /// <summary>Deletes all keys. A synchronous flush could block a primary long enough to cause a failover.</summary>
    public Task FlushAsync(CancellationToken stop) => OnEachPrimaryAsync(primary => primary.ExecuteAsync("FLUSHALL", "ASYNC"), stop);

    /// <summary>Waits until the memory of flushed keys is free, if the server reports that.</summary>
    public Task WaitForFreedMemoryAsync(CancellationToken stop)
    {
        Task WaitAsync(IServer primary) => Polling.UntilAsync(
            () => KeyScan.InfoAsync(primary, "memory"),
            info => info["lazyfree_pending_objects"] is "0" or "",
            TimeSpan.FromMinutes(10), TimeSpan.FromMilliseconds(20), _time, stop);

        return OnEachPrimaryAsync(WaitAsync, stop);
    }

    public async ValueTask DisposeAsync()
    {
        if (_limits is not null)
            await _limits.DisposeAsync();
        await _connection.DisposeAsync();
    }

    /// <summary>Divides the keys among the entries into batches.</summary>
    private static async IAsyncEnumerable<List<RdbEntry>> BatchesAsync(IAsyncEnumerable<RdbEntry> entries, [EnumeratorCancellation] CancellationToken stop)
    {
        var (batch, bytes) = (new List<RdbEntry>(MaxBatchCommands), 0L);
        await foreach (var entry in entries.WithCancellation(stop))
        {
            if (entry.Key is null || RestoreMarker.Is(entry.Key))
                continue;
            batch.Add(entry);
            bytes += entry.Value.Length;
            if (batch.Count < MaxBatchCommands && bytes <= MaxBatchBytes)
                continue;
            yield return batch;
            (batch, bytes) = (new(MaxBatchCommands), 0);
        }

        yield return batch;
    }

    /// <summary>Writes nothing and returns false if one of the keys exists and may not be replaced.</summary>
    private Task<bool> TrySetAsync(StringGroup group, bool replaces, CancellationToken stop) => WithRetriesAsync(
        group.Entries[0].Database, keys => keys.StringSetAsync([.. group.Pairs], replaces ? When.Always : When.NotExists, CommandFlags.None), stop);

    private bool MayHaveExpired(RdbEntry entry)
    {
        var now = Now.ToUnixTimeMilliseconds();
        return entry.FirstFieldExpiresAt <= now || entry.ExpiresAt <= now;
    }

    private ResiliencePipeline Retry(int attempts, Func<Exception, bool> handles)
    {
        var options = new RetryStrategyOptions
        {
            ShouldHandle = new PredicateBuilder().Handle(handles),
            BackoffType = DelayBackoffType.Exponential,
            Delay = TimeSpan.FromMilliseconds(50),
            MaxDelay = TimeSpan.FromSeconds(5),
            MaxRetryAttempts = attempts,
        };
        return new ResiliencePipelineBuilder { TimeProvider = _time }.AddRetry(options).Build();
    }

    private Task OnEachPrimaryAsync(Func<IServer, Task> command, CancellationToken stop) =>
        _retries.ExecuteAsync(async _ => await Task.WhenAll(Primaries.Select(command)), stop).AsTask();

    private async Task<T> WithRetriesAsync<T>(int database, Func<IDatabase, Task<T>> command, CancellationToken stop) =>
        await _retries.ExecuteAsync(async _ => await command(_connection.GetDatabase(database)), stop);

    /// <param name="replaces">If false, an existing key is kept. It was written before an interruption, or by a client since.</param>
    private async Task RestoreAsync(RdbEntry entry, bool replaces, CancellationToken stop)
    {
        if (entry.ExpiresAt / 1000 is { } expiry)
            _keyExpiries[expiry] = _keyExpiries.GetValueOrDefault(expiry) + 1;
        if (entry.FirstFieldExpiresAt / 1000 is { } fieldExpiry)
            _fieldExpiries[fieldExpiry] = _fieldExpiries.GetValueOrDefault(fieldExpiry) + 1;
        Databases.Add(entry.Database);
        if (entry.IsStream)
            Streams.Add(entry.Key);
        var expiresAt = (entry.ExpiresAt ?? 0).ToString(CultureInfo.InvariantCulture);
        object[] arguments = [(RedisKey)entry.Key, expiresAt, entry.Value, "ABSTTL"];
        if (replaces)
            arguments = [.. arguments, "REPLACE"];
        try
        {
            await WithRetriesAsync(entry.Database, keys => keys.ExecuteAsync("RESTORE", arguments), stop);
        }
        catch (RedisServerException e) when (!replaces && e.Message.StartsWith("BUSYKEY", StringComparison.Ordinal))
        {
            // The existing key is kept.
        }
    }
}
