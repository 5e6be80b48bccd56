using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds load that is too high for a node, or concentrated on one key or shard.</summary>
internal static class LoadFindings
{
    private const double Saturated = 0.9;
    private const double HotShare = 0.3;

    // On a nearly idle node, any key can have the largest share.
    private const double BusyCommandRate = 1000;
    public const double Busy = 0.25;
    private const double Noticeable = 0.1;
    private const double Most = 0.5;

    // If the host pauses a lightly loaded server within one command, that command's key gets most of the time.
    private const double SomeTraffic = 0.05;

    private const long HighTraffic = 8 << 20;
    private const long VeryHighTraffic = 32 << 20;
    private const long ManyPatterns = 1000;

    private const double SkewFactor = 2;
    private const long SmallDifference = 16 << 20;

    /// <summary>Weighs a cause by the share of the main thread's time that it takes.</summary>
    public static Harm HarmOf(double load) => load switch
    {
        >= Busy => Harm.Delay,
        >= Noticeable => Harm.Risk,
        _ => Harm.None,
    };

    public static IEnumerable<Finding> FindHotKeys(FindingContext context) =>
        from key in context.Evidence.HotKeys
        let node = context.ActivityOf(key.Node)
        let share = key.Share
        where node is not null && (share >= HotShare || key.BytesPerSecond >= VeryHighTraffic)
        where node.IsPrimary || node.BusyShare >= Busy || !IsHotOnPrimary(context, key) // a replica repeats the writes
        where node.BusyShare >= Busy || key.NetworkShare >= SomeTraffic
        where node.CommandsPerSecond >= BusyCommandRate || node.BusyShare >= Busy || key.BytesPerSecond >= HighTraffic
        let isQueue = KeyPurpose.IsOfQueue(key.Key) || ServesQueues(node)
        where !isQueue || node.BusyShare >= Saturated // all work on a queue goes through one key by design
        orderby share * node.BusyShare descending
        select new Finding(
            node.BusyShare >= Saturated && share >= HotShare ? Severity.Critical : Severity.Warning,
            "hot-key",
            $"the key {key.Key} takes {Percent(share)} of the {(key.CpuShare >= HotShare ? "work" : "traffic")} of {key.Node}")
        {
            Evidence =
            [
                $"it has {Percent(key.CpuShare ?? 0)} of the commands' time, and {Percent(key.NetworkShare ?? 0)} of their bytes",
                $"its traffic is {Bytes(key.BytesPerSecond)} a second",
                DescribeLoad(node),
            ],
            Advice = $"More shards do not help one key. {RemedyForHot(key, isQueue)}",
            Next = context.AskAbout(key.Node, "MEMORY USAGE", key.Key, "hot-key"),
            Harm = HarmOf(key, node),
            Node = key.Node,
            Key = key.Key,
            Symptom = Symptom.HighLoad,
            Explains = other => share >= HotShare && other.Shows(Symptom.HighLoad, key.Node),
        };

    public static IEnumerable<Finding> FindStuckLocks(FindingContext context)
    {
        bool IsWanted(KeySize key) => context.Evidence.HotKeys.Any(hot => hot.Key == key.Key);

        if ((context.Evidence.Keys?.LocksWithoutTtl ?? []).MaxBy(IsWanted) is not { } held)
            yield break;
        yield return new(Severity.Warning, "lock-without-ttl", $"the lock {held.Key} has no TTL, so it stays locked if its owner has died")
        {
            Evidence = [IsWanted(held) ? "clients keep asking for it" : "only its name shows that it is a lock"],
            Advice = "Take locks with SET NX PX. Delete this one only when you know that its owner is gone",
            Next = context.AskAbout(held.Node, $"-n {held.Database} TTL", held.Key, "lock-without-ttl"),
            Harm = IsWanted(held) ? Harm.Delay : Harm.None,
            Explains = other => other.Key == held.Key,
        };
    }

    public static IEnumerable<Finding> FindManyPatterns(FindingContext context) =>
        from node in context.Evidence.Nodes
        let share = node.CommandShares.GetValueOrDefault("PUBLISH")
        where node.Patterns >= ManyPatterns && (share >= HotShare || share * node.BusyShare >= Noticeable)
        let owners = context.Evidence.Clients.Where(client => client.Node == node.Name).OrderByDescending(client => client.Patterns)
        select new Finding(Severity.Warning, "many-patterns", $"{node.Name} compares each PUBLISH with {Number(node.Patterns)} patterns")
        {
            Evidence =
            [
                .. owners.Take(1).Select(owner => $"{owner.Description} has {Number(owner.Patterns)} of them"),
                $"PUBLISH takes {Percent(share)} of the commands' time",
                DescribeLoad(node),
            ],
            Advice = "Use SUBSCRIBE instead of PSUBSCRIBE, and end the subscriptions that are no longer needed",
            Next = context.Ask(node.Name, "CLIENT LIST TYPE pubsub"),
            Harm = node.BusyShare >= Busy ? Harm.Delay : Harm.Standing,
            Explains = other => share >= HotShare && other.Shows(Symptom.HighLoad, node.Name),
        };

