using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>What the cluster says about a deployment's proxies.</summary>
public sealed class ProxyDefaultsTests
{
    [Theory]
    [InlineData("AUTH='yes'", false, false, false)]
    [InlineData("PRIMARY_SERVICE='cache-primary:6379'", false, true, false)]
    [InlineData("PRIMARY_SERVICE='cache-primary:6379'", true, true, true)]
    public async Task A_running_deployment_keeps_what_it_has(string facts, bool isAnnotated, bool hasService, bool onEveryNode)
    {
        var map = new JsonObject
        {
            ["metadata"] = new JsonObject { ["annotations"] = isAnnotated ? new JsonObject { [ProxyDefaults.EveryNodeAnnotation] = "true" } : null },
            ["data"] = new JsonObject { ["deployment.env"] = $"{facts}\n" },
        };
        using var server = new StubApiServer(200, map.ToJsonString());

        Assert.Equal(new(hasService, onEveryNode), await ReadAsync(server));
    }

    [Theory]
    [InlineData("v1.34.2", 20, true, true)]
    [InlineData("v1.36.0-gke.1", 3, true, true)]
    [InlineData("v1.34.2", 21, true, false)]
    [InlineData("v1.33.9", 3, true, false)]
    [InlineData("v1.34.2", 3, false, false)]
    public async Task A_new_deployment_takes_every_node_only_in_a_small_and_recent_cluster(string version, int nodes, bool mayCreate, bool onEveryNode)
    {
        var answers = new JsonObject
        {
            ["gitVersion"] = version,
            ["items"] = new JsonArray([.. Enumerable.Range(0, nodes).Select(_ => new JsonObject())]),
            ["status"] = new JsonObject { ["allowed"] = mayCreate },
        };
        using var server = new StubApiServer(200, answers.ToJsonString()) { StatusByPath = { ["/configmaps/"] = 404 } };

        Assert.Equal(new(HasService: null, onEveryNode), await ReadAsync(server));
        server.StatusByPath["/nodes"] = 403;
        Assert.Equal(ProxyDefaults.Unknown, await ReadAsync(server));
    }

    [Fact]
    public async Task An_unreadable_deployment_without_the_Service_is_not_taken_for_a_new_one()
    {
        using var server = new StubApiServer(403);
        var without = new ExpectedShape { Failover = FailoverMode.Sentinel, Primaries = 1, ReplicasPerPrimary = 2 };
        var with = without with { HasPrimaryService = true };
        var unknown = await ReadAsync(server);

        MessageAssert.Contains("platform.primaryService.enabled ... [missing]", Assert.Single(unknown.Validate(without, with)).Describe());
        Assert.Empty(unknown.Validate(with, with));
        Assert.Empty(unknown.Validate(previous: null, with));
        Assert.Empty(new ProxyDefaults(HasService: true, OnEveryNode: false).Validate(without, with));
    }

    private static Task<ProxyDefaults> ReadAsync(StubApiServer server) =>
        ProxyDefaults.ReadAsync(new(KubernetesCluster.FromText(server.Kubeconfig(), context: null), "redis", "cache"));
}
