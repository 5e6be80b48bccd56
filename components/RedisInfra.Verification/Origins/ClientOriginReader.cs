using System.Net;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Asks the proxies, and then the platform, where connections come from. What does not answer in time stays unknown.</summary>
internal sealed class ClientOriginReader(RunningDeployment deployment, TimeProvider time)
{
    /// <summary>For all proxies together, and again for the platform.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(3);

    /// <param name="listed">The nodes' clients, including the deployment's own. The proxies' polls are among them.</param>
    /// <param name="connections">The connections to explain. Only their proxies are asked.</param>
    public async Task<ClientOrigins> ReadAsync(
        IEnumerable<ConnectedClient> listed, IReadOnlyCollection<SeenConnection> connections, CancellationToken stop)
    {
        var proxies = listed.Where(IsPoll)
            .GroupBy(poll => poll.Host, StringComparer.Ordinal)
            .ToDictionary(polls => polls.Key, polls => polls.Max(poll => poll.ProxyPort), StringComparer.Ordinal);
        var proxied = proxies.Count == 0 ? [] : await WithinTimeoutAsync(limit => AskAsync(proxies, connections, limit), stop);
        var origins = new ClientOrigins(proxied)
        {
            Proxies = [.. proxies.Keys],
            Gateways = deployment.RelayHosts,
        };
        if (deployment.Gateway is not IClientLocator locator)
            return origins;

        var addresses = connections.SelectMany(connection => (string[])[connection.Host, origins.Of(connection).Host])
            .Distinct(StringComparer.Ordinal)
            .Select(ClientOrigins.AddressOf)
            .OfType<IPAddress>()
            .Where(address => !IPAddress.IsLoopback(address))
            .ToHashSet();
        return addresses.Count == 0 ? origins : origins with { Pods = await WithinTimeoutAsync(limit => locator.FindPodsAsync(addresses, limit), stop) };
    }

    // Any client can take a proxy's name, but not its user. The proxy of an earlier release has no name, and cannot be asked.
    private bool IsPoll(ConnectedClient client)
    {
        if (!deployment.Shape.HasPrimaryService)
            return false;
        return client.User == AclUsers.Replication
            ? client is { ProxyPort: not null } or { Name: "", Command: "info" }
            : client.ProxyPort is not null && !deployment.HasOperator;
    }

    private async Task<IEnumerable<ProxiedConnection>> AskAsync(
        Dictionary<string, int?> proxies, IEnumerable<SeenConnection> connections, CancellationToken stop)
    {
        var queries =
            from connection in connections
            where connection.Port is not null
            group connection by connection.Host into same
            let port = proxies.GetValueOrDefault(same.Key)
            where port is not null
            select ProxyQuery.AskAsync(deployment.Gateway, new(same.Key, port.Value), same, time, stop);
        return (await Task.WhenAll(queries)).SelectMany(answer => answer);
    }

    private async Task<T> WithinTimeoutAsync<T>(Func<CancellationToken, Task<T>> read, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        return await read(limit.Token);
    }
}
