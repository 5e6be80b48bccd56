using System.Text.Json.Nodes;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The permissions, drills and budgets of the verification Job.</summary>
public sealed class KubernetesDrillTests
{
    private static readonly KubernetesPlatform s_checked = new() { VerificationImage = "registry.example.com/verifier:1.0.0" };
    private static readonly KubernetesPlatform s_granted = s_checked with { DrillPods = true };

    public static TheoryData<string> Sizes => ["standalone", "replication 2", "sentinel 2 3", "cluster 3 1"];

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task The_drill_role_can_only_get_and_delete_the_deployments_pods(string size)
    {
        var deployed = await Of(size, platform: s_granted with { DrainingShards = size.StartsWith("cluster", StringComparison.Ordinal) ? 1 : 0 });
        var rule = Assert.Single(Assert.Single(Manifests(deployed, "Role"))["rules"]!.AsArray())!;
        Assert.Equal(["apiGroups", "resourceNames", "resources", "verbs"], rule.AsObject().Select(r => r.Key).Order(StringComparer.Ordinal));
        Assert.Equal([""], Texts(rule["apiGroups"]));
        Assert.Equal(["pods"], Texts(rule["resources"]));
        Assert.Equal(["get", "delete"], Texts(rule["verbs"]));
        Assert.Equal(deployed.Redis.Plan.Nodes.Select(n => n.Name), Texts(rule["resourceNames"]));
    }

