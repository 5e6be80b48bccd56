using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A connection in one listing, with what it did since the listing before.</summary>
internal sealed class ListedClient
{
    /// <summary>A connection that has been silent for longer is not at work.</summary>
    private const int MaxIdleSeconds = 2;

    private static readonly string[] s_housekeeping =
        ["NULL", "info", "time", "cluster", "subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe"];

    /// <param name="earlier">The same connection in an earlier listing. Null if the connection is new.</param>
    public ListedClient(ConnectedClient client, ConnectedClient? earlier)
    {
        Client = client;
        Application = ApplicationId.Of(client);
        var command = ActivityOf(client.Command);
        var waiting = client.IsSubscriber ? ClientActivity.Subscribes : ClientActivity.None;
        if (client.IsWaiting && command == ClientActivity.Blocks)
            waiting |= command;

        Recent = client.IdleSeconds <= MaxIdleSeconds ? waiting | command : waiting;
        var hasSentCommand = earlier is null
            || (client.CommandCount is null ? client.IdleSeconds == 0 : client.CommandCount != earlier.CommandCount);
        Current = hasSentCommand ? Recent : waiting;
        IsNew = earlier is null;
    }

    public ConnectedClient Client { get; }

    public ApplicationId Application { get; }

    /// <summary>What the connection did in the last seconds, or is waiting for.</summary>
    public ClientActivity Recent { get; }

    /// <summary>What the connection did since the listing before, or is waiting for.</summary>
    public ClientActivity Current { get; }

    public bool IsNew { get; }

    /// <summary>Returns whether the connection belongs to an application, and not to the deployment or its operator.</summary>
    public bool IsApplicationOf(RunningDeployment deployment)
    {
        if (Client.IsOwn)
            return false;
        if (Client is not { Name: "", Library: "" })
            return true;

        // The node scripts and the proxies give no name. Without authentication, only their commands tell them apart.
        if (deployment.OperatorPassword is null)
            return ActivityOf(Client.Command) != ClientActivity.None;

        // Every connection begins as the user default, and gives its name only after the login.
        var isConnecting = Client is { Command: "NULL" } or { Command: "auth", IdleSeconds: <= 1, User: AclUsers.Application };
        return Client.User != AclUsers.Operator && !isConnecting;
    }

    private static ClientActivity ActivityOf(string command)
    {
        if (Array.Exists(s_housekeeping, family => AclCatalog.IsWithin(command, family)))
            return ClientActivity.None;
        // WAIT follows a write. A command that Redis 7.0 lacks belongs to a module or a newer data type, or is a subcommand.
        if (command is "wait" || !AclCatalog.Knows(command))
            return command.Contains('|', StringComparison.Ordinal) ? ClientActivity.None : ClientActivity.Writes;
        if (AclCatalog.IsIn(command, "connection") || AclCatalog.IsIn(command, "admin"))
            return ClientActivity.None;
        if (AclCatalog.IsIn(command, "blocking"))
            return ClientActivity.Blocks;
        return AclCatalog.IsIn(command, "read") ? ClientActivity.Reads : ClientActivity.Writes;
    }
}
