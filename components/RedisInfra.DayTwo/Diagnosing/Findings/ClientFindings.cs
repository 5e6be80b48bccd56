using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds clients that take too many connections or too much memory.</summary>
internal static class ClientFindings
{
    private const double NearlyAllConnections = 0.8;
    private const int ManyConnections = 500;
    private const double MostlyIdle = 0.5;
    private const int ManyIdleConnections = 450;
    private const long LargeBuffer = 8 << 20;
    private const double LargeShare = 0.1;
    private const int HighConnectionRate = 100;
    private const int FewCommandsPerConnection = 10;

    public static IEnumerable<Finding> FindLeaks(FindingContext context)
    {
        foreach (var groups in context.Evidence.Clients.GroupBy(group => group.Node, StringComparer.Ordinal))
        {
            // The pods of one application have one name and user, but many addresses.
            var applications = groups.GroupBy(group => (group.Name, group.User))
                .Select(same => same.OrderByDescending(HoardsIdle).ThenByDescending(group => group.Connections).ToList())
                .OrderByDescending(same => same.Sum(group => group.Connections))
                .ToList();

            // A larger pool that is in use must not hide a leak, nor be blamed for it.
            var suspects = applications.Where(application => HoardsIdle(application[0])).DefaultIfEmpty(applications[0]);
            foreach (var leak in suspects.Select(application => FindLeak(context, application)).OfType<Finding>())
                yield return leak;
        }
    }

    public static IEnumerable<Finding> FindLargeBuffers(FindingContext context) =>
        from clients in context.Evidence.Clients
        where clients.BufferBytes >= LargeBuffer
        let node = context.ActivityOf(clients.Node)
        let takesMuchMemory = clients.BufferBytes >= LargeShare * node?.Memory
        select new Finding(
            takesMuchMemory && node?.MemoryShare >= MemoryFindings.Full ? Severity.Critical : Severity.Warning,
            "client-buffers",
            $"{clients.Description} holds {Bytes(clients.BufferBytes!.Value)} of buffers on {clients.Node}")
        {
            Evidence =
            [
                $"it has {Topology.Plural.Count((int)clients.Connections, "connection")}, and the one with the largest buffers "
                    + $"last sent {clients.CommandOfLargestBuffer}",
            ],
            Advice = "Make the client read its replies and messages faster, or send less at once. Buffers take the memory of the data",
            Next = FindingContext.Explain("redis.maxmemory-clients"),
            Explains = other => other.Shows(Symptom.FullMemory, clients.Node) && takesMuchMemory,
        };

    public static IEnumerable<Finding> FindMonitors(FindingContext context) =>
        from clients in context.Evidence.Clients
        where clients.LastSent("MONITOR")
        select new Finding(Severity.Warning, "monitor-running", $"{clients.Description} runs MONITOR on {clients.Node}")
        {
            Evidence = ["the node sends that client a copy of every command"],
            Advice = "End it",
            Next = context.Ask(clients.Node, "CLIENT LIST"),
            Explains = other => other.Shows(Symptom.HighLoad, clients.Node),
        };

    public static IEnumerable<Finding> FindOpenTransactions(FindingContext context) =>
        from clients in context.Evidence.Clients
        where clients.StuckCommands > 0
        select new Finding(Severity.Warning, "open-transaction", $"{clients.Description} stays in MULTI on {clients.Node}")
        {
            Evidence = [$"{Number(clients.StuckCommands)} commands were answered with QUEUED, and have not run"],
            Advice = "End each transaction with EXEC or DISCARD before its connection returns to the pool. "
                + "Closing the connection discards those commands",
            Next = context.Ask(clients.Node, "CLIENT LIST"),
            Harm = Harm.Failures,
        };

    public static IEnumerable<Finding> FindChurn(FindingContext context) =>
        from same in context.Evidence.Counters.Where(IsChurn).GroupBy(period => period.Node, StringComparer.Ordinal)
        let periods = context.Latest(same, period => period.To)
        let peak = periods.MaxBy(period => period.Connections / period.Seconds)
        select new Finding(
            Severity.Warning,
            "connection-churn",
            $"clients opened {Number(peak.Connections / peak.Seconds)} connections a second to {same.Key}")
        {
            Evidence =
            [
                $"all of its clients together sent {Number(peak.Commands / peak.Seconds)} commands a second",
                Span(periods[0].From, periods[^1]),
            ],
            Advice = "Keep connections open in a pool, because a connection costs more than a command, above all with TLS",
            Next = context.Ask(same.Key, "CLIENT LIST"),
            LastSeen = periods[^1].To,
            Explains = other => periods[^1].IsObserved && FollowsFromChurn(other, periods[^1]),
        };

