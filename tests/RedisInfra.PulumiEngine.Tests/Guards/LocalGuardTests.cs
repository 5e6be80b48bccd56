using System.Text.Json.Nodes;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The guards of <c>local</c> under Pulumi. <c>PreflightTests</c> tests their rules without servers.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class LocalGuardTests
{
    private const string Node = "cache-node-0";
    private const string Pair = "{ kind: replication, replicas: 1 }";

    // Too much for a limit of 64Mi. The default limit still has room for writes, although each value takes 1.25Mi and the backlog fills up.
    private const string Fill = "for i = 1, 32 do redis.call('SET', 'key-' .. i, string.rep('x', 1048576)) end";

    private static readonly string s_deployed = Stack();

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task Unsafe_changes_are_refused_with_and_without_a_record()
    {
        await using var stack = await EngineStack.Init(EngineStack.Pulumi, s_deployed);
        await stack.Deploy(s_deployed);
        await stack.Project.RedisCli(Node, "cache", "-n", "5", "EVAL", Fill, "0");
        var (servers, recordFile) = (stack.Project.ServerIds(), stack.Project.DeploymentPath("cache", "record.json"));
        var record = await File.ReadAllTextAsync(recordFile);

        await stack.AssertVerdicts(
            new("all nodes restart at once", Stack(port: 12200), "full-restart", Refuses: false),
            new("another topology", LocalStacks.Cache("{ kind: cluster }", "", port: 12200), "confirmation-required"),
            new("another directory", s_deployed.Replace("kind: local", "kind: local, directory: elsewhere", StringComparison.Ordinal), "directory-change"),
            new("a removed deployment", Renamed(Stack(port: 12200)), "confirmation-required"));
        await stack.AssertImpacts(
            new(Stack("memory: { limit: 512Mi }"), "memory.limit: default → 512Mi", "nodes: cache-node-1, cache-node-0 are updated without a restart", "clients: are not affected"),
            new(Stack("redis: { databases: 32 }"), "redis.databases: default → 32", "nodes: cache-node-1, cache-node-0 restart one at a time", "clients: see 2 switchovers"));
        Assert.Equal(record, await File.ReadAllTextAsync(recordFile));
        Assert.Equal(servers, stack.Project.ServerIds());

        // Without a record the guards read the engine's outputs, and the next update writes it again.
        File.Delete(recordFile);
        await stack.AssertVerdicts(new GuardCase("a skipped CA generation without a record", Stack(caRotation: 2), "rotation-skipped"));

        // The replica gets its new certificate. Then the update fails, because it cannot write the primary's files.
        var blockingDirectory = Directory.CreateDirectory(Path.Combine(stack.Project.DeploymentPath("cache", Node), "conf", "redis.conf.new"));
        Assert.NotEqual(0, (await stack.Up(Stack(caRotation: 1))).ExitCode);
        blockingDirectory.Delete();
        await stack.AssertVerdicts(new GuardCase("a rotation while the last is unfinished", Stack(caRotation: 2), "rotation-unfinished"));
        await stack.Deploy(s_deployed);
        Assert.Equal("32", await stack.Project.RedisCli(Node, "cache", "-n", "5", "DBSIZE"));
        await stack.AssertNoChanges(s_deployed);
        AssertHoldsNoSecret(await File.ReadAllTextAsync(recordFile), stack.Project);
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "prometheus-redis-exporter")]
    public async Task OfStack_drills_once_after_a_change_and_deletes_nothing_in_a_refused_removal()
    {
        static string Production(string memory = "128Mi", int port = 12100) =>
            Stack($"monitoring: {{ enabled: true, port: {port + 50} }}\n      memory: {{ limit: {memory} }}", port)
            + "\n  redisinfra:environment: production"
            + $"\n  redisinfra:verification: {{ drills: [graceful], {NoBudget.Setting} }}";
        await using var stack = await EngineStack.Init(EngineStack.OfStack, Production());

        // The graceful drill restarts the primary.
        int Drills() => File.ReadLines(Path.Combine(stack.Project.DeploymentPath("cache", Node), "run", "log"))
            .Count(line => line.Contains("Ready to accept connections", StringComparison.Ordinal)) - 1;

        await stack.Deploy(Production());
        await stack.AssertNoChanges(Production());
        Assert.Equal(1, Drills());
        await stack.Deploy(Production("256Mi"));
        await stack.AssertNoChanges(Production("256Mi"));
        Assert.Equal(2, Drills());

        await stack.Project.RedisCli(Node, "cache", "SET", "order", "paid");
        var servers = stack.Project.ServerIds();
        Assert.NotEqual(0, (await stack.UpPastErrors(Renamed(Production(port: 12200)))).ExitCode);
        Assert.Empty(servers.Except(stack.Project.ServerIds()));
        Assert.Equal("paid", await stack.Project.RedisCli(Node, "cache", "GET", "order"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Lost_keys_and_a_removal_need_the_consent_that_the_error_prints()
    {
        var renamed = LocalStacks.Standalone.Replace("cache:", "other:", StringComparison.Ordinal).Replace("12100", "12200", StringComparison.Ordinal);
        await using var stack = await EngineStack.Init(EngineStack.Pulumi, LocalStacks.Standalone);
        await stack.Deploy(LocalStacks.Standalone);
        await stack.Project.RedisCli(Node, "cache", "EVAL", "for i = 1, 100 do redis.call('SET', i, i) end", "0");
        var (servers, recordFile) = (stack.Project.ServerIds(), stack.Project.DeploymentPath("cache", "record.json"));

        // A deployment from before records existed gets one without a restart.
        File.Delete(recordFile);
        await stack.Deploy(LocalStacks.Standalone);
        Assert.Equal(servers, stack.Project.ServerIds());

        // As if an unfinished update had counted 150 keys, and the node then came back with 100.
        var record = JsonNode.Parse(await File.ReadAllTextAsync(recordFile))!;
        (record["keys"]!["unproven"], record["keys"]!["shards"]!["0"]!["keys"]) = (true, 150);
        await File.WriteAllTextAsync(recordFile, record.ToJsonString());
        await stack.Project.RedisCli(Node, "cache", "SAVE");
        await LocalCache.Kill(stack.Project, Node);
        var fewer = await stack.Up(LocalStacks.Standalone);
        Assert.True(fewer.ExitCode != 0 && fewer.ToString().Contains("[keys-lost]", StringComparison.Ordinal), fewer.ToString());

        await LocalCache.Kill(stack.Project, Node);
        Directory.Delete(Path.Combine(stack.Project.DeploymentPath("cache", Node), "data"), recursive: true);
        await stack.Up(LocalStacks.Standalone);
        var lost = await stack.Up(LocalStacks.Standalone); // a retry must not pass either
        Assert.True(lost.ExitCode != 0 && lost.ToString().Contains("[shard-empty]", StringComparison.Ordinal), lost.ToString());
        await stack.Deploy(LocalStacks.Standalone + lost.ConfirmationLines());

        var refused = await stack.Up(renamed + lost.ConfirmationLines());
        Assert.Contains("[confirmation-required]", refused.ToString(), StringComparison.Ordinal);
        await stack.Deploy(renamed + refused.ConfirmationLines());
        Assert.False(Directory.Exists(stack.Project.DeploymentPath("cache", "")));

        await stack.Destroy(renamed);
        Assert.False(Directory.Exists(stack.Project.DeploymentPath("other", "")));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "prometheus-redis-exporter")]
    public async Task Production_refuses_a_crash_drill_and_recovers_from_a_killed_drill()
    {
        var production = $"{Stack("monitoring: { enabled: true }")}\n  redisinfra:environment: production";
        await using var stack = await EngineStack.Init(EngineStack.Pulumi, production);
        await stack.Deploy(production);
        var (targets, recordFile) = (await stack.TargetsOptions(), stack.Project.DeploymentPath("cache", "record.json"));

        foreach (var options in new string[][] { [], targets })
        {
            var refused = await stack.Verify(["--drill", "crash", .. options]);
            Assert.True(refused.ExitCode == 2 && refused.ToString().Contains("[production-rule]", StringComparison.Ordinal), refused.ToString());
        }

        await stack.AssertVerdicts(new GuardCase("a crash drill after each change", $"{production}\n  redisinfra:verification: {{ drills: [crash] }}", "production-rule"));
        foreach (var run in new Func<Task<ProcessResult>>[] { () => stack.Up(production), () => stack.Verify(targets) })
        {
            await KilledDrill.LeaveDown(stack.Project, "cache-node-1");
            var recovered = await run();
            Assert.True(recovered.ExitCode == 0, recovered.ToString());
            MessageAssert.Contains("cache ... cache-node-1 ... [drill-healed]", recovered.Output);
            Assert.Contains(KilledDrill.NoneDisturbed, await File.ReadAllTextAsync(recordFile), StringComparison.Ordinal);
        }
    }

    private static string Stack(string setting = "", int port = 12100, int caRotation = 0) =>
        LocalStacks.Cache(Pair, $"tls: {{ enabled: true, rotation: {caRotation} }}\n      waivers: {{ backup: a test }}\n      {setting}", port);

    private static string Renamed(string file) => file.Replace("cache:", "other:", StringComparison.Ordinal);

    private static void AssertHoldsNoSecret(string record, TestProject project)
    {
        var secrets = Directory.GetFiles(Path.Combine(project.DeploymentPath("cache", Node), "secrets"))
            .SelectMany(File.ReadAllLines)
            .Where(line => line.Length >= 32)
            .ToList();
        Assert.NotEmpty(secrets);
        Assert.DoesNotContain(secrets, secret => record.Contains(secret, StringComparison.Ordinal));
    }
}
