using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>Keeps one record of each stall, and none of a stall that a drill caused by freezing a node.</summary>
internal static class StallSelection
{
    private const double Most = 0.5;
    private const double SimilarDuration = 0.25;

    private static readonly TimeSpan s_replicationDelay = TimeSpan.FromSeconds(5);

    // The server dates a stall in whole seconds, and the monitor loop sees only a part of it.
    private static readonly TimeSpan s_rounding = TimeSpan.FromSeconds(2);

    /// <summary>Leaves out our own commands, and what a replica only repeated. Its primary's entry has the real client.</summary>
    public static ImmutableArray<SlowCommand> OfCommands(ImmutableArray<SlowCommand> slowLog, EventHistory history)
    {
        bool IsRepetition(SlowCommand command) =>
            command.IsReplicated && slowLog.Any(other => IsOrigin(other, command.At, command.Milliseconds));

        return
        [
            .. from command in slowLog
               where !command.IsOwn && !IsRepetition(command) && !IsOfDrill(command.At, command.Milliseconds, history)
               select command,
        ];
    }

    /// <summary>Adds the pauses in the logs to the latency monitors' events, and leaves out what a better record names.</summary>
    public static IEnumerable<LatencyEvent> OfEvents(
        ImmutableArray<LatencyEvent> monitored, ImmutableArray<SlowCommand> slowLog, EventHistory history)
    {
        var commands = slowLog.Select(command => new LatencyEvent(command.At, command.Node, "", (long)command.Milliseconds)).ToList();
        bool HasEndedInFailover(LatencyEvent pause) => history.Events.Any(happened => IsDuring(pause, happened.At));

        // A replica repeats the writes of its primary's script as a transaction.
        bool IsRepetition(LatencyEvent stall) =>
            slowLog.Any(command => command.Node != stall.Node && IsOrigin(command, stall.At, stall.Milliseconds));

        // The slow log has no EXEC, and later commands push a stall out of it.
        var unnamed = monitored.Where(stall => !stall.IsOfCommand || !(IsExplained(stall, commands) || IsRepetition(stall)));
        var pauses = history.Pauses.Where(
            pause => !IsExplained(pause, commands) && !IsExplained(pause, monitored) && !HasEndedInFailover(pause));
        return unnamed.Concat(pauses).Where(stall => !IsOfDrill(stall.At, stall.Milliseconds, history));
    }

    private static bool IsExplained(LatencyEvent stall, IEnumerable<LatencyEvent> records)
    {
        var meanwhile = records.Where(record => record.Node == stall.Node && IsDuring(stall, record.At));
        return meanwhile.Sum(record => record.Milliseconds) >= Most * stall.Milliseconds;
    }

    private static bool IsDuring(LatencyEvent stall, DateTimeOffset at) =>
        at >= stall.At.AddMilliseconds(-stall.Milliseconds) - s_rounding && at <= stall.At + s_rounding;

    private static bool IsOrigin(SlowCommand origin, DateTimeOffset end, double milliseconds) =>
        !origin.IsReplicated
        && origin.Milliseconds >= SimilarDuration * milliseconds
        && (end.AddMilliseconds(-milliseconds) - origin.At).Duration() <= s_replicationDelay;

    private static bool IsOfDrill(DateTimeOffset end, double milliseconds, EventHistory history) =>
        history.IsInDrill(end.AddMilliseconds(-milliseconds / 2));
}
