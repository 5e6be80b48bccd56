using System.Text.Json.Nodes;

namespace RedisInfra.Operations.Tests;

/// <summary>Which connection Secrets a deployment may write, against a stub API server.</summary>
[Runs(Needs.Linux)]
public sealed class ConnectionSecretGuardTests
{
    [Theory]
    [InlineData("redis/cache", null)]
    [InlineData("before/cache", null)]
    [InlineData("other/cache", "object-exists")]
    [InlineData(null, "object-exists")]
    public async Task Only_the_deployments_own_Secret_is_written(string? mark, string? code)
    {
        using var server = new StubApiServer(200, SecretIn("shop", mark).ToJsonString());

        var result = await CheckAsync(server, "shop");

        Assert.Equal(code, result.Errors.SingleOrDefault()?.Code);
        Assert.Equal(code is null, server.Received.Any(line => line.StartsWith("PATCH ", StringComparison.Ordinal)));
        Assert.All(server.Received.Where(line => line.StartsWith("PATCH ", StringComparison.Ordinal)), line => Assert.Contains("dryRun=All", line));
    }

    [Theory]
    [InlineData("shop", "namespace-missing")]
    [InlineData("redis", null)]
    public async Task Only_the_deployments_own_namespace_may_be_missing(string ns, string? code)
    {
        using var server = new StubApiServer(404);

        Assert.Equal(code, (await CheckAsync(server, ns)).Errors.SingleOrDefault()?.Code);
    }

    [Fact]
    public async Task A_missing_right_stops_an_update_and_only_warns_a_preview()
    {
        using var server = new StubApiServer(403);

        var error = Assert.Single((await CheckAsync(server, "shop")).Errors);
        var preview = await CheckAsync(server, "shop", needsRights: false);

        Assert.Equal(("auth.users.shop.namespaces[0]", "shop", "cluster-forbidden"), (error.Path, error.Found, error.Code));
        Assert.Empty(preview.Errors);
        Assert.True(Assert.Single(preview.Advice).IsWarning);
    }

    private static Task<PreflightResult> CheckAsync(StubApiServer server, string ns, bool needsRights = true)
    {
        var access = new KubernetesAccess(KubernetesCluster.FromText(server.Kubeconfig(), context: null), "redis", "cache");
        var guard = new ConnectionSecretGuard(access, previousNamespace: "before") { TriesWrites = true, NeedsRights = needsRights };
        return guard.CheckAsync("auth.users.shop.namespaces[0]", SecretIn(ns, "redis/cache"));
    }

    private static JsonObject SecretIn(string ns, string? mark) => new()
    {
        ["apiVersion"] = "v1",
        ["kind"] = "Secret",
        ["metadata"] = new JsonObject
        {
            ["name"] = "cache-redis-shop",
            ["namespace"] = ns,
            ["labels"] = new JsonObject { [KubernetesLabels.Component] = ConnectionSecretLayout.Component },
            ["annotations"] = new JsonObject { [ConnectionSecretLayout.Annotation] = mark },
        },
    };
}
