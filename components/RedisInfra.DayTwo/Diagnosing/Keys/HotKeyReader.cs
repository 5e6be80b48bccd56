using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Finds the keys that take most of each node's work, with the server's <c>HOTKEYS</c> command.</summary>
internal static class HotKeyReader
{
    private const string KeysPerMetric = "5";

    private static readonly Version s_firstVersion = new(8, 6);

    // The server ends the tracking this long after the window, in case this process has died.
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(3);

    /// <returns>The keys of all nodes, the busiest first, and what could not be measured.</returns>
    public static async Task<(ImmutableArray<HotKey> Keys, ImmutableArray<string> Limits)> ReadAsync(
        RedisNodes nodes, IReadOnlyList<NodeReading> readings, TimeSpan window, TimeProvider time, CancellationToken stop)
    {
        var serving = readings.Where(MayHaveTraffic).ToList();
        var results = await Task.WhenAll(serving.Select(reading => ReadNodeAsync(nodes, reading, window, time, stop)));
        var keys = results.SelectMany(result => result.Keys).OrderByDescending(key => key.BusyShare);
        var limits = results.Select(result => result.Limit).OfType<string>().Distinct(StringComparer.Ordinal);
        return ([.. keys], [.. limits]);
    }

    // A primary that runs one slow command at a time can report no operations per second.
    private static bool MayHaveTraffic(NodeReading reading) =>
        reading is { Replication: not null, IsLoading: false }
        && (!reading.IsReplica || reading.Info!.Number("instantaneous_ops_per_sec") > 0);

    private static async Task<(IEnumerable<HotKey> Keys, string? Limit)> ReadNodeAsync(
        RedisNodes nodes, NodeReading reading, TimeSpan window, TimeProvider time, CancellationToken stop)
    {
        var node = reading.Node;
        var server = ServerVersion.Of(reading.Info!);
        if (server.IsValkey || server.Number < s_firstVersion)
            return ([], $"Hot keys are unknown, because {server} lacks the HOTKEYS command of Redis {s_firstVersion} and later.");
        try
        {
            // Starting would discard the results of a finished session.
            if (await ReadSessionAsync(nodes, node) is { } other)
                return ([], DescribeOtherSession(node, other));
            return await TrackAsync(nodes, node, window, time, stop) is { } session
                ? (session.KeysOn(node.Name), null)
                : ([], $"Hot keys on {node.Name} are unknown, because another client ended the HOTKEYS session.");
        }
        catch (RedisNodeException e)
        {
            return ([], $"Hot keys on {node.Name} are unknown, because HOTKEYS failed: {PrintableText.Of(e.Reason)}.");
        }
    }

    /// <returns>Null if another client has removed or replaced the session.</returns>
    private static async Task<HotKeySession?> TrackAsync(
        RedisNodes nodes, RunningNode node, TimeSpan window, TimeProvider time, CancellationToken stop)
    {
        var seconds = Math.Ceiling((window + s_grace).TotalSeconds).ToString(CultureInfo.InvariantCulture);
        await nodes.ReplyAsync(
            node, "HOTKEYS", "START", "METRICS", "2", "CPU", "NET", "COUNT", KeysPerMetric, "DURATION", seconds);
        var started = await ReadSessionAsync(nodes, node);

        // An interrupted run removes its session too.
        await Task.Delay(window, time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var session = await ReadSessionAsync(nodes, node);
        var isOurs = session is not null && session.StartedAt == started?.StartedAt;
        if (isOurs)
        {
            await nodes.ReplyAsync(node, "HOTKEYS", "STOP");
            await nodes.ReplyAsync(node, "HOTKEYS", "RESET");
        }

        stop.ThrowIfCancellationRequested();
        return isOurs ? session : null;
    }

    private static async Task<HotKeySession?> ReadSessionAsync(RedisNodes nodes, RunningNode node) =>
        HotKeySession.Parse(await nodes.ReplyAsync(node, "HOTKEYS", "GET"));

    private static string DescribeOtherSession(RunningNode node, HotKeySession session) => session.IsActive
        ? $"Hot keys on {node.Name} are unknown, because another client is tracking them; `HOTKEYS GET` shows its results."
        : $"Hot keys on {node.Name} are unknown, because the node holds an earlier session's results; `HOTKEYS RESET` discards them.";
}
