using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Pulumi;
using Pulumi.Kubernetes.Apps.V1;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>Invariants of a deployment's Kubernetes resources, for every topology and size.</summary>
public sealed partial class KubernetesGraphTests
{
    public static TheoryData<string> Sizes =>
    [
        "standalone", "replication 1", "replication 10", "sentinel 1 3", "sentinel 4 7", "cluster 3 0", "cluster 3 1", "cluster 12 2",
    ];

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Every_resource_has_a_parent_labels_and_a_valid_name(string size)
    {
        var deployed = await Of(size);
        Assert.Empty(deployed.Resources.OfType<CustomResource>().Select(r => r.GetResourceName()).Except(deployed.Descendants));
        Assert.All(Manifests(deployed), manifest =>
        {
            Assert.Matches(NamePattern(), (string)manifest["metadata"]!["name"]!);
            Assert.Equal("redis", (string?)manifest["metadata"]!["namespace"]);
            Assert.Equal("orders", (string?)manifest["metadata"]!["labels"]!["app.kubernetes.io/instance"]);
            Assert.Equal("redisinfra", (string?)manifest["metadata"]!["labels"]!["app.kubernetes.io/managed-by"]);
        });
        // A pod's labels contain its StatefulSet's name plus a hash, or its Job's name.
        Assert.All(Manifests(deployed, "StatefulSet"), set => Assert.InRange(((string)set["metadata"]!["name"]!).Length, 1, 52));
    }

