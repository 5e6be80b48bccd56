using System.Globalization;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>The connection to a source's primaries, which moves to the new primaries after a failover.</summary>
internal sealed class SourceDeployment(ImportSource source, TimeProvider time) : IAsyncDisposable
{
    private const int ReconnectMilliseconds = 5000;

    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_lastReadingTimeout = TimeSpan.FromSeconds(2);

    private readonly HashSet<int> _databases = [0];
    private readonly HashSet<string> _warnings = new(StringComparer.Ordinal);
    private ConnectionMultiplexer? _connection;
    private SourceWatch? _watch;
    private List<TargetShard> _shards = [];
    private bool _followsFailovers;
    private bool _mustReconnect;

    /// <summary>How long the source may be unavailable. Allows for sentinels with the default detection time of 30 s.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(90);

    public ImportSource Settings => source;

    public DataParts LeavesOut { get; init; }

    /// <summary>Whether the source is known not to be the deployment, although both hide their run IDs.</summary>
    public bool IsKnownToDiffer { get; set; }

    public Action<string>? Report { get; init; }

    public Action<string>? Warn { get; init; }

    public SourceView Latest => _watch!.Latest;

    /// <inheritdoc cref="SourceWatch.Replaced"/>
    public CancellationToken Replaced => _watch!.Replaced;

    /// <summary>The addresses of <see cref="Primaries"/>, once the source is watched.</summary>
    public IReadOnlyList<NodeAddress> Addresses { get; private set; } = [];

    /// <summary>The connected primaries, in the order of their lowest slots.</summary>
    public IReadOnlyList<IServer> Primaries { get; private set; } = [];

    public KeyScan Scan { get; private set; } = null!;

    public SourceMemory Memory { get; } = new(time);

    public ServerVersion Version => ServerVersion.Of(_shards[0].Info);

    /// <summary>Grows whenever the source was unavailable or has failed over.</summary>
    public int Disruptions { get; private set; }

    public int ShardOf(RedisKey key) => _shards.Count == 1 ? 0 : _shards.FindIndex(shard => shard.Slots.Contains(_connection!.HashSlot(key)));

    /// <param name="watches">Whether the caller needs to know of failovers.</param>
    public async Task OpenAsync(bool watches)
    {
        _followsFailovers = watches;
        if (source.PrimaryName is not null)
        {
            _watch = new(source, new SentinelFinder(source, time), time);
            var view = await _watch.ObserveAsync();
            if (view.Doubt is not null)
            {
                throw new BackupException(
                    $"{source.Address}: {view.Doubt}. Check --primary-name and --sentinel-password-file"
                    + $"{UnreachableSource.HintFor(source.Address)} [source-sentinel]");
            }

            await UnreachableSource.RequirePrimaryAsync(source.Address, view.Primaries[0], time);
            await new FirstContact(source, time).CheckTlsAsync(view.Primaries[0]);
            await ConnectFirstAsync(view.Primaries[0]);
            Addresses = view.Primaries;
            return;
        }

        await ConnectFirstAsync(source.Address);
        if (!watches)
            return;
        var isCluster = Primaries[0].ServerType == ServerType.Cluster;
        _watch = new(source, isCluster ? new ClusterFinder(source, time) : new ReplicationFinder(source, Warn, time), time);
        Addresses = (await _watch.ObserveAsync()).Primaries;
    }

