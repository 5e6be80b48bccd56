using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Lists the data nodes' clients before a fault, and polls them after it until the applications are back.</summary>
internal sealed class ApplicationWatch(VerificationContext context, ImmutableArray<Shard> shards, IReadOnlyList<RunningNode> disturbed)
    : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    private readonly ImmutableArray<ClientFeed> _feeds = [.. shards.SelectMany(shard => shard.Members).Select(node => new ClientFeed(context, node))];
    private BackgroundTasks? _polling;

    /// <summary>Null if no application was connected, or if the clients could not be listed.</summary>
    public ApplicationTracker? Tracker { get; private set; }

    /// <summary>Why the clients could not be listed before the fault. Null if they were.</summary>
    public string? Failure { get; private set; }

    /// <summary>Lists the clients at the start and at the end of a pause.</summary>
    public async Task TakeBaselineAsync(TimeSpan pause, CancellationToken cancellation)
    {
        Task<ClientListing[]> ListAllAsync() => Task.WhenAll(_feeds.Select(feed => feed.ListAsync(isAwaited: null, cancellation)));

        var paused = Task.Delay(pause, context.Time, cancellation);
        try
        {
            var first = await ListAllAsync();
            await paused;
            if (first.SelectMany(listing => listing.Clients).Any(listed => listed.IsApplicationOf(context.Deployment)))
                Tracker = new(new(context.Deployment, shards, first, await ListAllAsync()), shards, disturbed);
        }
        catch (RedisNodeException e)
        {
            Failure = e.Message;
            await paused;
        }
    }

    /// <param name="freezes">Whether the fault suspends the disturbed nodes.</param>
    public void Start(bool freezes)
    {
        if (Tracker is not { AreAllBack: false } tracker)
            return;
        foreach (var feed in _feeds)
            feed.IsPatient = freezes && disturbed.Contains(feed.Node);
        _polling = new(_feeds.Select(feed => (Func<CancellationToken, Task>)(stop => PollAsync(feed, tracker, stop))));
    }

    public Task StopAsync() => _polling?.StopAsync() ?? Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_polling is not null)
            await _polling.DisposeAsync();
        foreach (var feed in _feeds)
            feed.Dispose();
    }

    private async Task PollAsync(ClientFeed feed, ApplicationTracker tracker, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested && tracker.IsWorthListing(feed.Node))
        {
            try
            {
                tracker.Observe(await feed.ListAsync(tracker.IsAwaited, stop));
            }
            catch (Exception e) when (e is RedisNodeException or OperationCanceledException)
            {
                // A promotion closes this connection too. The judge notices if the new primary never answers.
            }

            await Task.Delay(s_pause, context.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
