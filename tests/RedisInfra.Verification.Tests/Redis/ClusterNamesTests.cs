using System.Net;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

public sealed class ClusterNamesTests
{
    private const string Node = "d-node-0.d-nodes.shop.svc.cluster.local";

    [Theory]
    [InlineData(Node, $"{Node}.")]
    [InlineData("d-primary.shop.svc.cluster.local", "d-primary.shop.svc.cluster.local.")]
    [InlineData("redis.shop.svc", "redis.shop.svc")]
    [InlineData("10.0.0.7", "10.0.0.7")]
    public async Task Both_kinds_of_connection_resolve_only_the_deployments_names_with_a_final_dot(string host, string resolved)
    {
        var deployment = Deployments.Replication with { Nodes = [Deployments.Replication.Nodes[0] with { Host = Node }] };
        var tunnel = new ConfigurationOptions().WithTlsAndTunnelOf(deployment).Tunnel!;

        Assert.Equal(resolved, RawConnectionFactory.HostToOpen(deployment, host));
        Assert.Equal(
            new DnsEndPoint(resolved, 6379),
            await tunnel.GetSocketConnectEndpointAsync(new DnsEndPoint(host, 6379), CancellationToken.None));
    }
}
