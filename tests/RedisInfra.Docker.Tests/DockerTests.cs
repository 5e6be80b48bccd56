using System.Text.Json.Nodes;

namespace RedisInfra.Docker.Tests;

/// <summary>The four topologies in one stack under the embedded engine.</summary>
public sealed class DockerTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    private const string Valkey8 = "redisinfra-test/valkey:8.1";
    private const string Exporter = "redisinfra-test/exporter:latest";
    private const int Nodes = 16;
    private const int Exporters = 4;

    private static readonly string[] s_keys = [.. Enumerable.Range(0, 200).Select(i => $"key-{i}")];
    private static readonly string[] s_nodesWithKeys = ["catalog-node-0", "events-shard-0-0"];

    // Alone, because the fence closes only a second or two before the promotion.
    [Fact, Runs(Tier.Ci, Needs.Docker, Needs.QuietMachine)]
    public async Task Sentinel_passes_the_partition_drill()
    {
        await using var stack = new DockerStack();
        stack.Project.WriteStack($$"""
            config:
              redisinfra:deployments:
                sessions:
                  topology: { kind: sentinel, replicas: 2, sentinels: 3 }
                  platform: { kind: docker, image: "{{TestImage.Name}}", subnet: {{stack.Reservation.Subnet(0)}} }
            """);
        await stack.Project.Up();
        await Drill(stack, ["sessions"], "partition");
    }

    [Fact, Runs(Tier.Ci, Needs.Docker, Exporter)]
    public Task Cluster_passes_the_crash_drill_with_the_fast_failover() =>
        OnFourTopologies(stack => Drill(stack, ["events"], "crash"));

    [Fact, Runs(Tier.Thorough, Needs.Docker, Exporter)]
    public Task Cluster_passes_the_partition_drill() => OnFourTopologies(stack => Drill(stack, ["events"], "partition"));

    [Fact, Runs(Tier.Ci, Needs.Docker, Exporter)]
    public Task Containers_show_no_secret_and_run_unprivileged() => OnFourTopologies(async stack =>
    {
        const string Node = "sessions-node-0";
        const string Password = $"/redisinfra/nodes/{Node}/secrets/operator";
        var containers = stack.Containers();
        var seen = DockerDaemon.Do(["inspect", .. containers]) + string.Concat(containers.Select(DockerDaemon.Logs));
        var deployments = (await stack.Project.Outputs())["deployments"]!.AsObject();
        var secrets = deployments.Select(d => (string)d.Value!["password"]!).Append(stack.Exec(Node, "cat", Password));
        Assert.All(secrets, secret => Assert.DoesNotContain(secret, seen, StringComparison.Ordinal));
        Assert.Equal("400 999", stack.Exec(Node, "stat", "-c", "%a %u", Password));
        Assert.Equal("999", stack.Exec(Node, "id", "-u"));
        Assert.Null(DockerDaemon.Try("exec", stack.Container(Node), "touch", "/anything"));
    });

    [Fact, Runs(Tier.Ci, Needs.Docker, Exporter)]
    public Task Another_up_changes_nothing() => OnFourTopologies(async stack =>
    {
        var second = await stack.Project.Run("up", "--skip-drills", "--json");
        Assert.True(second.ExitCode == 0, second.ToString());
        var operations = JsonNode.Parse(second.Output)!["operations"]!.AsArray();
        Assert.Empty(operations.Where(o => (string?)o!["operation"] != "same").Select(o => o!.ToJsonString()));
    });

    [Fact, Runs(Tier.Ci, Needs.Docker, Exporter)]
    public Task Up_brings_back_containers_that_were_killed_or_removed() => OnFourTopologies(async stack =>
    {
        var value = WriteKeys(stack);
        bool HasWrittenAof(string node) => stack.Redis(node, ["INFO persistence"])
            .Any(line => line.Trim() == "aof_buffer_length:0");
        await Eventually.TrueAsync(() => s_nodesWithKeys.All(HasWrittenAof));
        stack.Kill("cache-node-0", "catalog-node-0", "sessions-node-0", "sessions-sentinel-1", "events-shard-0-0", "events-exporter");
        DockerDaemon.Do("rm", "--force", "--volumes", stack.Container("events-shard-1-1"));
        await stack.Project.Up();
        AssertHasKeys(stack, value);
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker, Exporter)]
    public Task A_manual_failover_replaces_the_primaries_that_no_election_can() => OnFourTopologies(async stack =>
    {
        var value = WriteKeys(stack);
        string[] nodes = ["catalog-node-0", "events-shard-0-0", "events-shard-0-1", "events-shard-1-0", "events-shard-1-1"];
        stack.Kill([.. nodes.Where(stack.IsPrimary)]);
        await stack.Project.Succeeds("failover", "--yes");
        await stack.Project.Up();
        await stack.Project.Succeeds("failover", "--node", "events-shard-0-0", "--yes");
        AssertHasKeys(stack, value);
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker, Exporter)]
    public Task Deployments_grow_and_shrink() => OnFourTopologies(async stack =>
    {
        var value = WriteKeys(stack);
        await stack.Project.Succeeds(
            "up", "--skip-drills",
            "-c", "redisinfra:deployments.sessions.topology.replicas=3",
            "-c", "redisinfra:deployments.events.topology.shards=4");
        Assert.Equal(Nodes + Exporters + 3, stack.Running().Length);
        await stack.Project.Up();
        AssertHasKeys(stack, value);
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker, Valkey8, Exporter)]
    public async Task Drills_and_a_reboot_pass_on_Valkey_with_client_certificates()
    {
        await using var stack = await DeployAsync(Valkey8, "{ enabled: true, clientCertificates: required }");
        await Drill(stack, ["sessions", "events"], "graceful", "crash");
        await Reboot(stack);
    }

    private Task OnFourTopologies(Func<DockerStack, Task> test) =>
        shared.UseAsync(nameof(DockerTests), () => DeployAsync(TestImage.Name), keep: true, test: async stack =>
        {
            await test(stack);
            Assert.Equal(Nodes + Exporters, stack.Running().Length);
        });

    private static Task<DockerStack> DeployAsync(string image, string tls = "{ enabled: false }") => DockerStack.SetUpAsync(new DockerStack(), stack =>
    {
        stack.Project.WriteStack($$"""
            config:
              redisinfra:verification: { {{NoBudget.Setting}} }
              redisinfra:defaults:
                platform: { kind: docker, image: "{{image}}", exporterImage: "{{Exporter}}" }
                memory: { limit: 128Mi }
                monitoring: { enabled: true }
                tls: {{tls}}
              redisinfra:deployments:
                cache: { topology: { kind: standalone }, platform: { subnet: {{stack.Reservation.Subnet(0)}} } }
                catalog: { topology: { kind: replication, replicas: 2 }, platform: { subnet: {{stack.Reservation.Subnet(1)}} } }
                sessions: { topology: { kind: sentinel, replicas: 2, sentinels: 3 }, platform: { subnet: {{stack.Reservation.Subnet(2)}} } }
                events:
                  topology: { kind: cluster, shards: 3, replicasPerShard: 1 }
                  platform: { subnet: {{stack.Reservation.Subnet(3)}} }
                  failover: { fast: true }
            """);
        return stack.Project.Up();
    });

    // One deployment at a time: on two cores, the faults of one would slow down the failover of another.
    private static async Task Drill(DockerStack stack, string[] deployments, params string[] drills)
    {
        foreach (var deployment in deployments)
            await stack.Project.Succeeds(["verify", "--deployment", deployment, .. drills.SelectMany(drill => new[] { "--drill", drill })]);
    }

    private static async Task Reboot(DockerStack stack)
    {
        var value = WriteKeys(stack);
        var running = stack.Running();
        DockerDaemon.Do(["kill", .. running]);
        DockerDaemon.Do(["start", .. running]);
        await stack.Project.Succeeds("verify");
        AssertHasKeys(stack, value);
    }

    /// <summary>Sets all keys to a value that no earlier test wrote, and returns the value.</summary>
    private static string WriteKeys(DockerStack stack)
    {
        var value = Guid.NewGuid().ToString("N");
        // A drill may have promoted another node of the replication. In the cluster, redis-cli follows redirects.
        var catalogPrimary = Enumerable.Range(0, 3).Select(i => $"catalog-node-{i}").Single(stack.IsPrimary);
        foreach (var node in new[] { catalogPrimary, "events-shard-0-0" })
            Assert.Equal(s_keys.Select(_ => "OK"), stack.Redis(node, s_keys.Select(key => $"SET {key} {value}")));
        return value;
    }

    private static void AssertHasKeys(DockerStack stack, string value) =>
        Assert.All(s_nodesWithKeys, node => Assert.Equal(s_keys.Select(_ => value), stack.Redis(node, s_keys.Select(key => $"GET {key}"))));
}
