using RedisInfra.Topology;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Makes one finding of each kind of fault that the nodes have logged in the last hour.</summary>
internal static class LogFindings
{
    private const int MaxOthers = 3;

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from fault in context.Evidence.Faults.GroupBy(fault => (fault.Kind, fault.Node)).SelectMany(same => InBursts([.. same]))
        group fault by fault.Kind into same
        select Describe(context, context.Latest(same, fault => fault.At));

    /// <summary>Returns those of one node's lines that come close enough together.</summary>
    private static IEnumerable<LoggedFault> InBursts(List<LoggedFault> faults)
    {
        var size = FaultMeaning.Of(faults[0]).MinLines;
        return Enumerable.Range(0, Math.Max(0, faults.Count - size + 1))
            .Where(first => faults[first + size - 1].At - faults[first].At <= Recency.Ongoing)
            .SelectMany(first => Enumerable.Range(first, size))
            .Distinct()
            .Select(index => faults[index]);
    }

    private static Finding Describe(FindingContext context, List<LoggedFault> faults)
    {
        var last = faults[^1];
        var meaning = FaultMeaning.Of(last);
        var nodes = faults.Select(fault => fault.Node).Distinct(StringComparer.Ordinal).ToList();
        var isQuoted = meaning.Happened.Contains(last.Detail, StringComparison.Ordinal);
        var count = $"{string.Join(", ", nodes)} logged this {Plural.Count(faults.Count, "time")}, last at {Time(last.At)}";
        var others = faults.Select(fault => fault.Detail).Where(detail => detail != last.Detail).Distinct(StringComparer.Ordinal);
        return new(meaning.Harm is Harm.Failures ? Severity.Critical : Severity.Warning, meaning.Code, $"{last.Node} {meaning.Happened}")
        {
            Evidence = isQuoted ? [count, .. others.TakeLast(MaxOthers).Select(other => $"it also happened to {other}")] : [count, last.Detail],
            Advice = meaning.Advice,
            Next = context.Logs,
            LastSeen = last.At,
            Harm = meaning.Harm,
            Node = last.Node,
            Symptom = meaning.Symptom,
            Explains = other => meaning.Effects.Contains(other.Symptom)
                && (other.Symptom is Symptom.Unlinked || nodes.Exists(node => other.Shows(other.Symptom, node))),
        };
    }
}
