using System.Globalization;

namespace RedisInfra.Topology;

internal static class Plural
{
    /// <summary>Returns text such as "1 shard" or "3 shards".</summary>
    public static string Count(int count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count} {noun}{(count == 1 ? "" : "s")}");
}
