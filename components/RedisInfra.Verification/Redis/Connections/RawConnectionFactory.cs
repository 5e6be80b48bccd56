using System.Net.Security;
using System.Net.Sockets;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Opens connections without StackExchange.Redis.</summary>
internal static class RawConnectionFactory
{
    /// <summary>Connects to a deployment's node, through the deployment's tunnel if it has one.</summary>
    public static async Task<Stream> OpenAsync(RunningDeployment deployment, RunningNode node, bool encrypted, CancellationToken stop) =>
        await OpenAsync(HostToOpen(deployment, node.Host), node.Port, encrypted ? EncryptionFor(deployment, node) : null, deployment.Gateway, stop);

    // A managed service announces its shards by IP address, but its certificate names only the endpoint.
    public static SslClientAuthenticationOptions EncryptionFor(RunningDeployment deployment, RunningNode node) =>
        ClientTlsOptions.OptionsFor(deployment.Service is null ? node.Host : deployment.Nodes[0].Host, deployment.Certificates);

    /// <summary>Returns whether the nodes' hosts could lead to another server, unless they are opened through <see cref="HostToOpen"/>.</summary>
    public static bool MayReachStranger(RunningDeployment deployment) => deployment.Subnet is not null || ClusterNames.Of(deployment) is not null;

    /// <summary>Returns the form in which a deployment's host is opened. A tunnel resolves no names.</summary>
    /// <exception cref="SocketException">The address does not lead to the deployment's network.</exception>
    public static string HostToOpen(RunningDeployment deployment, string host)
    {
        if (NodeSubnet.LeadsElsewhere(deployment, host))
            throw new SocketException((int)SocketError.NetworkUnreachable, NodeSubnet.RefusalOf(deployment));
        return deployment.Gateway is null && ClusterNames.Of(deployment) is { } names ? names.ToResolve(host) : host;
    }

    /// <param name="encryption">Null for a connection without TLS.</param>
    /// <param name="tunnel">Null for a direct connection.</param>
    public static async Task<Stream> OpenAsync(string host, int port, SslClientAuthenticationOptions? encryption, INodeGateway? tunnel, CancellationToken stop)
    {
        var plain = await (tunnel?.ConnectAsync(host, port, stop) ?? ConnectAsync(host, port, stop));
        return await EncryptAsync(plain, encryption, stop);
    }

    /// <param name="encryption">Null leaves the connection as it is.</param>
    public static async Task<Stream> EncryptAsync(Stream plain, SslClientAuthenticationOptions? encryption, CancellationToken stop)
    {
        if (encryption is null)
            return plain;
        var encrypted = new SslStream(new TlsRecordStream(plain));
        try
        {
            await encrypted.AuthenticateAsClientAsync(encryption, stop);
            return encrypted;
        }
        catch
        {
            await encrypted.DisposeAsync();
            throw;
        }
    }

    private static async Task<Stream> ConnectToUnixSocketAsync(string path, CancellationToken stop)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), stop);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public static async Task<Stream> ConnectAsync(string host, int port, CancellationToken stop)
    {
        if (new NodeAddress(host, port).IsUnixSocket)
            return await ConnectToUnixSocketAsync(host, stop);
        var client = new TcpClient { NoDelay = true };
        try
        {
            await client.ConnectAsync(host, port, stop);
            client.Client.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, optionValue: true);
            return client.GetStream();
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }
}
