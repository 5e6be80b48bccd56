using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>Turns what a drill saw of each application into its result. Absence alone never makes an application stuck.</summary>
internal sealed class ApplicationJudge(ApplicationTracker tracker, FaultPeriod period, TimeProvider time)
{
    private const int MaxHosts = 20;

    /// <summary>A listing or a sign of life says nothing about the deadline if it is older than this.</summary>
    private static readonly TimeSpan s_maxAge = TimeSpan.FromSeconds(5);

    private readonly long _recently = period.Deadline - (long)(s_maxAge.TotalSeconds * time.TimestampFrequency);

    /// <summary>Whether an application is unknown only because the new primary did not list its clients.</summary>
    public bool HasMissedPrimary => !period.WasCutShort
        && tracker.Baseline.Connections.SelectMany(application => tracker.PartsOf(application.Key)).Any(IsUnobserved);

    /// <summary>Returns the stuck applications first, and then the slowest.</summary>
    public ImmutableArray<ApplicationResult> Judge() =>
    [
        .. tracker.Baseline.Connections.Select(Judge)
            .OrderBy(result => result.State)
            .ThenByDescending(result => result.BackMs)
            .ThenBy(result => result.Title, StringComparer.Ordinal),
    ];

    private ApplicationResult Judge(IGrouping<ApplicationId, ConnectedClient> connections)
    {
        static string? Shown(string text) => text.Length == 0 ? null : PrintableText.Of(text);

        var application = connections.Key;
        var (state, backAt, detail) = OutcomeOf(application);
        var hosts = connections.Select(client => client.Host).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        return new()
        {
            User = PrintableText.Of(application.User),
            Name = Shown(application.Name),
            Library = Shown(application.Library),
            Version = Shown(application.Version),
            Hosts = [.. hosts.Take(MaxHosts).Select(host => PrintableText.Of(host))],
            Connections = connections.Count(),
            State = state,
            BackMs = backAt is { } at ? Math.Round(Since(at).TotalMilliseconds, 1) : null,
            Detail = detail,
        };
    }

    private (ApplicationState State, long? BackAt, string Detail) OutcomeOf(ApplicationId application)
    {
        var parts = tracker.PartsOf(application).ToList();
        if (parts.Count == 0)
        {
            return tracker.Baseline.Parts.Any(part => part.Application == application)
                ? (ApplicationState.Unaffected, null, "worked only on other shards")
                : (ApplicationState.Unknown, null, "idle, so unknown");
        }

        var missing = parts.FindAll(part => !IsBack(part));
        if (missing.Find(IsStuck) is { } stuck)
        {
            var subject = parts.Count == 1 ? "it" : stuck.Part.Description;
            var reason = period.HasHoldExpired ? "waits for the old primary" : "uses a node that is not the primary";
            return (ApplicationState.Stuck, null, $"not back after {Seconds(period.Deadline)}: {subject} {reason}");
        }

        var returned = parts.FindAll(part => IsBack(part) && !part.KeptConnection);
        if (returned.Max(WorkedAt) is { } last)
        {
            var late = last > period.ReleasedAt ? ", but only after the fault had ended" : "";
            if (returned.Exists(part => part.NeededSwitchBack))
                late = ", but only when the old primary had its role back";
            var gone = missing.Count > 0 ? $"; {missing[0].Part.Description} was not seen again" : "";
            return (ApplicationState.Back, last, $"back after {Seconds(last)}{late}{gone}");
        }

        return missing.Count == 0
            ? (ApplicationState.Unaffected, null, "kept working on a replica")
            : (ApplicationState.Unknown, null, $"{WhyUnknown(missing)}, so unknown");
    }

    private string WhyUnknown(List<PartProgress> missing)
    {
        if (period.WasCutShort)
            return "not back when the drill failed";
        return missing.Exists(IsUnobserved) ? "the new primary did not list its clients" : "ended or fell idle";
    }

    // A primary may still reject writes for a while, and a listing does not show that a command failed.
    private long? WorkedAt(PartProgress progress) =>
        progress.Part.NeedsPrimary && period.Writable is { } writable && writable.Shard == progress.Part.Shard
            ? Math.Max(progress.BackAt!.Value, writable.At)
            : progress.BackAt;

    private bool IsBack(PartProgress progress) => progress.BackAt <= period.Deadline;

    private bool IsUnobserved(PartProgress progress) =>
        !IsBack(progress) && !tracker.HasListedPrimary(progress.Part.Shard, _recently, period.Deadline);

    // A frozen or dead node lists no clients, so a held fault's victims show only after it has ended.
    private bool IsStuck(PartProgress progress) =>
        !period.WasCutShort && !IsUnobserved(progress) && progress.AliveAt > (period.HasHoldExpired ? period.Deadline : _recently);

    private TimeSpan Since(long at) => time.GetElapsedTime(period.Began, Math.Max(at, period.Began));

    private string Seconds(long at) => ApplicationText.Seconds(Since(at).TotalMilliseconds);
}
