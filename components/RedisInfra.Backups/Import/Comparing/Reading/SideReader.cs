namespace RedisInfra.Backups;

/// <summary>Reads one side of a comparison. Calls must not overlap.</summary>
internal abstract class SideReader(ServerVersion server, KeyWriter writer) : IDisposable
{
    private static readonly KeyQuery s_expiryTime = new("PEXPIRETIME");
    private static readonly KeyQuery s_ttl = new("PTTL");

    private readonly Func<DateTimeOffset>? _clock = KeyDump.ClockFor(server, writer);

    public ServerVersion Server => server;

    /// <summary>Whether every reading of a key gives the same expiry time. An older server only says how long the key has left.</summary>
    public bool HasExactExpiries => _clock is null;

    /// <summary>The query for <see cref="ExpiryIn"/>.</summary>
    public KeyQuery Expiry => HasExactExpiries ? s_expiryTime : s_ttl;

    /// <summary>Sends all queries for each key. Returns the replies for the first key, then those for the second, and so on.</summary>
    public abstract Task<object?[]> AskAsync(IReadOnlyList<DatabaseKey> keys, KeyQuery[] queries, ReplySpool spool, CancellationToken stop);

    public abstract void Dispose();

    /// <summary>Returns Unix time in milliseconds for a reply that has just arrived, or null if the key has no TTL.</summary>
    public long? ExpiryIn(object? reply) => reply is not (null or "-1") && Replies.NumberOf(reply) is >= 0 and var milliseconds
        ? milliseconds + (_clock?.Invoke().ToUnixTimeMilliseconds() ?? 0)
        : null;

    /// <summary>Reads the keys' expiry times and values, all at once.</summary>
    protected async Task<KeyReading[]> DumpAsync(IReadOnlyList<DatabaseKey> keys, ReplySpool spool, CancellationToken stop)
    {
        // The TTL is read first. Otherwise a key that expires between the two commands would seem to have no TTL.
        if (HasExactExpiries)
            return ReadingsIn(keys, await AskAsync(keys, [Expiry, KeyQuery.Dump], spool, stop));

        // A remaining time would be wrong by as long as the values take to arrive.
        var expiries = Array.ConvertAll(await AskAsync(keys, [Expiry], spool, stop), ExpiryIn);
        var dumps = await AskAsync(keys, [KeyQuery.Dump], spool, stop);
        return [.. keys.Select((key, index) => KeyReading.Of(key, expiries[index], dumps[index]))];
    }

    /// <param name="replies">For each key, the replies to <see cref="Expiry"/> and to <c>DUMP</c>.</param>
    protected KeyReading[] ReadingsIn(IReadOnlyList<DatabaseKey> keys, object?[] replies)
    {
        var readings = new KeyReading[keys.Count];
        for (var index = 0; index < readings.Length; index++)
            readings[index] = KeyReading.Of(keys[index], ExpiryIn(replies[2 * index]), replies[(2 * index) + 1]);
        return readings;
    }
}
