using System.Text.Json.Nodes;
using RedisInfra.Components.Kubernetes;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The Services that keep the host names of Sentinel and cluster clients.</summary>
public sealed class ServiceAliasTests
{
    [Fact]
    public async Task A_cluster_alias_selects_the_pods_of_the_seed_Service()
    {
        var deployed = await Of("cluster 3 1", platform: new KubernetesPlatform { Alias = "old" });

        Assert.Equal(SpecOf(deployed, "orders-seed").ToJsonString(), SpecOf(deployed, "old").ToJsonString());
    }

    [Fact]
    public async Task A_sentinel_alias_has_both_ports_and_is_in_the_certificate()
    {
        var platform = new KubernetesPlatform { SentinelAlias = "old" };

        var ports = SpecOf(await Of("sentinel 2 3", platform: platform), "old")["ports"]!.AsArray();

        Assert.Equal(["26379 sentinel", "6379 redis"], ports.Select(port => $"{port!["port"]} {port["targetPort"]}"));
        Assert.Contains("old.shop.svc.cluster.local", KubernetesCertificate.HostsOf(new("orders", "shop", "cluster.local"), platform), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("cluster 3 1", null, "old", "Platform.SentinelAlias: old: ... [needs-other-setting]")]
    [InlineData("cluster 3 1", "orders-seed", null, "Platform.Alias: orders-seed: ... [conflicting-settings]")]
    [InlineData("sentinel 2 3", null, "orders-sentinel", "Platform.SentinelAlias: orders-sentinel: ... [conflicting-settings]")]
    [InlineData("sentinel 2 3", null, "Old", "Platform.SentinelAlias: Old: must be a Kubernetes name")]
    [InlineData("sentinel 2 3", "old", null, "Platform.Alias: old: ... Platform.SentinelAlias")]
    public async Task An_alias_that_cannot_work_is_refused(string size, string? alias, string? sentinelAlias, string error)
    {
        var platform = new KubernetesPlatform { Alias = alias, SentinelAlias = sentinelAlias, PrimaryService = NoPrimaryService };

        MessageAssert.Contains(error, (await Assert.ThrowsAnyAsync<Exception>(() => Of(size, platform: platform))).Message);
    }

    private static JsonNode SpecOf(Deployed deployed, string service) =>
        Manifests(deployed, "Service").Single(manifest => (string?)manifest["metadata"]!["name"] == service)["spec"]!;
}
