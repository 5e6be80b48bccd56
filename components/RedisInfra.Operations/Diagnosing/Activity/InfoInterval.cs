using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Two replies of one server to <c>INFO all</c>, from which its counters become rates.</summary>
/// <param name="elapsed">The time between them on this machine, for a server that does not report its clock.</param>
internal sealed class InfoInterval(InfoReply before, InfoReply after, TimeSpan elapsed)
{
    private const string CommandPrefix = "cmdstat_";
    private const string ErrorPrefix = "errorstat_";

    private double Seconds => Growth("server_time_usec") is > 0 and var microseconds
        ? microseconds / 1e6
        : elapsed.TotalSeconds;

    public NodeActivity ActivityOf(RunningNode node)
    {
        var count = KeyCount.Of(node, after);
        var commandTimes = GrowthOfEach(CommandPrefix, "usec");
        double commandTime = commandTimes.Values.Sum();
        return new()
        {
            Name = node.Name,
            IsPrimary = count.IsPrimary,
            Keys = count.Keys,
            DataBytes = ServerMemory.OfData(after),
            Memory = count.Memory,
            MaxMemory = count.MaxMemory > 0 ? count.MaxMemory : null,
            Policy = after["maxmemory_policy"],
            FragmentedBytes = after.Number("allocator_frag_bytes"),
            Connections = ConnectionCount.Of(after),
            MaxConnections = after.Number("maxclients"),
            CommandsPerSecond = Rate("total_commands_processed"),
            ConnectionsPerSecond = Rate("total_connections_received"),
            EvictionsPerSecond = Rate("evicted_keys"),
            BusyShare = BusyShare(),
            CommandShares = commandTimes.ToImmutableSortedDictionary(
                each => each.Key.Replace('|', ' ').ToUpperInvariant(),
                each => Math.Round(each.Value / commandTime, 3),
                StringComparer.Ordinal),
            Errors = GrowthOfEach(ErrorPrefix, "count").ToImmutableSortedDictionary(StringComparer.Ordinal),
        };
    }

    private double? BusyShare()
    {
        var used = MainThreadSeconds(after) - MainThreadSeconds(before);
        return used is { } seconds ? Math.Round(Math.Clamp(seconds / Seconds, 0, 1), 3) : null;
    }

    private static double? MainThreadSeconds(InfoReply info) =>
        info.Real("used_cpu_user_main_thread") + info.Real("used_cpu_sys_main_thread");

    private double Rate(string field) => Math.Round(Growth(field) / Seconds, 1);

    // A counter starts again when the server restarts, or after CONFIG RESETSTAT.
    private long Growth(string field) => Math.Max(0, after.Number(field) - before.Number(field) ?? 0);

    /// <summary>Returns the growth of one counter in each field with this prefix, if it has grown.</summary>
    private Dictionary<string, long> GrowthOfEach(string prefix, string counter)
    {
        long CounterOf(InfoReply info, string field) => InfoReply.ParseNested(info[field]).Number(counter) ?? 0;

        return after.Names
            .Where(field => field.StartsWith(prefix, StringComparison.Ordinal))
            .Select(field => (Name: field[prefix.Length..], Growth: CounterOf(after, field) - CounterOf(before, field)))
            .Where(each => each.Growth > 0)
            .ToDictionary(each => each.Name, each => each.Growth, StringComparer.Ordinal);
    }
}
