using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Two replies of one server to <c>INFO all</c>, from which its counters become rates.</summary>
/// <param name="elapsed">The time between them on this machine, for a server that does not report its clock.</param>
internal sealed class InfoInterval(InfoReply before, InfoReply after, TimeSpan elapsed)
{
    private const string CommandPrefix = "cmdstat_";
    private const string ErrorPrefix = "errorstat_";
    private const int RepeatedErrors = 5;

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
                each => CommandName.Of(each.Key),
                each => Math.Round(each.Value / commandTime, 3),
                StringComparer.Ordinal),
            Errors = Errors(),
            CommandRates = GrowthOfEach(CommandPrefix, "calls")
                .ToImmutableSortedDictionary(each => CommandName.Of(each.Key), each => Math.Round(each.Value / Seconds, 1), StringComparer.Ordinal),
            Scripts = after.Number("number_of_cached_scripts") ?? 0,
            ScriptBytes = (after.Number("used_memory_scripts") ?? 0) + (after.Number("used_memory_vm_total") ?? 0),
            ClientBytes = after.Number("mem_clients_normal") ?? 0,
            TrackedKeys = after.Number("tracking_total_keys") ?? 0,
            Patterns = after.Number("pubsub_patterns") ?? 0,
            FailedCalls = CallsOf("failed_calls"),
            RejectedCalls = CallsOf("rejected_calls"),
            FailingCommands = [.. FindFailingCommands(), .. SinceStart().FindFailingCommands()],
            ChangesPerSecond = ChangesPerSecond(),
            Databases = KeysByDatabase(after),
        };
    }

    public CounterPeriod PeriodOf(string node, DateTimeOffset end) => new(node, end - elapsed, end)
    {
        Commands = Growth("total_commands_processed"),
        Connections = Growth("total_connections_received"),
        RejectedConnections = Growth("rejected_connections"),
        Hits = Growth("keyspace_hits"),
        Misses = Growth("keyspace_misses"),
        EvictedKeys = Growth("evicted_keys"),
        EvictedScripts = Growth("evicted_scripts"),
        ExpiredKeys = Growth("expired_keys"),
        Flushes = Removals.FlushCommands.Sum(SuccessesOf),
        FlushesOfAll = SuccessesOf("flushall"),
        KeptConnections = before["connected_clients"] is "" ? 0 : Growth("connected_clients"),
        KeysBefore = KeysByDatabase(before),
        Errors = Errors(),
    };

    private static ImmutableDictionary<int, long> KeysByDatabase(InfoReply info) =>
        info.ParseDatabases().ToImmutableDictionary(database => database.Key, database => database.Value.Number("keys") ?? 0);

    private InfoInterval SinceStart() => new(InfoReply.Parse(""), after, elapsed);

    private long SuccessesOf(string command)
    {
        long GrowthOf(string counter) => GrowthOfEach(CommandPrefix, counter).GetValueOrDefault(command);

        return Math.Max(0, GrowthOf("calls") - GrowthOf("failed_calls"));
    }

    /// <summary>Returns the commands that failed or were refused in most of their attempts.</summary>
    private IEnumerable<string> FindFailingCommands()
    {
        var calls = GrowthOfEach(CommandPrefix, "calls");
        var failed = GrowthOfEach(CommandPrefix, "failed_calls");
        var rejected = GrowthOfEach(CommandPrefix, "rejected_calls");
        return
            from command in failed.Keys.Union(rejected.Keys, StringComparer.Ordinal)
            let errors = failed.GetValueOrDefault(command) + rejected.GetValueOrDefault(command)
            let successes = calls.GetValueOrDefault(command) - failed.GetValueOrDefault(command)
            where errors >= RepeatedErrors && errors > successes
            select CommandName.Of(command);
    }

    // A save lowers the counter.
    private double? ChangesPerSecond()
    {
        const string Changes = "rdb_changes_since_last_save";
        var isComparable = after.Number(Changes) >= before.Number(Changes)
            && after["rdb_last_save_time"] == before["rdb_last_save_time"];
        return isComparable ? Rate(Changes) : null;
    }

    // A script can return any word as its error.
    private ImmutableSortedDictionary<string, long> Errors() => GrowthOfEach(ErrorPrefix, "count")
        .GroupBy(error => PrintableText.Of(error.Key), error => error.Value, StringComparer.Ordinal)
        .ToImmutableSortedDictionary(same => same.Key, same => same.Sum(), StringComparer.Ordinal);

    /// <summary>Returns one total of applications' commands. If some of them still grow, it returns only those.</summary>
    private ImmutableSortedDictionary<string, long> CallsOf(string counter)
    {
        var growing = GrowthOfEach(CommandPrefix, counter);
        var totals = SinceStart().GrowthOfEach(CommandPrefix, counter)
            .Where(total => !SlowLogEntry.IsMaintenance(total.Key.Split('|')[0]))
            .ToList();
        var current = totals.FindAll(total => growing.GetValueOrDefault(total.Key) > 1); // `status` sends one probe
        return (current.Count > 0 ? current : totals)
            .ToImmutableSortedDictionary(total => CommandName.Of(total.Key), total => total.Value, StringComparer.Ordinal);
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
    private long Growth(string field) => Math.Max(0, (after.Number(field) ?? 0) - (before.Number(field) ?? 0));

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
