using RedisInfra.PulumiBridge.Providers.Azure;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Geo-replication of both services under the real engine, on a double of Azure that has its rules and its delays.</summary>
[Runs(Needs.Isolation)]
public sealed class GeoReplicationTests
{
    private const string FirstDatabase = $"{AzureSubscription.Groups}/first-group/providers/{ArmTypeNames.ManagedRedis}/first/databases/default";

    private const string Common = $$"""
        config:
          redisinfra:defaults:
            persistence: { mode: none }
            platform:
              location: swedencentral
              network: { subnet: {{AzureDouble.Hub}}/subnets/redis }
              access:
                entra:
                  - { name: reader, objectId: 6f9619ff-8b86-d011-b42d-00c04fc964ff }
                  - { name: writer, objectId: 7f9619ff-8b86-d011-b42d-00c04fc964ff }
          redisinfra:deployments:

        """;

    private const string First = """
            first:
              topology: { kind: replication, replicas: 1 }
              platform: { kind: azure-managed-redis, name: first, geo: { group: world } }

        """;

    private const string Second = $$"""
            second:
              topology: { kind: replication, replicas: 1 }
              platform:
                kind: azure-managed-redis
                name: second
                location: northeurope
                network: { dnsZone: {{AzureSubscription.Groups}}/first-group/providers/{{ArmTypeNames.Zone}}/privatelink.redis.azure.net }
                geo: { group: world, members: [{{FirstDatabase}}] }
        """;

    private const string Cache = $$"""
            cache:
              topology: { kind: replication, replicas: 1 }
              platform:
                kind: azure-cache
                acknowledgeRetirement: true
                protect: false
                geo: { secondary: {{AzureSubscription.Groups}}/dr/providers/{{ArmTypeNames.Cache}}/dr, location: northeurope, sku: Premium_P1 }
        """;

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task The_first_member_is_changed_after_a_second_has_joined_from_another_region()
    {
        await using var stack = await InitAsync(Common + First);
        await stack.Up("--skip-preview");
        stack.WriteStack(Common + First + Second);
        await stack.Up("--skip-preview");
        Assert.All(stack.Azure().OfType(ArmTypeNames.Endpoint), endpoint => Assert.Equal("swedencentral", endpoint.Text("location")));

        // A change of the service leaves the database alone.
        var tagged = First.Replace("name: first,", "name: first, tags: { team: shop },", StringComparison.Ordinal);
        stack.WriteStack(Common + tagged + Second);
        await stack.Up("--skip-preview");

        // A change of the database must list the second member, which Pulumi's state does not know yet.
        var withoutKeys = tagged.Replace("name: first,", "name: first, access: { keys: false },", StringComparison.Ordinal);
        stack.WriteStack(Common + withoutKeys + Second);
        MessageAssert.Contains("first.platform.access.keys ... `pulumi up --refresh` ... [geo-needs-refresh]", (await stack.Succeeds("preview")).Output);
        await stack.WithPulumiOnPath().Succeeds("up", "--yes");

        var database = stack.Azure().Find(FirstDatabase)!;
        Assert.Equal("Disabled", database.Text("accessKeysAuthentication"));
        Assert.Equal(2, AzureResponses.MembersOf(database).Count());
        Assert.Empty(await stack.PreviewAzureAsync());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task A_cache_gets_its_identities_its_endpoint_and_its_link_in_one_update_and_is_destroyed_in_one()
    {
        await using var stack = await InitAsync(Common + Cache);
        stack.WriteStack(Common + Cache + (await stack.UpFails()).ConfirmationLines());

        await stack.Up("--skip-preview");
        Assert.True(stack.AzureHas(ArmTypeNames.CacheLink));

        await stack.Destroy();
        Assert.False(stack.AzureHas(ArmTypeNames.ResourceGroup));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task A_network_in_another_subscription_is_refused_before_the_service_exists()
    {
        var elsewhere = Common.Replace(AzureSubscription.Id, "44444444-4444-4444-4444-444444444444", StringComparison.Ordinal);
        await using var stack = await InitAsync(elsewhere + First);

        MessageAssert.Contains("first.platform.network.subnet ... [endpoint-subscription]", (await stack.UpFails()).Output);

        Assert.False(stack.AzureHas(ArmTypeNames.ResourceGroup));
    }

    private static async Task<PulumiStack> InitAsync(string file)
    {
        var stack = await PulumiStack.Init(file);
        stack.UseAzure();
        stack.Environment["REDISINFRA_ENDPOINT_SECONDS"] = "0";
        await stack.AddNetworkAsync("swedencentral");
        return stack;
    }
}
