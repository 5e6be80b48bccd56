using static RedisInfra.Operations.Figures;

namespace RedisInfra.Operations;

/// <summary>Finds load that is too high for a node, or concentrated on one key or shard.</summary>
internal static class LoadFindings
{
    private const double Saturated = 0.9;
    private const double HotShare = 0.3;

    // On a nearly idle node, any key can have the largest share.
    private const double BusyCommandRate = 1000;
    private const double Busy = 0.25;

    private const double SkewFactor = 2;
    private const long SmallDifference = 16 << 20;

    public static IEnumerable<Finding> FindHotKeys(FindingContext context) =>
        from key in context.Evidence.HotKeys
        let node = context.ActivityOf(key.Node)
        let share = Math.Max(key.CpuShare ?? 0, key.NetworkShare ?? 0)
        where share >= HotShare && (node?.CommandsPerSecond >= BusyCommandRate || node?.BusyShare >= Busy)
        orderby share * node.BusyShare descending
        select new Finding(
            node.BusyShare >= Saturated ? Severity.Critical : Severity.Warning,
            "hot-key",
            $"the key {key.Key} takes {Percent(share)} of the work of {key.Node}")
        {
            Evidence =
            [
                $"it has {Percent(key.CpuShare ?? 0)} of the commands' time, and {Percent(key.NetworkShare ?? 0)} of their bytes",
                DescribeLoad(node),
            ],
            Advice = "More shards do not help one key. Cache it in the application, or split it into several keys",
            Next = context.Ask(key.Node, $"MEMORY USAGE {FindingContext.ArgumentOf(key.Key)}"),
        };

    public static IEnumerable<Finding> FindSaturatedNodes(FindingContext context) =>
        from node in context.Evidence.Nodes
        where node.BusyShare >= Saturated
        let commands = node.CommandShares.OrderByDescending(command => command.Value).Take(3).ToList()
        let culprit = commands.Count > 0 ? $", mostly by {commands[0].Key}" : ""
        select new Finding(Severity.Warning, "saturated", $"the main thread of {node.Name} is saturated{culprit}")
        {
            Evidence =
            [
                DescribeLoad(node),
                .. commands.Select(command => $"{command.Key} takes {Percent(command.Value)} of the commands' time"),
            ],
            Advice = "Send fewer or cheaper commands, pipeline them, or add shards",
            Next = context.Ask(node.Name, "INFO commandstats"),
        };

    public static IEnumerable<Finding> FindSkew(FindingContext context)
    {
        var primaries = context.Evidence.Nodes.Where(node => node.IsPrimary).ToList();
        var hasShards = context.Evidence.Status.Topology is "cluster" || context.Evidence.Status.Service is not null;
        if (!hasShards || primaries.Count < 2)
            yield break;
        if (FindOutlier(primaries, node => node.DataBytes, SmallDifference) is { } fullest)
            yield return Skew(context, fullest, "holds more data", primaries, node => Bytes(node.DataBytes));
        if (FindOutlier(primaries, node => node.CommandsPerSecond, BusyCommandRate) is { } busiest)
            yield return Skew(context, busiest, "gets more commands", primaries, node => $"{Number(node.CommandsPerSecond)} a second");
    }

    private static NodeActivity? FindOutlier(List<NodeActivity> primaries, Func<NodeActivity, double> measure, double noise)
    {
        var largest = primaries.MaxBy(measure)!;
        var others = primaries.Where(node => node != largest).Average(measure);
        var standsOut = measure(largest) >= SkewFactor * others && measure(largest) - others >= noise;
        return standsOut ? largest : null;
    }

    private static Finding Skew(
        FindingContext context, NodeActivity outlier, string how, List<NodeActivity> primaries, Func<NodeActivity, string> figure) =>
        new(Severity.Warning, "shard-skew", $"{outlier.Name} {how} than the other shards")
        {
            Evidence = [string.Join(", ", primaries.Select(node => $"{node.Name}: {figure(node)}"))],
            Advice = "The usual cause is one key, or one hash tag that many keys share. Spread them over more tags",
            Next = context.Ask(outlier.Name, "CLUSTER SHARDS"),
        };

    private static string DescribeLoad(NodeActivity node)
    {
        var busy = node.BusyShare is { } share ? $", and its main thread is {Percent(share)} busy" : "";
        return $"{node.Name} runs {Number(node.CommandsPerSecond)} commands a second{busy}";
    }
}
