using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Reads a node's latency monitor.</summary>
internal static class LatencyReader
{
    /// <exception cref="RedisNodeException">The node does not answer, or refuses the command.</exception>
    public static async Task<ImmutableArray<LatencyEvent>> ReadAsync(IRedisNodes nodes, RunningNode node)
    {
        var latest = await nodes.TableAsync(node, Login.Operator, "LATENCY", "LATEST");
        var histories = await Task.WhenAll(latest.Select(row => ReadHistoryAsync(nodes, node, kind: row[0])));
        return [.. histories.SelectMany(events => events)];
    }

    private static async Task<IEnumerable<LatencyEvent>> ReadHistoryAsync(IRedisNodes nodes, RunningNode node, string kind)
    {
        var history = await nodes.TableAsync(node, Login.Operator, "LATENCY", "HISTORY", kind);
        return
            from sample in history
            let at = DateTimeOffset.FromUnixTimeSeconds(long.Parse(sample[0], CultureInfo.InvariantCulture))
            select new LatencyEvent(at, node.Name, kind, long.Parse(sample[1], CultureInfo.InvariantCulture));
    }
}
