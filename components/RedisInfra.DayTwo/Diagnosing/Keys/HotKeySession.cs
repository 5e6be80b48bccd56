using System.Text;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.DayTwo;

/// <summary>A reply to <c>HOTKEYS GET</c>.</summary>
internal sealed class HotKeySession(Dictionary<string, RedisResult> fields)
{
    public bool IsActive => Number("tracking-active") == 1;

    /// <summary>Identifies the session.</summary>
    public long StartedAt => Number("collection-start-time-unix-ms");

    /// <summary>Returns null if the node has no session.</summary>
    public static HotKeySession? Parse(RedisResult reply) =>
        reply.Length > 0 ? new(reply[0].ToDictionary(StringComparer.Ordinal)) : null;

    /// <summary>Returns the keys that lead by time or by traffic, without our own.</summary>
    public IEnumerable<HotKey> KeysOn(string node)
    {
        var microseconds = Ranking("by-cpu-time-us");
        var bytes = Ranking("by-net-bytes");
        var seconds = Math.Max(1, Number("collection-duration-ms")) / 1000.0;
        foreach (var key in microseconds.Keys.Union(bytes.Keys).Where(key => !KeyPrefix.IsOurs((byte[]?)key)))
        {
            var name = (byte[])key!;
            var cpuShare = ShareOf(microseconds, key, Number("all-commands-all-slots-us"));
            var networkShare = ShareOf(bytes, key, Number("net-bytes-all-commands-all-slots"));
            yield return new(PrintableText.Of(name), node, cpuShare, networkShare)
            {
                BusyShare = Math.Min(1, microseconds.GetValueOrDefault(key) / 1e6 / seconds),
                BytesPerSecond = (long)(bytes.GetValueOrDefault(key) / seconds),
                RawName = Encoding.UTF8.GetString(name),
            };
        }
    }

    private static double? ShareOf(Dictionary<RedisKey, long> ranking, RedisKey key, long total) =>
        total > 0 && ranking.TryGetValue(key, out var part) ? Math.Min(1, (double)part / total) : null;

    private long Number(string field) => fields.TryGetValue(field, out var value) ? (long)value : 0;

    private Dictionary<RedisKey, long> Ranking(string field)
    {
        var items = (RedisResult[]?)fields.GetValueOrDefault(field) ?? [];
        return items.Chunk(2).DistinctBy(pair => (RedisKey)pair[0]).ToDictionary(pair => (RedisKey)pair[0], pair => (long)pair[1]);
    }
}
