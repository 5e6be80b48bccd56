namespace RedisInfra.Verification;

/// <summary>The latest connection that a proxy opened from one of its ports to a node. It may be closed.</summary>
/// <param name="Client">The client's address, written as a node would write it.</param>
/// <param name="OpenedAt">By this machine's clock.</param>
internal sealed record ProxiedConnection(string Proxy, string Node, int Port, int NodePort, string Client, DateTimeOffset OpenedAt);
