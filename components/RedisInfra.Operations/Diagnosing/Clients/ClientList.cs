using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Groups a node's clients by name, user and address, largest group first.</summary>
internal static partial class ClientList
{
    private const int IdleSeconds = 60;

    private static readonly char[] s_replicationFlags = ['S', 'M'];

    // Subscribers, blocked clients and monitors are silent by design.
    private static readonly char[] s_waitingFlags = ['P', 'b', 'O'];

    /// <summary>Groups the reply to <c>CLIENT LIST</c>, without the deployment's own connections.</summary>
    public static ImmutableArray<ClientGroup> Parse(string node, string reply)
    {
        var groups =
            from line in reply.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            let client = InfoReply.ParseClient(line)
            where !IsOwn(client)
            group client by (Name: NameOf(client), User: client["user"], Address: HostOf(client["addr"])) into same
            select Create(node, same.Key.Name, same.Key.User, same.Key.Address, same.Count()) with
            {
                Idle = same.Count(IsIdle),
                BufferBytes = same.Sum(client => (client.Number("omem") ?? 0) + (client.Number("qbuf") ?? 0)),
                Command = same.CountBy(CommandOf).MaxBy(command => command.Value).Key,
            };
        return [.. groups.OrderByDescending(group => group.Connections)];
    }

    /// <summary>Reads the line that the monitor loop of a full server logs. Any other line has no groups.</summary>
    public static ImmutableArray<ClientGroup> ParseLogged(string node, string line)
    {
        if (!line.EndsWith("[client-groups]", StringComparison.Ordinal))
            return [];
        var groups =
            from match in LoggedGroup().Matches(line)
            let count = long.Parse(match.Groups["count"].Value, CultureInfo.InvariantCulture)
            let name = match.Groups["name"].Value
            let user = match.Groups["user"].Value
            where !IsOwnName(name) && !IsOwnUser(user)
            select Create(node, name, user, match.Groups["host"].Value, count) with { IsFromLog = true };
        return [.. groups];
    }

    /// <summary>Returns whether a client's name is one that this program or a sentinel gives its connections.</summary>
    public static bool IsOwnName(string name) =>
        name is "redisinfra" or "redis_exporter"
        || name.StartsWith("redisinfra-monitor:", StringComparison.Ordinal)
        || SentinelName().IsMatch(name);

    public static string HostOf(string address) => address.LastIndexOf(':') is > 0 and var colon ? address[..colon] : address;

    private static ClientGroup Create(string node, string name, string user, string address, long connections) =>
        new(node, PrintableText.Of(name), PrintableText.Of(user), PrintableText.Of(address), connections);

    private static bool IsOwn(InfoReply client)
    {
        var isReplication = client["flags"].IndexOfAny(s_replicationFlags) >= 0;
        var isUnnamedOperator = client["user"] is AclUsers.Operator && client["name"] is "";
        var isMonitorLoop = isUnnamedOperator && client["cmd"] is "info" or "subscribe";
        return isReplication || isMonitorLoop || IsOwnName(client["name"]) || IsOwnUser(client["user"]);
    }

    // People use the operator too.
    private static bool IsOwnUser(string user) => user is AclUsers.Replication or AclUsers.Monitor;

    private static bool IsIdle(InfoReply client) =>
        client.Number("idle") >= IdleSeconds && client["flags"].IndexOfAny(s_waitingFlags) < 0;

    // The same rule as in monitor-clients.sh, because many libraries number their connections.
    private static string NameOf(InfoReply client) => FinalNumber().Replace(client["name"], "*");

    private static string CommandOf(InfoReply client) => client["cmd"].Replace('|', ' ').ToUpperInvariant();

    [GeneratedRegex(@"[0-9]+\z", RegexOptions.NonBacktracking)]
    private static partial Regex FinalNumber();

    [GeneratedRegex(@"^sentinel-[0-9a-f]{8}-(?:cmd|pubsub)\z", RegexOptions.NonBacktracking)]
    private static partial Regex SentinelName();

    [GeneratedRegex(@" (?<count>[0-9]{1,9}) addr=(?<host>\S*) name=(?<name>\S*) user=(?<user>\S*);", RegexOptions.NonBacktracking)]
    private static partial Regex LoggedGroup();
}
