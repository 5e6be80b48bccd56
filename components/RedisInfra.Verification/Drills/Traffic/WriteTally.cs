using StackExchange.Redis;

namespace RedisInfra.Verification;

/// <summary>Counts a drill's writes by whether they were acknowledged and whether they exist afterwards.</summary>
internal sealed record WriteTally(long Acknowledged, long AcknowledgedLost, long Unacknowledged, long UnacknowledgedFound)
{
    private const int Attempts = 20;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);

    /// <summary>The number of lost writes that should have been durable.</summary>
    public long DurableLost { get; init; }

    /// <summary>Reads back each write's key, and deletes it.</summary>
    /// <param name="excused">Writes that may be lost although they were acknowledged.</param>
    public static async Task<WriteTally> CountAsync(
        IApplicationClient client, IEnumerable<Write> writes, Func<Write, bool> excused, TimeProvider time)
    {
        var tally = new WriteTally(0, 0, 0, 0);
        foreach (var ofKey in writes.GroupBy(write => write.Key, StringComparer.Ordinal))
        {
            var value = await RepeatAsync(() => client.GetAsync(ofKey.Key), time).Unwrap();
            foreach (var write in ofKey)
                tally = tally.Add(write.Outcome == WriteOutcome.Acknowledged, write.IsIn(value), excused(write));
            await RepeatAsync(() => client.DeleteAsync(ofKey.Key), time);
        }

        return tally;
    }

    // The client has an application's timeout of one second, which a busy machine or tunnel can exceed. Returns the request that succeeded.
    // Reading and deleting a key can both be repeated. A connection fails when the old primary is demoted.
    private static Task<TRequest> RepeatAsync<TRequest>(Func<TRequest> send, TimeProvider time)
        where TRequest : Task => Retry.RunAsync(Attempts, e => e is RedisTimeoutException or RedisConnectionException or ObjectDisposedException, async () =>
        {
            var request = send();
            await request.WaitAsync(s_timeout, time);
            return request;
        });

    private WriteTally Add(bool acknowledged, bool found, bool excused)
    {
        if (!acknowledged)
            return this with { Unacknowledged = Unacknowledged + 1, UnacknowledgedFound = UnacknowledgedFound + (found ? 1 : 0) };
        return this with
        {
            Acknowledged = Acknowledged + 1,
            AcknowledgedLost = AcknowledgedLost + (found ? 0 : 1),
            DurableLost = DurableLost + (found || excused ? 0 : 1),
        };
    }
}
