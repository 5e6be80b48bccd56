using System.Collections.Immutable;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.Azure.AzureMocks;
using static RedisInfra.Components.Tests.Azure.AzureSamples;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>Taking over a service that was created outside the stack.</summary>
public sealed class TakeoverTests
{
    private const string App = "6f9619ff-8b86-d011-b42d-00c04fc964ff";

    private static readonly (string, object)[] s_ownTags = [("redisinfra-deployment", "orders"), ("redisinfra-stack", "stack")];

    private static readonly RedisSettings s_asLive = WithoutPersistence with { Memory = Small.Memory with { Policy = EvictionPolicy.VolatileLru } };

    private static readonly CachePlatform s_cache = Cache with { ResourceGroup = "dr", Name = "orders-dr", Existing = OtherCache, Sku = "Standard_C1" };

    private static readonly ManagedRedisPlatform s_managed = Managed with
    {
        ResourceGroup = "dr",
        Name = "orders-dr",
        Existing = "/subscriptions/0000/resourceGroups/dr/providers/Microsoft.Cache/redisEnterprise/orders-dr",
        Sku = "Balanced_B1",
    };

    [Theory]
    [InlineData(true, "redis:Redis", OtherCache)]
    [InlineData(false, "redisenterprise:Database", OtherDatabase)]
    public async Task A_service_is_imported_only_with_its_live_values(bool isCache, string type, string id)
    {
        AzurePlatform platform = isCache ? s_cache : s_managed;

        var refusal = await AzureDeployed.RefusalOf(Replicated, WithoutPersistence, platform, mocks => AddServices(mocks, ("team", "shop")));
        MessageAssert.Contains("Settings.Memory.Policy: noeviction ... volatile-lru ... [takeover-differs]", refusal);
        MessageAssert.Contains("Platform.Tags[\"team\"] ... shop ... [takeover-differs]", refusal);

        var deployed = await AzureDeployed.Of(Replicated, s_asLive, platform, prepare: mocks => AddServices(mocks));
        Assert.Equal(id, Assert.Single(deployed.Mocks.OfType(type)).Id);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_eviction_policy_that_Azure_leaves_out_is_its_default(bool isCache)
    {
        static void Prepare(AzureMocks mocks)
        {
            AddServices(mocks);
            mocks.Existing["getRedis"] = mocks.Existing["getRedis"].SetItem("redisConfiguration", Map());
            mocks.Existing["getDatabase"] = mocks.Existing["getDatabase"].Remove("evictionPolicy");
        }

        AzurePlatform platform = isCache ? s_cache : s_managed;

        var refusal = await AzureDeployed.RefusalOf(Replicated, WithoutPersistence, platform, Prepare);
        MessageAssert.Contains("Settings.Memory.Policy: noeviction ... volatile-lru ... [takeover-differs]", refusal);
        await AzureDeployed.Of(Replicated, s_asLive, platform, prepare: Prepare);
    }

    [Theory]
    [InlineData("200", true)]
    [InlineData("50", false)] // below the least value that the settings accept
    public async Task A_cache_keeps_its_reserves_and_identities(string fragmentation, bool mustBeStated)
    {
        void Prepare(AzureMocks mocks)
        {
            AddServices(mocks);
            mocks.Existing["getRedis"] = mocks.Existing["getRedis"]
                .SetItem("redisConfiguration", Map(("maxmemoryReserved", "125"), ("maxfragmentationmemoryReserved", fragmentation)))
                .Add("identity", Map(("type", "UserAssigned"), ("userAssignedIdentities", Map((Identity, Map())))));
        }

        var refusal = await AzureDeployed.RefusalOf(Replicated, s_asLive, s_cache, Prepare);
        MessageAssert.Contains("Platform.Reserve.MaxMemory ... 125 ... [takeover-differs]", refusal);
        Assert.Equal(mustBeStated, MessageAssert.Has($"Platform.Reserve.Fragmentation ... {fragmentation} ... [takeover-differs]", refusal));
        MessageAssert.Contains($"Platform.Identities ... {Identity} ... [takeover-differs]", refusal);

        var stated = s_cache with { Reserve = new() { MaxMemory = 125, Fragmentation = mustBeStated ? 200 : null }, Identities = [Identity] };
        await AzureDeployed.Of(Replicated, s_asLive, stated, prepare: Prepare);
    }

    [Fact]
    public async Task A_managed_service_keeps_its_key_and_identities()
    {
        const string KeyUrl = "https://shop.vault.azure.net/keys/redis/0123456789abcdef0123456789abcdef";
        static void Prepare(AzureMocks mocks)
        {
            AddServices(mocks);
            var key = Map(("keyEncryptionKeyUrl", KeyUrl), ("keyEncryptionKeyIdentity", Map(("userAssignedIdentityResourceId", Identity))));
            mocks.Existing["getRedisEnterprise"] = mocks.Existing["getRedisEnterprise"]
                .Add("encryption", Map(("customerManagedKeyEncryption", key)))
                .Add("identity", Map(("type", "UserAssigned"), ("userAssignedIdentities", Map((Identity, Map())))));
        }

        var refusal = await AzureDeployed.RefusalOf(Replicated, s_asLive, s_managed, Prepare);
        MessageAssert.Contains($"Platform.CustomerManagedKey.KeyUrl ... {KeyUrl} ... [takeover-differs]", refusal);
        MessageAssert.Contains($"Platform.Identities ... {Identity} ... [takeover-differs]", refusal);

        var stated = s_managed with { CustomerManagedKey = new() { KeyUrl = KeyUrl, Identity = Identity } };
        await AzureDeployed.Of(Replicated, s_asLive, stated, prepare: Prepare);
    }

    [Theory]
    [InlineData(true, "getRedis")]
    [InlineData(false, "getRedisEnterprise")]
    public async Task A_system_assigned_identity_is_not_removed(bool isCache, string function)
    {
        var refusal = await AzureDeployed.RefusalOf(Replicated, s_asLive, isCache ? s_cache : s_managed, mocks =>
        {
            AddServices(mocks);
            mocks.Existing[function] = mocks.Existing[function].Add("identity", Map(("type", "SystemAssigned")));
        });

        MessageAssert.Contains("Platform.Existing ... system-assigned ... [takeover-differs]", refusal);
    }

    [Fact]
    public async Task A_cache_that_was_taken_over_can_change()
    {
        var deployed = await AzureDeployed.Of(Replicated, WithoutPersistence, s_cache, prepare: mocks =>
            AddServices(mocks, ("redisinfra-deployment", "orders"), ("redisinfra-stack", "stack")));

        Assert.Single(deployed.Mocks.OfType("redis:Redis"));
    }

    [Theory]
    [InlineData(true, "old")]
    [InlineData(false, "old")]
    [InlineData(true, "orders-dr-endpoint")] // the name that the stack would choose
    public async Task A_service_keeps_its_endpoint_DNS_record_and_assignments(bool isCache, string endpoint)
    {
        var app = new EntraAssignment { Name = "app", ObjectId = App };
        var platform = (isCache ? s_cache : (AzurePlatform)s_managed) with { Access = new() { Entra = [app] }, Lock = true };
        void Prepare(AzureMocks mocks)
        {
            AddServices(mocks);
            AddChildren(mocks, endpoint);
        }

        var refusal = await AzureDeployed.RefusalOf(Replicated, s_asLive, platform, Prepare);
        MessageAssert.Contains($"Platform.Network.Subnet ... privateEndpoints/{endpoint} ... [endpoint-exists]", refusal);
        MessageAssert.Contains("Platform.Access.Entra: app ... `existing: true` ... [takeover-differs]", refusal);

        var kept = platform with { Network = new(), Access = new() { Entra = [app with { Existing = true }] } };
        var mocks = (await AzureDeployed.Of(Replicated, s_asLive, kept, prepare: Prepare)).Mocks;
        Assert.Equal(endpoint, mocks.DnsRecord);
        Assert.DoesNotContain(mocks.Resources, resource => resource.Type!.Contains(":Private", StringComparison.Ordinal));
        Assert.DoesNotContain("access-app", (string)mocks.OfType("authorization:ManagementLockByScope").Single().Inputs["notes"], StringComparison.Ordinal);
        if (isCache)
        {
            var configuration = (ImmutableDictionary<string, object>)mocks.OfType("redis:Redis").Single().Inputs["redisConfiguration"];
            Assert.Equal("True", configuration["aadEnabled"]);
        }
    }

    [Theory]
    [InlineData(true, "redis")]
    [InlineData(false, "redisenterprise")]
    public async Task A_later_update_assigns_only_the_new_identities(bool isCache, string module)
    {
        var added = new EntraAssignment { Name = "added", ObjectId = "7f9619ff-8b86-d011-b42d-00c04fc964ff" };
        var access = new AzureAccess { Entra = [new() { Name = "app", ObjectId = App, Existing = true }, added] };
        var platform = (isCache ? s_cache : (AzurePlatform)s_managed) with { Network = new(), Access = access };

        var deployed = await AzureDeployed.Of(Replicated, s_asLive, platform, prepare: mocks =>
        {
            AddServices(mocks, s_ownTags);
            AddChildren(mocks, "old");
        });

        Assert.Equal("orders-access-added", Assert.Single(deployed.Mocks.OfType($"{module}:AccessPolicyAssignment")).Name);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_service_without_an_approved_endpoint_needs_a_subnet(bool isCache)
    {
        AzurePlatform platform = isCache ? s_cache : s_managed;
        static void Prepare(AzureMocks mocks)
        {
            AddServices(mocks);
            AddEndpoint(mocks, "old", "Rejected");
        }

        MessageAssert.Contains("[endpoint-needed]", await AzureDeployed.RefusalOf(Replicated, s_asLive, platform with { Network = new() }, Prepare));
        Assert.Equal("orders-dr-endpoint", (await AzureDeployed.Of(Replicated, s_asLive, platform, prepare: Prepare)).Mocks.DnsRecord);
    }

    [Fact]
    public async Task An_endpoint_that_the_stack_created_stays_in_the_stack()
    {
        static void Prepare(AzureMocks mocks)
        {
            AddServices(mocks, s_ownTags);
            AddEndpoint(mocks, "orders-dr-endpoint", "Approved");
            mocks.Existing["getPrivateEndpoint"] = Map(("tags", Map(s_ownTags)));
        }

        Assert.Single((await AzureDeployed.Of(Replicated, s_asLive, s_cache, prepare: Prepare)).Mocks.OfType("network:PrivateEndpoint"));
        MessageAssert.Contains(
            "Platform.Network ... orders-dr-endpoint ... [endpoint-needed]",
            await AzureDeployed.RefusalOf(Replicated, s_asLive, s_cache with { Network = new() }, Prepare));
    }

    [Fact]
    public async Task A_cache_keeps_its_plain_text_port_only_if_the_settings_say_so()
    {
        static void Prepare(AzureMocks mocks)
        {
            AddServices(mocks);
            mocks.Existing["getRedis"] = mocks.Existing["getRedis"].Add("enableNonSslPort", true);
        }

        MessageAssert.Contains("Platform.AllowPlainText ... [takeover-differs]", await AzureDeployed.RefusalOf(Replicated, s_asLive, s_cache, Prepare));

        var deployed = await AzureDeployed.Of(Replicated, s_asLive, s_cache with { AllowPlainText = true }, prepare: Prepare);
        var running = await Deployed.Value(deployed.Redis.Running);
        Assert.True((bool)deployed.Mocks.OfType("redis:Redis").Single().Inputs["enableNonSslPort"]);
        Assert.Equal((true, 6380, "true"), (running.Tls, running.Nodes[0].Port, running.Service!.Expected["enableNonSslPort"]));
    }

    [Fact]
    public void The_id_must_name_the_planned_service() =>
        Assert.Equal("platform.existing", Assert.Single((s_managed with { Name = "another" }).Validate(Replicated, s_asLive)).Path);

    [Fact]
    public void Only_TLS_that_is_turned_off_explicitly_gets_a_warning()
    {
        Assert.DoesNotContain(Managed.Advise(Replicated, Small), advice => advice.Path == "tls.enabled");
        Assert.Contains(Managed.Advise(Replicated, Small with { Tls = new() { Enabled = false } }), advice => advice.Path == "tls.enabled");
    }

    private static void AddChildren(AzureMocks mocks, string endpoint)
    {
        AddEndpoint(mocks, endpoint, "Approved");
        mocks.DnsRecord = endpoint;
        mocks.Assigned.Add(App);
        mocks.Existing["getPrivateEndpoint"] = Map(("tags", Map()));
        mocks.Existing["getRedis"] = mocks.Existing["getRedis"].SetItem("redisConfiguration", Map(("aadEnabled", "true")));
    }

    private static void AddEndpoint(AzureMocks mocks, string name, string status)
    {
        var connection = Map(
            ("privateEndpoint", Map(("id", $"/subscriptions/0000/resourceGroups/dr/providers/Microsoft.Network/privateEndpoints/{name}"))),
            ("privateLinkServiceConnectionState", Map(("status", status))));
        foreach (var function in (string[])["getRedis", "getRedisEnterprise"])
            mocks.Existing[function] = mocks.Existing[function].Add("privateEndpointConnections", ImmutableArray.Create<object>(connection));
    }

    private static void AddServices(AzureMocks mocks, params (string Key, object Value)[] tags)
    {
        var service = Map(("location", "westeurope"), ("provisioningState", "Succeeded"), ("resourceState", "Running"), ("tags", Map(tags)));
        mocks.Existing["getRedis"] = service
            .Add("sku", Map(("name", "Standard"), ("family", "C"), ("capacity", 1)))
            .Add("redisConfiguration", Map(("maxmemoryPolicy", "volatile-lru")));
        mocks.Existing["getRedisEnterprise"] = service.Add("sku", Map(("name", "Balanced_B1")));
        mocks.Existing["getDatabase"] = Map(("resourceState", "Running"), ("clusteringPolicy", "NoCluster"), ("evictionPolicy", "VolatileLRU"));
    }
}
