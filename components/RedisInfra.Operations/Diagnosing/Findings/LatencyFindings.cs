using static RedisInfra.Operations.Figures;

namespace RedisInfra.Operations;

/// <summary>Finds what has recently kept all of a node's clients waiting.</summary>
internal static class LatencyFindings
{
    private const int MaxFindings = 3;
    private const double LongCommandMs = 250;

    // A busy host can hold up any command or event for some hundred milliseconds.
    private const double StallMs = 1000;
    private const double RepeatedStallsMs = 2000;
    private const double LargeShare = 0.3;

    public static IEnumerable<Finding> FindSlowCommands(FindingContext context) => context.Evidence.SlowCommands
        .Where(command => context.Now - command.At <= Recency.Remembered)
        .Where(command => !command.TakesConstantTime || command.Milliseconds >= StallMs)
        .GroupBy(command => command.Command, StringComparer.Ordinal)
        .Where(runs => runs.Max(run => run.Milliseconds) >= LongCommandMs || TotalOf(runs) >= StallMs)
        .OrderByDescending(TotalOf)
        .Take(MaxFindings)
        .Select(runs => Describe(context, [.. runs]));

    public static IEnumerable<Finding> FindStalls(FindingContext context) =>
        from stall in context.Evidence.LatencyEvents
        where context.Now - stall.At <= Recency.Remembered
        group stall by (stall.Node, stall.Kind) into same
        let longest = same.MaxBy(stall => stall.Milliseconds)
        let recent = same.Where(stall => context.Now - stall.At <= Recency.Ongoing)
        where longest.Milliseconds >= StallMs || recent.Sum(stall => stall.Milliseconds) >= RepeatedStallsMs
        select new Finding(
            Severity.Warning,
            "server-stall",
            $"{longest.Node} stalled for {Milliseconds(longest.Milliseconds)} in {longest.Kind}")
        {
            Evidence = [$"the longest of {Topology.Plural.Count(same.Count(), "stall")} was at {Time(longest.At)}"],
            Advice = AdviceFor(longest.Kind),
            Next = context.Ask(longest.Node, "LATENCY DOCTOR"),
            LastSeen = same.Max(stall => stall.At),
            Node = longest.Node,
            Symptom = longest.Kind.StartsWith("aof", StringComparison.Ordinal) ? Symptom.SlowDisk : Symptom.None,
        };

    private static Finding Describe(FindingContext context, List<SlowCommand> runs)
    {
        var longest = runs.MaxBy(run => run.Milliseconds)!;
        var last = runs.Max(run => run.At);
        var share = context.ActivityOf(longest.Node)?.CommandShares.GetValueOrDefault(longest.Command.Split(' ')[0]);
        return new(Severity.Warning, "slow-command", longest.Sentence)
        {
            Evidence =
            [
                $"the slow logs have {Topology.Plural.Count(runs.Count, "call")} of {longest.Command} in the last hour, "
                    + $"which took {Milliseconds(TotalOf(runs))}",
                $"the last ended at {Time(last)}",
            ],
            Advice = longest.TakesConstantTime
                ? "This command is slow only with a huge value, or if the host gives the server no CPU time"
                : "Every other client waits meanwhile. Do the work in small steps, for example with SCAN or UNLINK",
            Next = context.Ask(longest.Node, "SLOWLOG GET"),
            LastSeen = last,
            Node = longest.Node,
            Key = longest.Key,
            Symptom = Symptom.Blocked,
            Explains = other => (other.Key is "BUSY" && longest.Milliseconds >= StallMs)
                || (other.Shows(Symptom.Overhead, longest.Node) && other.Key == longest.Command)
                || (other.Shows(Symptom.HighLoad, longest.Node) && share >= LargeShare),
        };
    }

    private static double TotalOf(IEnumerable<SlowCommand> runs) => runs.Sum(run => run.Milliseconds);

    private static string? AdviceFor(string kind) => kind.Split('-')[0] switch
    {
        "fork" => "A fork takes longer the more memory a node has. Use more and smaller shards",
        "aof" or "rdb" => "The disk is too slow. Use a faster volume",
        "expire" => "Many keys expire together. Add a random part to their TTLs",
        "eviction" => "The node evicts many or large keys at once. Raise memory.limit",
        _ => null,
    };
}
