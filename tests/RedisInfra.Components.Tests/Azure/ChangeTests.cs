using RedisInfra.Components.Azure;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.Azure.AzureSamples;
using CachePair = RedisInfra.Components.Tests.Azure.RulePair<RedisInfra.Components.Azure.CacheChange>;
using Pair = RedisInfra.Components.Tests.Azure.RulePair<RedisInfra.Components.Azure.ManagedRedisChange>;
using State = RedisInfra.Components.Tests.Azure.RulePair<RedisInfra.Components.Azure.ManagedRedisState>;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>The rules for changing an Azure service that already exists.</summary>
public sealed class ChangeTests
{
    private static readonly ManagedRedisState s_existing = new()
    {
        Sku = "Balanced_B1",
        Location = "West Europe",
        HighAvailability = "Enabled",
        ProvisioningState = "Succeeded",
        ResourceState = "Running",
        DatabaseState = "Running",
        ClusteringPolicy = "NoCluster",
        ScaleTargets = ["Balanced_B3", "FlashOptimized_A250"],
    };

    private static readonly ManagedRedisState s_sharded = s_existing with { ClusteringPolicy = "OSSCluster", Sku = "Balanced_B20" };

    private static readonly ManagedRedisState s_linked = s_existing with
    {
        Sku = "Balanced_B5",
        GeoGroup = "orders",
        ScaleTargets = ["Balanced_B3", "Balanced_B10"],
    };

    private static readonly CacheState s_cache = new()
    {
        Tier = "Standard",
        Capacity = 1,
        Location = "westeurope",
        ProvisioningState = "Succeeded",
    };

    private static readonly Pair[] s_pairs =
    [
        new("M6", "platform.clusteringPolicy", new(s_sharded, ManagedPlan()), new(s_sharded, ManagedPlan(Clustered))),
        new(
            "M6",
            "platform.sku",
            new(s_existing, ManagedPlan(Clustered)),
            new(s_existing, ManagedPlan(platform: Managed with { Sku = "Balanced_B3" }))),
        new(
            "M8",
            "platform.modules",
            new(s_existing, ManagedPlan(platform: Managed with { Modules = [ManagedModule.RedisJson] })),
            new(s_existing with { Modules = ["RedisJSON"] }, ManagedPlan(platform: Managed with { Modules = [ManagedModule.RedisJson] }))),
        new(
            "M9",
            "topology",
            new(s_existing, ManagedPlan(new StandaloneTopology())),
            new(s_existing with { HighAvailability = "Disabled" }, ManagedPlan(new StandaloneTopology()))),
        new(
            "M9",
            "platform.sku",
            new(s_existing with { HighAvailability = "Disabled" }, ManagedPlan(new StandaloneTopology(), platform: Managed with { Sku = "Balanced_B10" })),
            new(s_existing, ManagedPlan(platform: Managed with { Sku = "Balanced_B10" }))),
        new("M10", "platform.geo", new(s_existing with { GeoGroup = "orders" }, ManagedPlan()), new(s_existing, ManagedPlan())),
        new(
            "M10",
            "platform.geo.members",
            new(s_linked, Linked("Balanced_B5")),
            new(s_linked with { GeoMembers = [OtherDatabase] }, Linked("Balanced_B5"))),
        new(
            "M10",
            "platform.geo.members",
            new(s_linked with { GeoMembers = [OtherDatabase, "third"] }, Linked("Balanced_B5")),
            new(s_linked with { GeoMembers = [OtherDatabase] }, Linked("Balanced_B5"))),
        new(
            "M10",
            "memory.policy",
            new(s_linked with { EvictionPolicy = "AllKeysRandom" }, Linked("Balanced_B5")),
            new(s_existing with { EvictionPolicy = "AllKeysRandom" }, ManagedPlan())),
        new(
            "M10",
            "platform.access.keys",
            new(s_linked with { AccessKeys = false }, Linked("Balanced_B5")),
            new(s_linked with { AccessKeys = true }, Linked("Balanced_B5"))),
        new("M10", "platform.sku", new(s_linked, Linked("Balanced_B3")), new(s_linked, Linked("Balanced_B10"))),
        new(
            "M13",
            "platform.sku",
            new(s_existing, ManagedPlan(platform: Managed with { Sku = "FlashOptimized_A250" })),
            new(s_existing, ManagedPlan(platform: Managed with { Sku = "Balanced_B3" }))),
        new(
            "M13",
            "platform.sku",
            new(s_existing, ManagedPlan(platform: Managed with { Sku = "Balanced_B0" })),
            new(s_existing, ManagedPlan(platform: Managed with { Sku = "Balanced_B3" }))),
        new("M13", "platform.location", new(s_existing with { Location = "North Europe" }, ManagedPlan()), new(s_existing, ManagedPlan())),
    ];

