using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace RedisInfra.Client;

/// <summary>Closes and refuses the connections to a node, because StackExchange.Redis has no way to exclude one.</summary>
/// <param name="tunnel">The application's own tunnel, or null.</param>
internal sealed class SocketGate(Tunnel? tunnel, IReconnectRetryPolicy retryPolicy, TimeProvider time) : Tunnel, IReconnectRetryPolicy
{
    // Two threads of the library may open the same connection at once, and it may keep either socket.
    private readonly ConditionalWeakTable<Socket, Connection> _sockets = [];
    private readonly ConcurrentDictionary<EndPoint, bool> _blocked = new();
    private long _retryRequested = time.GetTimestamp();

    public static SocketGate Install(ConfigurationOptions options, TimeProvider time)
    {
        var gate = new SocketGate(options.Tunnel, options.ReconnectRetryPolicy, time);
        // That method is experimental, so the gate cannot forward it. A tunnel that overrides it has no sockets to close.
        var hasOwnTransport = options.Tunnel?.GetType().GetMethod("ConnectTransportAsync") is { } method && method.DeclaringType != typeof(Tunnel);
        if (!hasOwnTransport)
            options.Tunnel = gate;
        options.ReconnectRetryPolicy = gate;
        return gate;
    }

    /// <summary>Returns a copy of the options whose connections this gate neither tracks nor blocks.</summary>
    public ConfigurationOptions Bypass(ConfigurationOptions options)
    {
        var copy = options.Clone();
        (copy.Tunnel, copy.ReconnectRetryPolicy) = (tunnel, retryPolicy);
        return copy;
    }

    public void Block(EndPoint node)
    {
        _blocked[node] = true;
        Close(node, ConnectionType.Subscription);
        Close(node, ConnectionType.Interactive);
    }

    public void Unblock(EndPoint node)
    {
        _blocked.TryRemove(node, out _);
        RetryNow();
    }

    /// <summary>Closes one connection. The library opens it again at once, unless the node is blocked.</summary>
    public void Close(EndPoint node, ConnectionType type)
    {
        var connection = new Connection(node, type);
        var entries = _sockets.Where(entry => entry.Value == connection).ToList();
        foreach (var (socket, _) in entries)
            socket.Close(timeout: 0);
    }

    /// <summary>Makes the library repeat its failed connection attempts at its next heartbeat, whatever its backoff.</summary>
    public void RetryNow() => Volatile.Write(ref _retryRequested, time.GetTimestamp());

    public bool ShouldRetry(long currentRetryCount, int timeElapsedMillisecondsSinceLastRetry)
    {
        var sinceRequest = time.GetElapsedTime(Volatile.Read(ref _retryRequested));
        return timeElapsedMillisecondsSinceLastRetry > sinceRequest.TotalMilliseconds
            || retryPolicy.ShouldRetry(currentRetryCount, timeElapsedMillisecondsSinceLastRetry);
    }

    public override ValueTask<EndPoint?> GetSocketConnectEndpointAsync(EndPoint endpoint, CancellationToken cancellationToken) =>
        tunnel?.GetSocketConnectEndpointAsync(endpoint, cancellationToken) ?? new(endpoint);

    public override ValueTask BeforeSocketConnectAsync(
        EndPoint endPoint, ConnectionType connectionType, Socket? socket, CancellationToken cancellationToken)
    {
        if (socket is not null)
            _sockets.AddOrUpdate(socket, new Connection(endPoint, connectionType));
        return tunnel?.BeforeSocketConnectAsync(endPoint, connectionType, socket, cancellationToken) ?? default;
    }

    // The library would not notice an exception from an earlier step until its connect timeout.
    public override ValueTask<Stream?> BeforeAuthenticateAsync(
        EndPoint endpoint, ConnectionType connectionType, Socket? socket, CancellationToken cancellationToken)
    {
        if (_blocked.ContainsKey(endpoint))
            throw new IOException("the node was replaced as the primary, and is not used until it is a replica");
        return tunnel?.BeforeAuthenticateAsync(endpoint, connectionType, socket, cancellationToken) ?? default;
    }

    private sealed record Connection(EndPoint Node, ConnectionType Type);
}
