using System.Collections.Immutable;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.Azure.AzureMocks;
using static RedisInfra.Components.Tests.Azure.AzureSamples;
using static RedisInfra.Components.Tests.Azure.ExistingServices;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>Edits for which the provider would replace a service or its database.</summary>
public sealed class ReplacementTests
{
    [Theory]
    [InlineData(true, "platform.location: northeurope")]
    [InlineData(false, "platform.location: northeurope")]
    [InlineData(true, "platform.name: renamed")]
    [InlineData(false, "platform.resourceGroup: elsewhere")]
    public async Task A_change_of_the_name_or_the_group_is_refused_while_the_previous_service_exists(bool managed, string change)
    {
        var (platform, settings) = managed ? ((AzurePlatform)Managed, Small) : (Cache, WithoutPersistence);
        var previous = await PreviousAsync(platform, settings);
        var next = change.Split(": ") switch
        {
            ["platform.location", var region] => platform with { Location = region, Protect = false },
            ["platform.name", var name] => platform with { Name = name },
            var group => platform with { ResourceGroup = group[1] },
        };
        void OnlyPrevious(AzureMocks mocks)
        {
            Add(mocks);
            mocks.ExistingName = previous.Nodes[0].Name;
        }

        MessageAssert.Contains(
            $"orders.{change}: ... {previous.Nodes[0].Name} ... westeurope ... [service-replacement]",
            await AzureDeployed.RefusalOf(Replicated, settings, next, OnlyPrevious, previous));
        Assert.Contains(
            "orders-service",
            (await AzureDeployed.Of(Replicated, settings, platform, prepare: OnlyPrevious, previous: previous)).Options.Names);
        Assert.Contains("orders-service", (await AzureDeployed.Of(Replicated, settings, next, previous: previous)).Options.Names);
    }

    [Fact]
    public async Task The_group_that_the_deployment_created_cannot_become_an_existing_one()
    {
        var platform = Managed with { Name = "orders", ResourceGroup = "orders-group" };
        Action<AzureMocks> WithGroup(params (string, object)[] tags) => mocks =>
        {
            Add(mocks);
            mocks.Existing["getResourceGroup"] = Map(("tags", Map(tags)));
        };

        MessageAssert.Contains(
            "orders.Platform.ResourceGroup: orders-group ... [service-replacement]",
            await AzureDeployed.RefusalOf(Replicated, Small, platform, WithGroup(("redisinfra-deployment", "orders"))));
        Assert.Contains("orders-service", (await AzureDeployed.Of(Replicated, Small, platform, prepare: WithGroup(("team", "shop")))).Options.Names);
    }

    [Fact]
    public async Task Another_order_of_the_modules_does_not_reach_the_provider()
    {
        var deployed = await AzureDeployed.Of(Replicated, Small, Managed with { Modules = [ManagedModule.RedisJson, ManagedModule.RedisBloom] }, prepare: mocks =>
        {
            Add(mocks);
            mocks.Existing["getDatabase"] = ManagedDatabase.Add(
                "modules",
                ImmutableArray.Create<object>(Map(("name", "RedisBloom")), Map(("name", "RedisJSON"))));
        });

        Assert.Equal(["modules"], deployed.Options["orders-database"].IgnoreChanges);
    }

    [Fact]
    public async Task Geo_members_may_list_linked_databases_but_cannot_link_a_new_one()
    {
        static ManagedRedisPlatform Group(params ImmutableArray<string> members) =>
            Managed with { Geo = new() { Group = "orders", Members = members } };
        static void Linked(AzureMocks mocks)
        {
            mocks.Existing["getRedisEnterprise"] = ManagedService.SetItem("sku", Map(("name", "Balanced_B3")));
            mocks.Existing["getDatabase"] = ManagedDatabase.Add("geoReplication", Map(
                ("groupNickname", "orders"),
                ("linkedDatabases", ImmutableArray.Create<object>(Map(("id", ManagedDatabase["id"])), Map(("id", OtherDatabase.ToLowerInvariant()))))));
        }

        var third = OtherDatabase.Replace("orders-dr", "orders-us", StringComparison.Ordinal);
        MessageAssert.Contains(
            $"orders.Platform.Geo.Members: {third}: ... [service-replacement]",
            await AzureDeployed.RefusalOf(Replicated, WithoutPersistence, Group(OtherDatabase, third), Linked));
        foreach (var platform in new[] { Group(OtherDatabase), Group() })
        {
            var deployed = await AzureDeployed.Of(Replicated, WithoutPersistence, platform, prepare: Linked);
            Assert.Contains("geoReplication.linkedDatabases", deployed.Options["orders-database"].IgnoreChanges);
        }
    }

