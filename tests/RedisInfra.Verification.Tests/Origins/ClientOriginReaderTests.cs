using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Which proxies are asked, and what happens if they do not answer. The journeys ask real ones.</summary>
public sealed class ClientOriginReaderTests
{
    private const string Poll = "user=replication cmd=info name=redisinfra-proxy:8404";

    private readonly FakeTimeProvider _time = new();
    private readonly SilentTunnel _tunnel = new();

    [Theory]
    [InlineData(Poll, true, "10.0.0.1:8404", "the proxy 10.0.0.1")]
    [InlineData("user=replication cmd=info", true, "", "the proxy 10.0.0.1")]
    [InlineData("user=shop cmd=info name=redisinfra-proxy:8404", true, "", "10.0.0.1")]
    [InlineData("user=default cmd=info name=redisinfra-proxy:8405", false, "10.0.0.1:8405", "the proxy 10.0.0.1")]
    [InlineData("user=replication cmd=info name=sentinel-0a1b2c3d-cmd", true, "", "10.0.0.1")]
    public async Task Only_a_proxy_with_clients_is_asked_and_silence_costs_three_seconds(string peer, bool usesAuth, string asked, string place)
    {
        var deployment = Deployments.Replication with
        {
            Gateway = _tunnel,
            OperatorPassword = usesAuth ? "operator" : null,
            Shape = Deployments.Replication.Shape with { HasPrimaryService = true },
        };
        var listed = ConnectedClient.ParseAll($"addr=10.0.0.1:1 {peer}\naddr=10.0.0.2:1 {Poll}");
        var connection = SeenConnection.Of("d-0", "10.0.0.1:4000");

        var reading = new ClientOriginReader(deployment, _time).ReadAsync(listed, [connection], CancellationToken.None);
        await Task.WhenAny(reading, _tunnel.FirstAttempt.Task);
        _time.Advance(TimeSpan.FromSeconds(3));

        Assert.Equal(place, (await reading).Of(connection).Place);
        Assert.Equal(asked, string.Join(' ', _tunnel.Attempts));
    }

    [Fact]
    public async Task A_direct_connection_gets_its_pod()
    {
        var connection = SeenConnection.Of("d-0", "10.0.0.7:4000");

        var origins = await new ClientOriginReader(Deployments.Cluster with { Gateway = _tunnel }, _time).ReadAsync([], [connection], CancellationToken.None);

        Assert.Equal("pod shop/web-a", origins.Of(connection).Place);
    }

    private sealed class SilentTunnel : INodeGateway, IClientLocator
    {
        public ConcurrentQueue<NodeAddress> Attempts { get; } = new();

        public TaskCompletionSource FirstAttempt { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public string Description => "a test tunnel";

        public Task<Stream> ConnectAsync(string host, int port, CancellationToken cancellation)
        {
            Attempts.Enqueue(new(host, port));
            FirstAttempt.TrySetResult();
            return new TaskCompletionSource<Stream>().Task.WaitAsync(cancellation);
        }

        public Task<IReadOnlyDictionary<IPAddress, ClientPod>> FindPodsAsync(IReadOnlySet<IPAddress> addresses, CancellationToken cancellation) =>
            Task.FromResult<IReadOnlyDictionary<IPAddress, ClientPod>>(
                addresses.Intersect([IPAddress.Parse("10.0.0.7")]).ToDictionary(address => address, _ => new ClientPod("shop/web-a", "shop/web-*", "k1")));

        public Task<(string Output, string? Failed)> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }
}
