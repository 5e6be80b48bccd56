namespace RedisInfra.Verification;

/// <summary>Publishes from one client, and records when the other client receives a message.</summary>
/// <remarks>Two loops share a channel in opposite directions, as the servers of a SignalR backplane do.</remarks>
internal sealed class MessageLoop(IApplicationClient publisher, IApplicationClient subscriber, string channel, TimeProvider time)
{
    public static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly string _message = Guid.NewGuid().ToString();
    private readonly List<long> _received = [];
    private readonly Lock _lock = new();
    private volatile bool _isDenied;

    public async Task RunAsync(TimeSpan pause, CancellationToken stop)
    {
        await TryAsync(() => subscriber.SubscribeAsync(channel, Receive));
        await Pace.RepeatAsync(_ => PublishAsync(), pause, time, stop);
    }

    /// <summary>Returns the timestamps of the received messages. There are none if the server refuses Pub/Sub.</summary>
    public IReadOnlyList<long> Snapshot()
    {
        lock (_lock)
            return [.. _received];
    }

    private Task PublishAsync() =>
        _isDenied ? Task.CompletedTask : TryAsync(() => publisher.PublishAsync(channel, _message));

    private void Receive(string? message)
    {
        if (!string.Equals(message, _message, StringComparison.Ordinal))
            return;
        lock (_lock)
            _received.Add(time.GetTimestamp());
    }

    private async Task TryAsync(Func<Task> send)
    {
        try
        {
            await send().WaitAsync(WriteLoop.Timeout, time);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            // Any other failure shows as a gap.
            if (RedisFailure.WordOf(e) is "NOPERM")
                _isDenied = true;
        }
    }
}
