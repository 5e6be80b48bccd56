using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Polls the data nodes' clients before a fault, and after it until the drill ends.</summary>
internal sealed class ApplicationWatch(VerificationContext context, ImmutableArray<Shard> shards, IReadOnlyList<RunningNode> disturbed)
    : IAsyncDisposable
{
    /// <summary>A request for more ids could take the server more than one read.</summary>
    private const int MaxUnansweredIds = 500;

    /// <summary>On a slow machine or route, a few listings could all show a ping instead of the work.</summary>
    private const int MinBaselineListings = 8;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    /// <summary>How long the applications are watched before the fault.</summary>
    private static readonly TimeSpan s_baseline = TimeSpan.FromSeconds(3);

    private readonly ImmutableArray<ClientFeed> _feeds = [.. shards.SelectMany(shard => shard.Members).Select(node => new ClientFeed(context, node))];
    private readonly Dictionary<ClientFeed, IRawConnection> _spareConnections = [];
    private BackgroundTasks? _polling;
    private bool _freezes;

    /// <summary>Null if no application was connected, or if the clients could not be listed.</summary>
    public ApplicationTracker? Tracker { get; private set; }

    /// <summary>Why the clients could not be listed before the fault. Null if they were.</summary>
    public string? Failure { get; private set; }

    /// <summary>Watches the applications for a few seconds. Without any, it only pauses.</summary>
    /// <param name="freezes">Whether the fault will suspend the disturbed nodes.</param>
    public async Task TakeBaselineAsync(TimeSpan pause, bool freezes, CancellationToken cancellation)
    {
        Task<ClientListing[]> ListAsync(Func<ApplicationId, bool>? isSampled) =>
            Task.WhenAll(_feeds.Select(feed => feed.ListAsync(isSampled, cancellation)));

        _freezes = freezes;
        var paused = Task.Delay(pause, context.Time, cancellation);
        try
        {
            List<ClientListing> listings = [.. await ListAsync(isSampled: null)];
            if (listings.SelectMany(listing => listing.Clients).Any(listed => listed.IsApplicationOf(context.Deployment)))
            {
                var began = context.Time.GetTimestamp();
                foreach (var feed in _feeds.Where(IsFrozen).Where(feed => feed.ReadsInOrder))
                    _spareConnections[feed] = await feed.ConnectAsync().WaitAsync(cancellation);
                for (var (count, isLast) = (1, false); !isLast; count++)
                {
                    await Task.Delay(s_pause, context.Time, cancellation);
                    isLast = count >= MinBaselineListings && context.Time.GetElapsedTime(began) >= s_baseline;
                    listings.AddRange(await ListAsync(isLast ? null : _ => true));
                }

                Tracker = new(new(context.Deployment, shards, listings, context.Time), shards, disturbed, context.Time);
            }
        }
        catch (Exception e) when (e is RedisNodeException or IOException or TimeoutException)
        {
            Failure = e.Message;
        }

        await paused;
    }

    public void Start()
    {
        if (Tracker is not { AreAllBack: false } tracker)
            return;
        foreach (var feed in _feeds)
            feed.IsPatient = IsFrozen(feed);
        var polls = _feeds.Select(feed => (Func<CancellationToken, Task>)(stop => PollAsync(feed, tracker, stop)));
        var searches = _spareConnections.Keys
            .Select(feed => (Func<CancellationToken, Task>)(stop => FindUnansweredAsync(feed, tracker, stop)));
        _polling = new(polls.Concat(searches));
    }

    public Task StopAsync() => _polling?.StopAsync() ?? Task.CompletedTask;

    /// <summary>Finds where the connections before the fault came from. The proxies remember that, so it can wait until all is measured.</summary>
    public async Task<ClientOrigins> FindOriginsAsync(CancellationToken cancellation)
    {
        if (Tracker?.Baseline is not { } baseline)
            return ClientOrigins.None;
        var connections = baseline.Connections.SelectMany(sightings => sightings).Select(sighting => sighting.ToSeen(context.Time));
        return await new ClientOriginReader(context.Deployment, context.Time).ReadAsync(baseline.Listed, [.. connections], cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        if (_polling is not null)
            await _polling.DisposeAsync();
        foreach (var connection in _spareConnections.Values)
            connection.Dispose();
        foreach (var feed in _feeds)
            feed.Dispose();
    }

    private bool IsFrozen(ClientFeed feed) => _freezes && disturbed.Contains(feed.Node);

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

            await PauseAsync(stop);
        }
    }

    private async Task FindUnansweredAsync(ClientFeed feed, ApplicationTracker tracker, CancellationToken stop)
    {
        var ids = tracker.Parts.Where(progress => !progress.Part.Waits)
            .SelectMany(progress => progress.Usual.Connections)
            .Where(each => each.Connection.Node == feed.Node.Name)
            .Select(each => each.Connection.Id)
            .ToList();
        if (ids.Count is 0 or > MaxUnansweredIds || _spareConnections[feed] is not RawConnection connection)
            return;

        while (!stop.IsCancellationRequested && context.Time.GetElapsedTime(feed.ListedAt) < UnansweredClients.Delay)
            await PauseAsync(stop);
        if (await UnansweredClients.FindAsync(connection, ids, context.Time, stop) is { } unanswered)
            tracker.ObserveUnanswered(feed.Node, unanswered);
    }

    private async Task PauseAsync(CancellationToken stop) =>
        await Task.Delay(s_pause, context.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
