using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>A deployment without a password stays inside its machine or cluster. The tests of the gateway and of Azure's rules have the other ways out.</summary>
public sealed class ExposureTests
{
    private static readonly RedisSettings s_open = new() { Auth = new() { Enabled = false }, Waivers = new() { Auth = "a private network" } };

    [Theory]
    [InlineData(ServiceAccess.ClusterIp, false, false)]
    [InlineData(ServiceAccess.NodePort, false, true)]
    [InlineData(ServiceAccess.LoadBalancer, false, true)]
    [InlineData(ServiceAccess.LoadBalancer, true, true)]
    public void Only_a_Service_inside_the_cluster_may_lack_a_password(ServiceAccess type, bool isCluster, bool isRefused) => AssertVerdict(
        new KubernetesPlatform { Service = new() { Type = type }, NetworkPolicy = new() { Enabled = false } },
        isCluster ? new ClusterTopology() : new StandaloneTopology(),
        isRefused);

    [Theory]
    [InlineData(null, false)]
    [InlineData("127.0.0.1", false)]
    [InlineData("192.168.1.20", true)]
    public void Only_ports_on_the_loopback_interface_may_lack_a_password(string? address, bool isRefused) =>
        AssertVerdict(new DockerPlatform { HostPorts = true, HostAddress = address }, new StandaloneTopology(), isRefused);

    private static void AssertVerdict(RedisPlatform platform, RedisTopology topology, bool isRefused)
    {
        Assert.Equal(isRefused ? ["exposed-without-password"] : [], platform.Validate(topology, s_open).Select(error => error.Code));
        Assert.Empty(platform.Validate(topology, new()));
    }
}
