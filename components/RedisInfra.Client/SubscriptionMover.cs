using System.Net;
using StackExchange.Redis;

namespace RedisInfra.Client;

/// <summary>Brings the application's subscriptions to a new primary.</summary>
/// <remarks>
/// StackExchange.Redis renews lost subscriptions after a search for the primary, which waits seconds for a silent node, and whenever a
/// subscription connection opens. So this class closes such a connection, which the library opens again at once.
/// </remarks>
internal sealed class SubscriptionMover(IConnectionMultiplexer multiplexer, ConfigurationOptions options, SocketGate gate)
{
    /// <summary>A subscription that keeps returning to a replica was made there on purpose.</summary>
    private const int MaxEvictions = 3;

    private static readonly TimeSpan s_evictionInterval = TimeSpan.FromMilliseconds(300);

    private readonly HashSet<EndPoint> _successors = [];
    private (EndPoint? Node, long SocketCount) _primaryConnection;
    private long _expected;
    private int _evictions;
    private TimeSpan _evictedAt;

    /// <summary>Begins a move. The old primary's connections must still be open.</summary>
    public void MoveTo(EndPoint successor)
    {
        _successors.Add(successor);
        // The subscriptions on a crashed primary can no longer be counted.
        _expected = Math.Max(1, multiplexer.GetServers().Sum(SubscriptionsOn));
    }

    public void Step(IServer[] servers, TimeSpan now)
    {
        foreach (var node in servers.Where(server => server is { ServerType: ServerType.Cluster, IsConnected: true }))
        {
            if (!_successors.Remove(node.EndPoint))
                continue;
            gate.Close(node.EndPoint, ConnectionType.Subscription);
            _ = CanSubscribeOnPrimary();
        }

        if (Array.FindAll(servers, server => server is { IsConnected: true, IsReplica: false }) is [{ ServerType: ServerType.Standalone } primary])
        {
            RenewLost(primary, servers);
            EvictFromReplicas(primary, servers, now);
        }
    }

    private void RenewLost(IServer primary, IServer[] servers)
    {
        // If a connection is closed while it opens, the library backs off.
        if (_successors.Count == 0 || !CanSubscribeOnPrimary())
            return;
        _successors.Clear();
        if (servers.Sum(SubscriptionsOn) < _expected)
            gate.Close(primary.EndPoint, ConnectionType.Subscription);
    }

    // Without a primary, the library subscribes on a replica. It then publishes there too, and such a message reaches no other node.
    private void EvictFromReplicas(IServer primary, IServer[] servers, TimeSpan now)
    {
        var connection = (primary.EndPoint, primary.GetCounters().Interactive.SocketCount);
        if (connection != _primaryConnection)
            (_primaryConnection, _evictions) = (connection, 0);
        if (_evictions >= MaxEvictions || now - _evictedAt < s_evictionInterval)
            return;
        var subscribed = Array.FindAll(servers, server => server.IsReplica && SubscriptionsOn(server) > 0);
        if (subscribed.Length == 0 || !CanSubscribeOnPrimary())
            return;
        (_evictions, _evictedAt) = (_evictions + 1, now);
        foreach (var replica in subscribed)
            gate.Close(replica.EndPoint, ConnectionType.Subscription);
    }

    /// <summary>Asking also opens the subscription connections that the library has not needed yet.</summary>
    private bool CanSubscribeOnPrimary() => multiplexer.GetSubscriber().IsConnected();

    private long SubscriptionsOn(IServer server)
    {
        var libraryChannels = string.IsNullOrWhiteSpace(options.ConfigurationChannel) ? 0 : 1;
        return Math.Max(0, server.GetCounters().Subscription.Subscriptions - libraryChannels);
    }
}
