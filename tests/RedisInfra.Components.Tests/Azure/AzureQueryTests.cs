using System.Collections.Immutable;
using RedisInfra.Components.Azure;
using static RedisInfra.Components.Tests.Azure.AzureMocks;
using static RedisInfra.Components.Tests.Azure.AzureSamples;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>When Azure's management API is queried, and how its responses are interpreted.</summary>
public sealed class AzureQueryTests
{
    [Theory]
    [InlineData("Status=404 Code=\"ResourceNotFound\" Message=\"The Resource 'redis' was not found.\"")]
    [InlineData("Status=404 Code=\"ResourceGroupNotFound\" Message=\"Resource group 'g' could not be found.\"")]
    [InlineData("RESPONSE 404: 404 Not Found\nERROR CODE: ResourceNotFound")]
    [InlineData("{\"error\": {\"code\": \"ParentResourceNotFound\"}}")]
    [InlineData("redis.Client#Get: Failure: StatusCode=404")]
    [InlineData("ResourceNotFound: the resource 'redis' isn't there")]
    public void Azure_not_found_errors_are_recognized(string message) => Assert.True(AzureChanges.IsNotFoundError(message));

    [Theory]
    [InlineData("Status=404 Code=\"SubscriptionNotFound\" Message=\"The subscription 'x' could not be found.\"")]
    [InlineData("exec: \"az\": executable file not found in $PATH")]
    [InlineData("Status=403 Code=\"AuthorizationFailed\" Message=\"… or the resource was not found\"")]
    [InlineData("RESPONSE 404: 404 Not Found\nERROR CODE: InvalidResourceType")]
    [InlineData("dial tcp: lookup management.azure.com: host not found")]
    public void Other_query_errors_are_not_mistaken_for_not_found(string message) => Assert.False(AzureChanges.IsNotFoundError(message));

    [Theory]
    [InlineData("exec: \"az\": executable file not found in $PATH")]
    [InlineData("Status=404 Code=\"SubscriptionNotFound\"")]
    public async Task An_error_that_only_resembles_not_found_stops_the_update(string message)
    {
        foreach (AzurePlatform platform in new AzurePlatform[] { Managed, Cache })
        {
            var error = await Assert.ThrowsAsync<Pulumi.RunException>(
                () => AzureDeployed.Of(Replicated, WithoutPersistence, platform, prepare: m => m.Missing = message));
            MessageAssert.Contains("[azure-query-failed]", error.Message);
        }
    }

    [Fact]
    public async Task A_failed_SKU_query_is_not_mistaken_for_a_missing_service()
    {
        var error = await Assert.ThrowsAsync<Pulumi.RunException>(() => AzureDeployed.Of(Replicated, Small, Managed, prepare: m =>
        {
            m.Existing["getRedisEnterprise"] = Map(
                ("sku", Map(("name", "Balanced_B50"))), ("location", "westeurope"), ("highAvailability", "Enabled"),
                ("provisioningState", "Succeeded"), ("resourceState", "Running"));
            m.Existing["getDatabase"] = Map(("clusteringPolicy", "NoCluster"), ("resourceState", "Running"));
        }));
        MessageAssert.Contains("[azure-query-failed]", error.Message);
    }

    [Theory]
    [InlineData("ConfiguringAAD")]
    [InlineData("Linking")]
    [InlineData("Updating")]
    public async Task A_cache_is_read_until_it_is_no_longer_busy(string state)
    {
        var deployed = await AzureDeployed.Of(Replicated, WithoutPersistence, Cache, prepare: m => (m.Settling, m.Busy) = (3, state));
        Assert.Equal("Succeeded", (await Deployed.Value(deployed.Redis.Running)).Service!.Observed!["provisioningState"]);
        var asked = deployed.Mocks.Calls.Select(c => c.Token!.Split(':')[^1]).ToList();
        Assert.Contains("listRedisKeys", asked);
        // The guards' read, three of a busy cache, and one of a ready one. The wait for the parts reads at the same time.
        Assert.InRange(asked.TakeWhile(call => call != "listRedisKeys").Count(call => call == "getRedis"), 5, int.MaxValue);
    }

