using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Groups a node's clients by name, user and origin, largest group first.</summary>
internal static partial class ClientList
{
    private const int IdleSeconds = 60;
    private const int LongTransaction = 20;

    /// <summary>Returns whether only a second reading can tell a client's transaction from a forgotten one.</summary>
    public static bool HasLongTransaction(string reply) => ConnectedClient.ParseAll(reply).Any(IsInLongTransaction);

    /// <summary>Returns the connections in a reply to <c>CLIENT LIST</c> that are not the deployment's own.</summary>
    public static IEnumerable<SeenConnection> ConnectionsOf(string node, string reply) =>
        ConnectedClient.ParseAll(reply).Where(client => !client.IsOwn).Select(client => SeenConnection.Of(node, client));

    /// <summary>Groups the reply to <c>CLIENT LIST</c>, without the deployment's own connections.</summary>
    /// <param name="origins">The origins of the reply's <see cref="ConnectionsOf"/>.</param>
    /// <param name="earlierReply">The reply a moment before, if it had a long transaction.</param>
    public static ImmutableArray<ClientGroup> Parse(string node, string reply, ClientOrigins origins, string earlierReply = "")
    {
        var earlier = ConnectedClient.ParseAll(earlierReply).Where(IsInLongTransaction).ToLookup(client => client.Id);

        // A queued command is not counted until EXEC.
        bool IsStuck(ConnectedClient client) => earlier[client.Id]
            .Any(before => client.CommandCount == before.CommandCount && client.QueuedCommands >= before.QueuedCommands);

        ClientOrigin OriginOf(ConnectedClient client) => origins.Of(SeenConnection.Of(node, client));

        var groups =
            from client in ConnectedClient.ParseAll(reply)
            where !client.IsOwn
            group client by (Name: ConnectedClient.WithoutNumber(client.Name), client.User, OriginOf(client).Host) into same
            let usual = same.CountBy(CommandOf).MaxBy(command => command.Value).Key
            select Create(node, same.Key.Name, same.Key.User, OriginOf(same.First()), same.Count()) with
            {
                Idle = same.Count(client => client.IdleSeconds >= IdleSeconds && !client.IsWaiting),
                BufferBytes = same.Sum(client => client.BufferBytes),
                Command = usual,
                OtherCommands = [.. same.Select(CommandOf).Where(command => command != usual)],
                CommandOfLargestBuffer = CommandOf(same.MaxBy(client => client.BufferBytes)!),
                StuckCommands = same.Where(IsStuck).Sum(client => client.QueuedCommands),
                Patterns = same.Sum(client => client.Patterns),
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
            select Create(node, name, user, new(match.Groups["host"].Value), count) with { IsFromLog = true };
        return [.. groups];
    }

    /// <summary>Names one client as its group is named, with its last command.</summary>
    public static string Describe(ConnectedClient client, ClientOrigin origin)
    {
        var group = Create("", ConnectedClient.WithoutNumber(client.Name), client.User, origin, connections: 1);
        return client.Command is "" or "NULL" ? group.Description : $"{group.Description} after {PrintableText.Of(CommandOf(client))}";
    }

    private static bool IsInLongTransaction(ConnectedClient client) =>
        client is { QueuedCommands: >= LongTransaction } or { QueuedCommands: > 0, IdleSeconds: >= IdleSeconds };

    private static ClientGroup Create(string node, string name, string user, ClientOrigin origin, long connections) =>
        new(node, PrintableText.Of(name), PrintableText.Of(user), PrintableText.Of(origin.Host), connections) { Origin = origin };

    private static string CommandOf(ConnectedClient client) => CommandName.Of(client.Command);

    [GeneratedRegex(@" (?<count>[0-9]{1,9}) addr=(?<host>\S*) name=(?<name>\S*) user=(?<user>\S*);", RegexOptions.NonBacktracking)]
    private static partial Regex LoggedGroup();
}
