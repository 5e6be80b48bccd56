using System.Diagnostics;
using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The next run repairs what a killed drill left behind.</summary>
public sealed class KilledDrillTests
{
    private const string Stack = """
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: sentinel, replicas: 1, sentinels: 3 }
              platform: { kind: local }
              failover: { downAfter: 5s }
              networking: { port: 12100, sentinelPort: 12110 }
        """;

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_next_run_restarts_a_node_that_a_killed_drill_left_down()
    {
        await using var project = new TestProject(Stack);
        var up = await project.Run("up");
        Assert.True(up.ExitCode == 0, up.ToString());
        string DisturbedNodes() => JsonNode.Parse(File.ReadAllText(project.DeploymentPath("cache", "record.json")))!["disturbedNodes"]!.ToJsonString();

        // The crash drill restarts its node too soon to be killed reliably before that. The freeze drill lasts for `downAfter`.
        using (var drill = project.Start("verify", "--drill", "freeze"))
        {
            await Until(() => DisturbedNodes() != "[]");
            drill.Kill();
            await drill.WaitForExitAsync();
        }

        Assert.Contains("cache-node-0", DisturbedNodes());
        await Host.Control(project, "cache", 0, "crash");
        await Until(() => project.Servers().Count() == 4);

        var recovery = await project.Run("verify");
        Assert.True(recovery.ExitCode == 0, recovery.ToString());
        MessageAssert.Contains("cache ... cache-node-0 ... [drill-healed]", recovery.Output);
        Assert.Equal("[]", DisturbedNodes());
        Assert.Equal(5, project.Servers().Count());
        Assert.Equal("PONG", await project.RedisCli("cache-node-0", "cache", "PING"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_frozen_node_in_the_journal_file_of_an_earlier_release_is_resumed()
    {
        await using var project = new TestProject(Stack);
        var up = await project.Run("up");
        Assert.True(up.ExitCode == 0, up.ToString());
        var infoBefore = await project.RedisCli("cache-node-1", "cache", "INFO", "server");
        await Host.Control(project, "cache", 1, "freeze");
        var journal = Path.Combine(project.Root, ".redisinfra", "local.drill");
        await File.WriteAllTextAsync(journal, """{"cache":["cache-node-0","cache-node-1"]}""");

        var recovery = await project.Run("verify");
        Assert.True(recovery.ExitCode == 0, recovery.ToString());
        Assert.Contains("cache-node-0 runs; cache-node-1 runs", recovery.Output);
        Assert.Equal(RunId(infoBefore), RunId(await project.RedisCli("cache-node-1", "cache", "INFO", "server")));
    }

    private static string RunId(string info) => info.Split('\n').Single(l => l.StartsWith("run_id:", StringComparison.Ordinal));

    private static async Task Until(Func<bool> condition)
    {
        var began = Stopwatch.GetTimestamp();
        while (!condition())
        {
            Assert.True(Stopwatch.GetElapsedTime(began) < TimeSpan.FromMinutes(2), "the drill disturbed nothing");
            await Task.Delay(20);
        }
    }
}
