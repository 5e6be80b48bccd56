using Polly;
using Polly.Retry;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Writes keys to a deployment's primaries, and retries during failovers and slot migrations.</summary>
internal sealed class KeyWriter : IAsyncDisposable
{
    /// <summary>The errors of a deployment that fails over, loads its data or moves slots.</summary>
    private static readonly HashSet<string> s_transient = new(StringComparer.Ordinal)
    {
        "connection", "timeout", "READONLY", "LOADING", "MASTERDOWN", "NOREPLICAS", "CLUSTERDOWN", "TRYAGAIN", "MOVED", "ASK", "BUSY", "NOAUTH",
    };

    private readonly RunningDeployment _deployment;
    private readonly ConnectionMultiplexer _connection;
    private readonly BulkSender _sender;
    private readonly bool _isCluster;
    private readonly TemporaryLimits? _limits;
    private readonly ResiliencePipeline _retries;
    private readonly ResiliencePipeline _probeRetries;
    private readonly TimeProvider _time;
    private readonly long _connectTimestamp;
    private readonly DateTimeOffset _serverTimeAtConnect;
    private readonly ExpiryCounter _keyExpiries;

    /// <summary>Has the expiry time of each written hash's earliest field.</summary>
    private readonly ExpiryCounter _fieldExpiries;

    private IReadOnlyCollection<string> _loadedLibraries = [];
    private LargeKeyWrite? _largeKey;

    private KeyWriter(
        RunningDeployment deployment, ConnectionMultiplexer connection, DateTimeOffset serverTime, long connectTimestamp, TimeProvider time)
    {
        _deployment = deployment;
        _connection = connection;
        _sender = new(deployment, connection, time);
        _isCluster = deployment.Shape.Slots > 0;
        _limits = deployment.Service is null ? new(() => Servers) : null; // a managed service allows no CONFIG SET
        _keyExpiries = new(serverTime);
        _fieldExpiries = new(serverTime);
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
        var options = ConfigurationOptions.Parse(deployment.ConnectionString).WithTlsAndTunnelOf(deployment);
        if (deployment.OperatorPassword is { } password)
            (options.User, options.Password) = (AclUsers.Operator, password);
        options.AllowAdmin = true;
        options.SyncTimeout = 30_000;
        options.AsyncTimeout = 30_000;
        var connection = await RedisConnector.ConnectAsync(options);
        var connectTimestamp = time.GetTimestamp();
        var serverTime = (long[])(await connection.GetDatabase().ExecuteAsync("TIME"))!; // seconds and microseconds
        return new(deployment, connection, DateTimeOffset.FromUnixTimeSeconds(serverTime[0]).AddMicroseconds(serverTime[1]), connectTimestamp, time);
    }

    /// <summary>
    /// The time on the servers' clock, which decides when keys expire and may differ from this machine's. It is ahead by at most one round trip,
    /// and never behind.
    /// </summary>
    public DateTimeOffset Now => _serverTimeAtConnect + _time.GetElapsedTime(_connectTimestamp);

    /// <summary>The number of written keys that have expired by now, with a precision of one second.</summary>
    public long ExpiredKeys => _keyExpiries.CountExpired(Now);

    /// <summary>The number of written hashes that may be gone, because at least one of their fields has expired.</summary>
    public long HashesWithExpiredFields => _fieldExpiries.CountExpired(Now);

    /// <summary>The number of this writer's commands that the servers count as deletions, although they removed no data.</summary>
    public long OwnDeletions { get; private set; }

    /// <summary>Called with each key or piece before it is written, and also if it is left out because it has expired.</summary>
    public Action<RdbEntry>? OnEntry { get; set; }

    /// <summary>The databases that were written to.</summary>
    public HashSet<int> Databases { get; } = [];

    public RunningDeployment Deployment => _deployment;

    public IEnumerable<IServer> Primaries => Servers.Where(server => !server.IsReplica);

    // Sentinels also tell the client of followers, even of one that has since become a primary. A load must not change those.
    private IEnumerable<IServer> Servers => _connection.GetServers()
        .Where(server => server.IsConnected)
        .Where(server => _deployment.SentinelMaster is null || TargetShard.NodeOf(server, _deployment) is not null);

    /// <summary>Returns whether the same command may succeed later.</summary>
    public static bool IsTransient(Exception e) => RedisFailure.Is(e) && s_transient.Contains(RedisFailure.WordOf(e));

