using System.Text.Json.Nodes;
using StackExchange.Redis;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Both engines on a daemon whose container addresses are unreachable, and which only <c>docker context</c> selects.</summary>
[Runs(Needs.Isolation)]
public sealed class DesktopTests
{
    private const int Keys = 20;

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "dockerd", Needs.QuietMachine)]
    public async Task The_dev_stack_is_deployed_verified_and_drilled_without_edits()
    {
        await using var daemon = await StartDaemonAsync();
        await using var project = new TestProject(Repository.Read("Pulumi.dev.yaml"), "dev") { DestroysOnDispose = false };
        project.CommandPrefix = ["env", $"DOCKER_CONFIG={daemon.Config}"];

        await project.Succeeds("up");

        var outputs = await project.Outputs();
        await WriteKeysAsync(outputs);
        await AssertHasKeysAsync(outputs);
        var published = daemon.Docker("ps", "--format", "{{.Ports}}").Split([',', '\n'], StringSplitOptions.TrimEntries).Where(port => port.Contains("->", StringComparison.Ordinal));
        Assert.NotEmpty(published);
        Assert.All(published, port => Assert.StartsWith("127.0.0.1:", port, StringComparison.Ordinal));
        await project.Succeeds("preview", "--detailed-exitcode");
        await project.Succeeds("status");
        await project.Succeeds("backup", "--to", "backups");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "dockerd")]
    public async Task Pulumi_follows_the_context_and_scales_repairs_moves_and_destroys()
    {
        await using var daemon = await StartDaemonAsync();
        await using var stack = await PulumiStack.Init(StackFile(replicas: 1), "dev");
        stack.Environment["DOCKER_CONFIG"] = daemon.Config;

        await AssertChangesKeepKeysAsync(daemon, stack);

        await stack.Succeeds("up", "--yes", "--skip-preview", "--expect-no-changes");
        await stack.WithPulumiOnPath().Succeeds("status");
        await stack.Destroy();
        Assert.Empty(daemon.Docker("ps", "--all", "--quiet"));
    }

    private static async Task AssertChangesKeepKeysAsync(DesktopDaemon daemon, PulumiStack stack)
    {
        await stack.Up();
        await WriteKeysAsync(await stack.Outputs());

        // The nodes are replaced one at a time, because their configuration has the number of replicas. Their network must stay.
        var before = daemon.StartOf("dev-cache-loopback");
        stack.WriteStack(StackFile(replicas: 2));
        await stack.Up();
        Assert.Equal(before, daemon.StartOf("dev-cache-loopback"));

        daemon.Docker("restart", "dev-cache-loopback");
        await stack.Up();
        await AssertHasKeysAsync(await stack.Outputs());

        stack.WriteStack(StackFile(replicas: 2, port: 6500));
        await stack.Up();
        var moved = await stack.Outputs();
        Assert.Contains("127.0.0.1:6500", moved["deployments"]!["cache"]!["endpoints"]!.ToJsonString(), StringComparison.Ordinal);
        await AssertHasKeysAsync(moved);
    }

    private static string StackFile(int replicas, int port = 6390) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: replication, replicas: {{replicas}} }
              platform: { kind: docker }
              networking: { port: {{port}} }
          redisinfra:verification: { drills: [] }
        """;

    private static Task<DesktopDaemon> StartDaemonAsync()
    {
        var defaults = new Components.DockerPlatform();
        return DesktopDaemon.StartAsync((TestImage.Name, defaults.Image), ("redisinfra-test/exporter:latest", defaults.ExporterImage));
    }

    private static Task WriteKeysAsync(JsonNode outputs) => ForEachKeyAsync(outputs, (database, key) => database.StringSetAsync(key, key));

    private static Task AssertHasKeysAsync(JsonNode outputs) =>
        ForEachKeyAsync(outputs, async (database, key) => Assert.Equal(key, (string?)await database.StringGetAsync(key)));

    // Connects as an application on this machine does, with nothing but the connection string.
    private static async Task ForEachKeyAsync(JsonNode outputs, Func<IDatabase, string, Task> use)
    {
        foreach (var (_, deployment) in outputs["deployments"]!.AsObject())
        {
            await using var client = await ConnectionMultiplexer.ConnectAsync(ConnectionStrings.WithLongTimeouts((string)deployment!["connectionString"]!));
            for (var number = 0; number < Keys; number++)
                await use(client.GetDatabase(), $"key-{number}");
        }
    }
}
