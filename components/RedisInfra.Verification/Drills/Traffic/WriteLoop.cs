namespace RedisInfra.Verification;

/// <summary>Writes at a steady rate. A failed write is recorded and not retried, so the log shows what users would see.</summary>
internal sealed class WriteLoop(IApplicationClient client, string key, TimeProvider time)
{
    /// <summary>The keys' TTL. It must outlast the drill and the final count, which can take long on a large data set.</summary>
    public static readonly TimeSpan Expiry = TimeSpan.FromHours(2);

    /// <summary>A fallback timeout for commands that StackExchange.Redis never completes. The library's own timeout is shorter.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public WriteLog Log { get; } = new(key, time);

    public Task RunAsync(TimeSpan pause, CancellationToken stop) => Pace.RepeatAsync(WriteAsync, pause, time, stop);

    private async Task WriteAsync(int offset)
    {
        var began = time.GetTimestamp();
        try
        {
            await TestWrite.MarkAsync(client, key, offset, Write.Mark).WaitAsync(Timeout, time);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            Log.Add(offset, RedisFailure.IsTimedOut(e) ? WriteOutcome.TimedOut : WriteOutcome.Failed, began, RedisFailure.WordOf(e));
            return;
        }

        Log.Add(offset, WriteOutcome.Acknowledged, began);
        if (Log.TryClaimExpiryRenewal())
            await client.ExpireAsync(key, Expiry).WaitAsync(Timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
