namespace RedisInfra.Verification;

/// <summary>A connection as a node names it in its list of clients or in one of its logs.</summary>
/// <param name="Host">The peer's address. Behind the primary Service, it is a proxy's.</param>
/// <param name="Port">The peer's port. Null if the node gives only the address.</param>
internal sealed record SeenConnection(string Node, string Host, int? Port)
{
    /// <summary>The node's own port. Null if the node does not give it.</summary>
    public int? NodePort { get; init; }

    /// <summary>When the connection was open. Null for now.</summary>
    public DateTimeOffset? At { get; init; }

    public static SeenConnection Of(string node, string address) => new(node, ConnectedClient.HostOf(address), ConnectedClient.PortOf(address));

    public static SeenConnection Of(string node, ConnectedClient client) => Of(node, client.Address) with { NodePort = client.LocalPort };
}
