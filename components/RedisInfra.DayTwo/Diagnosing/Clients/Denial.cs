using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A recent entry of a node's <c>ACL LOG</c>: failed logins, or commands that a user may not run.</summary>
/// <param name="Command">The denied command; null for a failed login, and for a denied key or channel.</param>
internal sealed record Denial(string Node, bool IsLogin, string User, string Address, string? Command, long Count)
{
    // A replica pauses between failed syncs by logging in as this user.
    private const string PausingReplica = "sync-backoff";

    /// <summary>The denied key, if that was the reason.</summary>
    public string? Key { get; init; }

    /// <summary>The denied channel, if that was the reason.</summary>
    public string? Channel { get; init; }

    /// <summary>The client's pod as <c>namespace/name</c>; null if it is unknown.</summary>
    public string? Pod => Origin?.Pod?.Name;

    /// <summary>The client's name; empty if it has none.</summary>
    public string Client { get; init; } = "";

    /// <summary>The seconds since the last of these denials.</summary>
    public double AgeSeconds { get; init; }

    /// <summary>Whether a check, the exporter or a node caused the entry, and no application.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Whether a team's stack declares the user, so that this stack has neither its password nor its rules.</summary>
    internal bool IsOfTeam { get; init; }

    /// <summary>The connection of the last of these denials.</summary>
    internal SeenConnection? Connection { get; init; }

    internal string Place => Origin?.Place ?? Address;

    private ClientOrigin? Origin { get; init; }

    /// <param name="entries">The reply to <c>ACL LOG</c>, in which names and values alternate.</param>
    public static ImmutableArray<Denial> Parse(RunningDeployment deployment, string node, string[][] entries, DateTimeOffset now)
    {
        var denials =
            from entry in entries
            let fields = InfoReply.Parse(string.Join('\n', entry.Chunk(2).Select(FieldLine)))
            where fields.Real("age-seconds") <= Recency.Remembered.TotalSeconds
            let client = InfoReply.ParseClient(fields["client-info"])
            let age = fields.Real("age-seconds") ?? 0
            select new Denial(
                node,
                IsLogin: fields["reason"] is "auth",
                KnownUser(deployment, fields["username"]),
                PrintableText.Of(ConnectedClient.HostOf(client["addr"])),
                ObjectOf(fields, "command"),
                fields.Number("count") ?? 1)
            {
                Key = ObjectOf(fields, "key"),
                Channel = ObjectOf(fields, "channel"),
                Client = PrintableText.Of(client["name"]),
                AgeSeconds = age,
                Connection = SeenConnection.Of(node, client["addr"]) with { At = now.AddSeconds(-age) },
                IsOfTeam = deployment.IsTeamUser(fields["username"]),
                IsOwn = IsOwnEntry(fields) || ConnectedClient.IsOwnName(client["name"]),
            };
        return [.. denials.OrderByDescending(denial => denial.Count)];
    }

    /// <summary>Names the real client in place of the node's peer.</summary>
    public Denial With(ClientOrigins origins) =>
        Connection is not null && origins.Of(Connection) is var origin ? this with { Address = PrintableText.Of(origin.Host), Origin = origin } : this;

    private static string? ObjectOf(InfoReply fields, string reason) =>
        fields["reason"] == reason ? PrintableText.Of(fields["object"]) : null;

    private static bool IsOwnEntry(InfoReply fields) =>
        fields["username"] is AclUsers.Operator or PausingReplica
        || ConnectedClient.IsOwnUser(fields["username"])
        || fields["object"].StartsWith("redisinfra:", StringComparison.Ordinal);

    private static string FieldLine(string[] pair) => string.Join(':', pair).ReplaceLineEndings(" ");

    // A client that swaps the arguments of AUTH sends its password as the user's name.
    private static string KnownUser(RunningDeployment deployment, string name)
    {
        var isPlanned = AclUsers.Own.Concat(deployment.Users?.Keys ?? []).Contains(name, StringComparer.Ordinal);
        return isPlanned || deployment.IsTeamUser(name) ? PrintableText.Of(name) : "(unknown)";
    }
}
