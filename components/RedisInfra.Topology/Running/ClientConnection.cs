using System.ComponentModel;

namespace RedisInfra.Topology;

/// <summary>The connection string for StackExchange.Redis (docs/how-to/clients.md).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ClientConnection
{
    /// <summary>
    /// Options that make StackExchange.Redis recover quickly from a failover. Queued commands wait for the failed server until <c>syncTimeout</c>
    /// (5 s by default). Without sentinels, the client finds the new primary only after <c>configCheckSeconds</c> (60 by default).
    /// </summary>
    private static readonly string[] s_failoverOptions = ["syncTimeout=1000", "configCheckSeconds=1"];

    /// <summary>Turns off StackExchange.Redis' own channel and key, which a user with key and channel patterns may not access.</summary>
    private static readonly string[] s_restrictedUserOptions = ["configChannel=", "tiebreaker="];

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
            parts.AddRange(s_restrictedUserOptions);
        }

        if (password is not null)
            parts.Add($"password={password}");
        if (tls)
            parts.Add("ssl=true");
        parts.Add("abortConnect=false");
        if (failsOver)
            parts.AddRange(s_failoverOptions);
        return string.Join(',', parts);
    }
}
