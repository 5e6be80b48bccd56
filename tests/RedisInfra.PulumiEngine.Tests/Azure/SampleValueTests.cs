namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Under the real engine, a placeholder stops the update before Azure gets a request.</summary>
public sealed class SampleValueTests
{
    [Theory, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    [InlineData("azure", false, "events.platform.network.subnet: ... [sample-value]")]
    [InlineData("prod", false, "sessions.platform.verificationImage: ... [sample-value]")]
    [InlineData("prod", false, "sessions.backup.to.azureBlob: ... [sample-value]")]
    [InlineData("prod", true, "aks.authorizedRanges[0]: 203.0.113.0/24 ... [sample-value]")]
    public async Task A_shipped_placeholder_is_refused_before_anything_is_created(string name, bool waivesBackups, string message)
    {
        var file = Repository.Read($"Pulumi.{name}.yaml").Replace("# authorizedRanges:", "authorizedRanges:", StringComparison.Ordinal);
        await using var stack = await PulumiStack.Init(waivesBackups ? ShippedProd.WithoutBackups(file) : file, name);
        var subscription = Directory.CreateDirectory(Path.Combine(stack.Project.Root, "azure"));
        stack.Environment["REDISINFRA_TEST_AZURE"] = subscription.FullName;

        MessageAssert.Contains(message, (await stack.UpFails()).Output);

        Assert.DoesNotContain(await stack.Resources(), resource => ((string)resource["type"]!).StartsWith("azure-native:", StringComparison.Ordinal));
    }
}
