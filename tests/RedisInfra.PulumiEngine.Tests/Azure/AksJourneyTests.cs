using RedisInfra.PulumiBridge.Providers.Azure;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The shipped AKS stacks under the real engine, on a double of Azure that has its rules and its delays.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class AksJourneyTests
{
    private const string Released = $$"""
        config:
          redisinfra:cluster:
            aks: { name: shop, location: swedencentral, azureRbac: true, backups: { enabled: true, lock: true } }
          redisinfra:deployments:
            sessions: { topology: { kind: standalone }, platform: { kind: kubernetes } }
            events:
              topology: { kind: replication, replicas: 1 }
              platform:
                kind: azure-managed-redis
                location: swedencentral
                lock: true
                network: { subnet: {{AzureDouble.Hub}}/subnets/redis }
        """;

    [Theory, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    [InlineData("Pulumi.prod.yaml")]
    [InlineData("templates/redisinfra/aks/Pulumi.prod.yaml")]
    public async Task Up_refresh_a_change_and_destroy_each_succeed_the_first_time(string file)
    {
        using var cluster = new FakeApiServer();
        await using var stack = await PulumiStack.Init(WithBackupJobs(Repository.Read(file)), "prod");
        stack.UseAzure();
        await stack.Up("--skip-preview");
        Assert.True(stack.AzureHas(ArmTypeNames.RuleGroup));

        // The cluster now lists the Redis pool too, and the autoscaler has added nodes. Azure has upgraded the control plane and that pool.
        await UpgradeAsync(stack, ArmTypeNames.Cluster, "kubernetesVersion");
        await UpgradeAsync(stack, ArmTypeNames.Pool, "orchestratorVersion");
        await stack.Succeeds("refresh", "--yes", "--skip-preview");
        Assert.Empty(await stack.PreviewAzureAsync());

        // A tag updates the cluster and the identities, whose generated values a preview then does not know.
        await SetAsync(stack, "cluster.aks.tags.team", "shop");
        await SetAsync(stack, "cluster.aks.system.max", "7");
        var steps = await stack.PreviewAzureAsync();
        Assert.Contains("update aks-cluster", steps);
        Assert.All(steps, step => Assert.StartsWith("update ", step, StringComparison.Ordinal));
        await stack.Up("--skip-preview");
        var system = stack.Azure().OfType(ArmTypeNames.Cluster).Single().Body["agentPoolProfiles"]![0]!;
        Assert.Equal(7, (int)system["maxCount"]!);

        await stack.Succeeds("state", "unprotect", "--all", "--yes");
        await stack.WithPulumiOnPath().Succeeds("destroy", "--yes");
        Assert.False(stack.AzureHas(ArmTypeNames.Cluster) || stack.AzureHas(ArmTypeNames.Role));
    }

    // It has no managed Prometheus, because Azure would have refused the alerts of that release.
    [Fact, Runs(Tier.Ci, Needs.Pulumi, "git", Needs.StandIns)]
    public async Task A_stack_of_the_last_release_is_updated_without_a_replacement()
    {
        using var cluster = new FakeApiServer();
        await using var stack = await PulumiStack.Init(Released, program: await Release.ProgramAsync());
        stack.UseAzure();
        stack.MakeAzureInstant();
        stack.Environment["REDISINFRA_ENDPOINT_SECONDS"] = "0";
        await stack.AddNetworkAsync("swedencentral");
        await stack.Up("--skip-preview");
        var before = await AzureIdsAsync(stack);

        await File.WriteAllTextAsync(Path.Combine(stack.Project.Root, "Pulumi.yaml"), PulumiStack.ProjectFile());
        Assert.All(await stack.PreviewAzureAsync(), step => Assert.StartsWith("update ", step, StringComparison.Ordinal));
        await stack.Up("--skip-preview");

        Assert.Equal(before, await AzureIdsAsync(stack));
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    public async Task A_new_version_reaches_every_pool_without_a_replacement()
    {
        using var cluster = new FakeApiServer();
        await using var stack = await PulumiStack.Init(Pinned("1.36"));
        stack.UseAzure();
        await stack.Up("--skip-preview");
        await stack.Succeeds("refresh", "--yes", "--skip-preview");

        stack.WriteStack(Pinned("1.37"));
        var steps = await stack.PreviewAzureAsync();
        Assert.Contains("update aks-system-version", steps);
        Assert.All(steps, step => Assert.StartsWith("update ", step, StringComparison.Ordinal));
        await stack.Up("--skip-preview");

        var stored = stack.Azure().OfType(ArmTypeNames.Cluster).Single();
        var pools = AzureResponses.PoolsOf(stored, stack.Azure()).Select(pool => $"{pool["name"]} {pool["currentOrchestratorVersion"]}");
        Assert.Equal(["system 1.37.1", "redis 1.37.1"], pools);
        await stack.Succeeds("refresh", "--yes", "--skip-preview");
        Assert.Empty(await stack.PreviewAzureAsync());

        // The system pool's own request must not undo a part of the cluster's.
        var own = stack.Azure().OfType(ArmTypeNames.Pool).Single(pool => pool.Name == "system").Body;
        Assert.All(
            stored.Body["agentPoolProfiles"]![0]!.AsObject().Where(each => each.Key is not ("count" or "currentOrchestratorVersion")),
            each => Assert.Equal(each.Value!.ToJsonString(), own[each.Key]?.ToJsonString()));
    }

    private static string Pinned(string version) => $$"""
        config:
          redisinfra:cluster:
            aks: { name: shop, location: swedencentral, version: "{{version}}", subnet: {{AzureDouble.Hub}}/subnets/nodes }
          redisinfra:deployments:
            sessions: { topology: { kind: standalone }, platform: { kind: kubernetes } }
        """;

    private static async Task UpgradeAsync(PulumiStack stack, string type, string property)
    {
        var resource = stack.Azure().OfType(type).Single();
        resource.Body[property] = "1.36.2";
        await stack.Azure().PutAsync(resource);
    }

    // Only a stack with an image has backup Jobs, and a federated credential for them.
    private static string WithBackupJobs(string file) => AksTutorialTests.AsImageLeavesIt(ShippedProd.WithAksBackups(file), "shopredis");

    private static async Task<List<string>> AzureIdsAsync(PulumiStack stack) =>
        [.. (await stack.ResourceIdsAsync()).Where(id => id.Contains("azure-native:", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];

    private static Task<ProcessResult> SetAsync(PulumiStack stack, string setting, string value) =>
        stack.Succeeds("config", "set", "--plaintext", "--path", $"redisinfra:{setting}", value);
}
