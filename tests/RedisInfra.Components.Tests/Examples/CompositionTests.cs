using System.Text.Json;
using System.Text.Json.Nodes;
using Composition;
using Pulumi;
using Pulumi.Testing;

namespace RedisInfra.Components.Tests;

/// <summary>The programs in examples/composition pass outputs into the component and out of it.</summary>
public sealed class CompositionTests
{
    [Fact]
    public async Task Managed_Redis_joins_the_programs_network_and_its_id_reaches_the_role_assignment()
    {
        var azure = (await RunAsync(PrivateManagedRedis.Define)).Azure;
        JsonNode Inputs(string type) => Json(Assert.Single(azure.OfType(type)));

        var service = Inputs("redisenterprise:RedisEnterprise");
        Assert.Equal(("shop", "westeurope"), ((string?)service["resourceGroupName"], (string?)service["location"]));
        Assert.Equal(ExampleMocks.Subnet, (string?)Inputs("network:PrivateEndpoint")["subnet"]!["id"]);
        Assert.Equal(ExampleMocks.Principal, (string?)Inputs("redisenterprise:AccessPolicyAssignment")["user"]!["objectId"]);
        Assert.Equal($"/subscriptions/0000/RedisEnterprise/{service["clusterName"]}", (string?)Inputs("authorization:RoleAssignment")["scope"]);
    }

    [Fact]
    public async Task The_application_on_AKS_reads_the_Secret_in_the_generated_namespace()
    {
        var objects = ObjectsOf(await RunAsync(ApplicationOnAks.Define));

        Assert.All(objects, resource => Assert.Contains("::aks-provider::", resource.Provider, StringComparison.Ordinal));
        Assert.All(objects.Where(resource => resource.Name != "shop"), resource => Assert.Equal("shop-0123abcd", (string?)Json(resource)["metadata"]!["namespace"]));
        var pod = Json(objects.Single(resource => resource.Name == "web"))["spec"]!["template"]!;
        Assert.Equal("web-redis", (string?)pod["spec"]!["volumes"]![0]!["secret"]!["secretName"]);
        var container = pod["spec"]!["containers"]![0]!;
        Assert.Equal((string?)container["volumeMounts"]![0]!["mountPath"], (string?)container["env"]![0]!["value"]);
        Assert.Equal("sessions", (string?)pod["metadata"]!["labels"]!["redisinfra.io/client"]);
        var variables = Json(objects.Single(resource => resource.Name == "sessions-connection-web"))["stringData"]!;
        Assert.Equal("true", (string?)variables["REDIS_TLS"]);
        Assert.Contains(".shop-0123abcd.svc.", (string?)variables["SENTINEL_ADDRS"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_teams_component_can_be_used_twice()
    {
        var objects = ObjectsOf(await RunAsync(TeamCache.Define));

        Assert.All(objects, resource => Assert.Contains("::cluster::", resource.Provider, StringComparison.Ordinal));
        var owners = from resource in objects
                     where resource.Type == "kubernetes:apps/v1:StatefulSet"
                     let metadata = Json(resource)["metadata"]!
                     select $"{metadata["namespace"]} {metadata["labels"]!["team"]}";
        Assert.Equal(["carts-0123abcd checkout", "search-0123abcd catalog"], owners.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    private static JsonNode Json(MockResourceArgs resource) => JsonSerializer.SerializeToNode(resource.Inputs)!;

    private static List<MockResourceArgs> ObjectsOf(ExampleMocks mocks) =>
        [.. mocks.Others.Resources.Where(resource => resource.Type!.StartsWith("kubernetes:", StringComparison.Ordinal))];

    private static async Task<ExampleMocks> RunAsync(Func<IDictionary<string, object?>> define)
    {
        var mocks = new ExampleMocks();
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () => { _ = define(); });
        return mocks;
    }
}
