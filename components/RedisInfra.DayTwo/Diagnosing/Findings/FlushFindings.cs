using System.Collections.Immutable;
using RedisInfra.Backups;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds a <c>FLUSHALL</c> or <c>FLUSHDB</c> that no restore or import sent.</summary>
internal static class FlushFindings
{
    private const long ManyKeys = 1000;
    private const double NearlyAll = 0.9;

    // The nodes log their counters at different moments.
    private static readonly TimeSpan s_sameFlush = TimeSpan.FromSeconds(45);

    // The slow log counts whole seconds.
    private static readonly TimeSpan s_rounding = TimeSpan.FromSeconds(2);

    // The archiver dates a flush when it receives it, and by its own clock.
    private static readonly TimeSpan s_archiveTolerance = TimeSpan.FromSeconds(10);

    public static IEnumerable<Finding> Find(FindingContext context)
    {
        var flushes = context.Latest(FlushesOf(context), flush => flush.To);
        if (flushes.Count == 0)
            yield break;

        // A small flush must not be named in place of the one that took the data.
        var isSmall = flushes.TrueForAll(flush => flush.LeftTheData);
        flushes.RemoveAll(flush => flush.LeftTheData && !isSmall);

        // An earlier flush took more than a later one, unless a restore came between them.
        var lastLoad = context.Evidence.LastLoad;
        var unrestored = flushes.Find(flush => !IsRestored(context, flush));
        var main = unrestored ?? flushes[^1];
        var sender = main.Client is null ? "" : $" from {main.Client}";
        var scope = main.Command is "FLUSHALL" ? "all keys" : "all keys of a database";
        var summary = $"{main.Command}{sender} deleted {scope} on {PlacesOf(flushes)}";
        yield return new(isSmall ? Severity.Warning : Severity.Critical, "keys-flushed", summary)
        {
            Evidence =
            [
                .. EvidenceOf(main, context.ActivityOf(main.Node)?.Keys, unrestored is null ? lastLoad : null),
                .. flushes.Where(flush => flush.Node == main.Node && flush.To > main.To)
                    .TakeLast(1)
                    .Select(flush => $"a later {flush.Command} ran {flush.When}"),
            ],
            Advice = $"{(unrestored is null ? "Check that the restore has brought the data back" : RemedyFor(context, main))}. "
                + "If an application sent it by mistake, take the command away from its user",
            Next = NextFor(context, main.Node),
            LastSeen = flushes[^1].To,
            Harm = Harm.Failures,
            Explains = other => other.Key is "NOGROUP",
        };
    }

    private static List<Flush> FlushesOf(FindingContext context)
    {
        var periods = context.Evidence.Counters.Where(period => period.Flushes > 0).ToList();
        var counted = periods
            .Where(period => period.Flushes > period.OwnFlushes && !IsRepetition(context, period, periods))
            .Select(period => Of(context, period))
            .ToList();

        // Only the slow log has the client and the exact time, and it has only a flush of many keys.
        var logged = context.Evidence.SlowCommands
            .Where(command => command is { IsFlush: true, IsReplicated: false } && context.Now - command.At <= Recency.Remembered)
            .ToList();
        var exact = logged.Select(command => Of(command, counted.Find(flush => flush.Covers(command))));
        return [.. exact, .. counted.Where(flush => !logged.Exists(flush.Covers))];
    }

    // A replica counts what its primary sends. Its count matters only if the primary's log is gone.
    private static bool IsRepetition(FindingContext context, CounterPeriod period, List<CounterPeriod> all)
    {
        int? ShardOf(string node) => context.Evidence.Shards.GetValueOrDefault(node);

        bool IsOrigin(CounterPeriod other) => context.WasPrimary(other.Node, other.To)
            && ShardOf(other.Node) == ShardOf(period.Node)
            && (other.To - period.To).Duration() <= s_sameFlush;

        return !context.WasPrimary(period.Node, period.To) && all.Exists(IsOrigin);
    }

    private static Flush Of(FindingContext context, CounterPeriod period)
    {
        var command = period.FlushesOfAll > period.OwnFlushes ? "FLUSHALL" : "FLUSHDB";
        var after = KeysAfter(context, period);
        var keysBefore = period.KeysBefore.Values.Sum();
        var missing = period.KeysBefore
            .Where(before => after.GetValueOrDefault(before.Key) < NearlyAll * before.Value)
            .Sum(before => before.Value);
        var lacksFewKeys = keysBefore > 0 && missing < ManyKeys && missing <= (1 - NearlyAll) * keysBefore;
        return new(period.Node, command, period.From, period.To)
        {
            Client = context.SendersOf(period.Node, command).FirstOrDefault()?.Description,
            IsOnReplica = !context.WasPrimary(period.Node, period.To),
            KeysBefore = keysBefore,
            LeftTheData = command is "FLUSHDB" && lacksFewKeys,
        };
    }

