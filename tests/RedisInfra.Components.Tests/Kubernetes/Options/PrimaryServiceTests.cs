using System.Text.Json.Nodes;
using Pulumi;
using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The resources and outputs of <c>platform.primaryService</c>.</summary>
public sealed class PrimaryServiceTests
{
    private const string Host = "orders-primary.redis.svc.cluster.local";

    private static readonly KubernetesPlatform s_on = new();
    private static readonly KubernetesPlatform s_off = new() { PrimaryService = NoPrimaryService };
    private static readonly KubernetesPlatform s_stated = new() { PrimaryService = new() { Enabled = true } };
    private static readonly RedisSettings s_secured = Monitored with
    {
        Tls = new() { Enabled = true },
        Networking = new() { Allow = ["10.20.0.0/16"] },
    };

    [Theory]
    [InlineData("replication 2")]
    [InlineData("sentinel 2 3")]
    public async Task The_Service_and_its_alias_select_the_proxies_and_the_outputs_name_it(string size)
    {
        var deployed = await Of(size, platform: s_on with { Alias = "redis-master" });
        var pods = Manifests(deployed, "StatefulSet")
            .Concat(Manifests(deployed, "Deployment"))
            .Select(m => (NameOf(m), m["spec"]!["template"]!["metadata"]!["labels"]!))
            .ToList();

        foreach (var name in new[] { "orders-primary", "redis-master" })
            Assert.Equal(["orders-proxy"], Matching(pods, Named(deployed, "Service", name)["spec"]!["selector"]!));
        Assert.Equal(["orders-node"], Matching(pods, Named(deployed, "Service", "orders-replicas")["spec"]!["selector"]!));
        Assert.Equal(["orders-proxy"], Matching(pods, Named(deployed, "PodDisruptionBudget", "orders-proxy")["spec"]!["selector"]!["matchLabels"]!));
        Assert.Contains("orders-proxy", Matching(pods, Named(deployed, "NetworkPolicy", "orders")["spec"]!["podSelector"]!["matchLabels"]!));
        Assert.Equal($"{Host}:6379", Assert.Single((await Deployed.Value(deployed.Redis.Endpoints))["primary"]));
        Assert.Equal(Host, (await Deployed.Value(deployed.Redis.Environment))["REDIS_HOST"]);
        Assert.False(deployed.Redis.Plan.Shape.NeedsFailback);
    }

