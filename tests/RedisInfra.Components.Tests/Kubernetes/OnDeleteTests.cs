using System.Text.Json;
using k8s.Models;
using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>What an update leaves for a later restart with <c>updateStrategy: onDelete</c>.</summary>
public sealed class OnDeleteTests
{
    private static readonly KubernetesPlatform s_onDelete = new() { UpdateStrategy = UpdateStrategy.OnDelete };

    [Theory]
    [InlineData("sentinel 2 3")]
    [InlineData("cluster 3 1")]
    public async Task Exactly_the_directives_that_the_form_Job_leaves_out_are_deferred(string size)
    {
        var none = Monitored.Directives;
        var settings = Monitored with { Directives = none.Entries.Add("io-threads", 2), ExtraDirectives = none.Entries.Add("newer", "1mb") };
        var deployed = await Of(size, settings, s_onDelete);
        Dictionary<string, string> ConfigMap(string name) => Manifests(deployed, "ConfigMap")
            .Single(map => (string?)map["metadata"]!["name"] == name)["data"].Deserialize<Dictionary<string, string>>()!;

        var deferred = (await Deployed.Value(deployed.Redis.Running)).DeferredDirectives!.Value.ToList();

        Assert.Empty(new[] { "maxmemory", "repl-backlog-size", "io-threads" }.Except(deferred, StringComparer.Ordinal));
        Assert.DoesNotContain("maxmemory-policy", deferred, StringComparer.Ordinal);
        var inCluster = new DeployedConfiguration(ConfigMap("orders-form"), ConfigMap("orders-data"));
        Assert.Equal(deferred, inCluster.StartDirectives, StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_rolling_update_defers_nothing_and_has_the_same_pods()
    {
        static IEnumerable<string> Templates(Deployed deployed) =>
            Manifests(deployed, "StatefulSet").Select(set => set["spec"]!["template"]!.ToJsonString());

        var rolling = await Of("sentinel 2 3");

        Assert.Null((await Deployed.Value(rolling.Redis.Running)).DeferredDirectives);
        Assert.Equal(Templates(rolling), Templates(await Of("sentinel 2 3", platform: s_onDelete)), StringComparer.Ordinal);
    }

    [Fact]
    public void A_pod_is_compared_with_the_latest_revision_of_its_own_StatefulSet()
    {
        static V1StatefulSet Set(string name, string revision) =>
            new() { Metadata = new() { Name = name }, Status = new() { UpdateRevision = revision } };
        static V1Pod Pod(string name, string revision) => new()
        {
            Metadata = new() { Name = name, Labels = new Dictionary<string, string>(StringComparer.Ordinal) { ["controller-revision-hash"] = revision } },
        };

        var outdated = OutdatedPods.Among(
            [Pod("shard-1-0", "old"), Pod("shard-1-1", "a"), Pod("shard-10-0", "b")], [Set("shard-1", "a"), Set("shard-10", "b")]);

        Assert.Equal("shard-1-0", Assert.Single(outdated));
    }

    [Fact]
    public void A_new_port_is_announced_as_unable_to_wait()
    {
        static PlannedDeployment Planned(int port)
        {
            var settings = new RedisSettings { Networking = new() { Port = port } };
            var args = new RedisArgs { Topology = new SentinelTopology(), Platform = s_onDelete, Settings = settings };
            return Tests.Planned.Of("orders", args.Topology, s_onDelete, settings).Describe();
        }

        Assert.Empty(ChangeAdvice.Of(Planned(6379).ToSpec(), Planned(6379)));
        MessageAssert.Contains("[restart-cannot-wait]", Assert.Single(ChangeAdvice.Of(Planned(6379).ToSpec(), Planned(6380))).Message);
    }
}
