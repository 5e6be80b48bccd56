using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds what has recently kept all of a node's clients waiting.</summary>
internal static class LatencyFindings
{
    private const int MaxFindings = 3;
    private const double LongCommandMs = 250;

    // A busy host can hold up any command or event for some hundred milliseconds.
    private const double StallMs = 1000;
    private const double RepeatedStallsMs = 2000;
    private const double LongBlockadeMs = 5000;
    private const double ShortCommandMs = 100;
    private const double LargeShare = 0.3;
    private const int MaxOtherClients = 3;

    // A flush has a finding of its own.
    public static IEnumerable<Finding> FindSlowCommands(FindingContext context) => context.Evidence.SlowCommands
        .Where(command => context.Now - command.At <= Recency.Remembered && !command.IsFlush)
        .Where(command => !command.TakesConstantTime || command.Milliseconds >= StallMs)
        .GroupBy(command => command.Command, StringComparer.Ordinal)
        .SelectMany(runs => ByAge(context, runs, run => run.At).Where(IsSlow).DefaultIfEmpty([.. runs]))
        .Where(IsSlow)
        .Select(runs => (Finding: Describe(context, runs), Total: TotalOf(runs)))
        .OrderBy(each => context.Now - each.Finding.LastSeen > Recency.Recent)
        .ThenBy(each => each.Finding.Severity)
        .ThenByDescending(each => each.Total)
        .Take(MaxFindings)
        .Select(each => each.Finding);

    public static IEnumerable<Finding> FindStalls(FindingContext context) =>
        from stall in context.Evidence.LatencyEvents
        where context.Now - stall.At <= Recency.Remembered
        group stall by (stall.Node, stall.Kind) into all
        from same in ByAge(context, all, stall => stall.At)
        let longest = same.MaxBy(stall => stall.Milliseconds)
        let recent = same.Where(stall => context.Now - stall.At <= Recency.Ongoing)
        where longest.Milliseconds >= StallMs || recent.Sum(stall => stall.Milliseconds) >= RepeatedStallsMs
        let isPause = longest.Kind is LatencyEvent.Pause
        select new Finding(
            SeverityOf(context, same.Select(stall => new Stall(stall.Node, stall.At, stall.Milliseconds))),
            "server-stall",
            $"{longest.Node} stalled for {Milliseconds(longest.Milliseconds)} {(isPause ? "or more" : $"in {longest.Kind}")}")
        {
            Evidence = [$"the longest of {Topology.Plural.Count(same.Count, "stall")} was at {Time(longest.At)}"],
            Advice = AdviceFor(longest.Kind),
            Next = isPause ? context.Logs : context.Ask(longest.Node, "LATENCY DOCTOR"),
            LastSeen = same.Max(stall => stall.At),
            Node = longest.Node,
            Key = longest.Kind,
            Symptom = longest.Kind.StartsWith("aof", StringComparison.Ordinal) ? Symptom.SlowDisk : Symptom.None,
        };

    /// <summary>Splits occurrences into the recent and the past ones, so that a short stall now does not revive a long one.</summary>
    private static IEnumerable<List<T>> ByAge<T>(FindingContext context, IEnumerable<T> occurrences, Func<T, DateTimeOffset> time) =>
        occurrences.GroupBy(each => context.Now - time(each) <= Recency.Recent, (_, same) => same.ToList());

    private static bool IsSlow(List<SlowCommand> runs) => runs.Max(run => run.Milliseconds) >= LongCommandMs || TotalOf(runs) >= StallMs;

    // A second is past the timeouts of many clients.
    private static Severity SeverityOf(FindingContext context, IEnumerable<Stall> stalls)
    {
        bool HasClients(Stall stall) =>
            context.WasPrimary(stall.Node, stall.At) || context.Evidence.Clients.Any(client => client.Node == stall.Node);

        var felt = stalls.Where(stall => stall.Milliseconds >= LongCommandMs && HasClients(stall)).ToList();
        var isLong = felt.Exists(stall => stall.Milliseconds >= StallMs) || LongestBlockade(felt) >= LongBlockadeMs;
        return isLong ? Severity.Critical : Severity.Warning;
    }

