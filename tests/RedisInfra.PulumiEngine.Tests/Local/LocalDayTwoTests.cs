using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The day-two commands work on a stack that <c>pulumi up</c> deployed.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalDayTwoTests
{
    private const string Replication = "{ kind: replication, replicas: 1 }";

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Every_command_works_and_the_next_update_has_no_changes()
    {
        await using var cache = await LocalCache.Deploy(LocalCache.StackFile(Replication, "tls: { enabled: true }"));
        var project = cache.Stack.WithPulumiOnPath();
        var password = await PasswordOf(cache);

        Assert.Contains("cache-node-1", await project.Output("status"));
        Assert.Contains("Ready to accept connections", await project.Output("logs", "--node", "cache-node-0"));
        var outputs = await project.Output("outputs");
        Assert.Contains("cache.nodes[1].name = cache-node-1", outputs);
        Assert.DoesNotContain(password, outputs);
        await project.Succeeds("verify");
        Assert.Contains("[nothing-damaged]", await project.Output("repair"));

        await DayTwoSteps.BackUpAndRestore(project);
        var snapshot = Directory.GetFiles(Path.Combine(project.Root, "backups"), "*.rdb*", SearchOption.AllDirectories).Single();
        Assert.Contains("5,000 keys", await project.Output("import", "--deployment", "cache", "--from", snapshot, "--overwrite", "--yes"));

        var servers = project.ServerIds();
        await project.Succeeds("restart", "--node", "cache-node-1");
        Assert.Single(project.ServerIds().Except(servers));

        await project.Redis("CONFIG SET maxmemory-policy allkeys-random");
        var drift = await project.Run("drift");
        Assert.True(drift.ExitCode == 3 && drift.Output.Contains("maxmemory-policy"), drift.ToString());
        await project.Redis("CONFIG SET maxmemory-policy noeviction");

        await DayTwoSteps.RotateUnderAWriter(project, "--certificates");
        await DayTwoSteps.RotateUnderAWriter(project);
        Assert.NotEqual(password, await PasswordOf(cache));

        await cache.Stack.Up("--expect-no-changes");
        await cache.AssertHasAllKeys();
        Assert.False(File.Exists(project.StateFile));
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task An_update_and_a_running_command_exclude_each_other()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);
        var directory = Directory.CreateDirectory(Path.Combine(stack.Project.Root, ".redisinfra")).FullName;

        await using (File.Open(Path.Combine(directory, "local.lock"), FileMode.Create, FileAccess.Write, FileShare.None))
            Assert.Contains(Codes.StackLocked, (await stack.UpFails()).Output);

        Assert.Empty(stack.Project.Servers());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "git")]
    public async Task Targets_and_the_stack_list_work_and_an_unapplied_proof_and_destroy_are_refused()
    {
        await using var cache = await LocalCache.Deploy(LocalCache.StackFile(Replication, "monitoring: { enabled: false }"));
        var project = cache.Project;
        var targets = await cache.Stack.Succeeds("stack", "output", "targets", "--show-secrets");
        await File.WriteAllTextAsync(Path.Combine(project.Root, "targets.json"), targets.Output);
        string[] commands =
        [
            "status", "drift --leave-out resources", "outputs", "repair",
            "backup --to backups", "restore --deployment cache --from backups --overwrite", "restart", "connect PING",
        ];
        foreach (var command in commands)
            await project.Succeeds([.. command.Split(' '), "--targets", "targets.json"]);
        Assert.Equal(1, (await project.Run("drift", "--targets", "targets.json")).ExitCode);
        await cache.Ask("cache-node-0", "CONFIG", "SET", "maxmemory-policy", "allkeys-random");
        Assert.Equal(3, (await project.Run("drift", "--targets", "targets.json")).ExitCode);
        await cache.Stack.Up();

        cache.Stack.Environment["REDISINFRA_PROOF_KEY"] = new('k', 32);
        cache.Stack.WithPulumiOnPath();
        await GitRepository.CommitAsync(project.Root, "Pulumi*");
        var unapplied = await project.Run("verify", "--proof", "proof.json", "-c", "redisinfra:deployments.cache.memory.limit=256Mi");
        Assert.Contains("[changes-not-applied]", unapplied.Error);
        Assert.Contains("[owned-by-other-engine]", (await project.Run("destroy", "--yes")).Error);

        project.PassesStackOption = false;
        var listed = JsonNode.Parse(await project.Output("stacks", "--json"))!["stacks"]![0]!;
        Assert.Equal(("deployed with Pulumi", "cache"), ((string?)listed["state"], (string?)listed["deployments"]![0]));
        cache.Stack.Environment["PULUMI_CONFIG_PASSPHRASE"] = "wrong";
        Assert.Contains("[wrong-passphrase]", (await cache.Stack.WithPulumiOnPath().Run("status")).Error);
    }

    private static async Task<string> PasswordOf(LocalCache cache) => (string)(await cache.Stack.Outputs())["deployments"]!["cache"]!["password"]!;
}
