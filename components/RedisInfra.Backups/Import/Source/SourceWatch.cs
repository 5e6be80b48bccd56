namespace RedisInfra.Backups;

/// <summary>Observes a source's primaries in the background, and on demand.</summary>
internal sealed class SourceWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(500);

    private readonly PrimaryFinder _finder;
    private readonly SemaphoreSlim _observing = new(1);
    private readonly PeriodicTimer _timer;
    private readonly Task _watching;
    private volatile CancellationTokenSource _replaced = new();

    public SourceWatch(ImportSource source, PrimaryFinder finder, TimeProvider time)
    {
        _finder = finder;
        _timer = new(s_interval, time);
        Latest = new([source.Address], "it has not answered yet");
        _watching = WatchAsync();
    }

    public SourceView Latest { get; private set; }

    /// <summary>Is cancelled when a primary of <see cref="Latest"/> is replaced. Read it before that view.</summary>
    public CancellationToken Replaced => _replaced.Token;

    public async Task<SourceView> ObserveAsync()
    {
        await _observing.WaitAsync(CancellationToken.None);
        try
        {
            var previous = Latest;
            Latest = await _finder.FindAsync(previous);
            if (!Latest.Primaries.SequenceEqual(previous.Primaries))
                await Interlocked.Exchange(ref _replaced, new()).CancelAsync();
            return Latest;
        }
        finally
        {
            _observing.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _watching;
        _finder.Dispose();
        _observing.Dispose();
        _replaced.Dispose();
    }

    private async Task WatchAsync()
    {
        while (await _timer.WaitForNextTickAsync(CancellationToken.None))
            await ObserveAsync();
    }
}
