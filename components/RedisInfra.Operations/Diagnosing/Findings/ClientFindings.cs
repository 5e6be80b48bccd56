using static RedisInfra.Operations.Figures;

namespace RedisInfra.Operations;

/// <summary>Finds clients that take too many connections or too much memory.</summary>
internal static class ClientFindings
{
    private const double NearlyAllConnections = 0.8;
    private const int ManyConnections = 500;
    private const double MostlyIdle = 0.9;
    private const long LargeBuffer = 8 << 20;
    private const double LargeShare = 0.1;
    private const int HighConnectionRate = 100;
    private const int FewCommandsPerConnection = 10;

    public static IEnumerable<Finding> FindLeaks(FindingContext context)
    {
        foreach (var groups in context.Evidence.Clients.GroupBy(group => group.Node, StringComparer.Ordinal))
        {
            // The pods of one application have one name and user, but many addresses.
            var application = groups.GroupBy(group => (group.Name, group.User))
                .Select(same => same.OrderByDescending(group => group.Connections).ToList())
                .MaxBy(same => same.Sum(group => group.Connections))!;
            if (FindLeak(context, application) is { } leak)
                yield return leak;
        }
    }

    public static IEnumerable<Finding> FindLargeBuffers(FindingContext context) =>
        from clients in context.Evidence.Clients
        where clients.BufferBytes >= LargeBuffer
        let node = context.ActivityOf(clients.Node)
        select new Finding(
            node?.MemoryShare >= MemoryFindings.Full ? Severity.Critical : Severity.Warning,
            "client-buffers",
            $"{clients.Description} holds {Bytes(clients.BufferBytes!.Value)} of buffers on {clients.Node}")
        {
            Evidence = [$"it has {Number(clients.Connections)} connections, and its last command is {clients.Command}"],
            Advice = "Make the client read its replies and messages faster. Buffers take the memory of the data",
            Next = FindingContext.Explain("redis.maxmemory-clients"),
            Explains = other => other.Shows(Symptom.FullMemory, clients.Node) && clients.BufferBytes >= LargeShare * node?.Memory,
        };

    public static IEnumerable<Finding> FindMonitors(FindingContext context) =>
        from clients in context.Evidence.Clients
        where clients.Command is "MONITOR"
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
            Evidence = [$"they sent only {Number(peak.Commands / peak.Seconds)} commands a second", Span(periods[0].From, periods[^1])],
            Advice = "Keep connections open, because a connection costs more than a command, above all with TLS",
            Next = context.Ask(same.Key, "CLIENT LIST"),
            LastSeen = periods[^1].To,
            Explains = other => periods[^1].IsObserved
                && (other.Shows(Symptom.HighLoad, same.Key) || other.Shows(Symptom.Overhead, same.Key)),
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

    private static bool IsChurn(CounterPeriod period) =>
        (period.IsObserved || period.Connections >= ManyConnections)
        && period.Connections >= HighConnectionRate * period.Seconds
        && period.Commands < FewCommandsPerConnection * period.Connections;

    /// <param name="application">The groups with one name and user on one node, largest first.</param>
    private static Finding? FindLeak(FindingContext context, List<ClientGroup> application)
    {
        var largest = application[0];
        var node = context.ActivityOf(largest.Node);
        var connections = application.Sum(group => group.Connections);
        var idle = application.Sum(group => group.Idle ?? 0);
        var isFull = largest.IsFromLog || node?.Connections >= node?.MaxConnections;
        var isNearlyFull = node?.Connections >= NearlyAllConnections * node?.MaxConnections;
        var hoardsIdle = largest.Connections >= ManyConnections && largest.Idle >= MostlyIdle * largest.Connections;
        if (!isFull && !isNearlyFull && !hoardsIdle)
            return null;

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
            Advice = "Restart that client, and make it reuse its connections. "
                + "If it needs them all, raise redis.maxclients, which an update applies even to a full node",
            Next = isFull ? FindingContext.Explain("redis.maxclients") : context.Ask(largest.Node, "CLIENT LIST"),
            Harm = isFull ? Harm.Outage : Harm.Risk,
            Explains = other => other.Shows(Symptom.RefusedConnections, largest.Node)
                || (isFull && other.Shows(Symptom.Unavailable, largest.Node)),
        };
    }
}
