using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Polls nodes that a drill leaves alone. If all of them fall silent together, the cause is the tunnel, the network or
/// this machine, and not the drill's fault.
/// </summary>
internal sealed class PathWatch : IAsyncDisposable
{
    private const int MaxWitnesses = 3;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    private readonly VerificationContext _context;
    private readonly ImmutableArray<RunningNode> _witnesses;
    private readonly ConcurrentQueue<long> _replies = new();
    private readonly BackgroundTasks _running;
    private volatile bool _hasWitnessRestarted;

    public PathWatch(VerificationContext context, IEnumerable<RunningNode> undisturbed)
    {
        _context = context;
        // Sentinels come first, because no load or synchronization blocks them.
        _witnesses = [.. undisturbed.OrderByDescending(node => node.Kind == NodeKind.Sentinel).Take(MaxWitnesses)];
        _replies.Enqueue(context.Time.GetTimestamp());
        _running = new(_witnesses.Select(node => (Func<CancellationToken, Task>)(stop => PollAsync(node, stop))));
    }

    // A node that has restarted was silent for a reason of its own.
    private bool CanTell => !_witnesses.IsEmpty && !_hasWitnessRestarted;

    public PathStalls FindStalls() => new(CanTell ? [.. _replies.Order(), _context.Time.GetTimestamp()] : [], _context.Time);

    /// <summary>Waits for the end of a current stall, but no longer than a step of the drill may take.</summary>
    public Task WaitUntilClearAsync(CancellationToken cancellation)
    {
        Task<bool> IsClearAsync()
        {
            var now = _context.Time.GetTimestamp();
            return Task.FromResult(!FindStalls().Covers(now));
        }

        return Polling.UntilAsync(IsClearAsync, DrillRun.StepTimeoutFor(_context.Shape), s_pause, _context.Time, cancellation);
    }

    public ValueTask DisposeAsync() => _running.DisposeAsync();

    private async Task PollAsync(RunningNode node, CancellationToken stop)
    {
        string? firstRunId = null;
        while (!stop.IsCancellationRequested)
        {
            try
            {
                var runId = await FailureDetectionQueries.ReadRunIdAsync(_context, node);
                firstRunId ??= runId;
                if (runId != firstRunId)
                    _hasWitnessRestarted = true;
                _replies.Enqueue(_context.Time.GetTimestamp());
            }
            catch (RedisNodeException e)
            {
                if (e.Refused)
                    _replies.Enqueue(_context.Time.GetTimestamp());
            }

            await Task.Delay(s_pause, _context.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
