using System.Net;
using System.Net.Sockets;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

/// <summary>
/// Linux answers on all of 127.0.0.0/8, but always connects from 127.0.0.1. So this machine is on 127.0.0.0/24, and reaches 127.77.0.0/24 from outside, as
/// it reaches a deleted Docker network's addresses through the default route.
/// </summary>
[Runs(Needs.Linux)]
public sealed class NodeSubnetTests
{
    [Fact]
    public async Task No_kind_of_connection_reaches_a_stranger_at_a_lost_networks_address()
    {
        using var stranger = Listen("127.77.0.10");
        var deployment = DeploymentAt(stranger, network: "127.77.0.0/24");
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var node = deployment.Nodes[0];

        Exception[] failures =
        [
            await Assert.ThrowsAsync<RedisNodeException>(() => nodes.LogInAsync(node, "operator", "secret")),
            await Assert.ThrowsAsync<RedisNodeException>(() => nodes.TextAsync(node, Login.Operator, "INFO")),
            await Assert.ThrowsAsync<RedisConnectionException>(() => ApplicationClient.ConnectAsync(deployment)),
        ];

        Assert.False(stranger.Pending());
        Assert.All(failures, failure => Assert.Contains("127.77.0.0/24", failure.Message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_client_that_outlives_the_network_does_not_connect_again()
    {
        using var stranger = Listen("127.77.0.10");
        var options = new ConfigurationOptions
        {
            EndPoints = { stranger.LocalEndpoint },
            Tunnel = new HostTunnel(DeploymentAt(stranger, network: "127.77.0.0/24")),
            ConnectRetry = 1,
            ConnectTimeout = 1000,
        };

        await Assert.ThrowsAsync<RedisConnectionException>(() => ConnectionMultiplexer.ConnectAsync(options));

        Assert.False(stranger.Pending());
    }

    [Theory]
    [InlineData("127.0.0.10", "127.0.0.0/24")]
    [InlineData("127.77.0.10", "127.78.0.0/24")]
    [InlineData("127.77.0.10", null)]
    public async Task Every_other_address_is_reached(string address, string? network)
    {
        using var server = Listen(address);
        var deployment = DeploymentAt(server, network);
        var tunnel = new ConfigurationOptions().WithTlsAndTunnelOf(deployment).Tunnel;

        await using var stream = await RawConnectionFactory.OpenAsync(deployment, deployment.Nodes[0], encrypted: false, CancellationToken.None);
        using var accepted = await server.AcceptSocketAsync(CancellationToken.None);

        Assert.True(accepted.Connected);
        if (tunnel is not null)
            Assert.Equal(server.LocalEndpoint, await tunnel.GetSocketConnectEndpointAsync(server.LocalEndpoint, CancellationToken.None));
    }

    [Theory]
    [InlineData("docker", "127.77.0.10 127.77.0.11", null, "127.77.0.0/24")]
    [InlineData("docker", "127.77.0.10", "127.77.0.10", "127.77.0.0/24")]
    [InlineData("docker", "127.77.0.10", "127.77.0.100", null)] // the host's address, with a published port
    [InlineData("docker", "127.0.0.1 127.0.0.1", null, null)]
    [InlineData("own", "127.77.0.10 127.77.0.11", null, null)]
    public void Outputs_without_a_subnet_get_that_of_their_containers(string platform, string hosts, string? container, string? expected)
    {
        var node = Deployments.Standalone.Nodes[0];
        var join = $"docker network connect --ip {container} --alias node network node";
        var control = new NodeControl { Crash = "", Restart = "", Partition = container is null ? null : new() { Means = "", Cut = "", Join = join, Aside = "" } };
        var stored = Deployments.Standalone with
        {
            Platform = platform,
            Nodes = [.. hosts.Split(' ').Select(host => node with { Host = host, Control = control })],
        };

        var read = RunningDeployment.FromJson(stored.ToJson());

        Assert.Equal((expected, expected is not null), (read.Subnet, NodeSubnet.LeadsElsewhere(read, read.Nodes[0].Host)));
    }

    private static TcpListener Listen(string address)
    {
        var listener = new TcpListener(IPAddress.Parse(address), 0);
        listener.Start();
        return listener;
    }

    // The day-two commands read the deployment from the stack output `targets`.
    private static RunningDeployment DeploymentAt(TcpListener server, string? network)
    {
        var address = (IPEndPoint)server.LocalEndpoint;
        var node = Deployments.Standalone.Nodes[0] with { Host = address.Address.ToString(), Port = address.Port };
        return RunningDeployment.FromJson((Deployments.Standalone with { Nodes = [node], Subnet = network }).ToJson());
    }
}
