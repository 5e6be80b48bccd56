using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Finds the drill or the command that was running at a time, from the <see cref="LogNote"/> lines of all nodes.</summary>
internal sealed class NotedActivities(IEnumerable<LogEntry> entries)
{
    // How long an activity lasts if only one of its lines is known, because it was killed or a log was lost.
    private static readonly TimeSpan s_assumedDuration = TimeSpan.FromMinutes(2);

    private readonly List<Note> _notes =
    [
        .. from entry in entries
           where entry.IsOfServer && entry.Message.StartsWith(LogNote.Prefix, StringComparison.Ordinal)
           from state in new[] { LogNote.Begins, LogNote.HasEnded }
           where entry.Message.EndsWith(state, StringComparison.Ordinal)
           orderby entry.At
           select new Note(entry.At, entry.Message[LogNote.Prefix.Length..].Replace(state, "", StringComparison.Ordinal), state == LogNote.Begins),
    ];

    /// <summary>Returns null if nothing was running.</summary>
    public Explanation? Explain(DateTimeOffset at)
    {
        var before = _notes.FindLast(note => note.At <= at);
        var after = _notes.Find(note => note.At > at);
        var end = after is { Begins: false } ? after : null;
        if (before is { Begins: true })
        {
            var isEnclosed = end?.Activity == before.Activity;
            return isEnclosed || at - before.At <= s_assumedDuration ? Of(before.Activity) : null;
        }

        return end is not null && end.At - at <= s_assumedDuration ? Of(end.Activity) : null;
    }

    public bool RanBetween(DateTimeOffset from, DateTimeOffset to) =>
        Explain(from) is not null || _notes.Exists(note => note.At >= from && note.At <= to);

    private static Explanation Of(string activity) =>
        new(activity == LogNote.FailoverCommand ? EventCause.Operator : EventCause.Drill, $"{activity} was running");

    private sealed record Note(DateTimeOffset At, string Activity, bool Begins);
}
