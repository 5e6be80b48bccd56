using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using StackExchange.Redis;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The day-two commands work on a stack that <c>pulumi up</c> deployed.</summary>
[Isolated]
[UnsupportedOSPlatform("windows")]
public sealed class LocalDayTwoTests
{
    private const string Replication = "{ kind: replication, replicas: 1 }";

    [PulumiFact]
    public async Task Every_command_works_and_the_next_update_has_no_changes()
    {
        await using var cache = await LocalCache.Deploy(LocalCache.File(Replication));
        var checkout = cache.Stack.WithPulumiOnPath();
        var password = await PasswordOf(cache);

        Assert.Contains("cache-node-1", await checkout.Output("status"));
        Assert.Contains("Ready to accept connections", await checkout.Output("logs", "--node", "cache-node-0"));
        var outputs = await checkout.Output("outputs");
        Assert.Contains("cache.nodes[1].name = cache-node-1", outputs);
        Assert.DoesNotContain(password, outputs);
        await checkout.Succeeds("verify");
        Assert.Contains("[nothing-damaged]", await checkout.Output("repair"));

        await DayTwoSteps.BackUpAndRestore(checkout);
        var snapshot = Directory.GetFiles(Path.Combine(checkout.Root, "backups"), "*.rdb*", SearchOption.AllDirectories).Single();
        Assert.Contains("5,000 keys", await checkout.Output("import", "--deployment", "cache", "--from", snapshot, "--overwrite", "--yes"));

        var servers = checkout.ServerIds();
        await checkout.Succeeds("restart", "--node", "cache-node-1");
        Assert.Single(checkout.ServerIds().Except(servers));

        await checkout.Redis("CONFIG SET maxmemory-policy allkeys-random");
        var drift = await checkout.Run("drift");
        Assert.True(drift.ExitCode == 3 && drift.Output.Contains("maxmemory-policy"), drift.ToString());
        await checkout.Redis("CONFIG SET maxmemory-policy noeviction");

        await DayTwoSteps.RotateUnderAWriter(checkout);
        Assert.NotEqual(password, await PasswordOf(cache));

        await cache.Stack.Up("--expect-no-changes");
        await cache.HasAllKeys();
        Assert.False(File.Exists(checkout.StateFile));
    }

    [PulumiFact]
    public async Task An_update_and_a_running_command_exclude_each_other()
    {
        await using var stack = await PulumiStack.Init(Checkout.One);
        var directory = Directory.CreateDirectory(Path.Combine(stack.Checkout.Root, ".redisinfra")).FullName;

        await using (File.Open(Path.Combine(directory, "local.lock"), FileMode.Create, FileAccess.Write, FileShare.None))
            Assert.Contains(Codes.StackLocked, (await stack.UpFails()).Output);

        Assert.Empty(stack.Checkout.Servers());
    }

    [PulumiFact(Effort.Thorough)]
    public async Task Users_passwords_and_certificates_rotate_and_a_grace_period_revokes()
    {
        await using var cache = await LocalCache.Deploy(LocalCache.File(
            "{ kind: sentinel, replicas: 1, sentinels: 3 }", "tls: { enabled: true }", "auth: { users: { shop: { keys: [\"*\"] } } }"));
        var checkout = cache.Stack.WithPulumiOnPath();

        await DayTwoSteps.RotateUnderAWriter(checkout, "--certificates");
        await DayTwoSteps.RotateUnderAWriter(checkout, "--user", "shop");
        var before = (await cache.Stack.Outputs())["deployments"]!["cache"]!;
        await checkout.Succeeds("rotate", "--grace", "1s");

        await Assert.ThrowsAnyAsync<RedisException>(async () =>
        {
            await using var connection = await Application.ConnectAsync(before);
            await connection.GetDatabase().PingAsync();
        });
        await cache.Stack.Up("--expect-no-changes");
        await cache.HasAllKeys();
    }

    [PulumiFact(Effort.Thorough, "git")]
    public async Task Targets_proofs_and_the_stack_list_work_and_destroy_names_the_right_engine()
    {
        await using var cache = await LocalCache.Deploy(LocalCache.File(Replication, "monitoring: { enabled: false }"));
        var checkout = cache.Checkout;
        await File.WriteAllTextAsync(Path.Combine(checkout.Root, "targets.json"), (await cache.Stack.Succeeds("stack", "output", "targets", "--show-secrets")).Output);
        foreach (var command in new[] { "status", "drift", "outputs", "repair", "backup --to backups", "restore --deployment cache --from backups --overwrite", "restart", "connect PING" })
            await checkout.Succeeds([.. command.Split(' '), "--targets", "targets.json"]);
        await cache.Ask("cache-node-0", "CONFIG", "SET", "maxmemory-policy", "allkeys-random");
        Assert.Equal(3, (await checkout.Run("drift", "--targets", "targets.json")).ExitCode);
        await cache.Stack.Up();

        cache.Stack.Environment["REDISINFRA_PROOF_KEY"] = new('k', 32);
        cache.Stack.WithPulumiOnPath();
        using (var git = System.Diagnostics.Process.Start("sh", ["-c", "cd \"$0\" && git init -q && git add Pulumi* && git -c user.name=t -c user.email=t@t commit -qm t", checkout.Root]))
            await git.WaitForExitAsync();
        await checkout.Succeeds("verify", "--drill", "graceful", "--proof", "proof.json");
        Assert.Contains("[changes-not-applied]", (await checkout.Run("verify", "--proof", "proof.json", "-c", "redisinfra:deployments.cache.memory.limit=256Mi")).Error);
        Assert.Contains("[owned-by-other-engine]", (await checkout.Run("destroy", "--yes")).Error);

        checkout.NamesStack = false;
        var listed = JsonNode.Parse(await checkout.Output("stacks", "--json"))!["stacks"]![0]!;
        Assert.Equal(("deployed with Pulumi", "cache"), ((string?)listed["state"], (string?)listed["deployments"]![0]));
        cache.Stack.Environment["PULUMI_CONFIG_PASSPHRASE"] = "wrong";
        Assert.Contains("[wrong-passphrase]", (await cache.Stack.WithPulumiOnPath().Run("status")).Error);
    }

    private static async Task<string> PasswordOf(LocalCache cache) => (string)(await cache.Stack.Outputs())["deployments"]!["cache"]!["password"]!;
}