    [Theory]
    [InlineData("redis:AccessPolicyAssignment")]
    [InlineData("redis:PatchSchedule")]
    [InlineData("redis:FirewallRule")]
    [InlineData("redis:LinkedServer")]
    public async Task A_cache_is_read_only_after_its_parts_are_created(string part)
    {
        var platform = Cache with
        {
            Network = new() { PublicAccess = true },
            Access = new() { Entra = [new() { Name = "reader", ObjectId = "6f9619ff-8b86-d011-b42d-00c04fc964ff" }] },
            Maintenance = [new() { Day = DayOfWeek.Sunday, StartHour = 3 }],
            Firewall = [new() { Name = "office", Start = "203.0.113.1", End = "203.0.113.9" }],
            Geo = new() { Secondary = OtherCache, Location = "northeurope", Sku = "Premium_P1" },
        };
        var deployed = await AzureDeployed.Of(Replicated, WithoutPersistence, platform, prepare: m => m.Slow = part);
        Assert.Single(deployed.Mocks.OfType(part));
        Assert.Equal("Succeeded", (await Deployed.Value(deployed.Redis.Running)).Service!.Observed!["provisioningState"]);
        Assert.False(deployed.Mocks.WasReadDuringSlowCreate);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_preview_of_an_existing_service_does_not_poll_its_state(bool managed)
    {
        AzurePlatform platform = managed ? Managed : Cache;
        var deployed = await AzureDeployed.Of(
            Replicated,
            WithoutPersistence,
            platform,
            preview: true,
            prepare: m => (m.Unchanged, m.Settling) = (true, int.MaxValue));
        Assert.InRange(deployed.Mocks.Calls.Count(c => c.Token!.Split(':')[^1] is "getDatabase" or "getRedis"), 1, 2);
    }

    [Fact]
    public async Task Keys_are_asked_for_once_the_database_runs()
    {
        var deployed = await AzureDeployed.Of(Replicated, Small, Managed, prepare: m => m.Settling = 3);
        var asked = deployed.Mocks.Calls.Select(c => c.Token!.Split(':')[^1]).ToList();
        Assert.Equal("listDatabaseKeys", asked[^1]);
        Assert.Equal(4, asked.Count(c => c == "getDatabase"));
        Assert.Equal("key+one=", await Deployed.Value(deployed.Redis.Password));
    }

    [Fact]
    public async Task Waiting_for_a_database_times_out_with_an_error()
    {
        var error = await Assert.ThrowsAsync<Pulumi.RunException>(
            () => AzureDeployed.Of(Replicated, Small, Managed, prepare: m => m.Settling = int.MaxValue));
        MessageAssert.Verify("(M14)", error.Message);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("shared")]
    public async Task A_change_that_would_drop_data_is_refused_before_anything_is_registered(string? group)
    {
        var mocks = new List<AzureMocks>();
        var error = await Assert.ThrowsAsync<Pulumi.RunException>(() => AzureDeployed.Of(Replicated, Small, Managed with { ResourceGroup = group }, prepare: m =>
        {
            m.Existing["getRedisEnterprise"] = Map(
                ("sku", Map(("name", "Balanced_B50"))), ("location", "West Europe"), ("highAvailability", "Enabled"),
                ("provisioningState", "Succeeded"), ("resourceState", "Running"));
            m.Existing["getDatabase"] = Map(("clusteringPolicy", "OSSCluster"), ("resourceState", "Running"));
            m.Existing["listRedisEnterpriseSkusForScaling"] = Map(("skus", ImmutableArray.Create<object>(Map(("name", "Balanced_B100")))));
            mocks.Add(m);
        }));
        MessageAssert.Verify("orders.Platform.ClusteringPolicy: NoCluster: ... OSSCluster", error.Message);
        MessageAssert.Verify("orders.Platform.Sku: Balanced_B1: ... Balanced_B50 ... Balanced_B100", error.Message);
        Assert.DoesNotContain(mocks[0].Resources, r => r.Type!.StartsWith("azure-native:", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_unchanged_existing_cache_is_accepted()
    {
        var deployed = await AzureDeployed.Of(Replicated, WithoutPersistence, Cache, prepare: m => m.Existing["getRedis"] = Map(
            ("sku", Map(("name", "Standard"), ("family", "C"), ("capacity", 1))), ("location", "West Europe"), ("provisioningState", "Succeeded")));
        Assert.Single(deployed.Mocks.OfType("redis:Redis"));
    }

    [Fact]
    public async Task A_failed_query_stops_the_update_with_an_error_code()
    {
        var error = await Assert.ThrowsAsync<Pulumi.RunException>(() => AzureDeployed.Of(
            Replicated, Small, Managed, prepare: m => m.Existing["getRedisEnterprise"] = null!));
        MessageAssert.Contains("[azure-query-failed]", error.Message);
    }
}
