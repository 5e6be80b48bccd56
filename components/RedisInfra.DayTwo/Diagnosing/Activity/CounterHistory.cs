using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Dates the growth of a node's counters, from the lines that <c>monitor-counters.sh</c> logs.</summary>
internal static partial class CounterHistory
{
    private static readonly InfoReply s_zero = InfoReply.Parse("");

    // The loop would have logged any growth that is older than this.
    private static readonly TimeSpan s_unlogged = TimeSpan.FromSeconds(40);

    // A load logs its flush a moment afterwards, and a replica gets the flush later than its primary.
    private static readonly TimeSpan s_flushTolerance = TimeSpan.FromSeconds(5);

    /// <summary>Returns the periods of the last hour in which a fault was counted, and the one that ends now.</summary>
    /// <param name="current">The node's totals now; null if it does not answer.</param>
    public static IEnumerable<CounterPeriod> Of(string node, IEnumerable<LogEntry> log, InfoReply? current, DateTimeOffset now)
    {
        var periods = new List<CounterPeriod>();
        Totals? last = null;
        foreach (var entry in log.Where(entry => entry.At <= now))
        {
            if (entry.IsStart)
                last = new(entry.At, s_zero);
            if (!entry.HasCode("counters") || Line().Match(entry.Message) is not { Success: true } line)
                continue;

            // A loop that has just started has no previous totals.
            var seconds = int.Parse(line.Groups["seconds"].Value, CultureInfo.InvariantCulture);
            var hasPrevious = line.Groups["from"].Length > 0 && entry.At > DateTimeOffset.UnixEpoch;
            var previous = hasPrevious ? new(entry.At.AddSeconds(-seconds), Parse(line.Groups["from"])) : last;
            last = new(entry.At, Parse(line.Groups["to"]));
            Add(previous, last);
        }

        if (current?.Number("uptime_in_seconds") is { } uptime)
            Add(BaselineOf(last, now.AddSeconds(-uptime), now), new(now, current));
        return periods.Where(period => now - period.To <= Recency.Remembered);

        // Growth over a longer time may be old, and must not pass for an incident.
        void Add(Totals? from, Totals to)
        {
            if (from is not null && to.At - from.At <= Recency.Recent)
                periods.Add(new InfoInterval(from.Counters, to.Counters, to.At - from.At).PeriodOf(node, to.At));
        }
    }

    /// <summary>Sets <see cref="CounterPeriod.OwnFlushes"/>, from the times at which a restore or an import flushed the nodes.</summary>
    public static List<CounterPeriod> WithOwnFlushes(IEnumerable<CounterPeriod> periods, IEnumerable<DateTimeOffset> flushes)
    {
        var all = periods.OrderBy(period => period.To).ToList();
        var nodes = all.Select(period => period.Node).Distinct(StringComparer.Ordinal).ToList();
        foreach (var (at, node) in flushes.SelectMany(_ => nodes, (at, node) => (at, node)))
        {
            // Of two periods that may have it, the earlier has the accident that the restore undoes.
            var index = all.FindLastIndex(period => period.Node == node
                && period.FlushesOfAll > period.OwnFlushes
                && at >= period.From - s_flushTolerance
                && at <= period.To + s_flushTolerance);
            if (index >= 0)
                all[index] = all[index] with { OwnFlushes = all[index].OwnFlushes + 1 };
        }

        return all;
    }

    private static Totals BaselineOf(Totals? last, DateTimeOffset started, DateTimeOffset now)
    {
        if (last is null || last.Counters == s_zero || last.At < started)
            return new(started, s_zero);
        return now - last.At > s_unlogged ? last with { At = now - s_unlogged } : last;
    }

    private static InfoReply Parse(Group fields) => InfoReply.Parse(fields.Value.Replace(' ', '\n'));

    [GeneratedRegex(@"^in (?<seconds>[0-9]{1,8}) s from(?<from>.*) to (?<to>.*)", RegexOptions.NonBacktracking)]
    private static partial Regex Line();

    private sealed record Totals(DateTimeOffset At, InfoReply Counters);
}
