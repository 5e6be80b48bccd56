using System.Collections.Immutable;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.Azure.AzureMocks;
using static RedisInfra.Components.Tests.Azure.AzureSamples;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>Changes that Azure Cache for Redis does not take in one request.</summary>
public sealed class CacheUpdateTests
{
    private static readonly ImmutableDictionary<string, object> s_premium = ExistingServices.StandardCache
        .SetItem("sku", Map(("name", "Premium"), ("family", "P"), ("capacity", 1))).Add("shardCount", 3).Add("replicasPerMaster", 1)
        .Add("identity", Map(("userAssignedIdentities", Map((Identity.ToLowerInvariant(), Map())))))
        .Add("redisConfiguration", Map(("maxmemoryPolicy", WireName.Of(Small.Memory.Policy)), ("aofBackupEnabled", "true")));

    private static readonly CachePlatform s_same = Cache with { Identities = [Identity] };

    [Fact]
    public async Task A_new_size_and_new_shards_are_refused_together_and_accepted_one_at_a_time()
    {
        var (larger, wider) = (s_same with { Sku = "Premium_P2" }, new ClusterTopology { Shards = 4 });

        MessageAssert.Contains(
            "orders.Platform: ... Premium_P1 ... shards (now 3) ... [separate-updates]",
            await AzureDeployed.RefusalOf(wider, Small, larger, Premium));
        Assert.Single((await AzureDeployed.Of(Clustered, Small, larger, prepare: Premium)).Mocks.OfType("redis:Redis"));
        Assert.Single((await AzureDeployed.Of(wider, Small, s_same, prepare: Premium)).Mocks.OfType("redis:Redis"));
    }

    [Fact]
    public async Task Public_access_and_identities_are_refused_together()
    {
        var platform = s_same with { Network = new() { PublicAccess = true }, Identities = [Identity, $"{Identity}2"] };

        MessageAssert.Contains(
            "Platform.Network.PublicAccess ... Platform.Identities ... [separate-updates]",
            await AzureDeployed.RefusalOf(Clustered, Small, platform, Premium));
    }

    [Fact]
    public async Task Changes_of_the_configuration_share_an_update_but_not_with_scaling()
    {
        var platform = s_same with
        {
            Access = new() { Keys = false, Entra = [new() { Name = "app", ObjectId = "6f9619ff-8b86-d011-b42d-00c04fc964ff" }] },
        };

        Assert.Single((await AzureDeployed.Of(Clustered, Small, platform, prepare: Premium)).Mocks.OfType("redis:Redis"));
        MessageAssert.Contains(
            "Platform.Sku ... Platform.Access.Keys ... Platform.Access.Entra ... [separate-updates]",
            await AzureDeployed.RefusalOf(Clustered, Small, platform with { Sku = "Premium_P2" }, Premium));
    }

    private static void Premium(AzureMocks mocks) => mocks.Existing["getRedis"] = s_premium;
}