    [Theory]
    [InlineData(null, null, true, "Deployment DaemonSet")]
    [InlineData(null, null, false, "Deployment")]
    [InlineData(null, false, true, "")]
    [InlineData(null, true, false, "Deployment")]
    [InlineData(true, false, true, "Deployment DaemonSet")]
    [InlineData(false, true, true, "")]
    public async Task A_setting_decides_and_otherwise_what_the_cluster_has(bool? enabled, bool? runsWithService, bool onEveryNode, string kinds)
    {
        var platform = new KubernetesPlatform
        {
            PrimaryService = new() { Enabled = enabled },
            DeployedServer = DeployedServer.None with { Proxies = new(runsWithService, onEveryNode) },
        };
        var deployed = await Of("sentinel 2 3", platform: platform);

        Assert.Equal(kinds, string.Join(' ', Manifests(deployed).Select(m => (string?)m["kind"]).Where(kind => kind is "Deployment" or "DaemonSet")));
        Assert.StartsWith(kinds.Length == 0 ? "orders-node-0." : Host, await Deployed.Value(deployed.Redis.Host), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Proxies_on_every_node_serve_their_own_node_first_and_block_neither_an_update_nor_a_drain()
    {
        var platform = new KubernetesPlatform
        {
            PrimaryService = new() { EveryNode = true },
            NodeSelector = { ["pool"] = "redis" },
            PriorityClass = "high",
            Alias = "redis-master",
        };
        var deployed = await Of("sentinel 2 3", platform: platform);
        var everywhere = Named(deployed, "DaemonSet", "orders-proxy-local");
        var pods = PodOwners(deployed).Append(Named(deployed, "Deployment", "orders-proxy")).Append(everywhere)
            .Select(m => (NameOf(m), m["spec"]!["template"]!["metadata"]!["labels"]!))
            .ToList();

        foreach (var service in new[] { "orders-primary", "redis-master" }.Select(name => Named(deployed, "Service", name)["spec"]!))
        {
            Assert.Equal(["orders-proxy", "orders-proxy-local"], Matching(pods, service["selector"]!));
            Assert.Equal("PreferSameNode", (string?)service["trafficDistribution"]);
        }

        Assert.Equal(["orders-proxy"], Matching(pods, Named(deployed, "PodDisruptionBudget", "orders-proxy")["spec"]!["selector"]!["matchLabels"]!));
        Assert.Equal("true", (string?)everywhere["metadata"]!["annotations"]!["pulumi.com/skipAwait"]);
        Assert.NotNull(Named(deployed, "ConfigMap", "orders-proxy")["metadata"]!["annotations"]![ProxyDefaults.EveryNodeAnnotation]);
        var pod = everywhere["spec"]!["template"]!["spec"]!;
        Assert.Equal(("""{"kubernetes.io/os":"linux"}""", null), (pod["nodeSelector"]!.ToJsonString(), (string?)pod["priorityClassName"]));
    }

    [Fact]
    public async Task Pods_that_are_confined_to_some_nodes_do_not_spread_unasked()
    {
        var platform = new KubernetesPlatform
        {
            NodeSelector = { ["pool"] = "redis" },
            DeployedServer = DeployedServer.None with { Proxies = new(HasService: null, OnEveryNode: true) },
        };

        Assert.Empty(Manifests(await Of("sentinel 2 3", platform: platform), "DaemonSet"));
    }

    [Theory]
    [InlineData("replication 2")]
    [InlineData("sentinel 2 3")]
    public async Task Turning_it_on_changes_no_Redis_pod_and_no_certificate(string size)
    {
        static IEnumerable<string> Facts(Deployed deployed) =>
        [
            .. Manifests(deployed, "StatefulSet").Select(m => m.ToJsonString()),
            .. deployed.Mocks.OfType("tls:index/certRequest:CertRequest")
                .Select(r => GraphText.Of(r.Inputs["dnsNames"]))
                .Order(StringComparer.Ordinal),
        ];

        Assert.Equal(Facts(await Of(size, s_secured, s_off)), Facts(await Of(size, s_secured, s_on)));
    }

    [Fact]
    public async Task A_proxy_has_no_token_and_only_the_replication_password_and_the_CA()
    {
        var deployed = await Of("sentinel 2 3", s_secured, s_on);
        var pod = Named(deployed, "Deployment", "orders-proxy")["spec"]!["template"]!["spec"]!;

        Assert.False((bool)pod["automountServiceAccountToken"]!);
        Assert.Empty(Manifests(deployed, "Role"));
        var sources = pod["volumes"]!.AsArray().SelectMany(volume => volume!["projected"]?["sources"]!.AsArray() ?? []);
        Assert.Equal(
            ["replication", "ca.crt"],
            sources.SelectMany(source => source!["secret"]!["items"]!.AsArray()).Select(item => (string)item!["key"]!));
    }

    [Fact]
    public async Task The_Service_waits_for_the_proxies_and_nothing_that_creates_a_primary_waits_for_either()
    {
        var deployed = await Of("replication 2", platform: s_on);
        var waits = new Dictionary<string, string[]>(StringComparer.Ordinal);
        foreach (var child in deployed.Children.Where(c => c.Resource.GetResourceType().Split(':')[^1] is "Service" or "Deployment" or "StatefulSet" or "Job"))
        {
            var dependencies = await Deployed.Value(child.Options.DependsOn.ToOutput());
            waits[child.Resource.GetResourceName()] = [.. dependencies.Select(r => $"{r.GetResourceType().Split(':')[^1]} {r.GetResourceName()}")];
        }

        Assert.Equal(["Deployment orders-proxy"], waits["orders-primary-service"]);
        Assert.Contains("Service orders-node-2-direct-service", waits["orders-proxy"]);
        Assert.DoesNotContain("StatefulSet orders-node", waits["orders-proxy"]);
        Assert.Empty(
            waits["orders-node"].Concat(waits["orders-form"])
                .Intersect(["Deployment orders-proxy", "Service orders-primary-service"], StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(ServiceAccess.LoadBalancer, true, 7)]
    [InlineData(ServiceAccess.LoadBalancer, false, 1)]
    [InlineData(ServiceAccess.NodePort, true, 1)]
    public async Task With_sentinels_it_is_exposed_and_the_pods_keep_their_load_balancers_unless_told_otherwise(
        ServiceAccess type, bool perPod, int exposed)
    {
        var deployed = await Of(
            "sentinel 2 3",
            s_secured,
            s_on with { Service = new() { Type = type, PerPod = perPod, Host = "redis.example.com" } });
        var services = Manifests(deployed, "Service").Where(s => (string?)s["spec"]!["type"] == type.ToString()).Select(NameOf).ToList();

        Assert.Equal(exposed, services.Count);
        Assert.Contains("orders-primary", services);
    }

    [Fact]
    public void Settings_that_cannot_work_are_refused()
    {
        static string Errors(KubernetesPlatform platform, RedisTopology topology) =>
            string.Join('\n', platform.Check(topology, new()).Select(e => e.Describe()));

        MessageAssert.Contains("platform.primaryService.enabled: true ... [needs-other-setting]", Errors(s_stated, new ClusterTopology()));
        MessageAssert.Contains("platform.primaryService.enabled: true ... [needs-other-setting]", Errors(s_stated, new StandaloneTopology()));
        MessageAssert.Contains(
            "platform.service.perPod: false ... [needs-other-setting]",
            Errors(s_off with { Service = new() { PerPod = false } }, new SentinelTopology()));
        MessageAssert.Contains(
            "platform.primaryService.everyNode: true ... [needs-other-setting]",
            Errors(new() { PrimaryService = new() { EveryNode = true } }, new ClusterTopology()));
        var wrong = Errors(new() { PrimaryService = new() { Enabled = true, Replicas = 1, Image = "haproxy" } }, new SentinelTopology());
        MessageAssert.Contains("platform.primaryService.replicas: 1 ... [out-of-range]", wrong);
        MessageAssert.Contains("platform.primaryService.image: haproxy", wrong);
    }

    private static string NameOf(JsonNode manifest) => (string)manifest["metadata"]!["name"]!;

    private static JsonNode Named(Deployed deployed, string kind, string name) => Manifests(deployed, kind).Single(m => NameOf(m) == name);
}
