using System.Text.Json.Nodes;
using RedisInfra.PulumiBridge.Providers.Azure;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The export of an access key under the real engine, on a double of Azure that has retired Key Vault's earlier APIs.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class KeyVaultTests
{
    private const string SecretId = $"{AzureSubscription.Groups}/secrets/providers/Microsoft.KeyVault/vaults/vault/secrets/redis";
    private const string Export = "keyVault: { name: vault, resourceGroup: secrets, secret: redis }";

    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    public async Task A_new_secret_is_written_rotated_and_written_again_if_it_is_lost()
    {
        await using var stack = await InitAsync();
        var printed = await stack.UpWithPlan();
        Assert.Equal("primary-key", ValueIn(stack));

        await stack.Succeeds("refresh", "--yes", "--skip-preview");
        Assert.Empty(await stack.PreviewAzureAsync());
        stack.WriteStack(StackFile($"{Export}, activeKey: secondary"));
        printed += await stack.Up("--skip-preview", "--diff");
        Assert.Equal("secondary-key", ValueIn(stack));

        stack.Azure().Delete(SecretId);
        await stack.Up("--skip-preview");
        Assert.Equal("secondary-key", ValueIn(stack));

        var history = Assert.Single(stack.Azure().OfType(ArmTypeNames.Deployment)).Body.ToJsonString();
        var state = (await stack.Succeeds("stack", "export")).Output;
        Assert.All([printed, history, state], text => Assert.DoesNotMatch("(primary|secondary)-key", text));
    }

    [Theory, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    [InlineData("primary 2027-01-01", "[secret-taken]")]
    [InlineData("primary", "already existing")]
    public async Task Another_owners_secret_is_not_overwritten(string keyTag, string message)
    {
        await using var stack = await InitAsync();
        await stack.Azure().PutAsync(new(ArmTypeNames.Secret, SecretId, new()
        {
            ["properties"] = new JsonObject { ["value"] = "theirs" },
            ["tags"] = new JsonObject
            {
                ["redisinfra-key"] = keyTag,
                ["redisinfra-stack"] = "other",
                ["redisinfra-deployment"] = "cache",
            },
        }));

        Assert.Contains(message, (await stack.UpFails()).ToString(), StringComparison.Ordinal);

        Assert.Equal("theirs", ValueIn(stack));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "git", Needs.StandIns)]
    public async Task A_secret_from_the_retired_API_is_kept_by_an_upgrade()
    {
        const string LastReleaseWithThatApi = "10c7c9f5";
        await using var stack = await InitAsync(await Release.ProgramAsync(LastReleaseWithThatApi));
        stack.Environment[AzureDouble.BeforeRetirement] = "true";
        await stack.Up("--skip-preview");
        stack.Environment.Remove(AzureDouble.BeforeRetirement);
        var refused = await stack.Fails("refresh", "--yes", "--skip-preview");
        Assert.Contains("2024-11-01", refused.ToString(), StringComparison.Ordinal);

        await File.WriteAllTextAsync(Path.Combine(stack.Project.Root, "Pulumi.yaml"), PulumiStack.ProjectFile());
        Assert.Equal(["update cache-key"], await stack.PreviewAzureAsync());
        await stack.Up("--skip-preview");
        Assert.Equal("primary-key", ValueIn(stack));

        stack.WriteStack(StackFile($"{Export}, activeKey: secondary"));
        await stack.Up("--skip-preview", "--refresh");
        Assert.Equal("secondary-key", ValueIn(stack));
        Assert.False(stack.AzureHas(ArmTypeNames.Deployment));
        Assert.DoesNotMatch("(primary|secondary)-key", (await stack.Succeeds("stack", "export")).Output);

        stack.WriteStack(StackFile(access: ""));
        await stack.Up("--skip-preview");
        Assert.False(stack.AzureHas(ArmTypeNames.Secret));
    }

    private static string StackFile(string access) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: replication, replicas: 1 }
              platform:
                kind: azure-managed-redis
                location: swedencentral
                network: { subnet: {{AzureDouble.Hub}}/subnets/redis }
                access: { {{access}} }
        """;

    private static async Task<PulumiStack> InitAsync(string? program = null)
    {
        var stack = await PulumiStack.Init(StackFile(Export), program: program);
        stack.UseAzure();
        stack.MakeAzureInstant();
        stack.Environment["REDISINFRA_ENDPOINT_SECONDS"] = "0";
        await stack.AddNetworkAsync("swedencentral");
        return stack;
    }

    private static string? ValueIn(PulumiStack stack) => stack.Azure().Find(SecretId)?.Text("properties", "value");
}