    // The first later count is the best, because clients may have filled or flushed the node since.
    private static ImmutableDictionary<int, long> KeysAfter(FindingContext context, CounterPeriod period)
    {
        var next = context.Evidence.Counters
            .Where(other => other.Node == period.Node && other.To > period.To && !other.KeysBefore.IsEmpty)
            .MinBy(other => other.To);
        return next?.KeysBefore ?? context.ActivityOf(period.Node)?.Databases ?? [];
    }

    private static Flush Of(SlowCommand command, Flush? counted) => new(command.Node, command.Command, command.At, command.At)
    {
        Client = command.Client,
        KeysBefore = counted?.KeysBefore ?? 0,
    };

    // A load in the same period may have come first. Then the node is empty now.
    private static bool IsRestored(FindingContext context, Flush flush)
    {
        var lastLoad = context.Evidence.LastLoad;
        var hasKeysAgain = context.ActivityOf(flush.Node)?.Keys >= Math.Max(1, NearlyAll * flush.KeysBefore);
        return lastLoad > flush.To || (lastLoad > flush.From && hasKeysAgain);
    }

    private static string PlacesOf(List<Flush> flushes)
    {
        var places = flushes.Select(flush => flush.IsOnReplica ? $"the primary of {flush.Node}" : flush.Node);
        return string.Join(", ", places.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    private static IEnumerable<string> EvidenceOf(Flush flush, long? keysNow, DateTimeOffset? laterLoad)
    {
        yield return $"it ran {flush.When}";
        var now = keysNow is { } keys ? $", and has {Number(keys)} now" : "";
        yield return flush.KeysBefore > 0
            ? $"{flush.Node} had {Number(flush.KeysBefore)} keys shortly before{now}"
            : $"{flush.Node} has not logged how many keys it had before{now}";
        if (flush.Client is null)
            yield return "the client is unknown, because the slow log does not have the command";
        if (laterLoad is { } began)
            yield return $"a restore or an import began at {Time(began)}";
    }

    private static string RemedyFor(FindingContext context, Flush flush)
    {
        var moment = context.Evidence.Status.MomentsBeforeFlushes
            .Where(at => at >= flush.From - s_archiveTolerance && at <= flush.To + s_archiveTolerance)
            .Select(MomentText.Of)
            .FirstOrDefault();
        var restore = "Unless that was intended, stop the writers and run "
            + $"`redisinfra restore --at {moment ?? "MOMENT"} --overwrite {BackupOptionsOf(context)}`, which discards all later writes";
        return context.Evidence.Status.PlannedBackups switch
        {
            { Continuous: true } => moment is null ? $"{restore}. The next command lists the moment just before the flush" : restore,
            null => "Unless that was intended, restore a backup from before the flush, if there is one. "
                + "With backup.continuous, `restore --at` returns to the moment just before a flush",
            _ => "Unless that was intended, restore a backup from before the flush. A later backup lacks the keys too",
        };
    }

    private static string NextFor(FindingContext context, string node) => context.Evidence.Status.PlannedBackups is null
        ? context.Ask(node, "INFO keyspace")
        : $"redisinfra backups {BackupOptionsOf(context)}";

    private static string BackupOptionsOf(FindingContext context)
    {
        var status = context.Evidence.Status;
        var onlyPodsCanRead = status.PlannedBackups?.To?.Pvc is not null;
        return $"--stack {context.Stack} --deployment {status.Name}{(onlyPodsCanRead ? " --in-cluster" : "")}";
    }

    private sealed record Flush(string Node, string Command, DateTimeOffset From, DateTimeOffset To)
    {
        public string? Client { get; init; }

        public bool IsOnReplica { get; init; }

        public long KeysBefore { get; init; }

        /// <summary>Whether the counts show that the database had few of the keys, or is filled again.</summary>
        public bool LeftTheData { get; init; }

        public string When => From == To ? $"at {Time(To)}" : $"between {Time(From)} and {Time(To)}";

        public bool Covers(SlowCommand command) =>
            command.Node == Node
            && command.At >= From - s_rounding
            && command.At.AddMilliseconds(-command.Milliseconds) <= To + s_rounding;
    }
}
