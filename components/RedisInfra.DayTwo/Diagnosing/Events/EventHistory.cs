using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A deployment's restarts and role changes, oldest first, with the logs that show them.</summary>
/// <param name="Limits">What could not be read and why, one sentence each.</param>
internal sealed record EventHistory(ImmutableArray<LifecycleEvent> Events, ImmutableArray<string> Limits)
{
    // A node is away for a while before its restart is logged, and clients take a moment to follow a new primary.
    private static readonly TimeSpan s_before = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_after = TimeSpan.FromSeconds(15);

    /// <summary>The end of each log, by node.</summary>
    public ImmutableDictionary<string, ImmutableArray<LogEntry>> Logs { get; init; } =
        ImmutableDictionary<string, ImmutableArray<LogEntry>>.Empty;

    /// <summary>The times in which a server did not answer its monitor loop.</summary>
    public IEnumerable<LatencyEvent> Pauses =>
        from log in Logs
        from entry in log.Value
        where entry.HasCode("server-stall")
        let numbers = entry.Message.Split(' ')
            .Select(word => long.TryParse(word, CultureInfo.InvariantCulture, out var number) ? number : 0)
        select new LatencyEvent(entry.At, log.Key, LatencyEvent.Pause, numbers.Max());

    private IEnumerable<LogEntry> Entries => Logs.Values.SelectMany(log => log);

    private NotedActivities Activities => field ??= new(Entries);

    private List<DateTimeOffset> Changes => field ??=
        [.. Events.Select(happened => happened.At), .. Entries.Where(entry => entry.IsStart).Select(entry => entry.At)];

    public ImmutableArray<LogEntry> LogOf(string node) => Logs.GetValueOrDefault(node, []);

    /// <summary>Returns whether a drill, a start or a change of role explains errors in this time.</summary>
    public bool IsDisturbed(DateTimeOffset from, DateTimeOffset to) =>
        Changes.Exists(at => from - at <= s_after && at - to <= s_before) || Activities.RanBetween(from, to);

    public bool IsInDrill(DateTimeOffset at) => Activities.Explain(at) is { Cause: EventCause.Drill };

    /// <summary>Returns when a step was logged with <see cref="LogNote.MarkAsync"/>, from the log that has most of these lines.</summary>
    public List<DateTimeOffset> TimesOf(string step)
    {
        var note = new LogPhrase(LogNote.Prefix + step);
        return Logs.Values
            .Select(log => log.Where(entry => entry.Says(note)).Select(entry => entry.At).ToList())
            .MaxBy(times => times.Count) ?? [];
    }

    /// <summary>Lists the faults of the last hour, without those that only accompany a disturbance.</summary>
    public IEnumerable<LoggedFault> FaultsUntil(DateTimeOffset now) =>
        from log in Logs
        from entry in log.Value
        where now - entry.At <= Recency.Remembered
        let fault = LoggedFault.Of(log.Key, entry)
        where fault is not null && !(fault.ComesWithDisturbance && IsDisturbed(fault.At, fault.At))
        orderby fault.At
        select fault;
}
