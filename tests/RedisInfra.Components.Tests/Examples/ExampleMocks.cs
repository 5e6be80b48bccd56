using System.Collections.Immutable;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Azure;
using static RedisInfra.Components.Tests.Azure.AzureMocks;

namespace RedisInfra.Components.Tests;

/// <summary>Mocks Azure and Kubernetes together, and generates the names and ids that the examples leave to the providers.</summary>
internal sealed class ExampleMocks : IMocks
{
    public const string Subnet = "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/shop/providers/Microsoft.Network/virtualNetworks/shop/subnets/redis";
    public const string Principal = "11111111-1111-1111-1111-111111111111";

    public ExampleMocks()
    {
        Azure.Existing["getClientConfig"] = Map(("objectId", Principal), ("subscriptionId", Guid.Empty.ToString()));
        Azure.Existing["listManagedClusterUserCredentials"] = Map(("kubeconfigs", ImmutableArray.Create<object>(Map(("value", Convert.ToBase64String("kind: Config"u8))))));
    }

    public AzureMocks Azure { get; } = new(preview: false);

    public RecordingMocks Others { get; } = new();

    public async Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
    {
        var (id, result) = await (args.Type!.StartsWith("azure-native:", StringComparison.Ordinal) ? Azure.NewResourceAsync(args) : Others.NewResourceAsync(args));
        var state = (ImmutableDictionary<string, object>)result;
        var metadata = state.GetValueOrDefault("metadata") as ImmutableDictionary<string, object> ?? Map();
        return args.Type.Split(':')[^1] switch
        {
            "ResourceGroup" => (id, state.SetItem("location", "westeurope")),
            "Subnet" => (Subnet, state),
            "UserAssignedIdentity" => (id, state.SetItem("principalId", Principal)),
            "ManagedCluster" => (id, state.SetItem("oidcIssuerProfile", Map(("issuerURL", "https://issuer.example/")))),
            "Namespace" or "Secret" when !metadata.ContainsKey("name") => (id, state.SetItem("metadata", metadata.Add("name", $"{args.Name}-0123abcd"))),
            _ => (id, state),
        };
    }

    public Task<object> CallAsync(MockCallArgs args) => Azure.CallAsync(args);
}
