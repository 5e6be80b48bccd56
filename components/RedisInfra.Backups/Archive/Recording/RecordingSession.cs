using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Feeds a recorder from one node, for as long as one <see cref="ReplicationLink"/> lasts.</summary>
internal sealed class RecordingSession : IAsyncDisposable
{
    private readonly CancellationTokenSource _closing = new();
    private readonly ShardRecorder _recorder;
    private readonly TimeProvider _time;
    private long _progressAt;

    public RecordingSession(RedisNodes nodes, NodeSample source, ShardRecorder recorder, TimeProvider time)
    {
        (Source, _recorder, _time) = (source, recorder, time);
        _progressAt = time.GetTimestamp();
        Ended = Task.Run(() => RunAsync(nodes));
    }

    /// <summary>The node's latest sample.</summary>
    public NodeSample Source { get; set; }

    public bool IsReceiving { get; private set; }

    /// <summary>The time since the node last sent anything.</summary>
    public TimeSpan Silence => _time.GetElapsedTime(Volatile.Read(ref _progressAt));

    /// <summary>Completes with the reason when the link has broken. Throws <see cref="HistoryLostException"/> if the chain must end.</summary>
    public Task<string> Ended { get; }

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await ((Task)Ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _closing.Dispose();
    }

    private async Task<string> RunAsync(RedisNodes nodes)
    {
        var (node, isPrimary) = (Source.Node, Source.Replication.IsPrimary);
        try
        {
            using var link = new ReplicationLink(new(await nodes.OpenStreamAsync(node)), _time);
            _recorder.Resume(await ResumeAsync(link, nodes.OperatorCredentials, isPrimary));
            Volatile.Write(ref _progressAt, _time.GetTimestamp());
            IsReceiving = true;

            // A primary gets 0, so that the archiver never satisfies WAIT. But a server delays its shutdown until it gets its true offset.
            long? Acknowledge() => isPrimary && !Source.IsShuttingDown ? 0 : _recorder.Received;

            // A replica is silent while its primary is down, so only the follower can judge a silence.
            var end = await link.ReceiveAsync(Record, Acknowledge, Timeout.InfiniteTimeSpan, _closing.Token);
            return end is EndOfStreamException ? $"{node.Name} closed the connection" : $"{node.Name}: {RedisFailure.ReasonOf(end)}";
        }
        catch (Exception e) when ((RedisFailure.IsLinkFailure(e) || e is RedisNodeException) && e is not HistoryLostException)
        {
            return e is RedisNodeException ? e.Message : $"{node.Name}: {RedisFailure.ReasonOf(e)}";
        }
    }

    // Every refusal here is temporary, because the node was chosen by an older sample and another node may still have the stream.
    private async Task<StreamLineage> ResumeAsync(ReplicationLink link, string[] credentials, bool isPrimary)
    {
        using var timeout = new CancellationTokenSource(ReplicationLink.HandshakeTimeout, _time);
        await using var onClosing = _closing.Token.Register(timeout.Cancel);
        var info = await link.LogInAsync(credentials, timeout.Token);
        var lineage = _recorder.Lineage;
        if (ReplicationInfo.Of(info).IsPrimary != isPrimary || lineage.SharedWith(info) is not { } shared)
            throw new IOException("its role has changed");
        if (shared.Offset > info.Number("master_repl_offset"))
            throw new IOException("it has not caught up with the archive");
        try
        {
            var continued = await link.ResumeAsync(Source.Node.Address, info, shared, timeout.Token);
            return continued.History == info["master_replid"] ? lineage.ResumeOn(info, shared) : throw new IOException("it has failed over");
        }
        catch (HistoryLostException e)
        {
            throw new IOException(e.Message, e);
        }
    }

    private void Record(ReadOnlySpan<byte> bytes)
    {
        _recorder.Append(bytes);
        Volatile.Write(ref _progressAt, _time.GetTimestamp());
    }
}
