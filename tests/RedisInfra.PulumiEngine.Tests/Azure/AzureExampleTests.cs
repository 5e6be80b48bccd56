using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The Azure example under the real engine. The provider is a double, whose preview knows none of the values that the example passes to Redis.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class AzureExampleTests
{
    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    public async Task The_first_preview_lists_every_resource_and_one_update_creates_them()
    {
        await using var stack = await PulumiStack.Init("config:\n  redisinfra:example: azure", program: Repository.BuildOf("examples/composition"));
        stack.UseAzure();
        stack.Environment["REDISINFRA_ENDPOINT_SECONDS"] = "0";

        var steps = JsonNode.Parse((await stack.Succeeds("preview", "--json")).Output)!["steps"]!.AsArray();
        await stack.Up();

        var resources = await stack.Resources();
        JsonNode Named(string name) => resources.Single(resource => ((string)resource["urn"]!).EndsWith($"::{name}", StringComparison.Ordinal));
        Assert.Equal(AzureUrns(resources), AzureUrns(steps!));
        var (service, endpoint) = (Named("cache-service"), Named("cache-endpoint"));
        Assert.Equal(("shop0123abcd", "westeurope"), ((string?)service["inputs"]!["resourceGroupName"], (string?)service["inputs"]!["location"]));
        Assert.Equal((string?)Named("redis")["id"], (string?)endpoint["inputs"]!["subnet"]!["id"]);
        Assert.Contains((string?)Named("redis")["urn"], endpoint["dependencies"]!.AsArray().Select(urn => (string?)urn), StringComparer.Ordinal);
        Assert.Equal((string?)service["id"], (string?)Named("shop-reads-cache")["inputs"]!["scope"]);

        await stack.Succeeds("preview", "--expect-no-changes");
    }

    private static IEnumerable<string> AzureUrns(IEnumerable<JsonNode> resources) => resources
        .Select(resource => (string)resource["urn"]!)
        .Where(urn => urn.Contains("azure-native:", StringComparison.Ordinal) && !urn.Contains("pulumi:providers:", StringComparison.Ordinal))
        .Order(StringComparer.Ordinal);
}
