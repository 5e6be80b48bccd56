using RedisInfra.Topology;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds applications that cannot log in, or that are denied a command, a key or a channel.</summary>
internal static class AccessFindings
{
    // A person mistypes a password or tries a command a few times.
    private const int RepeatedLogins = 10;
    private const int RepeatedDenials = 5;
    private const int MaxNames = 3;

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from denial in context.Evidence.Denials
        where !denial.IsOwn
        let isRecent = denial.AgeSeconds <= Recency.Recent.TotalSeconds
        group denial by (denial.IsLogin, denial.User, IsOptional: IsOptional(context, denial), isRecent) into same
        let count = same.Sum(denial => denial.Count)
        where count >= (same.Key.IsLogin ? RepeatedLogins : RepeatedDenials)
        let denials = same.OrderByDescending(denial => denial.Count).ToList()
        let last = context.Now.AddSeconds(-same.Min(denial => denial.AgeSeconds))
        let finding = same.Key.IsLogin ? OfLogins(context, denials) : OfPermissions(context, denials, same.Key.IsOptional)
        select finding with
        {
            Evidence = [$"{Number(count)} attempts from {List(denials, ClientOf)} failed, the last at {Time(last)}"],
            LastSeen = last,
        };

    private static Finding OfLogins(FindingContext context, List<Denial> denials) => new(
        Severity.Critical,
        "failed-logins",
        $"{ClientOf(denials[0])} keeps failing to log in to {List(denials, denial => denial.Node)} as user {denials[0].User}")
    {
        Advice = denials[0].IsOfTeam
            ? "Give the client the outputs of the team's stack. The pods' logs say whether they have applied or removed that user"
            : "Give the client the current user name and password. After a rotation, restart it",
        Next = denials[0].IsOfTeam ? context.Logs : $"redisinfra outputs --stack {context.Stack}",
        Explains = other => other.Key is "NOAUTH" || other.Code is "connection-churn",
    };

    private static Finding OfPermissions(FindingContext context, List<Denial> denials, bool isOptional) => new(
        isOptional ? Severity.Warning : Severity.Critical,
        "commands-rejected",
        $"user {denials[0].User} is denied {List(denials, ObjectOf)} with NOPERM")
    {
        Advice = (isOptional, denials[0].IsOfTeam) switch
        {
            (true, _) => "Many libraries try this when they connect, and work without it",
            (_, true) => "If the client needs that, allow it in the team's RedisTeamUser, within the limits of auth.teams",
            _ => "If the client needs that, allow it in auth.users, or in auth.defaultCommands for the default user",
        },
        Next = context.Ask(denials[0].Node, "ACL LOG"),
        Harm = isOptional ? Harm.None : Harm.Failures,
        Explains = other => !isOptional && other.Key is "EXECABORT",
    };

    /// <summary>Returns whether libraries send this only to learn about the server.</summary>
    private static bool IsOptional(FindingContext context, Denial denial)
    {
        var isOnSentinel = context.ActivityOf(denial.Node) is null;
        if (isOnSentinel && !denial.IsLogin)
            return denial.Command?.StartsWith("sentinel|", StringComparison.Ordinal) != true;
        return denial.Command is "config|get"
            || denial.Command?.Split('|')[0] is "client" or "command" or "info" or "module" or "slowlog" or "latency"
            || (denial.Key ?? denial.Channel)?.Contains("__Booksleeve_", StringComparison.Ordinal) == true;
    }

    private static string ObjectOf(Denial denial) => denial switch
    {
        { Channel: { } channel } => $"the channel {channel}",
        { Key: { } key } => $"the key {key}",
        _ => $"the command {CommandName.Of(denial.Command ?? "")}",
    };

    private static string ClientOf(Denial denial) => $"{(denial.Client is "" ? "a client" : denial.Client)} at {denial.Place}";

    private static string List(List<Denial> denials, Func<Denial, string> name)
    {
        var names = denials.Select(name).Distinct(StringComparer.Ordinal).ToList();
        return ShortList.Of(names, MaxNames);
    }
}
