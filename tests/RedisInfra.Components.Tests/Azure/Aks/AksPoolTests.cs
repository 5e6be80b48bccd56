using System.Collections.Immutable;
using static RedisInfra.Components.Tests.Azure.AzureMocks;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>How the node pools of an AKS cluster are kept, protected and retired.</summary>
public sealed class AksPoolTests
{
    private const string Old = "Standard_E4ds_v5";
    private const string Larger = "Standard_E8ds_v5";

    private static readonly AksSettings s_resized = AksDeployed.Settings with { User = new() { Name = "redis2", VmSize = Larger } };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_existing_pool_keeps_its_resource_and_is_protected_like_the_cluster(bool protect)
    {
        var deployed = await AksDeployed.Of(
            AksDeployed.Settings with { Protect = protect },
            Azure(Pool("redis", Old.ToLowerInvariant(), 3), Pool("own", Larger, 2, isOurs: false)));

        Assert.Equal("redis", deployed.Inputs("aks-pool")["agentPoolName"]);
        Assert.Equal(protect, deployed.Options["aks-pool"].Protect);
        Assert.Equal(protect, deployed.Options["aks-group"].Protect);
    }

    [Fact]
    public async Task The_system_pool_keeps_its_size_zones_and_subnet_but_may_grow()
    {
        var (settings, system) = (AksDeployed.Settings, AksDeployed.Settings.System);

        MessageAssert.Contains(
            $"aks.system.vmSize: {Larger}: ... Standard_D2ds_v5 ... [pool-replacement]",
            await Refusal(settings with { System = system with { VmSize = Larger } }));
        MessageAssert.Contains("aks.system.zones: 1, 2: ... [pool-replacement]", await Refusal(settings with { System = system with { Zones = [1, 2] } }));
        MessageAssert.Contains("aks.subnet: ... [pool-replacement]", await Refusal(settings with { Subnet = AzureSamples.Subnet }));

        var grown = await AksDeployed.Of(settings with { System = system with { Max = 8, Zones = [3, 2, 1] } }, Azure());
        Assert.Single(grown.Mocks.OfType("containerservice:ManagedCluster"));
    }

    [Fact]
    public async Task Another_region_is_refused_even_without_protection() => MessageAssert.Contains(
        "aks.location: northeurope: ... westeurope ... all Redis data ... [cluster-replacement]",
        await Refusal(AksDeployed.Settings with { Location = "northeurope", Protect = false }));

    [Fact]
    public async Task Another_size_or_other_zones_are_refused_before_anything_is_registered()
    {
        var size = await Refusal(AksDeployed.Settings with { User = new() { VmSize = Larger }, Protect = false }, Pool("redis", Old, 3));
        var zones = await Refusal(AksDeployed.Settings with { User = new() { Zones = [1, 2] }, ResourceGroup = "shared" }, Pool("redis", Old, 3));
        var retiring = await Refusal(s_resized with { Retiring = new() { VmSize = Larger } }, Pool("redis", Old, 3));

        MessageAssert.Contains(
            $"aks.user.vmSize: {Larger}: ... retiring: {{ name: redis, vmSize: {Old}, zones: [1, 2, 3] }} ... [pool-replacement]",
            size);
        MessageAssert.Contains("aks.user.zones: 1, 2: ... [pool-replacement]", zones);
        MessageAssert.Contains($"aks.retiring: {Larger}: ... {Old} ... [pool-replacement]", retiring);
    }

    [Fact]
    public async Task A_retiring_pool_is_tainted_and_unprotected_once_the_new_pool_exists()
    {
        var deployed = await AksDeployed.Of(s_resized with { Retiring = new() }, Azure(Pool("redis", Old, 3)));

        var (old, next) = (deployed.Inputs("aks-pool"), deployed.Inputs("aks-pool-redis2"));
        Assert.Equal(("redis", Old, 0d), ((string)old["agentPoolName"], (string)old["vmSize"], (double)old["minCount"]));
        Assert.Equal("redisinfra/retiring=true:NoSchedule", Assert.Single((IEnumerable<object>)old["nodeTaints"]));
        Assert.Equal(("redis2", Larger, 3d), ((string)next["agentPoolName"], (string)next["vmSize"], (double)next["minCount"]));
        Assert.Equal(old["nodeLabels"], next["nodeLabels"]);
        Assert.False(deployed.Options["aks-pool"].Protect);
        Assert.True(deployed.Options["aks-pool-redis2"].Protect);
        Assert.Equal(["aks-pool-redis2"], await deployed.Options.DependenciesAsync("aks-pool"));
    }

    [Fact]
    public async Task A_pool_is_deleted_only_when_it_has_no_nodes()
    {
        MessageAssert.Contains(
            "aks.retiring: ... agentpool=redis ... [pool-not-drained]",
            await Refusal(s_resized, Pool("redis", Old, 1), Pool("redis2", Larger, 3)));

        var deployed = await AksDeployed.Of(s_resized, Azure(Pool("redis", Old, 0), Pool("redis2", Larger, 3)));

        Assert.Equal("aks-pool-redis2", Assert.Single(deployed.Mocks.OfType("containerservice:AgentPool")).Name);
    }

    private static async Task<string> Refusal(AksSettings settings, params object[] pools)
    {
        var mocks = Azure(pools);
        var error = await Assert.ThrowsAsync<Pulumi.RunException>(() => AksDeployed.Of(settings, mocks));
        Assert.DoesNotContain(mocks.Resources, r => r.Type!.StartsWith("azure-native:", StringComparison.Ordinal));
        return error.Message;
    }

    private static AzureMocks Azure(params object[] pools) =>
        new(preview: false)
        {
            Existing =
            {
                ["getManagedCluster"] = Map(
                    ("location", "West Europe"), ("agentPoolProfiles", pools.Append(Pool("system", "Standard_D2ds_v5", 3, isOurs: false)).ToImmutableArray())),
            },
        };

    private static ImmutableDictionary<string, object> Pool(string name, string size, int nodes, bool isOurs = true) => Map(
        ("name", name), ("vmSize", size), ("count", nodes), ("availabilityZones", ImmutableArray.Create<object>("1", "2", "3")),
        ("tags", isOurs ? Map(("redisinfra-cluster", "redis")) : Map()));
}
