using System.Collections.Immutable;
using System.Net;

namespace RedisInfra.Verification;

/// <summary>What the proxies and the platform said about some connections. It gives each connection's real client.</summary>
internal sealed record ClientOrigins
{
    /// <summary>Proxies, nodes and Kubernetes count whole seconds, each by its own clock.</summary>
    private static readonly TimeSpan s_tolerance = TimeSpan.FromSeconds(2);

    private readonly ILookup<(string Proxy, string Node, int? Port), ProxiedConnection> _proxied;

    public ClientOrigins(IEnumerable<ProxiedConnection> proxied) => _proxied = proxied.ToLookup(each => (each.Proxy, each.Node, (int?)each.Port));

    /// <summary>Takes each connection's peer for its client.</summary>
    public static ClientOrigins None { get; } = new([]);

    /// <summary>The addresses of the primary Service's proxies.</summary>
    public ImmutableHashSet<string> Proxies { get; init; } = [];

    /// <summary>The addresses of the gateway for external clients.</summary>
    public ImmutableArray<string> Gateways { get; init; } = [];

    public IReadOnlyDictionary<IPAddress, ClientPod> Pods { get; init; } = ImmutableDictionary<IPAddress, ClientPod>.Empty;

    /// <summary>Returns null if the host is no IP address.</summary>
    public static IPAddress? AddressOf(string host)
    {
        if (!IPAddress.TryParse(host, out var address))
            return null;
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
    }

    public ClientOrigin Of(SeenConnection connection)
    {
        var isProxied = Proxies.Contains(connection.Host);
        if ((isProxied ? FindClient(connection) : connection.Host) is not { } host)
            return new(connection.Host) { IsHidden = true, Hop = ProxyHop.Unknown };
        if (Gateways.Contains(host.Trim('[', ']'), StringComparer.Ordinal))
            return new(host) { IsHidden = true };

        var pod = FindPod(host, connection.At);
        return new(host) { Pod = pod, Hop = isProxied ? HopBetween(pod, FindPod(connection.Host, connection.At)) : ProxyHop.None };
    }

    private static bool IsLater(DateTimeOffset? began, DateTimeOffset? seen) => began - seen > s_tolerance;

    private static ProxyHop HopBetween(ClientPod? client, ClientPod? proxy) => (client?.Machine, proxy?.Machine) switch
    {
        (null, _) or (_, null) => ProxyHop.Unknown,
        var (own, other) => own == other ? ProxyHop.SameMachine : ProxyHop.OtherMachine,
    };

    // A port that was used again since, or for both of a node's ports, could name the wrong client.
    private string? FindClient(SeenConnection connection)
    {
        var candidates = _proxied[(connection.Host, connection.Node, connection.Port)]
            .Where(each => connection.NodePort is null || each.NodePort == connection.NodePort)
            .ToList();
        return candidates is [var only] && !IsLater(only.OpenedAt, connection.At) ? only.Client : null;
    }

    private ClientPod? FindPod(string host, DateTimeOffset? at) =>
        AddressOf(host) is { } address && Pods.GetValueOrDefault(address) is { } pod && !IsLater(pod.CreatedAt, at) ? pod : null;
}
