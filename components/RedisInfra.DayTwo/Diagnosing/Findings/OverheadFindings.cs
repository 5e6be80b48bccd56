using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds a node whose load is largely a command that a client should need only now and then.</summary>
internal static class OverheadFindings
{
    // Probes, sentinels and exporters together send a few such commands a second.
    private const double HighRate = 100;
    private const double VeryHighRate = 1000;
    private const double LargeShare = 0.3;
    private const int MaxClients = 3;

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from node in context.Evidence.Nodes
        from command in node.CommandRates
        let advice = AdviceFor(command.Key)
        let timeShare = node.CommandShares.GetValueOrDefault(command.Key)
        let isMainLoad = command.Value >= Math.Max(HighRate, LargeShare * node.CommandsPerSecond)
            || (node.BusyShare >= LoadFindings.Busy && timeShare >= LargeShare)
        // Healthy clients lower the command's share, but not its rate. Each of their connections may send a health check.
        let isFrequent = command.Value >= Math.Max(HighRate, node.Connections)
        where advice is not null && (isMainLoad || isFrequent)
        select new Finding(Severity.Warning, "command-flood", $"{node.Name} gets {command.Key} {Number(command.Value)} times a second")
        {
            Evidence =
            [
                $"it runs {Number(node.CommandsPerSecond)} commands a second, and this one takes {Percent(timeShare)} of their time",
                .. context.SendersOf(node.Name, command.Key).Take(MaxClients).Select(client => $"{client.Description} last sent it"),
            ],
            Advice = advice,
            Next = context.Ask(node.Name, "CLIENT LIST"),
            Harm = HarmOf(node, command.Key, isMainLoad),
            Node = node.Name,
            Key = command.Key,
            Symptom = Symptom.Overhead,
            Explains = other => isMainLoad && other.Shows(Symptom.HighLoad, node.Name) && other.Key is null,
        };

    private static Harm HarmOf(NodeActivity node, string command, bool isMainLoad)
    {
        if (isMainLoad && node.BusyShare >= LoadFindings.Busy)
            return Harm.Delay;

        // The cost of these grows with the data or the cluster, so they are a risk even on an idle node.
        var isExpensive = command.Split(' ')[0] is "SCAN" or "KEYS" or "CLUSTER" or "SCRIPT" or "FUNCTION" or "COMMAND" or "INFO";
        var harm = LoadFindings.HarmOf(node.LoadOf(command) ?? 0);
        var isFlood = isMainLoad || node.CommandRates[command] >= VeryHighRate;
        return harm is Harm.None && isExpensive && isFlood ? Harm.Risk : harm;
    }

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