    /// <summary>Runs a step on the current primaries, and repeats it if the source fails or fails over.</summary>
    /// <param name="whileWaiting">Runs after each failed attempt.</param>
    /// <exception cref="IOException">The source did not recover in time.</exception>
    public async Task RetryAsync(Func<Task> step, CancellationToken stop, Func<Task>? whileWaiting = null)
    {
        long? failingSince = null;
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            var began = time.GetTimestamp();
            try
            {
                var replaced = Replaced;
                await FollowFailoverAsync(replaced, stop);
                // A command to a frozen or lost host would otherwise wait for its timeout.
                await using var interruption = replaced.Register(() => _connection!.Close(allowCommandsToComplete: false));
                await step();
                return;
            }
            catch (IOException e) when (e is not HistoryLostException)
            {
                // A step that outlasted every command's timeout had made progress, so this is a new failure.
                if (failingSince is null || time.GetElapsedTime(began) > Timeout)
                {
                    Report?.Invoke($"waiting for the source: {e.Message}");
                    failingSince = time.GetTimestamp();
                }

                Disruptions++;
                _mustReconnect = true;
                if (whileWaiting is not null)
                    await whileWaiting();
                if (time.GetElapsedTime(failingSince.Value) >= Timeout)
                    throw;
            }

            await Task.Delay(s_retryPause, time, stop);
        }
    }

    /// <summary>Observes the source again, and throws unless the connected primaries are the only nodes that clients write to.</summary>
    public async Task RequireSamePrimariesAsync()
    {
        var view = await _watch!.ObserveAsync();
        RequireSettled(view);
        if (!view.Primaries.SequenceEqual(Addresses))
            throw new IOException("a primary has changed");
    }

    /// <summary>Returns whether a database of the deployment has a counterpart in the source.</summary>
    public async Task<bool> HasDatabaseAsync(int database)
    {
        if (_databases.Contains(database) || source.Database is not null)
            return _databases.Contains(database);
        using var primary = new SourceNode(source, Addresses[0], source.Credentials, time);
        try
        {
            await primary.AskAsync("SELECT", database.ToString(CultureInfo.InvariantCulture));
            return _databases.Add(database);
        }
        catch (RefusedException)
        {
            return false;
        }
    }

    /// <summary>Passes on a warning about the source, unless it is null.</summary>
    public void WarnOf(string? warning)
    {
        if (warning is not null)
            Warn?.Invoke($"{source.Address}: {warning}");
    }

    /// <summary>Like <see cref="WarnOf"/>, for a step that may be repeated.</summary>
    public void WarnOnce(string? warning)
    {
        if (warning is not null && _warnings.Add(warning))
            WarnOf(warning);
    }

    /// <summary>Fails unless the user has left the part out, and then warns once. Null is no omission.</summary>
    public void RequireConsent(Omission? omission) => omission?.RequireConsent($"{source.Address}", LeavesOut, warning =>
    {
        if (_warnings.Add(warning))
            Warn?.Invoke(warning);
    });

    /// <summary>Returns the function libraries, or null if the user has left them out.</summary>
    /// <exception cref="BackupException">The source may have libraries, and refuses to show them.</exception>
    public async Task<FunctionLibraries?> ReadLibrariesAsync()
    {
        if (LeavesOut.HasFlag(DataParts.Functions))
            return null;
        var libraries = await Scan.ReadLibrariesAsync();
        RequireConsent(libraries is null ? Omission.UnreadLibraries : null);
        return libraries;
    }

    /// <summary>Fails if a replica has left without a trace, because it may have been promoted and taken writes.</summary>
    public void RequireAllReplicas()
    {
        if (Latest.LostReplicas is not [_, ..] lost)
            return;
        RequireConsent(new(
            DataParts.LostReplicas,
            $"may lack writes, because {string.Join(", ", lost)} left this primary, can't be reached, and may have been promoted",
            "Find out which node the applications write to. Then run the command again, an import with --overwrite",
            "[source-replica-lost]"));
    }

    /// <summary>Warns of evictions and refused writes. If the source does not answer at once, the last reading counts.</summary>
    public async Task ReportLossesAsync()
    {
        var reading = Memory.RefreshAsync(Primaries).WaitAsync(s_lastReadingTimeout, time, CancellationToken.None);
        await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        WarnOf(Memory.DescribeLosses());
    }

    public async ValueTask DisposeAsync()
    {
        if (_watch is not null)
            await _watch.DisposeAsync();
        if (_connection is not null)
            await _connection.DisposeAsync();
    }

    private void RequireSettled(SourceView view)
    {
        if (view.SlotsMoved)
            throw ServerSource.SlotsMoved(source);
        if (view.Doubt is not null)
            throw new IOException(view.Doubt);
    }

    private async Task FollowFailoverAsync(CancellationToken replaced, CancellationToken stop)
    {
        var view = Latest;
        RequireSettled(view);
        var promoted = view.Primaries.Except(Addresses).ToList();
        if (promoted.Count == 0 && !_mustReconnect)
            return;
        try
        {
            using var either = CancellationTokenSource.CreateLinkedTokenSource(replaced, stop);
            var options = source.ToOptions(promoted.FirstOrDefault(view.Primaries[0]));
            // The library waits for every node of a cluster, also for the lost primary.
            options.ConnectTimeout = ReconnectMilliseconds;
            await ConnectAsync(options, either.Token);
        }
        catch (Exception e) when (e is BackupException || RedisFailure.Is(e, stop))
        {
            throw new IOException(RedisFailure.ReasonOf(e), e);
        }

        if (Primaries.Count != view.Primaries.Count)
            throw new IOException("the nodes disagree about the primaries");
        Addresses = view.Primaries;
        _mustReconnect = false;
        Disruptions++;
        if (promoted.Count > 0)
            Report?.Invoke($"the source has failed over; now following {string.Join(", ", promoted)}");
    }

    private async Task ConnectFirstAsync(NodeAddress node)
    {
        try
        {
            await ConnectAsync(source.ToOptions(node), CancellationToken.None);
        }
        catch (RedisConnectionException e)
        {
            throw new BackupException($"{node}: {RedisFailure.ReasonOf(e).TrimEnd('.')}{UnreachableSource.HintFor(node)}", e);
        }
    }

    // The library cannot cancel an attempt to connect.
    private static async Task<ConnectionMultiplexer> ConnectOrAbandonAsync(ConfigurationOptions options, CancellationToken stop)
    {
        var connecting = RedisConnector.ConnectAsync(options);
        try
        {
            return await connecting.WaitAsync(stop);
        }
        catch (OperationCanceledException)
        {
            _ = CloseLaterAsync();
            throw;
        }

        async Task CloseLaterAsync() => await (await connecting).DisposeAsync();
    }

    private async Task ConnectAsync(ConfigurationOptions options, CancellationToken stop)
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        options.ClientName = ConnectedClient.OwnName;
        // A command that waited for a dead primary would delay the move to its successor.
        if (_followsFailovers)
            options.BacklogPolicy = BacklogPolicy.FailFast;
        _connection = await ConnectOrAbandonAsync(options, stop);
        var shards = await Task.WhenAll((await source.FindPrimariesAsync(_connection)).Select(TargetShard.ReadAsync));
        if (shards.Length == 0 || Array.Exists(shards, shard => shard is null))
            throw new IOException("the nodes disagree about the primaries");
        _shards = [.. shards.OfType<TargetShard>().OrderBy(shard => shard.Slots.Min())];
        Primaries = _shards.ConvertAll(shard => shard.Server);
        Scan = new(_connection, Primaries, source.Database, Memory)
        {
            Slots = _shards.Count > 1 ? _shards.ToDictionary(shard => shard.Server, shard => shard.Slots) : null,
        };
        await Memory.RefreshAsync(Primaries);
    }
}
