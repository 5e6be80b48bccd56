using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>
/// Gives each node a loopback port that leads through the deployment's tunnel, for redis-cli. In a Redis Cluster it also rewrites redirects to those
/// ports, because the nodes' names do not resolve on this machine.
/// </summary>
internal sealed class NodeProxy(RunningDeployment deployment, INodeGateway tunnel) : IDisposable
{
    private const int BufferBytes = 64 * 1024;

    private readonly Dictionary<NodeAddress, TcpListener> _listeners = [];
    private readonly Lock _opening = new();
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Returns the local address that leads to a node.</summary>
    public NodeAddress Open(NodeAddress node)
    {
        lock (_opening)
        {
            if (!_listeners.TryGetValue(node, out var listener))
            {
                _listeners[node] = listener = new(IPAddress.Loopback, 0);
                listener.Start();
                _ = AcceptAsync(listener, node, _stop.Token);
            }

            return new("127.0.0.1", ((IPEndPoint)listener.LocalEndpoint).Port);
        }
    }

    public void Dispose()
    {
        _stop.Cancel();
        lock (_opening)
        {
            foreach (var listener in _listeners.Values)
                listener.Dispose();
        }

        _stop.Dispose();
    }

    private async Task AcceptAsync(TcpListener listener, NodeAddress node, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
            _ = RelayAsync(await listener.AcceptTcpClientAsync(stop), node, stop);
    }

    // A failure closes the connection, which redis-cli reports.
    private async Task RelayAsync(TcpClient accepted, NodeAddress node, CancellationToken stop)
    {
        using var client = accepted;
        client.NoDelay = true;
        await using var server = await tunnel.ConnectAsync(node.Host, node.Port, stop);
        if (deployment.Shape.Slots == 0)
        {
            await Task.WhenAny(client.GetStream().CopyToAsync(server, stop), server.CopyToAsync(client.GetStream(), stop));
        }
        else if (deployment is { Tls: true, Certificates: { } certificates })
        {
            await using var toClient = new SslStream(client.GetStream());
            await using var toServer = new SslStream(server);
            await AuthenticateAsync(toClient, toServer, node, certificates, stop);
            await RelayWithRedirectsAsync(toClient, toServer, stop);
        }
        else
        {
            await RelayWithRedirectsAsync(client.GetStream(), server, stop);
        }
    }

    // The local port demands a client certificate, so that it lends this process's certificate to no other user of the machine.
    private static async Task AuthenticateAsync(
        SslStream toClient, SslStream toServer, NodeAddress node, RunningCertificates certificates, CancellationToken stop)
    {
        var options = ClientTlsOptions.OptionsFor(node.Host, certificates);
        await toClient.AuthenticateAsServerAsync(
            new SslServerAuthenticationOptions
            {
                ServerCertificateContext = ChainOf(certificates),
                ClientCertificateRequired = true,
                CertificateChainPolicy = options.CertificateChainPolicy,
                RemoteCertificateValidationCallback = options.RemoteCertificateValidationCallback,
            },
            stop);
        await toServer.AuthenticateAsClientAsync(options, stop);
    }

    private static SslStreamCertificateContext ChainOf(RunningCertificates certificates)
    {
        var issuers = new X509Certificate2Collection();
        issuers.ImportFromPem(certificates.Certificate + "\n" + certificates.Authority);
        return SslStreamCertificateContext.Create(PemTls.IdentityOf(certificates.Certificate, certificates.Key), issuers, offline: true);
    }

    private async Task RelayWithRedirectsAsync(Stream client, Stream server, CancellationToken stop)
    {
        async Task CopyRepliesAsync()
        {
            var rewriter = new RedirectRewriter(LocalAddressOf);
            var buffer = new byte[BufferBytes];
            while (await server.ReadAsync(buffer, stop) is > 0 and var count)
                await client.WriteAsync(rewriter.Rewrite(buffer.AsSpan(0, count)), stop);
        }

        await Task.WhenAny(client.CopyToAsync(server, stop), CopyRepliesAsync());
    }

    private string LocalAddressOf(string address)
    {
        var colon = address.LastIndexOf(':');
        if (colon <= 0 || !int.TryParse(address.AsSpan(colon + 1), CultureInfo.InvariantCulture, out var port))
            return address;
        return Open(new(address[..colon], port)).ToString();
    }
}
