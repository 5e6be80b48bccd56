using System.Text.Json.Nodes;
using static RedisInfra.PulumiBridge.Providers.Azure.ArmTypeNames;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The updates of the Azure tutorial under the real engine. Azure and Kubernetes are doubles, so no image is pushed and no backup is taken.</summary>
[Runs(Needs.Isolation)]
public sealed class AksTutorialTests
{
    private static readonly string s_tutorial = Repository.Read("docs/tutorials/production-on-azure.md").Split("```yaml\n")[1].Split("```")[0];

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task Two_updates_of_an_empty_subscription_schedule_backups_without_a_key()
    {
        Assert.EndsWith(s_tutorial, Repository.Read("templates/redisinfra/aks/Pulumi.prod.yaml"), StringComparison.Ordinal);
        using var cluster = new FakeApiServer();
        await using var stack = await InitAsync(s_tutorial);

        var printed = (await stack.Up()).Output;
        MessageAssert.Contains("`prometheus.actionGroups` ... [aks-requirements]", printed);
        MessageAssert.Contains("redisinfra image --stack prod", printed);
        Assert.DoesNotMatch(@"\[(backups-need-image|no-action-group)]|\(K7\)", printed);
        MessageAssert.Contains("sessions.backup.schedule: ... [backups-need-image]", (await stack.UpFails()).Output);
        Assert.Null(cluster.Find("cronjobs", "sessions-backup"));
        var backups = (await stack.Outputs())["backups"]!;
        stack.WriteStack(AsImageLeavesIt(s_tutorial, (string)backups["name"]!));
        stack.Environment["REDISINFRA_TEST_AZURE_CALLER"] = "colleague";
        await stack.Up("--skip-preview");

        var resources = await stack.Resources();
        JsonNode Named(string name) => resources.Single(resource => ((string)resource["urn"]!).EndsWith($"::{name}", StringComparison.Ordinal));
        string Grant(string name) => $"{Named(name)["inputs"]!["principalId"]} {Named(name)["inputs"]!["scope"]}";
        var identity = Named("aks-backups-identity")["outputs"]!;
        Assert.Equal($"{identity["principalId"]} {backups["storage"]}", Grant("aks-backups-writer"));
        Assert.Equal($"deployer {backups["storage"]}", Grant("aks-backups-deployer"));
        Assert.Equal($"kubelet-of-redis-prod {Named("aks-backups-registry")["id"]}", Grant("aks-backups-pull"));
        Assert.False((bool)Named("aks-backups-storage")["inputs"]!["allowSharedKeyAccess"]!);

        var pod = cluster.Find("cronjobs", "sessions-backup")!["spec"]!["jobTemplate"]!["spec"]!["template"]!;
        var account = cluster.Find("serviceaccounts", (string)pod["spec"]!["serviceAccountName"]!)!["metadata"]!;
        Assert.Equal("true", (string?)pod["metadata"]!["labels"]!["azure.workload.identity/use"]);
        Assert.Equal((string?)identity["clientId"], (string?)account["annotations"]!["azure.workload.identity/client-id"]);
        Assert.Equal($"system:serviceaccount:redis:{account["name"]}", (string?)Named("sessions-backup-federation")["inputs"]!["subject"]);
        Assert.Contains((string)backups["url"]!, pod.ToJsonString(), StringComparison.Ordinal);
        Assert.Contains(resources, resource => resource["inputs"]?["rules"]?.ToJsonString().Contains("RedisBackupLate", StringComparison.Ordinal) == true);

        await DestroyAsync(stack);
        Assert.Equal((true, true, false), (stack.AzureHas(Storage), stack.AzureHas(Container), stack.AzureHas(Cluster)));
    }