    [Theory]
    [InlineData(DrillKind.Crash, true)]
    [InlineData(DrillKind.Restart, true)]
    [InlineData(DrillKind.Freeze, true)]
    [InlineData(DrillKind.Graceful, true)]
    [InlineData(DrillKind.Graceful, false, "replication 2")]
    [InlineData(DrillKind.Rebirth, false)]
    public async Task The_drill_role_may_run_commands_in_the_deployments_pods_only_to_send_a_signal_or_to_switch_back(
        DrillKind drill, bool granted, string topology = "sentinel 2 3")
    {
        var deployed = await Of(topology, WithDrills(drill), s_granted with { PrimaryService = NoPrimaryService });
        var rules = Assert.Single(Manifests(deployed, "Role"))["rules"]!.AsArray();
        string[] expected = granted ? ["pods: get delete", "pods/exec: get create"] : ["pods: get delete"];
        Assert.Equal(expected, rules.Select(rule => $"{Assert.Single(Texts(rule!["resources"]))}: {string.Join(' ', Texts(rule["verbs"]))}"));
        Assert.All(rules, rule => Assert.Equal(deployed.Redis.Plan.Nodes.Select(n => n.Name), Texts(rule!["resourceNames"])));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Only_the_verification_pod_has_the_drill_account_and_a_token(string size)
    {
        var deployed = await Of(size, platform: s_granted);
        var binding = Assert.Single(Manifests(deployed, "RoleBinding"));
        Assert.Equal("orders-verification", (string?)binding["roleRef"]!["name"]);
        Assert.Equal(
            ["kind ServiceAccount", "name orders-verification", "namespace redis"],
            Assert.Single(binding["subjects"]!.AsArray())!.AsObject().Select(s => $"{s.Key} {s.Value}").Order(StringComparer.Ordinal));
        Assert.All(Manifests(deployed, "ServiceAccount"), account => Assert.False((bool)account["automountServiceAccountToken"]!));
        Assert.All(PodOwners(deployed), workload =>
        {
            var pod = workload["spec"]!["template"]!["spec"]!;
            var verifies = ((string)workload["metadata"]!["name"]!).StartsWith("orders-verification-", StringComparison.Ordinal);
            Assert.Equal(verifies, (bool)pod["automountServiceAccountToken"]!);
            Assert.Equal(verifies ? "orders-verification" : "orders", (string?)pod["serviceAccountName"]);
        });
    }

    [Fact]
    public async Task Only_the_verification_pod_may_reach_the_API_server()
    {
        var deployed = await Of("sentinel 2 3", platform: s_granted);
        var pods = PodOwners(deployed).Select(w => ((string)w["metadata"]!["name"]!, w["spec"]!["template"]!["metadata"]!["labels"]!));
        var policy = Manifests(deployed, "NetworkPolicy").Single(p => (string?)p["metadata"]!["name"] == "orders-verification");
        Assert.StartsWith(
            "orders-verification-",
            Assert.Single(Matching(pods, policy["spec"]!["podSelector"]!["matchLabels"]!)),
            StringComparison.Ordinal);
        Assert.Equal(["Egress"], Texts(policy["spec"]!["policyTypes"]));
        Assert.Equal([443, 6443], Assert.Single(policy["spec"]!["egress"]!.AsArray())!["ports"]!.AsArray().Select(p => (int)p!["port"]!));
        Assert.Single(Manifests(await Of("sentinel 2 3", platform: s_checked), "NetworkPolicy"));
        Assert.Empty(Manifests(await Of("sentinel 2 3", platform: s_granted with { NetworkPolicy = new() { Enabled = false } }), "NetworkPolicy"));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task No_role_exists_without_both_drillPods_and_a_verification_image(bool granted, bool verified)
    {
        var platform = new KubernetesPlatform { DrillPods = granted, VerificationImage = verified ? s_checked.VerificationImage : null };
        var deployed = await Of("sentinel 2 3", WithDrills(DrillKind.Crash), platform);
        Assert.DoesNotContain(Manifests(deployed), m => (string?)m["kind"] is "Role" or "RoleBinding");
        Assert.Single(Manifests(deployed, "ServiceAccount"));
        Assert.DoesNotContain(Manifests(deployed, "Secret"), s => s.ToJsonString().Contains("pod crash", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_Job_runs_the_drills_that_are_asked_for_and_knows_how_to_disturb_each_node()
    {
        var deployed = await Of("sentinel 2 3", WithDrills(DrillKind.Crash, DrillKind.Restart, DrillKind.Graceful), s_granted);
        Assert.Equal(
            ["/etc/redis-verification/targets.json", "--drill", "crash", "--drill", "restart", "--drill", "graceful", "--password", "/etc/redis-node-passwords/default"],
            Texts(Verification(deployed)["spec"]!["template"]!["spec"]!["containers"]![0]!["args"]));
        Assert.All(Targets(deployed).Nodes, node =>
        {
            Assert.Equal(
                ($"pod crash {node.Name}", $"pod restart {node.Name}", $"pod await {node.Name}"),
                (node.Control!.Crash, node.Control.Restart, node.Control.Return));
            Assert.Null(node.Control.Freeze); // an image of an earlier release would not freeze the server
            Assert.Null(node.HandOver);
        });
    }

    [Fact]
    public async Task Budgets_reach_the_Job_and_changing_them_replaces_it()
    {
        static RedisSettings Within(int seconds) => new()
        {
            Verification = new() { Drills = [DrillKind.Graceful], Budgets = new() { All = new() { WriteGap = TimeSpan.FromSeconds(seconds) } } },
        };
        var four = await Of("sentinel 2 3", Within(4), s_checked);
        var again = await Of("sentinel 2 3", Within(4), s_checked);
        var five = await Of("sentinel 2 3", Within(5), s_checked);
        Assert.Equal(TimeSpan.FromSeconds(4), Targets(four).Budgets.All.WriteGap);
        Assert.Equal(RevisionOf(Verification(four)), RevisionOf(Verification(again)));
        Assert.NotEqual(RevisionOf(Verification(four)), RevisionOf(Verification(five)));
    }

    [Theory]
    [InlineData(false, new[] { DrillKind.Crash, DrillKind.Restart }, "platform.drillPods: ... crash ... restart")]
    [InlineData(true, new DrillKind[0], "platform.drillPods: ... redisinfra:verification.drills")]
    [InlineData(true, new[] { DrillKind.Freeze, DrillKind.Rebirth }, "platform.kind: ... rebirth")]
    [InlineData(true, new[] { DrillKind.Crash, DrillKind.Graceful }, null)]
    public void Skipped_drills_are_reported_with_the_reason(bool granted, DrillKind[] drills, string? expectedAdvice)
    {
        var advice = (s_checked with { DrillPods = granted }).Advise(new SentinelTopology(), WithDrills(drills)).Select(a => a.ToString()).ToList();
        if (expectedAdvice is null)
            Assert.Empty(advice);
        else
            MessageAssert.Verify(expectedAdvice, Assert.Single(advice));
    }

    [Fact]
    public async Task The_hold_and_the_probe_reach_the_Job_and_only_one_Secret_has_the_URL()
    {
        const string Url = "http://shop.example.com/health?token=s3cret";
        var settings = new RedisSettings { Verification = new() { Drills = [DrillKind.Freeze], Hold = TimeSpan.FromSeconds(30), Probe = Url } };

        var deployed = await Of("sentinel 2 3", settings, s_granted);

        Assert.Equal(TimeSpan.FromSeconds(30), Targets(deployed).DrillHold);
        var secret = Assert.Single(Manifests(deployed, "Secret"), each => each.ToJsonString().Contains("s3cret", StringComparison.Ordinal));
        Assert.Equal(("orders-probe", Url), (NameOf(secret), (string)secret["stringData"]!["url"]!));
        var job = Verification(deployed).ToJsonString();
        Assert.DoesNotContain("s3cret", job, StringComparison.Ordinal);
        Assert.All(["\"--probe\",\"/etc/redis-probe/url\"", "\"/etc/redis-probe\"", "\"orders-probe\""], text => Assert.Contains(text, job, StringComparison.Ordinal));
        Assert.Contains(Manifests(deployed, "NetworkPolicy"), policy => NameOf(policy) == "orders-probe");
    }

    private static RedisSettings WithDrills(params DrillKind[] drills) => new() { Verification = new() { Drills = [.. drills] } };

    private static JsonNode Verification(Deployed deployed) =>
        Manifests(deployed, "Job").Single(j => NameOf(j).StartsWith("orders-verification-", StringComparison.Ordinal));

    private static RunningDeployment Targets(Deployed deployed) => RunningDeployment.FromJson((string)Manifests(deployed, "Secret")
        .Single(s => NameOf(s) == "orders-verification")["stringData"]!["targets.json"]!);

    private static string NameOf(JsonNode manifest) => (string)manifest["metadata"]!["name"]!;

    private static IEnumerable<string> Texts(JsonNode? list) => list!.AsArray().Select(t => (string)t!);
}
