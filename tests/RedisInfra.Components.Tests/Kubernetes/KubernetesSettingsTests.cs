using System.Text.Json;
using System.Text.RegularExpressions;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>How settings and their changes affect the Kubernetes resources.</summary>
public sealed partial class KubernetesSettingsTests
{
    public static TheoryData<string> Changes => ["labels", "annotations", "nodeSelector", "tolerations", "replicas", "password"];

    [Fact]
    public void The_scripts_fit_in_the_annotation_that_kubectl_apply_writes()
    {
        const int RoomForMetadata = 8 * 1024;
        var size = ObjectSize.AnnotationBytesAfterApply(new() { ["data"] = JsonSerializer.SerializeToNode(KubernetesFiles.AllScripts) });
        Assert.InRange(size, 1, ObjectSize.MostAnnotationBytes - RoomForMetadata);
    }

    [Fact]
    public void No_script_of_a_pod_uses_a_function_or_a_constant_of_the_reconciler()
    {
        string[] verbs = ["form", "formed", "leave"];
        var defined = ReconcilerName().Matches(ScriptPacker.MountedReconciler).Select(name => name.Value).Except(verbs, StringComparer.Ordinal).ToList();
        Assert.Contains("rebalance", defined);
        var code = KubernetesFiles.AllScripts.Values.SelectMany(script => script.Split('\n')).Where(line => !line.StartsWith('#'));
        var used = Word().Matches(string.Join('\n', code)).Select(word => word.Value);
        Assert.Empty(defined.Intersect(used, StringComparer.Ordinal));
    }

