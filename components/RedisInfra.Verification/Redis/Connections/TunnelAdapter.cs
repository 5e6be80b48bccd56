using System.Net;
using System.Net.Sockets;
using RedisInfra.Topology;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace RedisInfra.Verification;

/// <summary>Makes StackExchange.Redis use a tunnel's streams. The library still negotiates TLS and checks the node's name.</summary>
/// <remarks>
/// The library ends a connection only by closing its socket. Without a socket it leaks the stream and never fails the pending commands. So each
/// connection gets an idle socket to a local listener, and its stream is closed with that socket. The listener neither receives nor forwards data.
/// </remarks>
internal sealed class TunnelAdapter(INodeGateway tunnel) : Tunnel
{
    private static readonly Lazy<EndPoint> s_listener = new(Listen);

    /// <summary>The time that a tunnel may add to opening a connection, which takes several round trips to a distant server.</summary>
    public static TimeSpan ConnectAllowance { get; } = TimeSpan.FromSeconds(5);

    public override ValueTask<EndPoint?> GetSocketConnectEndpointAsync(EndPoint endpoint, CancellationToken cancellationToken) =>
        new(s_listener.Value);

    public override async ValueTask<Stream?> BeforeAuthenticateAsync(EndPoint endpoint, ConnectionType connectionType, Socket? socket, CancellationToken cancellationToken)
    {
        var (host, port) = HostAndPortOf(endpoint);
        var stream = await tunnel.ConnectAsync(host, port, cancellationToken);
        _ = DisposeWhenClosedAsync(socket!, stream);
        return stream;
    }

    private static (string Host, int Port) HostAndPortOf(EndPoint endpoint)
    {
        if (endpoint is IPEndPoint address)
            return (address.Address.ToString(), address.Port);
        var name = (DnsEndPoint)endpoint;
        return (name.Host, name.Port);
    }

    private static EndPoint Listen()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ = AcceptAsync(listener);
        return listener.LocalEndpoint;
    }

    private static async Task AcceptAsync(TcpListener listener)
    {
        while (true)
        {
            try
            {
                var accepted = await listener.AcceptSocketAsync();
                _ = DisposeWhenClosedAsync(accepted, accepted);
            }
            catch (SocketException e) when (e.SocketErrorCode is SocketError.ConnectionAborted or SocketError.ConnectionReset)
            {
                // The library gave up before the connection was accepted.
            }
        }
    }

    private static async Task DisposeWhenClosedAsync(Socket socket, IDisposable resource)
    {
        using (resource)
        {
            try
            {
                await socket.ReceiveAsync(new byte[1].AsMemory());
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                // The socket is closed, which is what this waits for.
            }
        }
    }
}