    private static readonly State[] s_states =
    [
        new("M14", "platform", s_existing with { DatabaseState = "Creating" }, s_existing),
        new("M18", "platform", s_existing with { ProvisioningState = "Failed" }, s_existing),
        new("M18", "platform", s_existing with { ResourceState = "CreateFailed" }, s_existing),
        new("M18", "platform", s_existing with { DatabaseState = "CreateFailed" }, s_existing),
    ];

    private static readonly CachePair[] s_caches =
    [
        new("R3", "platform.sku", new(s_cache, CachePlan(new StandaloneTopology())), new(s_cache, CachePlan())),
        new("R8", "platform.injection", new(s_cache with { Subnet = Subnet }, CachePlan()), new(s_cache, CachePlan())),
        new(
            "R8",
            "platform.location",
            new(s_cache with { Location = "East US" }, CachePlan()),
            new(s_cache with { Location = "West Europe" }, CachePlan())),
        new(
            "R12",
            "platform.sku",
            new(s_cache with { Linked = true }, CachePlan(platform: Cache with { Sku = "Standard_C2" })),
            new(s_cache, CachePlan(platform: Cache with { Sku = "Standard_C2" }))),
        new(
            "R15",
            "platform.zones",
            new(s_cache, CachePlan(platform: Cache with { Zones = [1, 2] })),
            new(s_cache with { Zones = ["2", "1"] }, CachePlan(platform: Cache with { Zones = [1, 2] }))),
        new("R18", "platform.sku", new(s_cache with { Tier = "Basic" }, Sized("Premium_P1")), new(s_cache, Sized("Premium_P1"))),
        new(
            "R18",
            "platform.sku",
            new(s_cache with { Tier = "Basic" }, Sized("Standard_C2")),
            new(s_cache with { Tier = "Basic" }, Sized("Standard_C1"))),
        new("R18", "platform.sku", new(s_cache, Sized("Standard_C0")), new(s_cache with { Capacity = 2 }, Sized("Standard_C1"))),
        new(
            "R18",
            "platform",
            new(s_cache with { RedisVersion = "4" }, Sized("Standard_C2")),
            new(s_cache with { RedisVersion = "4" }, Sized("Standard_C1"))),
    ];

    private static CachePlan Sized(string sku) => CachePlan(platform: Cache with { Sku = sku });

    private static ManagedRedisPlan Linked(string sku) =>
        ManagedPlan(settings: WithoutPersistence, platform: Managed with { Sku = sku, Geo = new() { Group = "orders", Members = [OtherDatabase] } });

    public static TheoryData<int> ManagedChanges => [.. Enumerable.Range(0, s_pairs.Length)];

    public static TheoryData<int> States => [.. Enumerable.Range(0, s_states.Length)];

    public static TheoryData<int> Caches => [.. Enumerable.Range(0, s_caches.Length)];

    [Theory]
    [MemberData(nameof(ManagedChanges))]
    public void A_change_of_Managed_Redis_that_would_drop_data_is_refused(int pair) => RuleTable.AssertPair(ManagedRedisChanges.All, s_pairs[pair]);

    [Theory]
    [MemberData(nameof(States))]
    public void A_service_that_doesnt_run_hands_out_no_keys(int pair) => RuleTable.AssertPair(ManagedRedisChanges.Readiness, s_states[pair]);

    [Theory]
    [MemberData(nameof(Caches))]
    public void A_change_of_a_cache_that_would_drop_data_is_refused(int pair) => RuleTable.AssertPair(CacheChanges.All, s_caches[pair]);

    [Fact]
    public void Every_rule_has_a_test_pair()
    {
        RuleTable.AssertEveryRuleIsTested(ManagedRedisChanges.All, s_pairs);
        RuleTable.AssertEveryRuleIsTested(ManagedRedisChanges.Readiness, s_states);
        RuleTable.AssertEveryRuleIsTested(CacheChanges.All, s_caches);
    }

    [Fact]
    public void An_unchanged_service_breaks_no_change_rule() => Assert.Empty(
        AzureRules.Errors(ManagedRedisChanges.All, new ManagedRedisChange(s_existing, ManagedPlan()))
            .Concat(AzureRules.Errors(CacheChanges.All, new CacheChange(s_cache, CachePlan()))));

    [Fact]
    public void An_unsharded_service_can_become_sharded() => Assert.Empty(AzureRules.Errors(
        ManagedRedisChanges.All,
        new ManagedRedisChange(s_existing with { Sku = "Balanced_B20" }, ManagedPlan(Clustered))));

    [Theory]
    [InlineData("Running", false)]
    [InlineData("Creating", true)]
    [InlineData("Scaling", true)]
    [InlineData("CreateFailed", false)]
    [InlineData("Disabled", false)]
    public void Only_transitional_states_are_waited_for(string state, bool waits) =>
        Assert.Equal(waits, ManagedRedisChanges.IsSettling(s_existing with { ResourceState = state }));
}
