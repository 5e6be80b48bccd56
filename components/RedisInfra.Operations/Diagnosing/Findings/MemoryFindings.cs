using static RedisInfra.Operations.Figures;

namespace RedisInfra.Operations;

/// <summary>Finds what takes a deployment's memory.</summary>
internal static class MemoryFindings
{
    /// <summary>The share of <c>maxmemory</c> from which a node evicts keys or rejects writes.</summary>
    public const double Full = 0.98;

    private const double NearlyFull = 0.8;
    private const int MaxHugeKeys = 3;
    private const long HugeBytes = 16 << 20;
    private const long HugeElements = 500_000;
    private const double LargeShare = 0.1;
    private const double Quarter = 0.25;
    private const double Most = 0.5;
    private const double NearlyAll = 0.8;
    private const long MuchFragmentation = 32 << 20;

    public static IEnumerable<Finding> FindHugeKeys(FindingContext context) =>
        from key in (context.Evidence.Keys?.Largest ?? []).Take(MaxHugeKeys)
        let node = context.ActivityOf(key.Node)
        let share = (double)key.Bytes / node?.MaxMemory
        where key.Bytes >= HugeBytes || key.Elements >= HugeElements || share >= LargeShare
        let fillsNode = share >= Quarter && node.MemoryShare >= Full
        let elements = key.Elements is { } count ? $" with {Number(count)} elements" : ""
        select new Finding(
            fillsNode ? Severity.Critical : Severity.Warning,
            "huge-key",
            $"the key {key.Key} takes {Bytes(key.Bytes)}")
        {
            Evidence = [$"it is a {key.Type}{elements}, in database {key.Database} of {key.Node}"],
            Advice = "Reading or deleting it blocks the node. Trim or split it, and delete it only with UNLINK",
            Next = node is null
                ? FindingContext.Explain("huge-key")
                : context.Ask(key.Node, $"-n {key.Database} MEMORY USAGE {FindingContext.ArgumentOf(key.Key)}"),
        };

    public static IEnumerable<Finding> FindUnnamedHugeKeys(FindingContext context) =>
        from key in context.Evidence.Keys?.Unnamed ?? []
        let isString = key.Type is "string"
        where key.MinLength >= (isString ? HugeBytes : HugeElements)
        let size = isString ? Bytes(key.MinLength) : $"{Number(key.MinLength)} elements"
        select new Finding(Severity.Warning, "huge-key", $"{key.Node} has a {key.Type} of at least {size}")
        {
            Evidence = [$"the histogram of database {key.Database} shows it, but its name was not found in time"],
            Advice = "A backup that is newer than the key has its name",
            Next = $"redisinfra diagnose {context.Evidence.Status.Name} --stack {context.Stack} --exact",
        };

    /// <summary>Finds keys without a TTL that fill a deployment, or else a node that has little room left.</summary>
    public static IEnumerable<Finding> FindFullNodes(FindingContext context)
    {
        if (context.Evidence.Nodes.Where(node => node.IsPrimary).MaxBy(node => node.MemoryShare) is not { } fullest)
            yield break;
        var keys = context.Evidence.Keys;
        var cannotEvict = fullest.Policy is "noeviction" || (EvictsOnlyWithTtl(fullest) && MostHaveNoTtl(keys));
        var isRunningOut = cannotEvict && fullest.MemoryShare >= NearlyFull;
        var severity = isRunningOut && fullest.MemoryShare >= Full ? Severity.Critical : Severity.Warning;
        if (keys is not null && FindPrefixWithoutTtl(keys, fullest, isRunningOut) is { } prefix)
            yield return WithoutTtl(context, severity, keys, prefix, fullest);
        else if (isRunningOut)
            yield return RunningOut(severity, keys, fullest);
    }