    /// <summary>Writes the keys among the entries, in batches.</summary>
    /// <param name="replaces">Whether to replace existing keys.</param>
    /// <param name="report">Called after each batch with the number of keys written.</param>
    /// <exception cref="RedisServerException">The deployment refused a key.</exception>
    public async Task<KeyTally> WriteAsync(
        IAsyncEnumerable<RdbEntry> entries, StreamStates streams, bool replaces, Action<long> report, CancellationToken stop)
    {
        var tally = new KeyTally();
        var sending = Task.CompletedTask;
        var isExpired = false;
        try
        {
            // The next batch is read and prepared while the servers work on this one.
            await foreach (var batch in EntryBatches.OfAsync(entries, stop))
            {
                var now = Now.ToUnixTimeMilliseconds();
                var (whole, pieces) = (new List<RdbEntry>(batch.Count), new List<RdbEntry>());
                foreach (var entry in batch.Where(entry => !entry.IsSkipped))
                {
                    OnEntry?.Invoke(entry);
                    if (entry.StartsKey)
                        isExpired = entry.ExpiresAt <= now;
                    if (!isExpired)
                        (entry.Piece is null ? whole : pieces).Add(entry);
                    if (entry.EndsKey)
                        tally = isExpired ? tally with { Expired = tally.Expired + 1 } : Count(entry, tally);
                }

                var commands = WholeKeyCommands.For(whole, replaces, groupsKeys: !_isCluster);
                await sending;
                sending = SendAsync(whole, commands, pieces, tally.Written);
            }
        }
        finally
        {
            await sending;
        }

        return tally;

        async Task SendAsync(List<RdbEntry> whole, List<KeyCommand> commands, List<RdbEntry> pieces, long total)
        {
            if (whole.Count > 0 && !await _sender.TrySendAsync(commands, stop))
                await Task.WhenAll(whole.Select(entry => RestoreAsync(entry, replaces, stop)));
            foreach (var piece in pieces)
                await WritePieceAsync(piece, streams, replaces, stop);
            await EvictionMarks.WriteAsync(this, whole.Concat(pieces), stop);
            report(total);
        }
    }

    /// <inheritdoc cref="TemporaryLimits.AllowValueAsync"/>
    public Task AllowValueAsync(long bytes) => _limits?.AllowValueAsync(bytes) ?? Task.CompletedTask;

    /// <inheritdoc cref="TemporaryLimits.AllowMemoryAsync"/>
    public Task AllowMemoryAsync(LoadHeadroom headroom) => _limits?.AllowMemoryAsync(headroom) ?? Task.CompletedTask;

    /// <summary>Gives the servers their own limits back.</summary>
    public ValueTask RestoreLimitsAsync() => _limits?.DisposeAsync() ?? ValueTask.CompletedTask;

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

    /// <summary>Deletes the incomplete large values that an interrupted load left.</summary>
    public async Task DeleteStagingKeysAsync(CancellationToken stop)
    {
        await foreach (var (database, keys) in KeyScan.ListAsync(Primaries, only: null, $"{StagingKey.Prefix}*", stop))
            await Task.WhenAll(keys.Select(key => DeleteAsync(key, database, stop)));
        await WaitForFreedMemoryAsync(stop);
    }

    public async Task<T> WithRetriesAsync<T>(int database, Func<IDatabase, Task<T>> command, CancellationToken stop) =>
        await _retries.ExecuteAsync(async _ => await command(_connection.GetDatabase(database)), stop);

    /// <summary>Returns a database for commands that must not run twice.</summary>
    public IDatabase WithoutRetries(int database) => _connection.GetDatabase(database);

    public async Task<string?> ReadAsync(string key, CancellationToken stop) =>
        await WithRetriesAsync(0, keys => keys.StringGetAsync(key, CommandFlags.DemandMaster), stop);

    /// <summary>Deletes a key, and returns whether it existed.</summary>
    public Task<bool> DeleteAsync(RedisKey key, int database, CancellationToken stop) =>
        WithRetriesAsync(database, keys => keys.KeyDeleteAsync(key), stop);

    /// <summary>Deletes all keys. A synchronous flush could block a primary long enough to cause a failover.</summary>
    public Task FlushAsync(CancellationToken stop) =>
        OnEachPrimaryAsync(primary => primary.ExecuteAsync("FLUSHALL", RestoreMarker.FlushOption), stop);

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
        _sender.Dispose();
        await RestoreLimitsAsync();
        await _connection.DisposeAsync();
    }

    private KeyTally Count(RdbEntry entry, KeyTally tally)
    {
        _keyExpiries.Add(entry.ExpiresAt);
        _fieldExpiries.Add(entry.FirstFieldExpiresAt);
        Databases.Add(entry.Database);
        return tally with { Written = tally.Written + 1, Expiring = tally.Expiring + (entry.ExpiresAt is null ? 0 : 1) };
    }

    private async Task WritePieceAsync(RdbEntry piece, StreamStates streams, bool replaces, CancellationToken stop)
    {
        if (piece.StartsKey)
        {
            _largeKey = new(piece, StagingKey.For(piece.Key!, _connection.HashSlot), this, _sender);
            await _largeKey.BeginAsync(streams, stop);
        }

        await _largeKey!.AddAsync(piece, stop);
        if (piece.EndsKey)
            OwnDeletions += await _largeKey.CommitAsync(replaces, stop);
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

    /// <param name="replaces">If false, an existing key is kept. It was written before an interruption, or by a client since.</param>
    private async Task RestoreAsync(RdbEntry entry, bool replaces, CancellationToken stop)
    {
        try
        {
            await WithRetriesAsync(entry.Database, WholeKeyCommands.Restore(entry, replaces).ExecuteAsync, stop);
        }
        catch (RedisServerException e) when (!replaces && e.Message.StartsWith("BUSYKEY", StringComparison.Ordinal))
        {
            // The existing key is kept.
        }
    }
}
