using static RedisInfra.Operations.Figures;

namespace RedisInfra.Operations;

/// <summary>Finds a node whose load is largely a command that a client should need only now and then.</summary>
internal static class OverheadFindings
{
    // Probes, sentinels and exporters together send a few such commands a second.
    private const double HighRate = 100;
    private const double LargeShare = 0.3;
    private const int MaxClients = 3;

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from node in context.Evidence.Nodes
        from command in node.CommandRates
        let advice = AdviceFor(command.Key)
        let timeShare = node.CommandShares.GetValueOrDefault(command.Key)
        let isFrequent = command.Value >= Math.Max(HighRate, LargeShare * node.CommandsPerSecond)
        let isCostly = node.BusyShare >= LoadFindings.Busy && timeShare >= LargeShare
        where advice is not null && (isFrequent || isCostly)
        let senders = context.Evidence.Clients.Where(client => client.Node == node.Name && client.Command == command.Key)
        select new Finding(Severity.Warning, "command-flood", $"{node.Name} gets {command.Key} {Number(command.Value)} times a second")
        {
            Evidence =
            [
                $"it runs {Number(node.CommandsPerSecond)} commands a second, and this one takes {Percent(timeShare)} of their time",
                .. senders.Take(MaxClients).Select(client => $"{client.Description} last sent it"),
            ],
            Advice = advice,
            Next = context.Ask(node.Name, "CLIENT LIST"),
            Harm = isCostly ? Harm.Delay : Harm.Risk,
            Node = node.Name,
            Key = command.Key,
            Symptom = Symptom.Overhead,
            Explains = other => other.Shows(Symptom.HighLoad, node.Name) && other.Key is null,
        };

    private static string? AdviceFor(string command) => command.Split(' ')[0] switch
    {
        "SCAN" => "A search for a pattern walks all keys. Raise its COUNT, or keep the names that it looks for in a set",
        "KEYS" => "Each call walks all keys. Keep the names that it looks for in a set",
        "CLUSTER" => "Make the client keep its map of the slots, and refresh it only after MOVED or on a timer",
        "SCRIPT" or "FUNCTION" => "Load each script once, and again only when the server lacks it",
        "AUTH" or "HELLO" or "SELECT" or "READONLY" or "COMMAND" => "Send it once for each connection, and reuse the connections",
        "PING" or "ECHO" or "INFO" or "ROLE" or "CONFIG" or "DBSIZE" => "Check the server on a timer, and not with each request",
        _ => null,
    };
}