    [Fact]
    public async Task A_geo_member_keeps_its_eviction_policy()
    {
        var member = Managed with { Geo = new() { Group = "orders" } };
        static RedisSettings With(EvictionPolicy policy) => WithoutPersistence with { Memory = Small.Memory with { Policy = policy } };
        static void Linked(AzureMocks mocks)
        {
            mocks.Existing["getRedisEnterprise"] = ManagedService.SetItem("sku", Map(("name", "Balanced_B3")));
            mocks.Existing["getDatabase"] = ManagedDatabase.Add("evictionPolicy", "AllKeysLRU").Add("geoReplication", Map(("groupNickname", "orders")));
        }

        await AzureDeployed.Of(Replicated, With(EvictionPolicy.AllKeysLru), member, prepare: Linked);
        var refusal = await AzureDeployed.RefusalOf(Replicated, With(EvictionPolicy.NoEviction), member, Linked);

        MessageAssert.Contains("orders.Settings.Memory.Policy: noeviction ... AllKeysLRU", refusal);
    }

    [Theory]
    [InlineData("getRedisEnterprise", "resourceState", "CreateFailed")]
    [InlineData("getDatabase", "resourceState", "CreateFailed")]
    [InlineData("getRedis", "provisioningState", "Failed")]
    public async Task A_change_after_a_failed_create_is_refused_with_the_commands_that_recover(string function, string property, string state)
    {
        var platform = function == "getRedis" ? Cache : (AzurePlatform)(Managed with { Sku = "Balanced_B5" });

        var refusal = await AzureDeployed.RefusalOf(Replicated, WithoutPersistence, platform with { Name = "orders", Location = "northeurope" }, mocks =>
        {
            Add(mocks);
            mocks.Existing[function] = mocks.Existing[function].SetItem(property, state);
        });

        MessageAssert.Contains($"orders.Platform: {state}: ... az resource delete --ids '{Id}' ... pulumi refresh ... [create-failed]", refusal);
        Assert.DoesNotContain("(M13)", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_error_for_a_failed_service_update_does_not_advise_deleting_the_service()
    {
        var error = await Assert.ThrowsAsync<Pulumi.RunException>(() => AzureDeployed.Of(Replicated, Small, Managed, prepare: mocks =>
        {
            Add(mocks);
            mocks.Existing["getRedisEnterprise"] = ManagedService.SetItem("provisioningState", "Failed").SetItem("resourceState", "UpdateFailed");
        }));

        MessageAssert.Contains("orders.Platform: UpdateFailed: ... (M18)", error.Message);
        Assert.DoesNotContain("delete", error.Message, StringComparison.Ordinal);
    }

    // The mocks' resource ids have no group, so this puts in an id as Azure writes it.
    private static async Task<RunningDeployment> PreviousAsync(AzurePlatform platform, RedisSettings settings)
    {
        var running = await Deployed.Value((await AzureDeployed.Of(Replicated, settings, platform)).Redis.Running);
        var show = running.Service!.Show!.Replace(
            "/0000/",
            $"/0000/resourceGroups/{running.Nodes[0].Name}-group/providers/Microsoft.Cache/",
            StringComparison.Ordinal);
        return RunningDeployment.FromJson((running with { Service = running.Service with { Show = show } }).ToJson());
    }
}