    public static IEnumerable<Finding> FindSaturatedNodes(FindingContext context) =>
        from node in context.Evidence.Nodes
        where node.BusyShare >= Saturated
        let commands = node.CommandShares.OrderByDescending(command => command.Value).Take(3).ToList()
        let culprit = commands is [{ Value: >= Most }, ..] ? $", mostly by {commands[0].Key}" : ""
        select new Finding(Severity.Warning, "saturated", $"the main thread of {node.Name} is saturated{culprit}")
        {
            Evidence =
            [
                DescribeLoad(node),
                .. commands.Select(command => $"{command.Key} takes {Percent(command.Value)} of the commands' time"),
            ],
            Advice = "Send fewer or cheaper commands, pipeline them, or add shards",
            Next = context.Ask(node.Name, "INFO commandstats"),
            Node = node.Name,
            Symptom = Symptom.HighLoad,
        };

    public static IEnumerable<Finding> FindSkew(FindingContext context)
    {
        var primaries = context.Evidence.Nodes.Where(node => node.IsPrimary).ToList();
        var hasShards = context.Evidence.Status.Topology is "cluster" || context.Evidence.Status.Service is not null;
        if (!hasShards || primaries.Count < 2)
            yield break;
        if (FindOutlier(primaries, node => node.DataBytes, SmallDifference) is { } fullest)
        {
            var skew = Skew(context, fullest, "holds more data", primaries, node => Bytes(node.DataBytes)) with
            {
                Harm = MemoryFindings.IsNegligible(fullest.DataBytes, fullest) ? Harm.None : Harm.Standing,
            };
            var tag = context.Evidence.Keys?.Tags.FirstOrDefault(each => each.Keys > 1 && each.Bytes >= HotShare * fullest.DataBytes);
            yield return tag is null ? skew with { Symptom = Symptom.UnevenData } : WithTag(context, skew, tag);
        }

        if (FindOutlier(primaries, node => node.CommandsPerSecond, BusyCommandRate) is { } busiest)
        {
            var skew = Skew(context, busiest, "gets more commands", primaries, node => $"{Number(node.CommandsPerSecond)} a second");
            var keys = context.Evidence.HotKeys.Where(key => key.Node == busiest.Name).Take(3).ToList();
            var suspects = keys.Where(key => key.NetworkShare >= SomeTraffic || key.Key.Contains('{', StringComparison.Ordinal));
            var commands = busiest.CommandRates.OrderByDescending(command => command.Value).Take(1);
            var isByDesign = ServesQueues(busiest) || keys.Exists(key => KeyPurpose.IsOfQueue(key.Key));
            yield return skew with
            {
                Evidence =
                [
                    .. skew.Evidence,
                    .. commands.Select(command => $"it gets {command.Key} {Number(command.Value)} times a second"),
                    .. suspects.Select(key => $"one of its busiest keys is {key.Key}"),
                ],
                Harm = isByDesign || busiest.BusyShare < Noticeable ? Harm.None : Harm.Risk,
                Symptom = Symptom.HighLoad,
            };
        }
    }

    public static string DescribeLoad(NodeActivity node)
    {
        var busy = node.BusyShare is { } share ? $", and its main thread is {Percent(share)} busy" : "";
        return $"{node.Name} runs {Number(node.CommandsPerSecond)} commands a second{busy}";
    }

    private static bool IsHotOnPrimary(FindingContext context, HotKey key) => context.Evidence.HotKeys.Any(
        other => other.Key == key.Key && other.Share >= HotShare && context.ActivityOf(other.Node) is { IsPrimary: true });

    private static Harm HarmOf(HotKey key, NodeActivity node)
    {
        var isNoticeable = key.Share * node.BusyShare >= Noticeable || key.BytesPerSecond >= HighTraffic;
        if (!isNoticeable)
            return Harm.None;
        return node.BusyShare >= Busy ? Harm.Delay : Harm.Risk;
    }

    private static Finding WithTag(FindingContext context, Finding skew, TagUsage tag) => skew with
    {
        Summary = $"{skew.Summary}, because about {Number(tag.Keys)} keys share the hash tag {{{tag.Tag}}}",
        Evidence = [.. skew.Evidence, $"they take {Bytes(tag.Bytes)} in slot {tag.Slot}"],
        Advice = "More shards do not help one slot. Share a tag only between keys that one command needs together",
        Next = context.Ask(skew.Node!, $"CLUSTER COUNTKEYSINSLOT {tag.Slot}"),
        Symptom = Symptom.UnevenData,
        Explains = other => other.Shows(Symptom.FullMemory, skew.Node) || (other.Code == skew.Code && other.Node == skew.Node),
    };

    private static bool ServesQueues(NodeActivity node) => node.CommandShares
        .Where(command => QueueFindings.Consumes(command.Key) || command.Key is "LPUSH" or "RPUSH" or "XADD" or "XREAD" or "XREADGROUP" or "XACK")
        .Sum(command => command.Value) >= HotShare;

    private static string RemedyForHot(HotKey key, bool isQueue) => (isQueue, KeyPurpose.IsLock(key.Key)) switch
    {
        (_, true) => "Make clients wait between their attempts to take the lock",
        (true, _) => "Use blocking reads instead of polling, or split the queue",
        _ => "Split it into several keys or, if stale reads are acceptable, cache it in the application",
    };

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
            Advice = "Check whether one key, one hash tag or one client causes this. More shards help with none of them",
            Next = context.Ask(outlier.Name, "CLUSTER SHARDS"),
            Node = outlier.Name,
        };
}
