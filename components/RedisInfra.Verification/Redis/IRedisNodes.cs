using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Sends commands to individual nodes. Every failure is a <see cref="RedisNodeException"/> that names the node.</summary>
internal interface IRedisNodes
{
    Task<string> TextAsync(RunningNode node, Login login, params string[] command);

    Task<string[]> ListAsync(RunningNode node, Login login, params string[] command);

    /// <summary>Runs a command whose reply is a list of lists, such as <c>SENTINEL REPLICAS</c>.</summary>
    Task<string[][]> TableAsync(RunningNode node, Login login, params string[] command);

    /// <summary>Sends a command without authenticating, and returns the first line of the reply.</summary>
    Task<string> SendUnauthenticatedAsync(RunningNode node, string line);

    /// <summary>Sends <c>PING</c> without TLS. Returns the reply, or null if the node closes the connection or does not reply in plain text.</summary>
    Task<string?> PingWithoutTlsAsync(RunningNode node);

    /// <summary>Returns the expiry time of the certificate that the node presents.</summary>
    Task<DateTimeOffset> ReadCertificateExpiryAsync(RunningNode node);

    /// <summary>Opens a connection that is not yet authenticated, for a caller that speaks the protocol itself.</summary>
    Task<Stream> OpenStreamAsync(RunningNode node);

    /// <summary>Opens a raw connection that is authenticated as the default user.</summary>
    Task<IRawConnection> DialAsync(RunningNode node, TimeSpan timeout);

    /// <summary>Opens a raw connection that is authenticated as the given ACL user.</summary>
    Task<IRawConnection> LogInAsync(RunningNode node, string user, string password);
}
