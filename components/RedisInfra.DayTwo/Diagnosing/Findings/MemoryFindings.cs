using System.Text;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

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
    private const double SmallShare = 0.05;
    private const double FarMore = 1.5;
    private const double Quarter = 0.25;
    private const double Most = 0.5;
    private const double NearlyAll = 0.8;
    private const long ManyScripts = 500;
    private const long MuchFragmentation = 32 << 20;

    public static IEnumerable<Finding> FindHugeKeys(FindingContext context) =>
        from key in (context.Evidence.Keys?.Largest ?? []).Take(MaxHugeKeys)
        let node = context.ActivityOf(key.Node)
        let share = (double)key.Bytes / node?.MaxMemory
        where key.Bytes >= HugeBytes || key.Elements >= HugeElements || share >= LargeShare
        let isMainUse = IsMainUse(context, node, key.Bytes)
        let fillsNode = isMainUse && node?.MemoryShare >= Full
        let elements = key.Elements is { } count ? $" with {Number(count)} elements" : ""
        select new Finding(
            fillsNode ? Severity.Critical : Severity.Warning,
            "huge-key",
            $"the key {key.Key} takes {Bytes(key.Bytes)}")
        {
            Evidence = [$"it is a {key.Type}{elements}, in database {key.Database} of {key.Node}"],
            Advice = key.Type is "list" or "stream" || KeyPurpose.IsOfQueue(key.Key)
                ? "Reading it whole blocks the node. Read it in ranges, and trim only the entries that no consumer still needs"
                : "Reading or deleting it whole blocks the node. Split it, read it in parts, and use UNLINK instead of DEL",
            Next = node is null
                ? FindingContext.Explain("huge-key")
                : context.AskAbout(key.Node, $"-n {key.Database} MEMORY USAGE", key.Key, "huge-key"),
            Harm = fillsNode ? Harm.Failures : Harm.Standing,
            Key = key.Key,
            Symptom = Symptom.LargeKey,
            Explains = other => (other.Key == key.Key && other.Symptom is Symptom.Blocked or Symptom.HighLoad)
                || (other.Symptom is Symptom.FullMemory or Symptom.UnevenData && isMainUse),
        };

    public static IEnumerable<Finding> FindUnnamedHugeKeys(FindingContext context) =>
        from key in context.Evidence.Keys?.Unnamed ?? []
        let isString = key.Type is "string"
        where key.MinLength >= (isString ? HugeBytes : HugeElements)
        select new Finding(Severity.Warning, "huge-key", key.Sentence)
        {
            Evidence = [$"the histogram of database {key.Database} shows it, but its name was not found in time"],
            Advice = "A backup that is newer than the key has its name",
            Next = $"redisinfra diagnose {context.Evidence.Status.Name} --stack {context.Stack} --exact",
            Harm = Harm.Standing,
        };

    public static IEnumerable<Finding> FindScripts(FindingContext context) =>
        from node in context.Evidence.Nodes
        let evicted = context.Evidence.Counters
            .Where(period => period.Node == node.Name && context.Now - period.To <= Recency.Recent)
            .Sum(period => period.EvictedScripts)
        let isLarge = node.ScriptBytes >= HugeBytes || node.ScriptBytes >= LargeShare * node.MaxMemory
        where (isLarge && node.Scripts >= ManyScripts) || evicted >= ManyScripts
        select new Finding(Severity.Warning, "script-cache", $"clients keep sending new Lua scripts to {node.Name}")
        {
            Evidence = [$"{Number(node.Scripts)} cached scripts take {Bytes(node.ScriptBytes)}, and {Number(evicted)} were evicted", DescribeRoom(node)],
            Advice = "Pass values in KEYS and ARGV, and not in the script's text. SCRIPT FLUSH then frees the memory, "
                + "after which clients must load their scripts again",
            Next = context.Ask(node.Name, "MEMORY STATS"),
            Harm = Harm.Risk,
            Explains = other => other.Shows(Symptom.FullMemory, node.Name) && IsMainUse(context, node, node.ScriptBytes),
        };

    /// <summary>Returns whether something takes much of a node's memory, and nothing else takes far more.</summary>
    public static bool IsMainUse(FindingContext context, NodeActivity? node, long bytes)
    {
        if (node is null || bytes < Quarter * node.Memory)
            return false;
        var shards = Math.Max(1, context.Evidence.Nodes.Count(each => each.IsPrimary));
        var largestPrefix = (context.Evidence.Keys?.Prefixes.FirstOrDefault()?.Bytes ?? 0) / shards;
        long[] uses = [largestPrefix, node.ScriptBytes, node.ClientBytes];
        return bytes >= Most * node.Memory || uses.Max() < FarMore * bytes;
    }

    public static bool IsNegligible(long bytes, NodeActivity node) => bytes < SmallShare * node.MaxMemory;

    /// <summary>Lists what takes a node's memory, which need not be keys.</summary>
    public static IEnumerable<string> DescribeUse(FindingContext context, NodeActivity node)
    {
        if (node.ClientBytes >= LargeShare * node.Memory)
            yield return $"the buffers of {Number(node.Connections)} clients take {Bytes(node.ClientBytes)}";
        if (node.TrackedKeys > node.Keys)
            yield return $"the node tracks {Number(node.TrackedKeys)} keys for client-side caching, up to redis.tracking-table-max-keys";
        foreach (var prefix in (context.Evidence.Keys?.Prefixes ?? []).Take(3))
            yield return $"the keys {prefix.Prefix} take {Bytes(prefix.Bytes)}";
    }

    /// <summary>Finds keys without a TTL, or with one of years, that fill a deployment, or else a node that has little room left.</summary>
    public static IEnumerable<Finding> FindFullNodes(FindingContext context)
    {
        if (context.Evidence.Nodes.Where(node => node.IsPrimary).MaxBy(node => node.MemoryShare) is not { } fullest)
            yield break;
        var keys = context.Evidence.Keys;
        var cannotEvict = fullest.Policy is "noeviction" || (EvictsOnlyWithTtl(fullest) && MostHaveNoTtl(keys));
        var isRunningOut = cannotEvict && fullest.MemoryShare >= NearlyFull;
        var severity = isRunningOut && fullest.MemoryShare >= Full ? Severity.Critical : Severity.Warning;
        var prefix = keys is null ? null : FindPrefixWithoutTtl(keys, fullest, isRunningOut);
        var lasting = keys is null ? null : FindPrefixWithLongTtl(keys, fullest, moreThan: prefix?.BytesWithoutTtl ?? 0);
        if (prefix is null && lasting is null && !isRunningOut)
            yield break;
        var finding = (lasting, prefix) switch
        {
            ({ }, _) => LongTtlFinding.Of(context, severity, lasting, DescribeRoom(fullest), ListKeys(context, fullest, lasting, LongTtlFinding.Code)),
            (_, { }) => WithoutTtl(context, severity, keys!, prefix, fullest),
            _ => RunningOut(context, severity, fullest),
        };
        var isInTheWay = isRunningOut || (lasting is null && EvictsOnlyWithTtl(fullest) && fullest.MemoryShare >= NearlyFull);
        var harm = severity is Severity.Critical ? Harm.Failures : Harm.Risk;
        yield return finding with
        {
            Harm = isInTheWay ? harm : Harm.None,
            Node = fullest.Name,
            Symptom = Symptom.FullMemory,
            Explains = other => isInTheWay && other.Shows(Symptom.FullMemory, fullest.Name),
        };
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
            Advice = "Turn on redis.activedefrag",
            Next = FindingContext.Explain("redis.activedefrag"),
            Harm = IsNegligible(node.FragmentedBytes.Value, node) ? Harm.None : Harm.Standing,
        };

    // A store keeps its data without TTLs on purpose. So the prefix must differ from the other keys, or be in the way.
    private static PrefixUsage? FindPrefixWithoutTtl(KeyProfile keys, NodeActivity fullest, bool isRunningOut)
    {
        if (keys.Prefixes.MaxBy(prefix => prefix.BytesWithoutTtl) is not { BytesWithoutTtl: > 0 } largest)
            return null;
        var mayHoldWork = KeyPurpose.IsOfQueue(largest.Prefix) || keys.Queues.Sum(queue => queue.Bytes) >= Most * largest.BytesWithoutTtl;
        if (mayHoldWork || keys.Bytes < Quarter * fullest.Memory)
            return null;
        var share = (double)largest.BytesWithoutTtl / keys.Bytes;
        var keysWithTtl = keys.Keys - keys.KeysWithoutTtl;
        var othersExpire = keysWithTtl > 0 && keysWithTtl >= NearlyAll * (keys.Keys - largest.KeysWithoutTtl);
        var isException = share >= Most && (othersExpire || EvictsOnlyWithTtl(fullest));
        var isLarge = share * fullest.MemoryShare >= LargeShare || largest.BytesWithoutTtl >= HugeBytes;
        return (isException && isLarge) || (isRunningOut && share >= Quarter) ? largest : null;
    }

    // One mistake in an application can affect several prefixes, so they count together.
    private static PrefixUsage? FindPrefixWithLongTtl(KeyProfile keys, NodeActivity fullest, long moreThan)
    {
        var bytes = keys.Prefixes.Sum(prefix => prefix.LongTtl?.Bytes ?? 0);
        var share = (double)bytes / keys.Bytes;
        var isLarge = share * fullest.MemoryShare >= LargeShare || bytes >= HugeBytes;
        var isMainUse = bytes > moreThan && share >= Quarter && keys.Bytes >= Quarter * fullest.Memory;
        return isLarge && isMainUse ? keys.Prefixes.MaxBy(prefix => prefix.LongTtl?.Bytes ?? 0) : null;
    }

    private static string ListKeys(FindingContext context, NodeActivity node, PrefixUsage prefix, string code) =>
        context.AskAbout(node.Name, "SCAN 0 COUNT 100 MATCH", PatternOf(prefix), code);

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
            Advice = RemedyWithoutTtl(keys, prefix),
            Next = ListKeys(context, fullest, prefix, "keys-without-ttl"),
        };
    }

    private static Finding RunningOut(FindingContext context, Severity severity, NodeActivity fullest) =>
        new(severity, "memory-running-out", $"{fullest.Name} is {Percent(fullest.MemoryShare)} full, and cannot evict")
        {
            Evidence = [DescribeRoom(fullest), .. DescribeUse(context, fullest)],
            Advice = "A full node rejects writes. Raise memory.limit, or reduce what takes the memory",
            Next = FindingContext.Explain("memory.limit"),
        };

    // An index that expires or is evicted before its entries leaves them stale.
    private static string RemedyWithoutTtl(KeyProfile keys, PrefixUsage prefix)
    {
        var mayBeIndexes = keys.Largest.Any(
            key => key.Type is "set" or "zset" && KeyPrefix.Of(Encoding.UTF8.GetBytes(key.Key)).ToString() == prefix.Prefix);
        var remedy = mayBeIndexes
            ? "If these sets index other keys, as cache tags do, remove their dead members, because a TTL would break the index"
            : "If the application can lose any of them at any time, give them a TTL";
        return $"{remedy}. Otherwise make sure that memory.limit has room for them";
    }

    private static string PatternOf(PrefixUsage prefix) => prefix.Prefix == KeyPrefix.Other.ToString() ? KeyPrefix.Wildcard : prefix.Prefix;

    private static bool EvictsOnlyWithTtl(NodeActivity node) => node.Policy.StartsWith("volatile", StringComparison.Ordinal);

    private static bool MostHaveNoTtl(KeyProfile? keys) => keys?.BytesWithoutTtl >= NearlyAll * keys?.Bytes;

    private static string DescribeRoom(NodeActivity node) => node.MaxMemory is { } limit
        ? $"{node.Name} uses {Percent(node.MemoryShare)} of {Bytes(limit)}, with the policy {node.Policy}"
        : $"{node.Name} uses {Bytes(node.Memory)}";
}