    [GeneratedRegex(@"^(\w+(?=\(\) )|LUA_\w+(?==))", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex ReconcilerName();

    [GeneratedRegex(@"[\w-]+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Word();

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task Changing_a_Jobs_spec_or_the_settings_it_applies_replaces_the_Job(string change)
    {
        const string Password = "a-password-of-the-user";
        var platform = new KubernetesPlatform();
        var (size, changed, password) = change switch
        {
            "labels" => ("standalone", platform with { Labels = Text }, Password),
            "annotations" => ("standalone", platform with { Annotations = Text }, Password),
            "nodeSelector" => ("standalone", platform with { NodeSelector = Text }, Password),
            "tolerations" => ("standalone", platform with { Tolerations = [new() { Key = "team" }] }, Password),
            "replicas" => ("replication 1", platform, Password),
            _ => ("standalone", platform, "another-password-of-the-user"),
        };
        var before = RevisionsOf(await Of("standalone", platform: platform, password: Password));
        Assert.NotEqual(before, RevisionsOf(await Of(size, platform: changed, password: password)));
        Assert.Equal(before, RevisionsOf(await Of("standalone", platform: platform, password: Password)));
        static IEnumerable<string> RevisionsOf(Deployed deployed) => Manifests(deployed, "Job").Select(RevisionOf);
    }

    [Fact]
    public async Task Scaling_and_image_changes_leave_immutable_StatefulSet_fields_alone()
    {
        var before = Manifests(await Of("sentinel 2 3"), "StatefulSet").ToList();
        var platform = new KubernetesPlatform { Image = "docker.io/library/redis:8.8.3" };
        var after = Manifests(
            await Of("sentinel 4 5", Monitored with { Memory = new() { Limit = MemorySize.Mebibytes(512) } }, platform), "StatefulSet").ToList();
        foreach (var fixedField in new[] { "serviceName", "podManagementPolicy", "selector", "volumeClaimTemplates" })
        {
            Assert.Equal(before.Select(s => s["spec"]![fixedField]!.ToJsonString()), after.Select(s => s["spec"]![fixedField]!.ToJsonString()));
        }
    }

    [Fact]
    public async Task Adding_a_replica_restarts_no_pod()
    {
        var before = Manifests(await Of("sentinel 2 3"), "StatefulSet").Select(s => s["spec"]!["template"]!.ToJsonString());
        Assert.Equal(before, Manifests(await Of("sentinel 3 3"), "StatefulSet").Select(s => s["spec"]!["template"]!.ToJsonString()));
    }

    [Fact]
    public async Task An_existing_secret_is_mounted_and_none_is_generated_for_the_application()
    {
        var settings = Monitored with { Auth = new() { ExistingSecret = "shop-redis" } };
        var deployed = await Of("standalone", settings);
        Assert.DoesNotContain(Manifests(deployed, "Secret"), s => (string?)s["metadata"]!["name"] == "orders-auth");
        Assert.Contains("shop-redis", Assert.Single(Manifests(deployed, "StatefulSet")).ToJsonString());
        Assert.False(deployed.Redis.HasPassword);
    }

    [Fact]
    public async Task Sidecars_get_the_servers_security_context_and_read_only_volumes()
    {
        var platform = new KubernetesPlatform
        {
            ImagePullPolicy = PullPolicy.Always,
            Sidecars = [new() { Name = "logs", Image = "fluent-bit:4.0.1", ReadsData = true }],
            Volumes = [new() { Name = "rules", Path = "/etc/logs", ConfigMap = "fluent-bit" }],
        };
        var sets = Manifests(await Of("sentinel 2 3", platform: platform), "StatefulSet").Select(s => s["spec"]!["template"]!["spec"]!).ToList();
        var data = Assert.Single(sets, s => s.ToJsonString().Contains("fluent-bit", StringComparison.Ordinal));
        var containers = data["containers"]!.AsArray();
        var (server, sidecar) = (containers[0]!, containers[^1]!);
        Assert.Equal(server["securityContext"]!.ToJsonString(), sidecar["securityContext"]!.ToJsonString());
        Assert.All(containers, c => Assert.Equal("Always", (string?)c!["imagePullPolicy"]));
        Assert.All(
            [server, sidecar],
            c => Assert.Contains(c["volumeMounts"]!.AsArray(), m => (string?)m!["mountPath"] == "/etc/logs" && (bool)m["readOnly"]!));
        Assert.Contains(sidecar["volumeMounts"]!.AsArray(), m => (string?)m!["mountPath"] == "/data" && (bool)m["readOnly"]!);
    }

    [Theory]
    [InlineData("SingleStack", IpFamily.IPv6)]
    [InlineData("RequireDualStack", IpFamily.IPv6, IpFamily.IPv4)]
    public async Task Every_Service_has_the_requested_IP_families(string policy, params IpFamily[] families)
    {
        var services = Manifests(await Of("sentinel 2 3", Monitored, new KubernetesPlatform { IpFamilies = [.. families] }), "Service").ToList();
        Assert.NotEmpty(services);
        Assert.All(services, service =>
        {
            Assert.Equal(policy, (string?)service["spec"]!["ipFamilyPolicy"]);
            Assert.Equal(families.Select(f => f.ToString()), service["spec"]!["ipFamilies"]!.AsArray().Select(f => (string?)f));
        });
        MessageAssert.Contains(
            $"Platform.IpFamilies: {families[0]}, {families[0]}:",
            (await Assert.ThrowsAnyAsync<Exception>(() => Of("standalone", platform: new() { IpFamilies = [families[0], families[0]] }))).Message);
    }

    [Fact]
    public async Task Each_container_role_gets_its_own_CPU_and_memory()
    {
        var platform = new KubernetesPlatform
        {
            VerificationImage = "verifier:1",
            Resources = new()
            {
                Sentinel = new() { Memory = MemorySize.Mebibytes(96) },
                Exporter = new() { Cpu = "0.2" },
                Jobs = new() { Memory = MemorySize.Mebibytes(1024), Cpu = "1" },
            },
        };
        var workloads = PodOwners(await Of("sentinel 2 3", platform: platform));
        var containers = workloads.SelectMany(w => w["spec"]!["template"]!["spec"]!["containers"]!.AsArray()).ToLookup(
            c => (string)c!["name"]!, c => $"{c!["resources"]!["limits"]!["memory"]} {c["resources"]!["requests"]!["cpu"]}", StringComparer.Ordinal);
        Assert.Equal("96Mi 50m", Assert.Single(containers["sentinel"]));
        Assert.Equal(["64Mi 0.2"], containers["exporter"].Distinct());
        Assert.Equal("1Gi 1", Assert.Single(containers["verification"]));
        Assert.Equal("128Mi 100m", Assert.Single(containers["redis"]));
    }

    [Fact]
    public async Task Invalid_or_too_small_CPU_and_memory_are_refused()
    {
        var platform = new KubernetesPlatform
        {
            Cpu = new() { Request = "500m", Limit = "0.2" },
            Resources = new() { Sentinel = new() { Memory = MemorySize.Mebibytes(1) }, Jobs = new() { Cpu = "half" } },
        };
        var message = (await Assert.ThrowsAnyAsync<Exception>(() => Of("standalone", platform: platform))).Message;
        Assert.All(
            new[]
            {
                "Platform.Cpu.Limit: 0.2: ... Platform.Cpu.Request ... 500m",
                "Platform.Resources.Sentinel.Memory: 1Mi",
                "Platform.Resources.Jobs.Cpu: half",
            },
            refusal => MessageAssert.Verify(refusal, message));
    }

    [Fact]
    public async Task StatefulSets_can_use_the_OnDelete_strategy()
    {
        var sets = Manifests(await Of("sentinel 2 3", platform: new KubernetesPlatform { UpdateStrategy = UpdateStrategy.OnDelete }), "StatefulSet");
        Assert.All(sets, set => Assert.Equal("OnDelete", (string?)set["spec"]!["updateStrategy"]!["type"]));
    }

    [Fact]
    public async Task A_standalone_can_use_an_existing_claim()
    {
        var platform = new KubernetesPlatform { Storage = new() { ExistingClaim = "data-of-before" } };
        var set = Assert.Single(Manifests(await Of("standalone", platform: platform), "StatefulSet"))["spec"]!;
        Assert.Contains(
            set["template"]!["spec"]!["volumes"]!.AsArray(),
            v => (string?)v!["name"] == "data" && (string?)v["persistentVolumeClaim"]!["claimName"] == "data-of-before");
        Assert.Empty(set["volumeClaimTemplates"]?.AsArray() ?? []);
        MessageAssert.Verify(
            "Platform.Storage.ExistingClaim: data-of-before: ... [needs-other-setting]",
            (await Assert.ThrowsAnyAsync<Exception>(() => Of("replication 1", platform: platform))).Message);
    }

    [Fact]
    public async Task Invalid_sidecars_and_volumes_are_refused_together()
    {
        var platform = new KubernetesPlatform
        {
            Sidecars = [new() { Name = "redis", Image = "fluent-bit" }],
            Volumes = [new() { Name = "data", Path = "/data/more", Secret = "a", Claim = "b" }, new() { Name = "files", Path = "files" }],
        };
        var refused = (await Assert.ThrowsAnyAsync<Exception>(() => Of("standalone", platform: platform))).Message;
        Assert.All(
            (string[])["Sidecars[0].Name", "Sidecars[0].Image", "Volumes[0].Name", "Volumes[0].Path", "Volumes[0]: ", "Volumes[1].Path", "Volumes[1]: "],
            path => Assert.Contains($"Platform.{path}", refused, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("replication 2", true)]
    [InlineData("sentinel 2 3", false)]
    public async Task The_alias_Service_needs_a_fixed_primary(string size, bool isSupported)
    {
        var platform = new KubernetesPlatform { Alias = "redis-master", PrimaryService = NoPrimaryService };
        if (isSupported)
        {
            Assert.Contains(Manifests(await Of(size, platform: platform), "Service"), s => (string?)s["metadata"]!["name"] == "redis-master");
        }
        else
        {
            Assert.Contains("SENTINEL_ADDRS", (await Assert.ThrowsAnyAsync<Exception>(() => Of(size, platform: platform))).Message);
        }
    }

    [Theory]
    [InlineData(null, "Equal", null, null, "key: ... operator: Exists")]
    [InlineData("a b", "Exists", null, null, "key: a b: ")]
    [InlineData("pool", "Exists", "redis", null, "value: redis: ... [conflicting-settings]")]
    [InlineData("pool", "Equal", "a b", null, "value: a b: ... [invalid-value]")]
    [InlineData("pool", "Equal", "redis", "noSchedule", "effect: noSchedule: ... NoSchedule")]
    public void A_toleration_that_Kubernetes_would_reject_fails_validation(
        string? key, string op, string? value, string? effect, string refusal) => MessageAssert.Verify(
        $"platform.tolerations[1].{refusal}",
        Refusal(new() { Tolerations = [new() { Operator = "Exists" }, new() { Key = key, Operator = op, Value = value, Effect = effect }] }));

    [Fact]
    public void Duplicate_volume_paths_are_refused() => MessageAssert.Verify(
        "platform.volumes[1].path: /etc/logs: ... [duplicate-path]",
        Refusal(
            new() { Volumes = [new() { Name = "a", Path = "/etc/logs", Secret = "a" }, new() { Name = "b", Path = "/etc/logs", Secret = "b" }] }));

    [Fact]
    public void An_invalid_cluster_domain_is_refused() =>
        MessageAssert.Verify("platform.clusterDomain: it's: ", Refusal(new() { ClusterDomain = "it's" }));

    [Theory]
    [InlineData("redis")]
    [InlineData("redis:latest")]
    [InlineData("registry:5000/redis")]
    public async Task An_unpinned_image_is_refused(string image) => Assert.Contains(
        "orders.Platform.Image",
        (await Assert.ThrowsAnyAsync<Exception>(() => Of("standalone", platform: new() { Image = image }))).Message);

    [Theory]
    [InlineData("maxmemory", true)]
    [InlineData("limit", false)]
    public async Task Maxmemory_is_applied_live_unless_it_depends_on_a_higher_limit(string setting, bool atOnce)
    {
        var settings = Monitored with
        {
            Memory = new() { Limit = MemorySize.Mebibytes(512), MaxMemory = setting == "limit" ? null : MemorySize.Mebibytes(200) },
        };
        var form = Manifests(await Of("standalone", settings), "ConfigMap").Single(m => (string?)m["metadata"]!["name"] == "orders-form");
        Assert.Equal(atOnce, ((string)form["data"]!["redis.conf"]!).Contains("maxmemory ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Names_and_labels_that_a_cluster_refuses_are_refused_with_their_paths()
    {
        var platform = new KubernetesPlatform
        {
            Namespace = "a.b",
            Alias = "1redis",
            Labels = Text.Add("not a key", "x").Add("stage", "not a value"),
            Storage = new() { Class = "premium.v2" },
        };
        var message = (await Assert.ThrowsAnyAsync<Exception>(() => Of("standalone", platform: platform))).Message;
        Assert.All(
            new[] { "Platform.Namespace: a.b", "Platform.Alias: 1redis", "Platform.Labels[\"not a key\"]", "Platform.Labels[\"stage\"]" },
            path => Assert.Contains(path, message, StringComparison.Ordinal));
        Assert.DoesNotContain("Platform.Storage.Class", message, StringComparison.Ordinal);
    }

    private static string Refusal(KubernetesPlatform platform) => Assert.Single(platform.Validate(new StandaloneTopology(), new())).Describe();
}
