using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>How the number of ports reserved per shard decides the port of each node.</summary>
public sealed class PortsPerShardTests
{
    private static readonly DockerPlatform s_published = new() { HostPorts = true, Stack = "test" };

    [Theory]
    [InlineData(3, 1, null, "7001 7002 7007 7008 7013 7014")]
    [InlineData(3, 1, 2, "7001 7002 7003 7004 7005 7006")]
    [InlineData(4, 1, 2, "7001 7002 7003 7004 7005 7006 7007 7008")]
    [InlineData(3, 0, 2, "7001 7003 7005")]
    [InlineData(3, 0, 1, "7001 7002 7003")]
    public void A_port_depends_on_the_setting_but_not_on_the_number_of_nodes(int shards, int replicas, int? portsPerShard, string expected)
    {
        var topology = new ClusterTopology { Shards = shards, ReplicasPerShard = replicas, PortsPerShard = portsPerShard };

        Assert.All<RedisPlatform>([new LocalPlatform(), s_published], platform =>
        {
            Assert.Empty(Validate(topology, platform));
            Assert.Equal(expected, string.Join(' ', Addresses(topology, platform).Select(address => address.Port)));
        });
    }

    [Fact]
    public void Container_addresses_do_not_depend_on_the_setting() => Assert.Equal(
        Addresses(new(), s_published).Select(address => address.Host),
        Addresses(new() { PortsPerShard = 2 }, s_published).Select(address => address.Host));

    [Fact]
    public void More_replicas_than_ports_are_refused() => MessageAssert.Contains(
        "topology.portsPerShard: 2: ... 3 ... [too-few-ports]",
        Assert.Single(Validate(new() { ReplicasPerShard = 2, PortsPerShard = 2 }, new LocalPlatform())));

    [Fact]
    public void The_setting_is_refused_where_nodes_share_no_ports() => Assert.All<RedisPlatform>(
        [new DockerPlatform(), new KubernetesPlatform()],
        platform => MessageAssert.Contains(
            "topology.portsPerShard: 2: ... [unsupported-on-platform]",
            Assert.Single(Validate(new() { PortsPerShard = 2 }, platform))));

    private static IEnumerable<string> Validate(ClusterTopology topology, RedisPlatform platform) =>
        DeploymentRules.Validate("cache", topology, platform, new()).Select(error => error.Describe());

    private static IEnumerable<NodeAddress> Addresses(ClusterTopology topology, RedisPlatform platform) =>
        platform.Plan("cache", new() { Topology = topology, Platform = platform }).Nodes.Select(node => node.Address);
}
