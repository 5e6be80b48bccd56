using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Polls a shard from just before the fault, and records when the failure was detected and when a replica was promoted.</summary>
internal sealed class FailoverWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(25);

    private readonly TimeProvider _time;
    private readonly TimeSpan _pause;
    private readonly BackgroundTasks _running;
    private readonly Lock _lock = new();
    private long? _detected;
    private (RunningNode Node, long At)? _promoted;
    private bool _hasRestarted;

    /// <param name="hasRestarted">A query for whether the old primary has restarted as the primary; null if nodes do not restart by themselves.</param>
    public FailoverWatch(
        VerificationContext context, Shard shard, ImmutableArray<Func<Task<bool>>> detectors, Func<Task<bool>>? hasRestarted, TimeProvider time)
    {
        _time = time;
        _pause = Pace.ForObserving(context.Deployment, s_pause);
        var polls = new List<Func<CancellationToken, Task>>();
        foreach (var replica in shard.Replicas)
            polls.Add(PollUntil(async () => (await context.Nodes.ReplicationAsync(replica)).IsPrimary, at => _promoted ??= (replica, at)));
        foreach (var hasDetected in detectors)
            polls.Add(PollUntil(hasDetected, RecordDetection));
        if (hasRestarted is not null)
            polls.Add(PollUntil(hasRestarted, _ => _hasRestarted = true));
        _running = new(polls);
    }

    /// <summary>The timestamp at which the failure was first detected; null if a replica was promoted before that.</summary>
    public long? Detected
    {
        get
        {
            lock (_lock)
                return _detected;
        }
    }

    /// <summary>The replica that took over, and when.</summary>
    public (RunningNode Node, long At)? Promoted
    {
        get
        {
            lock (_lock)
                return _promoted;
        }
    }

    /// <summary>Whether the old primary has restarted and is the primary again.</summary>
    public bool HasRestarted
    {
        get
        {
            lock (_lock)
                return _hasRestarted;
        }
    }

    public ValueTask DisposeAsync() => _running.DisposeAsync();

    // A dead primary can be replaced before any timeout expires. A cluster still marks it as failed later, but that did not cause the failover.
    private void RecordDetection(long at)
    {
        if (_promoted is null)
            _detected ??= at;
    }

    /// <summary>Returns a task that polls until the event has happened, and then records its timestamp under the lock.</summary>
    private Func<CancellationToken, Task> PollUntil(Func<Task<bool>> happened, Action<long> recordTime) => async stop =>
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                if (await happened())
                {
                    lock (_lock)
                        recordTime(_time.GetTimestamp());
                    return;
                }
            }
            catch (RedisNodeException)
            {
                // An unreachable node counts as not having seen the event. Poll again.
            }

            await Pace.PauseAsync(_pause, _time);
        }
    };
}
