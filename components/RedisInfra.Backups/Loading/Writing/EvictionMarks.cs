using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Protects keys from eviction as <c>BLESS</c> did at the source. A <c>RESTORE</c> payload does not carry that mark.</summary>
internal static class EvictionMarks
{
    public static Task WriteAsync(KeyWriter writer, IEnumerable<RdbEntry> written, CancellationToken stop) =>
        Task.WhenAll(written.Where(entry => entry.IsBlessed && entry.EndsKey).Select(entry => WriteAsync(writer, entry, stop)));

    private static async Task WriteAsync(KeyWriter writer, RdbEntry entry, CancellationToken stop)
    {
        try
        {
            object[] arguments = ["SET", (RedisKey)entry.Key, "NO-EVICT"];
            await writer.WithRetriesAsync(entry.Database, keys => keys.ExecuteAsync("BLESS", arguments, CommandFlags.DemandMaster), stop);
        }
        catch (RedisServerException e) when (e.Message.StartsWith("ERR no such key", StringComparison.Ordinal))
        {
            // The key has expired, or else the final count misses it.
        }
    }
}
