namespace RedisInfra.Verification;

/// <summary>Repeatedly reads the write that a write loop most recently had acknowledged.</summary>
internal sealed class ReadLoop(IApplicationClient client, WriteLog written, TimeProvider time)
{
    private readonly List<Read> _reads = [];
    private readonly Lock _lock = new();

    public Task RunAsync(TimeSpan pause, CancellationToken stop) => Pace.RepeatAsync(_ => ReadAsync(), pause, time, stop);

    public IReadOnlyList<Read> Snapshot()
    {
        lock (_lock)
            return [.. _reads];
    }

    private async Task ReadAsync()
    {
        if (written.LastAcknowledged is not { } number)
            return;
        var (answered, stale) = (false, false);
        try
        {
            var found = await client.GetRangeAsync(written.Key, number, number).WaitAsync(WriteLoop.Timeout, time);
            (answered, stale) = (true, found is not Write.Mark);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            // Recorded below as an unanswered read.
        }

        lock (_lock)
            _reads.Add(new Read(time.GetTimestamp(), answered, stale));
    }
}