    /// <summary>Returns the most milliseconds for which one node stalled within <see cref="Recency.Ongoing"/>.</summary>
    private static double LongestBlockade(List<Stall> stalls)
    {
        double TotalFrom(Stall first) => stalls
            .Where(stall => stall.Node == first.Node && stall.At >= first.At && stall.At - first.At <= Recency.Ongoing)
            .Sum(stall => stall.Milliseconds);

        return stalls.Select(TotalFrom).DefaultIfEmpty().Max();
    }

    private static Finding Describe(FindingContext context, List<SlowCommand> runs)
    {
        var longest = runs.MaxBy(run => run.Milliseconds)!;
        var last = runs.Max(run => run.At);
        var share = context.ActivityOf(longest.Node)?.CommandShares.GetValueOrDefault(longest.Command.Split(' ')[0]);
        var stalls = runs.ConvertAll(run => new Stall(run.Node, run.At, run.Milliseconds));
        var isSlight = longest.Milliseconds < ShortCommandMs && LongestBlockade(stalls) < StallMs;
        var ofOthers = runs.Where(run => run.Client != longest.Client).OrderByDescending(run => run.Milliseconds);
        return new(SeverityOf(context, stalls), "slow-command", longest.Sentence)
        {
            Evidence =
            [
                $"the slow logs have {Topology.Plural.Count(runs.Count, "call")} of {longest.Command} since {Time(runs.Min(run => run.At))}, "
                    + $"which took {Milliseconds(TotalOf(runs))}",
                $"the last ended at {Time(last)}",
                .. ofOthers.DistinctBy(run => run.Client, StringComparer.Ordinal).Take(MaxOtherClients).Select(run => run.Sentence),
            ],
            Advice = AdviceFor(longest),
            Next = context.Ask(longest.Node, "SLOWLOG GET"),
            LastSeen = last,
            Harm = isSlight ? Harm.None : Harm.Delay,
            Node = longest.Node,
            Key = longest.Key,
            Symptom = Symptom.Blocked,
            Explains = other => (other.Key is "BUSY" && longest.Milliseconds >= StallMs)
                || (other.Shows(Symptom.Overhead, longest.Node) && other.Key == longest.Command)
                || (other.Shows(Symptom.HighLoad, longest.Node) && share >= LargeShare),
        };
    }

    private static double TotalOf(IEnumerable<SlowCommand> runs) => runs.Sum(run => run.Milliseconds);

    private static string AdviceFor(SlowCommand command) => command switch
    {
        { TakesConstantTime: true } => "This command is slow only with a huge value, or if the host gives the server no CPU time",
        { Command: "KEYS" } => "Every other client waits meanwhile. Use SCAN instead",
        { Command: "DEL" } => "Every other client waits meanwhile. Use UNLINK instead",
        _ => "Every other client waits meanwhile. Do the work in small steps",
    };

    private static string? AdviceFor(string kind) => kind.Split('-')[0] switch
    {
        "command" or "fast" => "The slow log does not have it. Either it was a long transaction, which you should split, "
            + "or later commands have pushed it out, and you should raise monitoring.slowLog.length",
        LatencyEvent.Pause => "No slow command explains it, so the process probably did not run. "
            + "Check its host for CPU throttling, swapping, or a paused container or virtual machine",
        "fork" => "A fork takes longer the more memory a node has. Use more and smaller shards",
        "aof" or "rdb" => "The disk is too slow. Use a faster volume",
        "expire" => "Many keys expire together. Add a random part to their TTLs",
        "eviction" => "The node evicts many or large keys at once. Raise memory.limit",
        _ => null,
    };

    private sealed record Stall(string Node, DateTimeOffset At, double Milliseconds);
}