    [Theory, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    [InlineData("aks-cluster", false)]
    [InlineData("aks-pool", true)]
    public async Task After_a_quota_error_the_stack_deploys_to_another_region(string refused, bool leavesCluster)
    {
        var first = s_tutorial.Replace("location: northeurope, ", "", StringComparison.Ordinal);
        using var cluster = new FakeApiServer();
        await using var stack = await InitAsync(first);
        stack.Environment["REDISINFRA_TEST_AZURE_NO_QUOTA"] = refused;
        MessageAssert.Contains("QuotaExceeded", (await stack.UpFails()).Output);
        stack.Environment.Remove("REDISINFRA_TEST_AZURE_NO_QUOTA");

        stack.WriteStack(first.Replace("swedencentral", "francecentral", StringComparison.Ordinal));
        if (leavesCluster)
        {
            MessageAssert.Contains("`If the first update fails` ... [cluster-replacement]", (await stack.UpFails()).Output);
            await DestroyAsync(stack);
        }

        await stack.Up();
        Assert.All([Cluster, Storage], type => Assert.Equal("francecentral", stack.Azure().OfType(type).Single().Text("location")));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task A_new_stack_uses_the_backups_and_the_image_of_a_lost_region()
    {
        var file = AsImageLeavesIt(s_tutorial, "shopredis");
        await using var lost = await InitAsync(file);
        using (new FakeApiServer())
        {
            await lost.Up("--skip-preview");
            lost.WriteStack(file.Replace("location: northeurope, ", "", StringComparison.Ordinal));
            MessageAssert.Contains("`backups.location: northeurope` ... [storage-replacement]", (await lost.UpFails()).Output);
        }

        var subscription = lost.Environment["REDISINFRA_TEST_AZURE"];
        lost.Azure().Delete(lost.Azure().OfType(Cluster).Single().Id);
        var section = Repository.ReadFilledIn("docs/how-to/aks.md").Split("\n## Recover from a lost region")[1];
        var documented = section.Split("   ```yaml\n")[1].Split("   ```")[0].Replace("\n   ", "\n", StringComparison.Ordinal).TrimStart();
        using var cluster = new FakeApiServer();
        await using var recovery = await InitAsync(documented + file[file.IndexOf("  redisinfra:defaults", StringComparison.Ordinal)..], "prod-recovery");
        recovery.Environment["REDISINFRA_TEST_AZURE"] = subscription;

        await recovery.Up("--skip-preview");

        var scheduled = cluster.Find("cronjobs", "sessions-backup")!.ToJsonString();
        Assert.Contains((string)(await lost.Outputs())["backups"]!["url"]!, scheduled, StringComparison.Ordinal);
        var roles = (await recovery.Resources()).Select(resource => (string?)resource["inputs"]?["scope"]).OfType<string>();
        Assert.Equal(["redis-backups", "redis-recovery", "shopredis"], roles.Select(scope => scope.Split('/')[^1]).Order(StringComparer.Ordinal));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task Backups_are_added_to_a_deployed_stack_and_found_again_after_a_destroy()
    {
        var shipped = Repository.Read("Pulumi.prod.yaml").Replace("    events:", "    # events:", StringComparison.Ordinal);
        var withBackups = ShippedProd.WithAksBackups(shipped);
        using var cluster = new FakeApiServer();
        await using var stack = await InitAsync(ShippedProd.WithoutBackups(shipped));
        await stack.Up("--skip-preview");
        var nodes = cluster.Find("statefulsets", "sessions-node");

        stack.WriteStack(AsImageLeavesIt(withBackups, "shopredis"));
        await stack.Up();
        Assert.Same(nodes, cluster.Find("statefulsets", "sessions-node"));
        stack.Environment["REDISINFRA_TEST_AZURE_CALLER"] = "drift-check";
        await stack.Succeeds("preview", "--expect-no-changes");

        var backups = (await stack.Outputs())["backups"]!;
        await DestroyAsync(stack);
        stack.WriteStack(withBackups.Replace("backups: {", $"backups: {{ name: shopredis, storage: {backups["storage"]},", StringComparison.Ordinal));
        await stack.Up("--skip-preview");
        Assert.Equal(backups.ToJsonString(), (await stack.Outputs())["backups"]!.ToJsonString());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task An_image_that_cannot_be_pulled_fails_even_the_first_update()
    {
        using var cluster = new FakeApiServer { PullFailure = "ErrImagePull" };
        await using var stack = await InitAsync(AsImageLeavesIt(s_tutorial, "shopredis"));

        MessageAssert.Contains("redis-verifier:1: ErrImagePull ... [image-not-pulled]", (await stack.UpFails()).Output);

        cluster.PullFailure = null;
        await stack.Up("--skip-preview");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task The_preview_warns_of_a_Kubernetes_that_gives_pods_no_zone()
    {
        using var cluster = new FakeApiServer();
        await using var stack = await InitAsync("""
            config:
              redisinfra:environment: development
              redisinfra:cluster: { context: fake }
              redisinfra:deployments:
                events: { topology: { kind: cluster }, platform: { kind: kubernetes, zoneSpread: required } }
            """);

        MessageAssert.Contains("platform.zoneSpread ... 1.34.3 ... [zone-label-missing]", (await stack.Succeeds("preview")).Output);
    }

    private static async Task<PulumiStack> InitAsync(string file, string name = "prod")
    {
        var stack = await PulumiStack.Init(file, name);
        stack.UseAzure();
        stack.MakeAzureInstant();
        return stack;
    }

    private static async Task DestroyAsync(PulumiStack stack)
    {
        await stack.Succeeds("state", "unprotect", "--all", "--yes");
        await stack.Destroy();
    }

    internal static string AsImageLeavesIt(string file, string name) => file
        .Replace("backups: {", $"backups: {{ name: {name},", StringComparison.Ordinal)
        .Replace("kind: kubernetes\n", $"kind: kubernetes\n      verificationImage: {name}.azurecr.io/redis-verifier:1\n", StringComparison.Ordinal);
}
