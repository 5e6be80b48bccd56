using System.Text.Json.Nodes;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>Access for clients outside the Kubernetes cluster.</summary>
public sealed class KubernetesExternalAccessTests
{
    private const string Name = "external-dns.alpha.kubernetes.io/hostname";
    private const string CurrentName = "external-dns.kubernetes.io/hostname";

    private static readonly RedisSettings s_allowed = Monitored with { Networking = new() { Allow = ["10.20.0.0/16"] } };

    private static readonly ServiceSettings s_balanced = new()
    {
        Type = ServiceAccess.LoadBalancer,
        Annotations = new ServiceSettings().Annotations.Entries.Add("team", "shop"),
    };

    public static TheoryData<ServiceSettings, string> Impossible { get; } = new()
    {
        { s_balanced with { Type = ServiceAccess.NodePort }, "type: nodePort: " },
        { s_balanced with { Type = ServiceAccess.ClusterIp }, "annotations: team: " },
        { s_balanced with { Host = "example.com" }, "host: example.com: " },
        { s_balanced with { Annotations = s_balanced.Annotations.Entries.Add(Name, "example.com") }, $"annotations.{Name}: example.com: " },
        { s_balanced with { Annotations = s_balanced.Annotations.Entries.Add(CurrentName, "example.com") }, $"annotations.{CurrentName}: example.com: " },
    };

    [Fact]
    public async Task External_clients_reach_the_primary_through_a_load_balancer_and_a_custom_host_name()
    {
        var settings = Monitored with { Tls = new() { Enabled = true }, Networking = new() { Allow = ["10.20.0.0/16"] } };
        var platform = new KubernetesPlatform
        {
            Service = new() { Type = ServiceAccess.LoadBalancer, Host = "redis.example.com", Annotations = s_balanced.Annotations },
        };
        var deployed = await Of("replication 1", settings, platform);
        var services = Manifests(deployed, "Service").ToList();
        var service = services.Single(s => (string?)s["metadata"]!["name"] == "orders-primary");
        Assert.Equal(
            ("LoadBalancer", "Local", "shop"),
            ((string?)service["spec"]!["type"], (string?)service["spec"]!["externalTrafficPolicy"], (string?)service["metadata"]!["annotations"]!["team"]));
        Assert.All(services.Where(s => s != service), s => Assert.Null(s["spec"]!["type"]));
        Assert.Equal("10.20.0.0/16", (string?)service["spec"]!["loadBalancerSourceRanges"]![0]);
        Assert.Contains("10.20.0.0/16", Manifests(deployed, "NetworkPolicy").First().ToJsonString());
        Assert.Contains(
            deployed.Mocks.OfType("tls:index/certRequest:CertRequest"),
            r => GraphText.Of(r.Inputs["dnsNames"]).Contains("redis.example.com", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("sentinel 2 3", 0, 6)]
    [InlineData("cluster 3 1", 0, 6)]
    [InlineData("cluster 3 1", 1, 8)]
    public async Task Each_pod_that_clients_are_sent_to_has_a_load_balancer_with_its_name_and_port(string size, int draining, int count)
    {
        var deployed = await Of(size, s_allowed, new() { Service = s_balanced, DrainingShards = draining, ClusterDomain = "k8s.example.com", PrimaryService = NoPrimaryService });
        var balancers = Manifests(deployed, "Service").Where(s => (string?)s["spec"]!["type"] == "LoadBalancer").ToList();
        Assert.Equal(count, balancers.Count);
        Assert.Equal(
            Manifests(deployed, "StatefulSet").SelectMany(Pods).Order(StringComparer.Ordinal),
            balancers.Select(s => $"{s["spec"]!["selector"]!["statefulset.kubernetes.io/pod-name"]} {s["metadata"]!["annotations"]![Name]}:{Assert.Single(s["spec"]!["ports"]!.AsArray())!["port"]}")
                .Order(StringComparer.Ordinal));
        Assert.All(balancers.Select(s => s["metadata"]!["annotations"]!), all => Assert.Equal($"{all[Name]}", $"{all[CurrentName]}"));
        Assert.All(balancers, s => Assert.Equal(
            ("10.20.0.0/16", "shop", true),
            ((string?)s["spec"]!["loadBalancerSourceRanges"]![0], (string?)s["metadata"]!["annotations"]!["team"], (bool?)s["spec"]!["publishNotReadyAddresses"])));
    }

    [Theory]
    [InlineData("sentinel 2 3")]
    [InlineData("cluster 3 1")]
    public async Task Enabling_external_access_changes_no_pod(string size)
    {
        var (closed, open) = (await Of(size, Monitored), await Of(size, s_allowed, new() { Service = s_balanced }));
        foreach (var kind in new[] { "StatefulSet", "ConfigMap" })
            Assert.Equal(
                Manifests(closed, kind).Select(m => m.ToJsonString()).Order(StringComparer.Ordinal),
                Manifests(open, kind).Select(m => m.ToJsonString()).Order(StringComparer.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Impossible))]
    public void Unsupported_external_access_settings_are_refused(ServiceSettings service, string refusal) => MessageAssert.Verify(
        $"platform.service.{refusal}",
        Assert.Single(new KubernetesPlatform { Service = service, PrimaryService = NoPrimaryService }.Validate(new SentinelTopology(), s_allowed)).ToString());

    [Theory]
    [InlineData("standalone")]
    [InlineData("sentinel 2 3")]
    public async Task External_access_requires_allowed_networks(string size) => MessageAssert.Verify(
        "Settings.Networking.Allow: ... Platform.Service.Type ... [missing]",
        (await Assert.ThrowsAnyAsync<Exception>(() => Of(size, platform: new() { Service = s_balanced }))).Message);

    private static IEnumerable<string> Pods(JsonNode set) =>
        from i in Enumerable.Range(0, (int)set["spec"]!["replicas"]!)
        let pod = $"{set["metadata"]!["name"]}-{i}"
        select $"{pod} {pod}.{set["spec"]!["serviceName"]}.redis.svc.k8s.example.com:{set["spec"]!["template"]!["spec"]!["containers"]![0]!["ports"]![0]!["containerPort"]}";
}
