using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>Turns what a drill saw of each application into its result. An application is back only if all of its parts are.</summary>
internal sealed class ApplicationJudge(ApplicationTracker tracker, FaultPeriod period, TimeProvider time)
{
    private const int MaxHosts = 20;

    private static readonly ApplicationState[] s_reportOrder =
        [ApplicationState.Stuck, ApplicationState.PartlyBack, ApplicationState.Back, ApplicationState.Unaffected, ApplicationState.Unknown];

    private readonly ErrorJudge _errors = new(tracker, time);

    public ClientOrigins Origins { get; init; } = ClientOrigins.None;

    /// <summary>Whether every part is settled or has shown that it waited, so that more listings would change no verdict.</summary>
    public bool IsDecided => tracker.Parts.All(progress =>
        progress.SettledAt <= period.Deadline || Judge(progress, "").State is ApplicationState.Stuck or ApplicationState.PartlyBack);

    /// <summary>Returns the applications that are not back first, and then the slowest.</summary>
    public ImmutableArray<ApplicationResult> Judge() =>
    [
        .. tracker.Baseline.Connections.Select(Judge)
            .OrderBy(result => Array.IndexOf(s_reportOrder, result.State))
            .ThenByDescending(result => result.BackMs)
            .ThenByDescending(result => result.Doubt)
            .ThenBy(result => result.Title, StringComparer.Ordinal),
    ];

    /// <summary>Names each pod, or its workload if that has several pods here. Returns null if the servers saw all that is known.</summary>
    private static ImmutableArray<string>? PlacesOf(List<ClientOrigin> origins)
    {
        if (origins.TrueForAll(origin => origin is { Pod: null, Hop: ProxyHop.None }))
            return null;
        var pods = origins.Select(origin => origin.Pod).OfType<ClientPod>().Distinct()
            .GroupBy(pod => pod.Workload, (workload, same) => same.ToList() is [var only] ? only.Name : workload, StringComparer.Ordinal);
        var others = origins.Where(origin => origin.Pod is null).Select(origin => origin.Place).Distinct(StringComparer.Ordinal);
        return [.. pods.Order(StringComparer.Ordinal).Concat(others.Order(StringComparer.Ordinal)).Take(MaxHosts)];
    }

    private ApplicationResult Judge(IGrouping<ApplicationId, Sighting> connections)
    {
        static string? Shown(string text) => text.Length == 0 ? null : PrintableText.Of(text);

        var application = connections.Key;
        var parts = tracker.PartsOf(application).ToList();
        var verdicts = parts.ConvertAll(progress => Judge(progress, parts.Count == 1 ? "it" : $"a {progress.Part.Noun}"));
        var worst = verdicts.MinBy(each => each.Rank) ?? JudgeUndisturbed(application);
        var slowestMs = verdicts.Max(each => each.BackAt) is { } at
            ? Math.Round(period.Since(at, time).TotalMilliseconds, 1)
            : (double?)null;
        var origins = connections.Select(sighting => Origins.Of(sighting.ToSeen(time))).ToList();
        var hosts = origins.Select(origin => origin.Host).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        return new()
        {
            User = PrintableText.Of(application.User),
            Name = Shown(application.Name),
            Library = Shown(application.Library),
            Version = Shown(application.Version),
            Hosts = [.. hosts.Take(MaxHosts).Select(host => PrintableText.Of(host))],
            Origins = PlacesOf(origins),
            Hop = origins.Max(origin => origin.Hop),
            Connections = connections.Count(),
            State = worst.State,
            BackMs = worst.State == ApplicationState.Back ? slowestMs : null,
            Detail = Describe(worst, verdicts),
            Doubt = worst.Doubt,
            SlowestPartMs = slowestMs,
        };
    }

    private PartVerdict Judge(PartProgress progress, string subject) =>
        new PartJudge(progress, tracker, period, time) { Origins = Origins }.Judge(subject, _errors);

    /// <summary>Judges an application that showed no steady work on the disturbed shards.</summary>
    private PartVerdict JudgeUndisturbed(ApplicationId application)
    {
        var baseline = tracker.Baseline;
        if (baseline.WasIdle(application))
            return new(ApplicationState.Unknown, "idle");
        var workedElsewhere = baseline.Parts.Keys.Any(part => part.Application == application);
        return workedElsewhere && !tracker.Disturbed.Any(node => baseline.MayUse(application, node))
            ? new(ApplicationState.Unaffected, "worked only on other shards")
            : new(ApplicationState.Unknown, "showed too little work before the fault");
    }

    private string Describe(PartVerdict worst, List<PartVerdict> all)
    {
        var slowest = all.MaxBy(each => each.BackAt)?.BackAt;
        string After() => $"after {ApplicationText.Seconds(period.Since(slowest!.Value, time).TotalMilliseconds)}";

        return worst.State switch
        {
            ApplicationState.Back when all.Exists(each => each.NeededSwitchBack) =>
                $"back {After()}, but only when the old primary had its role back",
            ApplicationState.Back when slowest > period.ReleasedAt => $"back {After()}, but only after the fault had ended",
            ApplicationState.Back => $"back {After()}",
            ApplicationState.Unknown when slowest is not null => $"{worst.Detail}, so unknown; some of it worked {After()}",
            ApplicationState.Unknown => $"{worst.Detail}, so unknown",
            ApplicationState.Unaffected when all.Count > 0 => "kept working on a replica",
            _ => worst.Detail,
        };
    }
}
