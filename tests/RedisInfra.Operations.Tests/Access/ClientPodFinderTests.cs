using k8s;
using k8s.Models;

namespace RedisInfra.Operations.Tests;

public sealed class ClientPodFinderTests
{
    [Theory]
    [InlineData("name: web-7d9f8c6b5-x2k4p, generateName: web-7d9f8c6b5-, labels: { pod-template-hash: 7d9f8c6b5 }", "shop/web-*")]
    [InlineData("name: worker-0, generateName: worker-", "shop/worker-*")]
    [InlineData("name: debug", "shop/debug")]
    public void The_pods_of_a_workload_share_a_name(string metadata, string workload) => Assert.Equal(
        workload, ClientPodFinder.Describe(KubernetesYaml.Deserialize<V1Pod>($"metadata: {{ namespace: shop, {metadata} }}")).Workload);

    [Theory]
    [InlineData("false", "Running", 1)]
    [InlineData("true", "Running", 0)]
    [InlineData("false", "Succeeded", 0)]
    public void A_pod_is_not_blamed_for_an_address_that_others_may_have(string hostNetwork, string phase, int addresses)
    {
        var pod = KubernetesYaml.Deserialize<V1Pod>($"{{ spec: {{ hostNetwork: {hostNetwork} }}, status: {{ phase: {phase}, podIPs: [{{ ip: 10.0.0.7 }}] }} }}");

        Assert.Equal(addresses, ClientPodFinder.AddressesOf(pod).Count());
    }
}
