using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Receives one shard's replication stream into a spool, and resumes it after a broken link or a failover.</summary>
internal sealed class SpooledStream : IAsyncDisposable
{
    /// <summary>By default, a primary sends a PING every ten seconds.</summary>
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromSeconds(25);

    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(250);

    private readonly CancellationTokenSource _closing = new();
    private readonly SourceDeployment _source;
    private readonly int _shard;
    private readonly TimeProvider _time;
    private readonly Task _running;
    private readonly Lock _completeLock = new();
    private ReplicationPosition _received;
    private ReplicationPosition _complete;
    private bool _isInTransaction;

    /// <summary>Takes over the connection of a snapshot that has been read.</summary>
    public SpooledStream(SourceDeployment source, int shard, SnapshotStream snapshot, TimeProvider time)
    {
        (_source, _shard, _time) = (source, shard, time);
        Start = _received = _complete = new(snapshot.ReplicationId, snapshot.ReplicationOffset);
        _running = RunAsync(new(snapshot.Detach(), time));
    }

    /// <summary>The position of the snapshot.</summary>
    public ReplicationPosition Start { get; }

    /// <summary>The position after the last spooled command that is not part of an unfinished transaction.</summary>
    public ReplicationPosition Complete
    {
        get
        {
            lock (_completeLock)
                return _complete;
        }
    }

    public CommandSpool Commands { get; } = new();

    /// <summary>Why the last attempt to resume failed, or null.</summary>
    public string? Failure { get; private set; }

    private NodeAddress Primary => _source.Latest.Primaries[_shard];

    /// <exception cref="HistoryLostException">The stream cannot be resumed.</exception>
    public Task RequireAliveAsync() => _running.IsCompleted ? _running : Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Commands.Dispose();
        _closing.Dispose();
    }

    private async Task RunAsync(ReplicationLink first)
    {
        await ReceiveAsync(_source.Addresses[_shard], first);
        while (!_closing.IsCancellationRequested)
        {
            try
            {
                await ResumeAsync();
            }
            catch (Exception e) when (RedisFailure.IsLinkFailure(e) && e is not HistoryLostException)
            {
                Failure = RedisFailure.ReasonOf(e);
                await Task.Delay(s_retryPause, _time, _closing.Token);
            }
        }
    }

    private async Task ResumeAsync()
    {
        using var timeout = new CancellationTokenSource(ReplicationLink.HandshakeTimeout, _time);
        await using var onClosing = _closing.Token.Register(timeout.Cancel);
        await using var onFailover = _source.Replaced.Register(timeout.Cancel);
        var primary = Primary;
        using var link = new ReplicationLink(new(await _source.Settings.DialAsync(primary, timeout.Token)), _time);
        var info = await link.LogInAsync(_source.Settings.Credentials, timeout.Token);
        ReplicationPosition.OfPrimary(info); // throws for a replica
        var previousOffset = _received.Offset;
        _received = await link.ResumeAsync(primary, info, _received, timeout.Token);
        Failure = null;
        // A promoted replica's history ends between two transactions.
        _isInTransaction &= _received.Offset == previousOffset;
        Spool(ReplicatedCommand.ContinueAt(_received), _received);
        await ReceiveAsync(primary, link);
    }

    /// <summary>Receives until the link breaks or the shard has another primary.</summary>
    private async Task ReceiveAsync(NodeAddress primary, ReplicationLink link)
    {
        var reader = new RespReader();
        var arrived = _received.Offset;

        void SpoolCommands(ReadOnlySpan<byte> bytes)
        {
            arrived += bytes.Length;
            while (reader.TryRead(ref bytes, out var value))
            {
                var words = WordsOf(value);
                _received = _received with { Offset = arrived - bytes.Length };
                Spool(new(_received.Offset, words), _received);
            }
        }

        // The offset stays 0, so that an import never satisfies a client's WAIT, and FAILOVER never chooses it.
        await link.ReceiveAsync(SpoolCommands, () => primary == Primary ? 0 : null, s_longestSilence, _closing.Token);
    }

    private static byte[][] WordsOf(object? value) => value is object?[] { Length: > 0 } words
        ? Array.ConvertAll(words, word => word as byte[] ?? throw HistoryLostException.NotCommands())
        : throw HistoryLostException.NotCommands();

    private void Spool(ReplicatedCommand command, ReplicationPosition position)
    {
        Commands.Add(command with { ReceivedAt = _time.GetTimestamp() });
        _isInTransaction = command.Has(0, "MULTI") || (_isInTransaction && !command.Has(0, "EXEC"));
        if (_isInTransaction)
            return;
        lock (_completeLock)
            _complete = position;
    }
}
