using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Probes every node of a shard to record which nodes accept writes, and when.</summary>
internal sealed class ShardProbe : IAsyncDisposable
{
    /// <summary>A node that accepts no write for this long no longer counts as a primary.</summary>
    private static readonly TimeSpan s_maxWritePause = TimeSpan.FromMilliseconds(200);

    private readonly VerificationContext _context;
    private readonly RunningNode _primary;
    private readonly TimeProvider _time;
    private readonly ImmutableArray<NodeProbe> _plain;
    private readonly ImmutableArray<NodeProbe> _confirming;
    private readonly ImmutableArray<PipelinedProbe> _pipelined;
    private readonly BackgroundTasks _running;
    private (NodeProbe Probe, BackgroundTasks Running)? _isolated;

    /// <param name="freezes">Whether the fault suspends the primary, which may acknowledge pending writes when it resumes.</param>
    public ShardProbe(VerificationContext context, Shard shard, DrillApplication application, bool freezes, TimeProvider time)
    {
        (_context, _primary, _time) = (context, shard.Primary, time);
        KeyPrefix = $"redisinfra:drill:{{{application.TagOf(shard)}}}:{application.Run}";
        // A probe reconnects after a timeout, which would burden a tunnel that is already slow.
        var timeout = context.Deployment.Gateway is null ? NodeProbe.DirectTimeout : TunnelAdapter.ConnectAllowance;
        ImmutableArray<NodeProbe> Probes(string kind, RunningDeployment? confirmedBy) =>
        [
            .. shard.Members.Select(node =>
                new NodeProbe(node, () => context.DialNamedAsync(node, timeout), $"{KeyPrefix}:{kind}", confirmedBy, time)
                {
                    Timeout = timeout,
                    RetryPause = Pace.ForObserving(context.Deployment, Pace.Pause),
                }),
        ];
        _plain = Probes("node", confirmedBy: null);
        // A lower count is not safe, because the replica that confirms may not be the one that is promoted. Nothing is confirmed while a node is down, so
        // the gaps come from the plain probes alone.
        _confirming = shard.Replicas.IsEmpty ? [] : Probes("confirmed", context.Deployment);
        _pipelined = freezes ? [new(context, _primary, $"{KeyPrefix}:pipelined")] : [];
        var loops = _plain.Concat(_confirming).Select(p => (Func<CancellationToken, Task>)p.RunAsync);
        _running = new(loops.Concat(_pipelined.Select(p => (Func<CancellationToken, Task>)p.RunAsync)));
    }

    /// <summary>The prefix of this drill's keys in the shard.</summary>
    public string KeyPrefix { get; }

    /// <summary>The writes of the probes that do not wait for a replica.</summary>
    public IEnumerable<Write> Writes => All.Select(p => p.Log).Concat(_pipelined.Select(p => p.Log)).SelectMany(log => log.Snapshot());

    /// <summary>Why the writes that a resuming primary loses were not counted. Null if they were, or if no primary was frozen.</summary>
    public string? PipelineFailure => _pipelined.FirstOrDefault()?.Failure;

    /// <summary>The writes of the client that is isolated with the primary; null until that client starts.</summary>
    public WriteLog? IsolatedWrites => _isolated?.Probe.Log;

    /// <summary>The writes of the probes that wait until all planned replicas confirm.</summary>
    public IEnumerable<Write> Confirmed => _confirming.SelectMany(p => p.Log.Snapshot());

    /// <summary>Returns the longest time in which no node acknowledged a write. The isolated client's writes do not count.</summary>
    public TimeSpan Gap(long from, long to, PathStalls? except) =>
        Gaps.Longest(_plain.SelectMany(p => p.Log.Acknowledgements).Order(), from, to, _time, except);

    /// <summary>
    /// Returns when the last write was sent that the original primary acknowledged in this period; null if there is none. The
    /// isolated client's writes do not count.
    /// </summary>
    public long? LastWriteToPrimary(long from, long to) => _plain.First(p => p.Node == _primary).Log.Snapshot()
        .Where(write => write.Outcome == WriteOutcome.Acknowledged && write.Began >= from && write.Ended <= to)
        .Max(write => (long?)write.Began);

    /// <summary>The intervals in which each node accepted writes, in order of their start.</summary>
    public ImmutableArray<(RunningNode Node, PrimaryInterval Interval)> PrimaryIntervals =>
    [
        .. from probes in All.GroupBy(p => p.Node)
           from interval in PrimaryInterval.AllOf(probes.SelectMany(p => p.Log.Acknowledgements).Order(), s_maxWritePause, _time)
           orderby interval.From
           select (probes.Key, interval),
    ];

    /// <summary>Returns when a node first began to accept writes after the fault; null if none did.</summary>
    public long? ResumedAfter(long? fault) =>
        PrimaryIntervals.Where(each => each.Interval.From > fault).Min(each => (long?)each.Interval.From);

    private IEnumerable<NodeProbe> All => _isolated is { } isolated ? [.. _plain, isolated.Probe] : _plain;

    /// <summary>Starts a client that writes to the primary from its side of the partition, and so keeps reaching it while it is isolated.</summary>
    public void StartIsolatedClient()
    {
        var partition = _primary.Control!.Partition!;
        Task<IRawConnection> ConnectAsync() => _context.NameAsync(
            IsolatedNodeConnection.OpenAsync(partition.Aside, _context.Deployment.AuthArguments), Timeout.InfiniteTimeSpan);
        var probe = new NodeProbe(_primary, ConnectAsync, $"{KeyPrefix}:aside", confirmedBy: null, _time);
        _isolated = (probe, new([probe.RunAsync]));
    }

    public async Task StopAsync()
    {
        await _running.StopAsync();
        if (_isolated is { } isolated)
            await isolated.Running.StopAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _running.DisposeAsync();
        if (_isolated is { } isolated)
            await isolated.Running.DisposeAsync();
    }
}