    [Theory]
    [InlineData("sentinel 4 7")]
    [InlineData("cluster 100 1")]
    public async Task The_longest_name_of_a_deployment_leaves_room_for_what_is_added_to_it(string size)
    {
        var deployed = await Of(size, name: new string('a', 40));
        Assert.All(Manifests(deployed), manifest => Assert.Matches(NamePattern(), (string)manifest["metadata"]!["name"]!));
        Assert.All(Manifests(deployed, "StatefulSet"), set => Assert.InRange(((string)set["metadata"]!["name"]!).Length, 1, 52));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Secrets_are_in_Secrets_alone(string size)
    {
        var deployed = await Of(size);
        Assert.All(
            Manifests(deployed).Where(m => (string?)m["kind"] != "Secret"),
            manifest => Assert.DoesNotContain("secret-of", manifest.ToJsonString(), StringComparison.Ordinal));
        Assert.Contains(Manifests(deployed, "Secret"), m => m.ToJsonString().Contains("secret-of", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Pods_are_restricted_pinned_bounded_and_probed(string size)
    {
        var deployed = await Of(size);
        Assert.All(PodOwners(deployed), workload =>
        {
            var pod = workload["spec"]!["template"]!["spec"]!;
            Assert.False((bool)pod["automountServiceAccountToken"]!);
            Assert.False((bool)pod["enableServiceLinks"]!);
            Assert.True((bool)pod["securityContext"]!["runAsNonRoot"]!);
            Assert.Equal("RuntimeDefault", (string?)pod["securityContext"]!["seccompProfile"]!["type"]);
            Assert.All(pod["containers"]!.AsArray(), container =>
            {
                Assert.Matches("(:(?!latest$)[^:/]+|@sha256:.+)$", (string)container!["image"]!);
                Assert.NotNull(container["resources"]!["requests"]!["cpu"]);
                Assert.NotNull(container["resources"]!["requests"]!["memory"]);
                Assert.NotNull(container["resources"]!["limits"]!["memory"]);
                Assert.True((bool)container["securityContext"]!["readOnlyRootFilesystem"]!);
                Assert.False((bool)container["securityContext"]!["allowPrivilegeEscalation"]!);
                Assert.Equal(["ALL"], container["securityContext"]!["capabilities"]!["drop"]!.AsArray().Select(c => (string)c!));
            });
        });
        Assert.All(Manifests(deployed, "StatefulSet").SelectMany(s => s["spec"]!["template"]!["spec"]!["containers"]!.AsArray()), container =>
            Assert.All(new[] { "startupProbe", "livenessProbe", "readinessProbe" }, probe => Assert.NotNull(container![probe])));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task The_grace_period_covers_the_switchover(string size)
    {
        var settings = Monitored with { Failover = new() { HandoverTimeout = TimeSpan.FromSeconds(45) } };
        Assert.All(Manifests(await Of(size, settings), "StatefulSet"), set => Assert.True(
            (int)set["spec"]!["template"]!["spec"]!["terminationGracePeriodSeconds"]! >= 45 + NodeScripts.StopSeconds));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task The_grace_period_covers_a_switchover_and_a_save_to_a_slow_disk(string size)
    {
        var deployed = await Of(
            size,
            Monitored with { Memory = new() { Limit = MemorySize.Mebibytes(64 * 1024) } },
            new() { Storage = new() { Size = MemorySize.Mebibytes(128 * 1024) } });
        const double SaveSeconds = 64 * 1024 / 50.0;
        Assert.All(Manifests(deployed, "StatefulSet"), set =>
        {
            var pod = set["spec"]!["template"]!["spec"]!;
            var server = pod["containers"]![0]!;
            var stops = int.Parse(
                (string)server["env"]!.AsArray().Single(e => (string?)e!["name"] == "STOP_SECONDS")!["value"]!,
                CultureInfo.InvariantCulture);
            Assert.True((string?)server["name"] == "sentinel" ? stops == NodeScripts.StopSeconds : stops >= SaveSeconds);
            Assert.True((int)pod["terminationGracePeriodSeconds"]! >= Monitored.Failover.HandoverTimeout.TotalSeconds + stops);
        });
        // The update timeout must cover restarting the pods one at a time.
        Assert.All(deployed.Children.Where(c => c.Resource is StatefulSet), set => Assert.True(
            set.Options.CustomTimeouts!.Update > (1 + deployed.Redis.Plan.Shape.ReplicasPerPrimary) * TimeSpan.FromSeconds(SaveSeconds)));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Selectors_match_only_their_own_pods(string size)
    {
        var deployed = await Of(size, platform: new() { PrimaryService = NoPrimaryService });
        var pods = PodOwners(deployed).Select(w => (
            Owner: (string)w["metadata"]!["name"]!, Labels: w["spec"]!["template"]!["metadata"]!["labels"]!)).ToList();
        Assert.All(Manifests(deployed, "StatefulSet"), set => Assert.Equal(
            [(string)set["metadata"]!["name"]!], Matching(pods, set["spec"]!["selector"]!["matchLabels"]!)));
        foreach (var kind in new[] { "PodDisruptionBudget", "NetworkPolicy" })
        {
            var covered = Manifests(deployed, kind).SelectMany(m =>
                Matching(pods, (m["spec"]!["selector"] ?? m["spec"]!["podSelector"])!["matchLabels"]!)).ToList();
            Assert.All(Manifests(deployed, "StatefulSet"), set => Assert.Single(covered, (string)set["metadata"]!["name"]!));
        }

        Assert.All(Manifests(deployed, "PodDisruptionBudget"), budget => Assert.Equal(1, (int)budget["spec"]!["maxUnavailable"]!));
        Assert.All(Manifests(deployed, "Service"), service =>
        {
            var sentinels = ((string)service["metadata"]!["name"]!).Contains("sentinel", StringComparison.Ordinal);
            var all = ((string)service["metadata"]!["name"]!).EndsWith("-exporter", StringComparison.Ordinal);
            Assert.Equal(
                (string?)service["metadata"]!["name"] == "orders-seed"
                    ? ["orders-shard-0", "orders-shard-1", "orders-shard-2"]
                    : Manifests(deployed, "StatefulSet")
                        .Select(s => (string)s["metadata"]!["name"]!)
                        .Where(s => all || s.Contains("sentinel", StringComparison.Ordinal) == sentinels),
                Matching(pods, Without(service["spec"]!["selector"]!, "statefulset.kubernetes.io/pod-name")));
        });
    }

    [Theory]
    [InlineData(ScrapeBy.PodMonitor, "podMetricsEndpoints")]
    [InlineData(ScrapeBy.ServiceMonitor, "endpoints")]
    public async Task Alert_rules_select_the_labels_that_the_monitor_adds(ScrapeBy scrape, string endpoints)
    {
        var platform = (KubernetesPlatform)new KubernetesPlatform { Scrape = scrape }.In("/", "dev");
        var deployed = await Of("sentinel 2 3", Monitored, platform);
        var monitor = Manifests(deployed, scrape.ToString()).Single()["spec"]!;
        Assert.Equal(["selector", endpoints], monitor.AsObject().Select(s => s.Key).OrderDescending(StringComparer.Ordinal));
        var labels = monitor[endpoints]![0]!["relabelings"]!.AsArray().Select(r => (string)r!["targetLabel"]!);
        Assert.Equal(["stack", "deployment", "node"], labels);
        var rules = Manifests(deployed, "PrometheusRule").Single()["spec"]!["groups"]![0]!["rules"]!.AsArray();
        var ofKubelet = rules.Single(rule => (string)rule!["alert"]! == "RedisVolumeFilling")!;
        Assert.Contains($"{{namespace=\"{platform.Namespace}\",persistentvolumeclaim=~\"data-orders-", (string)ofKubelet["expr"]!, StringComparison.Ordinal);
        Assert.All(rules.Except([ofKubelet]), rule => Assert.Contains("{stack=\"dev\",deployment=\"orders\"", (string)rule!["expr"]!, StringComparison.Ordinal));

        var silent = Monitored with { Monitoring = Monitored.Monitoring with { Alerts = new() { Enabled = false } } };
        Assert.Empty(Manifests(await Of("sentinel 2 3", silent, platform), "PrometheusRule"));
    }

    [Fact]
    public async Task Networks_that_are_allowed_reach_the_nodes_ports_and_no_others()
    {
        var deployed = await Of("sentinel 2 3", Monitored with { Networking = new() { Allow = ["10.20.0.0/16"] } });
        var rules = Manifests(deployed, "NetworkPolicy").Single()["spec"]!["ingress"]!.AsArray();
        var rule = Assert.Single(rules, r => r!["from"]!.AsArray().Any(f => (string?)f!["ipBlock"]?["cidr"] == "10.20.0.0/16"))!;
        Assert.Equal(["redis", "sentinel"], rule["ports"]!.AsArray().Select(p => (string)p!["port"]!));
    }

    /// <summary>If Jobs depended on the locally installed programs, every machine that deploys would run the Jobs again, drills included.</summary>
    [Fact]
    public void Jobs_do_not_depend_on_the_programs_of_this_machine() =>
        Assert.DoesNotContain("kubectl", JsonSerializer.Serialize(new KubernetesPlatform()), StringComparison.Ordinal);

    [Fact]
    public async Task No_pod_restarts_because_its_shard_is_drained()
    {
        var steps = new[] { await Of("cluster 4 1"), await Of("cluster 3 1", platform: new() { DrainingShards = 1 }) };
        var pods = steps
            .Select(step => Manifests(step, "StatefulSet").Select(set => set["spec"]!["template"]!.ToJsonString()).Order(StringComparer.Ordinal))
            .ToList();
        Assert.Equal(pods[0], pods[1]);
    }

    [Fact]
    public async Task The_seed_Service_excludes_draining_shards()
    {
        var deployed = await Of("cluster 3 1", platform: new() { DrainingShards = 1 });
        var pods = PodOwners(deployed).Select(w => (
            Owner: (string)w["metadata"]!["name"]!, Labels: w["spec"]!["template"]!["metadata"]!["labels"]!)).ToList();
        var seed = Assert.Single(Manifests(deployed, "Service"), s => (string?)s["metadata"]!["name"] == "orders-seed");
        Assert.Equal(["orders-shard-0", "orders-shard-1", "orders-shard-2"], Matching(pods, seed["spec"]!["selector"]!));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Pods_of_a_kind_share_one_configuration_whatever_their_number(string size)
    {
        var deployed = await Of(size);
        foreach (var kind in deployed.Redis.Plan.Nodes.GroupBy(n => n.Kind))
        {
            Assert.Single(kind.Select(n => n.Configuration.Replace(n.Address.Host, "HOST", StringComparison.Ordinal)).Distinct());
        }

        Assert.All(Manifests(deployed, "ConfigMap"), map => Assert.InRange(map.ToJsonString().Length, 1, 512 * 1024));
    }

    private static JsonNode Without(JsonNode selector, string key)
    {
        var rest = selector.DeepClone().AsObject();
        rest.Remove(key);
        return rest;
    }

    [GeneratedRegex("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();
}
