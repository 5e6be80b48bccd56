namespace RedisInfra.Topology;

/// <summary>The URI, and the connection string for StackExchange.Redis (docs/how-to/clients.md).</summary>
internal static class ClientConnection
{
    /// <summary>Builds a connection string.</summary>
    /// <param name="addresses">The addresses of the sentinels, of all data nodes, or of a service.</param>
    /// <param name="sentinelMaster">The name by which sentinels know the primary; null without sentinels.</param>
    /// <param name="user">The user name. Null for the default user.</param>
    /// <param name="password">Null with auth off.</param>
    /// <param name="tls">Whether connections are encrypted.</param>
    /// <param name="failsOver">Whether the primary may become another node.</param>
    public static string StringOf(
        IEnumerable<NodeAddress> addresses, string? sentinelMaster, string? user, string? password, bool tls, bool failsOver)
    {
        var parts = addresses.Select(address => address.ToString()).ToList();
        if (sentinelMaster is not null)
            parts.Add($"serviceName={sentinelMaster}");
        if (user is not null)
        {
            parts.Add($"user={user}");
            parts.Add(ConnectionStringOptions.RestrictedUser);
        }

        if (password is not null)
            parts.Add($"password={password}");
        if (tls)
            parts.Add("ssl=true");
        parts.Add(ConnectionStringOptions.Always);
        if (failsOver)
            parts.Add(ConnectionStringOptions.Failover);
        return string.Join(',', parts);
    }

    /// <summary>Adds the password to a connection string that was built without one.</summary>
    public static string WithPassword(string connectionString, string password) => $"{connectionString},password={password}";

    /// <summary>Sets the login of a <c>redis://</c> or <c>rediss://</c> URI.</summary>
    /// <param name="user">The user name. Null for the default user.</param>
    /// <param name="password">Null with auth off, and if it is not known.</param>
    public static string WithLogin(string uri, string? user, string? password)
    {
        var login = (user, password) switch
        {
            (null, null) => "",
            (_, null) => $"{Uri.EscapeDataString(user)}@",
            // Always name the user, because redis-cli takes the text before the colon as the user name even if it is empty.
            _ => $"{Uri.EscapeDataString(user ?? AclUsers.Application)}:{Uri.EscapeDataString(password)}@",
        };
        var parts = uri.Split("://", count: 2);
        return $"{parts[0]}://{login}{parts[1].Split('@')[^1]}";
    }
}
