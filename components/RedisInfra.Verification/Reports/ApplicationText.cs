using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Words a drill's applications in the same way for terminals, logs and report files.</summary>
internal static class ApplicationText
{
    private const int MaxLines = 20;
    private const int MaxOrigins = 2;

    public static string Seconds(double milliseconds) => (milliseconds / 1000).ToString("0.0 s", CultureInfo.InvariantCulture);

    public static string HeadingOf(DrillResult drill)
    {
        var promotion = drill.PromoteMs is { } promoted ? $"promoted after {Seconds(promoted)}" : "no promotion";
        var hold = drill.HeldMs is { } held ? $", fault held for {Seconds(held)}" : "";
        return $"{drill.Name}: {promotion}{hold}";
    }

    /// <summary>Describes the library, the connections and their pods. Without pods, an application that has no name is known by its address.</summary>
    public static string ClientOf(ApplicationResult application)
    {
        var library = application.Library is null ? "unknown library" : $"{application.Library} {application.Version}".TrimEnd();
        var connections = application.Connections == 1 ? "1 connection" : string.Create(CultureInfo.InvariantCulture, $"{application.Connections:#,0} connections");
        var origin = application switch
        {
            { Origins: { } origins } => $" from {string.Join(", ", origins.Take(MaxOrigins))}{(origins.Length > MaxOrigins ? ", ..." : "")}",
            { Name: null, Library: null, Hosts: [var host] } => $" from {host}",
            _ => "",
        };
        return $"{library}, {connections}{origin}";
    }

    public static string OutcomeOf(ApplicationResult application) => application.State switch
    {
        ApplicationState.Stuck => $"{application.Detail}. See `explain client-stuck`",
        ApplicationState.PartlyBack => $"{application.Detail}. See `explain client-partly-back`",
        _ => application.Detail,
    };

    /// <summary>Returns a heading and an aligned line for each application. Returns nothing if the drill saw none.</summary>
    public static IEnumerable<string> LinesOf(DrillResult drill)
    {
        if (drill.Applications is not { IsEmpty: false } all)
            yield break;
        var shown = all.Take(MaxLines).ToList();
        var titleWidth = shown.Max(application => application.Title.Length);
        var clientWidth = shown.Max(application => ClientOf(application).Length);
        yield return HeadingOf(drill);
        foreach (var application in shown)
            yield return $"  {application.Title.PadRight(titleWidth)}  {ClientOf(application).PadRight(clientWidth)}  {OutcomeOf(application)}";
        if (all.Length > MaxLines)
            yield return $"  {ShortList.Rest(all.Length - MaxLines)}, which `redisinfra verify --json` lists";
    }
}
