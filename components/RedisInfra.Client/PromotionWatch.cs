using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using StackExchange.Redis;

namespace RedisInfra.Client;

/// <summary>Closes the connections to a silent primary as soon as a replica is promoted. A node that is only slow keeps them.</summary>
/// <remarks>A primary that hangs or is cut off closes nothing, and StackExchange.Redis keeps sending to it for more than four times <c>syncTimeout</c>.</remarks>
internal sealed class PromotionWatch(TimeProvider time) : IDisposable
{
    /// <summary>The time between probes while all nodes answer.</summary>
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Longer than the pause of a planned switchover, after which the old primary still answers the waiting commands.</summary>
    private static readonly TimeSpan s_silence = TimeSpan.FromSeconds(1);

    private readonly PeriodicTimer _timer = new(TimeSpan.FromMilliseconds(100), time);
    private readonly ConcurrentDictionary<EndPoint, Node> _nodes = new();
    private long _promoted;

    public void Track(EndPoint endpoint, ConnectionType type, Socket socket) => NodeAt(endpoint).Sockets[type] = socket;

    public async Task RunAsync(IConnectionMultiplexer multiplexer)
    {
        do
        {
            var connected = multiplexer.GetServers().Where(server => server.IsConnected).Select(server => (Server: server, Node: NodeAt(server.EndPoint))).ToList();
            var suspicious = connected.Exists(each => IsSilent(each.Node));
            foreach (var (server, node) in connected)
            {
                // Follow a redirection to a new primary even before the library has seen its role. A real replica only redirects again.
                server.AllowReplicaWrites |= server.ServerType == ServerType.Cluster;
                if (!node.IsReplica && IsSilent(node) && _promoted > node.Asked)
                    Disconnect(node);
                else if (node.Probe.IsCompleted && (suspicious || time.GetElapsedTime(node.Asked) > s_interval))
                    node.Probe = ProbeAsync(server, node);
            }
        }
        while (await _timer.WaitForNextTickAsync());
    }

    public void Dispose() => _timer.Dispose();

    private static void Disconnect(Node node)
    {
        (node.IsWaiting, node.WasReplaced) = (false, true);
        foreach (var socket in node.Sockets.Values)
            socket.Close(timeout: 0);
    }

    private Node NodeAt(EndPoint endpoint) => _nodes.GetOrAdd(endpoint, _ => new());

    private bool IsSilent(Node node) => node.IsWaiting && time.GetElapsedTime(node.Asked) > s_silence;

    private async Task ProbeAsync(IServer server, Node node)
    {
        if (!node.IsWaiting)
            (node.Asked, node.IsWaiting) = (time.GetTimestamp(), true);
        try
        {
            var isReplica = await server.RoleAsync() is Role.Replica;
            if (node.IsReplica && !isReplica)
                _promoted = time.GetTimestamp();
            (node.IsReplica, node.IsWaiting) = (isReplica, false);
            // The library may have chosen this node again before its demotion, and it skips a search for the primary while another one runs.
            if (isReplica && node.WasReplaced)
                node.WasReplaced = !await server.Multiplexer.ConfigureAsync();
        }
        catch (Exception e) when (e is RedisException or RedisCommandException or TimeoutException or OperationCanceledException or ObjectDisposedException)
        {
            // An error is an answer, and the library handles a closed connection itself.
            node.IsWaiting &= e is TimeoutException;
        }
    }

    private sealed class Node
    {
        public ConcurrentDictionary<ConnectionType, Socket> Sockets { get; } = new();
        public Task Probe { get; set; } = Task.CompletedTask;
        public bool IsReplica { get; set; }
        public bool WasReplaced { get; set; }
        public bool IsWaiting { get; set; }

        /// <summary>The timestamp of the first unanswered probe, or else of the last probe.</summary>
        public long Asked { get; set; }
    }
}