    public static IEnumerable<Finding> FindRefusedConnections(FindingContext context) =>
        from same in context.Evidence.Counters
            .Where(period => period.RejectedConnections > 0)
            .GroupBy(period => period.Node, StringComparer.Ordinal)
        let periods = context.Latest(same, period => period.To)
        let count = periods.Sum(period => period.RejectedConnections)
        select new Finding(Severity.Critical, "maxclients", $"{same.Key} refused {Number(count)} connections at maxclients")
        {
            Evidence = [Span(periods[0].From, periods[^1])],
            Advice = "Limit the clients' pools, or raise redis.maxclients. The node's log lists the clients if it stayed full for a second",
            Next = context.Logs,
            LastSeen = periods[^1].To,
            Node = same.Key,
            Symptom = Symptom.RefusedConnections,
        };

    private static bool IsChurn(CounterPeriod period)
    {
        var closed = period.Connections - period.KeptConnections;
        var isFrequent = (period.IsObserved || closed >= ManyConnections) && closed >= HighConnectionRate * period.Seconds;

        // Every pool connects again after a restart or a failover.
        var mayBeReconnection = period is { IsDisturbed: true, IsObserved: false } && !IsMostlyHandshakes(period);
        return isFrequent && !mayBeReconnection;
    }

    private static bool IsMostlyHandshakes(CounterPeriod period) => period.Commands < FewCommandsPerConnection * period.Connections;

    private static bool FollowsFromChurn(Finding other, CounterPeriod period)
    {
        var isHandshake = other.Key?.Split(' ')[0] is "AUTH" or "HELLO" or "SELECT" or "READONLY" or "PING" or "COMMAND";
        if (other.Shows(Symptom.Overhead, period.Node))
            return isHandshake || IsMostlyHandshakes(period);
        return other.Shows(Symptom.HighLoad, period.Node) && IsMostlyHandshakes(period);
    }

    // A leak and a healthy pool are one group if neither has a name.
    private static bool HoardsIdle(ClientGroup group) => group.Idle >= Math.Max(ManyIdleConnections, MostlyIdle * group.Connections);

    /// <param name="application">The groups with one name and user on one node, the most suspect first.</param>
    private static Finding? FindLeak(FindingContext context, List<ClientGroup> application)
    {
        var largest = application[0];
        var node = context.ActivityOf(largest.Node);
        var connections = application.Sum(group => group.Connections);
        var idle = application.Sum(group => group.Idle ?? 0);
        var isFull = largest.IsFromLog || node?.Connections >= node?.MaxConnections;
        var isNearlyFull = node?.Connections >= NearlyAllConnections * node?.MaxConnections;
        if (!isFull && !isNearlyFull && !HoardsIdle(largest))
            return null;

        var isInUse = !largest.IsFromLog && !HoardsIdle(largest) && idle < MostlyIdle * connections;
        var remedy = isInUse
            ? "Most of its connections are in use, so limit the clients' pools"
            : "If its connections only grow, restart that client and make it reuse them";
        var others = application.Count > 1 ? $" and {Topology.Plural.Count(application.Count - 1, "other host")}" : "";
        var effect = isFull ? ", which refuses new ones" : "";
        var summary = $"{largest.Description}{others} holds {Number(connections)} connections to {largest.Node}{effect}";
        return new(isFull ? Severity.Critical : Severity.Warning, "connection-leak", summary)
        {
            Evidence = largest.IsFromLog
                ? ["the node is at maxclients, and its monitor loop logged the clients"]
                :
                [
                    $"the node has {Number(node?.Connections ?? connections)} connections of {Number(node?.MaxConnections ?? 0)}",
                    $"{Number(idle)} of the client's connections have been idle for a minute",
                ],
            Advice = $"{remedy}. "
                + "If it needs them all, raise redis.maxclients, which an update applies even to a full node",
            Next = isFull ? FindingContext.Explain("redis.maxclients") : context.Ask(largest.Node, "CLIENT LIST"),
            Harm = isFull ? Harm.Outage : Harm.Risk,
            Explains = other => other.Shows(Symptom.RefusedConnections, largest.Node)
                || (isFull && other.Shows(Symptom.Unavailable, largest.Node)),
        };
    }
}
