using RedisInfra.PulumiBridge.Providers.Azure;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>An Azure cache behind a private endpoint, under the real engine. The provider is a double, and a real server with TLS plays the cache.</summary>
[Runs(Needs.Isolation)]
public sealed class PrivateEndpointTests
{
    private const string Component = """
        config:
          redisinfra:scenario: azure
        """;

    private static string Sample => Repository.BuildOf("tests/RedisInfra.PulumiSample");

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task The_application_and_the_drill_wait_for_the_DNS_resources_and_for_the_name()
    {
        await using var stack = await PulumiStack.Init(Component, program: Sample);
        await using var azure = await AzureRig.StartAsync(stack);

        // The sample's application fails unless the name resolves. That happens only after the update has said that it waits.
        var update = stack.Start("up", "--yes", "--skip-preview");
        await Eventually.PollAsync(
            () => Task.FromResult(update.Completion.IsCompleted || update.Printed.Contains("[endpoint-wait]", StringComparison.Ordinal)),
            TimeSpan.FromMinutes(5),
            TimeSpan.FromMilliseconds(100),
            () => Task.FromResult(update.Printed));
        Assert.True(stack.AzureHas(ArmTypeNames.ZoneGroup) && stack.AzureHas(ArmTypeNames.ZoneLink), update.Printed);
        await azure.PublishNameAsync();

        var run = await update.Completion;
        Assert.True(run.ExitCode == 0 && azure.Reboots == 1, run.ToString());
        await stack.Up("--expect-no-changes");
        Assert.Equal(1, azure.Reboots);

        // The component remembers its service, so another name is refused like in a stack file.
        stack.WriteStack($"{Component}\n  redisinfra:name: other");
        MessageAssert.Contains("cache.Platform.Name ... [service-replacement]", (await stack.Fails("preview")).Output);
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task A_component_that_could_not_be_verified_gets_its_drills_in_the_next_update()
    {
        await using var stack = await PulumiStack.Init($"{Component}\n  redisinfra:application: false", program: Sample);
        await using var azure = await AzureRig.StartAsync(stack);
        stack.Environment["REDISINFRA_ENDPOINT_SECONDS"] = "1";

        MessageAssert.Contains("cache is not verified ... [not-verified]", (await stack.Up()).Output);
        Assert.Equal(0, azure.Reboots);
        Assert.DoesNotContain("[endpoint-wait]", (await stack.Up()).Output, StringComparison.Ordinal);

        await azure.PublishNameAsync();
        stack.Environment["REDISINFRA_SKIP_DRILLS"] = "true";
        await stack.Up();
        Assert.Equal(0, azure.Reboots);

        stack.Environment.Remove("REDISINFRA_SKIP_DRILLS");
        Assert.DoesNotContain("[not-verified]", (await stack.Up()).Output, StringComparison.Ordinal);
        Assert.Equal(1, azure.Reboots);
        await stack.Up("--expect-no-changes");
        Assert.Equal(1, azure.Reboots);
    }

    [Theory, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns, Needs.Root)]
    [InlineData("632c97d8-drills")] // only the stack's outputs say that the drills have passed
    [InlineData("ad36b596-drills")] // the first drill history
    public async Task An_upgrade_keeps_the_results_of_the_drills_and_does_not_repeat_them(string recording)
    {
        await using var stack = await PulumiStack.Open(recording);
        await using var azure = await AzureRig.StartAsync(stack);
        await azure.PublishNameAsync();
        stack.MakeAzureInstant();
        var (recorded, resources) = (stack.Project.Json("outputs.json"), await stack.ResourceIdsAsync());

        await stack.Up("--skip-preview");
        await stack.Up("--skip-preview", "--expect-no-changes");

        Assert.Equal(0, azure.Reboots);
        var outputs = await stack.Outputs();
        Assert.Equal($"{Assert.Single(recorded["verifiedDrills"]!.AsArray())}", $"{Assert.Single(outputs["verifiedDrills"]!.AsArray())}");
        ClientOutputs.AssertUnchanged(recorded, outputs);
        Assert.Empty(resources.Except(await stack.ResourceIdsAsync()));
    }
}
