using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Times the return of killed data nodes. A server forgets its load time, so this takes the time from its start until
/// it no longer answers <c>LOADING</c>.
/// </summary>
internal sealed class RestartWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    private readonly VerificationContext _context;
    private readonly ImmutableArray<RunningNode> _nodes;
    private readonly BackgroundTasks _running;

    // One entry for each connection, so that the last replies of a killed server do not count for its successor.
    private readonly ConcurrentQueue<(RunningNode Node, long At)> _loaded = new();

    public RestartWatch(VerificationContext context, IEnumerable<RunningNode> killed)
    {
        (_context, _nodes) = (context, [.. killed.Where(node => node.Kind == NodeKind.Data)]);
        _running = new(_nodes.Select(node => (Func<CancellationToken, Task>)(stop => WatchAsync(node, stop))));
    }

    /// <summary>Returns the slowest restart since the fault, or null if no server reports one. The nodes must be healthy.</summary>
    /// <exception cref="RedisNodeException">A node cannot be queried.</exception>
    public async Task<RestartTimes?> ReadAsync(long fault, CancellationToken cancellation)
    {
        var restarts = await Task.WhenAll(_nodes.Select(node => ReadAsync(node, fault, cancellation)));
        return restarts.MaxBy(restart => restart?.Allowance);
    }

    public ValueTask DisposeAsync() => _running.DisposeAsync();

    private static TimeSpan Clamp(TimeSpan span, TimeSpan most) => TimeSpan.FromTicks(Math.Clamp(span.Ticks, 0, most.Ticks));

    private async Task<RestartTimes?> ReadAsync(RunningNode node, long fault, CancellationToken cancellation)
    {
        var info = InfoReply.Parse(await _context.Nodes.TextAsync(node, Login.Operator, "INFO", "server"));
        var now = _context.Time.GetElapsedTime(fault);
        if (info.Number("server_time_usec") is not { } microseconds || info.Number("uptime_in_seconds") is not { } uptime)
            return null;

        // The host's clock may differ from ours. The server rounds its start down to a second.
        var hostNow = DateTimeOffset.FromUnixTimeMilliseconds(microseconds / 1000);
        var hostFault = hostNow - now;
        var started = Clamp(DateTimeOffset.FromUnixTimeSeconds(hostNow.ToUnixTimeSeconds() - uptime) - hostFault, now);
        var container = _context.ContainerStarts is { } starts ? await starts.ReadStartAsync(node, cancellation) : null;
        var platform = Clamp((container ?? hostFault) - hostFault, started);
        var loaded = _loaded
            .Where(reply => reply.Node == node)
            .Select(reply => _context.Time.GetElapsedTime(fault, reply.At))
            .FirstOrDefault(at => at > started, now);
        return new(platform, started - platform, loaded - started);
    }

    private async Task WatchAsync(RunningNode node, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var connection = await _context.DialNamedAsync(node, s_timeout);
                while (await IsLoadingAsync(connection, stop))
                    await Task.Delay(s_pause, _context.Time, stop);
                _loaded.Enqueue((node, _context.Time.GetTimestamp()));
                while (!await IsLoadingAsync(connection, stop))
                    await Task.Delay(s_pause, _context.Time, stop);
            }
            catch (Exception e) when (e is RedisNodeException or IOException or TimeoutException or OperationCanceledException)
            {
                await Task.Delay(s_pause, _context.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task<bool> IsLoadingAsync(IRawConnection connection, CancellationToken stop)
    {
        var reply = await connection.AskAsync("PING").WaitAsync(s_timeout, _context.Time, stop);
        return reply.StartsWith("-LOADING", StringComparison.Ordinal);
    }
}
