using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Groups a node's clients by name, user and address, largest group first.</summary>
internal static partial class ClientList
{
    private const int IdleSeconds = 60;

    /// <summary>Groups the reply to <c>CLIENT LIST</c>, without the deployment's own connections.</summary>
    public static ImmutableArray<ClientGroup> Parse(string node, string reply)
    {
        var groups =
            from client in ConnectedClient.ParseAll(reply)
            where !client.IsOwn
            group client by (Name: ConnectedClient.WithoutNumber(client.Name), client.User, client.Host) into same
            select Create(node, same.Key.Name, same.Key.User, same.Key.Host, same.Count()) with
            {
                Idle = same.Count(client => client.IdleSeconds >= IdleSeconds && !client.IsWaiting),
                BufferBytes = same.Sum(client => client.BufferBytes),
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
            where !ConnectedClient.IsOwnName(name) && !ConnectedClient.IsOwnUser(user)
            select Create(node, name, user, match.Groups["host"].Value, count) with { IsFromLog = true };
        return [.. groups];
    }

    private static ClientGroup Create(string node, string name, string user, string address, long connections) =>
        new(node, PrintableText.Of(name), PrintableText.Of(user), PrintableText.Of(address), connections);

    private static string CommandOf(ConnectedClient client) => client.Command.Replace('|', ' ').ToUpperInvariant();

    [GeneratedRegex(@" (?<count>[0-9]{1,9}) addr=(?<host>\S*) name=(?<name>\S*) user=(?<user>\S*);", RegexOptions.NonBacktracking)]
    private static partial Regex LoggedGroup();
}
