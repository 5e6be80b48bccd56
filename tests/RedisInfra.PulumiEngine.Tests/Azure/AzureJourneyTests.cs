using RedisInfra.PulumiBridge.Providers.Azure;
using StackExchange.Redis;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>
/// A user's first days with the shipped <c>azure</c> stack, under the real engine. The provider is a double, and a real
/// server with TLS plays the service.
/// </summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class AzureJourneyTests
{
    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    public async Task A_managed_service_is_deployed_gets_another_access_key_and_is_deleted_only_on_purpose()
    {
        await using var stack = await PulumiStack.Init(Repository.ReadFilledIn("Pulumi.azure.yaml"), "azure");
        await using var azure = await AzureRig.StartManagedClusterAsync(stack);
        await azure.PublishNameAsync();
        await stack.AddNetworkAsync("norwayeast");

        // The user names the service, as the stack file asks, and reads the preview.
        await SetAsync(stack, "platform.name", "shop");
        var preview = await stack.Succeeds("preview");
        MessageAssert.Contains("events-database", preview.Output);
        Assert.False(stack.AzureHas(ArmTypeNames.ManagedRedis));

        // One update creates and verifies the service. The application needs only the connection string.
        var created = await stack.Up("--skip-preview");
        MessageAssert.Contains("checks passed", created.Output);
        Assert.DoesNotContain("[not-verified]", created.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("primary-key", created.ToString(), StringComparison.Ordinal);
        Assert.Equal("OK", await SendAsApplicationAsync(stack, azure, "SET", "order", "paid"));

        // What Azure has changed since then is no drift.
        await stack.Succeeds("refresh", "--yes", "--skip-preview");
        await stack.WithPulumiOnPath().Succeeds("drift");

        // The user moves the application to the other access key, and then revokes the first.
        await SetAsync(stack, "platform.access.activeKey", "secondary");
        await stack.Up();
        await azure.RegeneratePrimaryKeyAsync();
        Assert.Equal("paid", await SendAsApplicationAsync(stack, azure, "GET", "order"));

        // Another name would replace the service with an empty one.
        await SetAsync(stack, "platform.name", "store");
        var renamed = await stack.UpFails();
        MessageAssert.Contains("events.platform.name ... [service-replacement]", renamed.Output);
        await SetAsync(stack, "platform.name", "shop");

        // A destroy of the wrong stack deletes nothing, not even the private endpoint or the lock.
        await stack.AssertDeletesNothingAsync("destroy");
        await SetAsync(stack, "platform.protect", "false");
        var unprotected = await stack.Up("--skip-preview");
        MessageAssert.Contains("events.platform.lock ... [lock-lingers]", unprotected.Output);
        Assert.Equal("paid", await SendAsApplicationAsync(stack, azure, "GET", "order"));

        // One destroy outlasts the deleted lock and the deleted DNS link.
        await stack.WithPulumiOnPath().Succeeds("destroy", "--yes");
        Assert.False(stack.AzureHas(ArmTypeNames.ResourceGroup));
    }

    private static Task<ProcessResult> SetAsync(PulumiStack stack, string setting, string value) =>
        stack.Succeeds("config", "set", "--plaintext", "--path", $"redisinfra:deployments.events.{setting}", value);

    private static async Task<string?> SendAsApplicationAsync(
        PulumiStack stack, AzureRig azure, string command, params object[] arguments)
    {
        var outputs = await stack.Outputs();
        var connectionString = (string)outputs["deployments"]!["events"]!["connectionString"]!;
        var options = ConfigurationOptions.Parse(ConnectionStrings.WithLongTimeouts(connectionString));
        options.TrustIssuer(azure.CertificateFile);
        await using var connection = await ConnectionMultiplexer.ConnectAsync(options);
        return (string?)await connection.GetDatabase().ExecuteAsync(command, arguments);
    }
}
