using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds keys that went missing through evictions. A cache that evicts and still hits is healthy.</summary>
internal static class KeyLossFindings
{
    private const int ManyEvictions = 100;
    private const int ManyReads = 100;
    private const double PoorHitRate = 0.5;

    // A cache that is replaced more slowly than this misses for other reasons than its evictions.
    private const double TurnoverSeconds = 1800;

    public static IEnumerable<Finding> FindEvictions(FindingContext context) =>
        from node in context.Evidence.Nodes
        let queue = node.Policy.StartsWith("allkeys", StringComparison.Ordinal) ? QueueFindings.FindWork(context) : null
        let harmful = context.Evidence.Counters.Where(
            period => period.Node == node.Name && (queue is null ? IsStorm(period, node) : period.EvictedKeys > 0))
        let periods = context.Latest(harmful, period => period.To)
        where periods.Count > 0
        select Describe(context, node, periods, queue);

    /// <summary>Returns whether there were enough reads to judge, and most of them found no key.</summary>
    public static bool MostReadsMiss(CounterPeriod period) => period.Reads >= ManyReads && period.Hits < PoorHitRate * period.Reads;

    private static bool IsStorm(CounterPeriod period, NodeActivity node)
    {
        var isFast = period.EvictedKeys >= ManyEvictions && period.EvictedKeys / period.Seconds * TurnoverSeconds >= node.Keys;
        return isFast && MostReadsMiss(period);
    }

    private static Finding Describe(FindingContext context, NodeActivity node, List<CounterPeriod> periods, string? queue)
    {
        var hitRate = (double)periods.Sum(period => period.Hits) / Math.Max(1, periods.Sum(period => period.Reads));
        var effect = queue is null ? $"its hit rate was only {Percent(hitRate)}" : $"{node.Policy} may evict the jobs in {queue} too";
        return new(Severity.Warning, "evictions", $"{node.Name} evicted {Number(periods.Sum(period => period.EvictedKeys))} keys, and {effect}")
        {
            Evidence = [Span(periods[0].From, periods[^1]), $"it holds {Number(node.Keys)} keys", .. MemoryFindings.DescribeUse(context, node)],
            Advice = queue is null
                ? "Keys are evicted before they are read again. Stop caching what is read only once, or raise memory.limit"
                : "Keep queues in a deployment of their own, with memory.policy noeviction",
            Next = FindingContext.Explain("memory.policy"),
            LastSeen = periods[^1].To,
            Node = node.Name,
            Symptom = queue is null ? Symptom.FullMemory : Symptom.None,
        };
    }
}