    public static IEnumerable<Finding> FindFragmentation(FindingContext context) =>
        from node in context.Evidence.Nodes
        where node.FragmentedBytes >= MuchFragmentation && node.FragmentedBytes >= Most * node.Memory
        select new Finding(
            Severity.Warning,
            "fragmentation",
            $"fragmentation wastes {Bytes(node.FragmentedBytes!.Value)} on {node.Name}")
        {
            Evidence = [$"the node uses {Bytes(node.Memory)}, and the waste counts towards memory.limit too"],
            Advice = "Turn on redis.activedefrag, or restart the node",
            Next = FindingContext.Explain("redis.activedefrag"),
        };

    // A store keeps its data without TTLs on purpose. So the prefix must differ from the other keys, or be in the way.
    private static PrefixUsage? FindPrefixWithoutTtl(KeyProfile keys, NodeActivity fullest, bool isRunningOut)
    {
        if (keys.Prefixes.MaxBy(prefix => prefix.BytesWithoutTtl) is not { BytesWithoutTtl: > 0 } largest)
            return null;
        var share = (double)largest.BytesWithoutTtl / keys.Bytes;
        var keysWithTtl = keys.Keys - keys.KeysWithoutTtl;
        var othersExpire = keysWithTtl > 0 && keysWithTtl >= NearlyAll * (keys.Keys - largest.KeysWithoutTtl);
        var isException = share >= Most && (othersExpire || EvictsOnlyWithTtl(fullest));
        var isLarge = share * fullest.MemoryShare >= LargeShare || largest.BytesWithoutTtl >= HugeBytes;
        return (isException && isLarge) || (isRunningOut && share >= Quarter) ? largest : null;
    }

    private static Finding WithoutTtl(
        FindingContext context, Severity severity, KeyProfile keys, PrefixUsage prefix, NodeActivity fullest)
    {
        var share = Percent((double)prefix.BytesWithoutTtl / keys.Bytes);
        return new(severity, "keys-without-ttl", $"the keys {prefix.Prefix} have no TTL, and take {share} of the data")
        {
            Evidence =
            [
                $"about {Number(prefix.KeysWithoutTtl)} of these keys have no TTL, and take {Bytes(prefix.BytesWithoutTtl)}",
                DescribeRoom(fullest),
            ],
            Advice = "If they are not meant to stay, give them a TTL. Otherwise make sure that memory.limit has room for them",
            Next = context.Ask(fullest.Name, $"SCAN 0 MATCH {PatternOf(prefix)} COUNT 100"),
        };
    }

    private static Finding RunningOut(Severity severity, KeyProfile? keys, NodeActivity fullest) =>
        new(severity, "memory-running-out", $"{fullest.Name} is {Percent(fullest.MemoryShare)} full, and cannot evict")
        {
            Evidence =
            [
                DescribeRoom(fullest),
                .. (keys?.Prefixes ?? []).Take(3).Select(prefix => $"the keys {prefix.Prefix} take {Bytes(prefix.Bytes)}"),
            ],
            Advice = "A full node rejects writes. Delete keys, or raise memory.limit",
            Next = FindingContext.Explain("memory.limit"),
        };

    private static string PatternOf(PrefixUsage prefix)
    {
        var isPlain = FindingContext.ArgumentOf(prefix.Prefix.Replace('*', '_')) is not "KEY";
        return isPlain ? $"\"{prefix.Prefix}\"" : "PATTERN";
    }

    private static bool EvictsOnlyWithTtl(NodeActivity node) => node.Policy.StartsWith("volatile", StringComparison.Ordinal);

    private static bool MostHaveNoTtl(KeyProfile? keys) => keys?.BytesWithoutTtl >= NearlyAll * keys?.Bytes;

    private static string DescribeRoom(NodeActivity node) => node.MaxMemory is { } limit
        ? $"{node.Name} uses {Percent(node.MemoryShare)} of {Bytes(limit)}, with the policy {node.Policy}"
        : $"{node.Name} uses {Bytes(node.Memory)}";
}
