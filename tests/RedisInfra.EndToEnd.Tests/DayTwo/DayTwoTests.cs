using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Day-two operations: backup, restore, repair and restart.</summary>
public sealed class DayTwoTests
{
    private const string Node = "cache-node-0";
    private const string Fill = "for i = 1, 10000 do redis.call('SET', 'key-' .. i, i) end";

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Data_that_is_gone_comes_back_from_a_backup()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", "backup: { to: { directory: backups }, keep: 2 }"));
        await project.Up();
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");
        await project.Succeeds("verify", "--drill", "restore");
        await project.Succeeds("backup");
        await project.RedisCli(Node, "cache", "FLUSHALL");

        var restored = await project.Run("restore", "--deployment", "cache");
        Assert.True(restored.ExitCode == 0, restored.ToString());
        MessageAssert.Contains("cache ... 10,000", restored.Output);
        Assert.Equal("10000", await project.RedisCli(Node, "cache", "DBSIZE"));
        var drilled = await project.Run("verify", "--drill", "restore", "--stored", "--json", "-");
        Assert.True(drilled.ExitCode == 0 && MessageAssert.Has("10,000 ... read from the backup", drilled.Output), drilled.ToString());
        Assert.NotNull(JsonNode.Parse((await project.Run("status", "--json")).Output)!["deployments"]![0]!["lastBackup"]);

        var listed = JsonNode.Parse((await project.Run("backups", "--json")).Output)!["backups"]!.AsArray();
        Assert.Equal("cache", (string?)Assert.Single(listed)!["deployment"]);
        var again = await project.Run("restore", "--deployment", "cache");
        Assert.Contains("holds 10000 keys; add --overwrite", again.Error);

        await project.RedisCli(Node, "cache", "FLUSHALL");
        await project.Succeeds("backup");
        MessageAssert.Contains("[backup-after-loss]", (await project.Run("status", "--json")).Output);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_damaged_node_with_the_only_copy_starts_after_the_loss_is_accepted()
    {
        const string Undamaged = "well: { topology: { kind: standalone }, platform: { kind: local }, networking: { port: 12101 } }";
        await using var project = new TestProject($"{LocalStacks.Standalone}\n    {Undamaged}");
        await project.Up();
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");
        await project.Up();
        await Host.Control(project, "cache", 0, "crash");
        var aof = Directory.EnumerateFiles(Path.Combine(project.DeploymentPath("cache", Node), "data", "appendonlydir"), "*.incr.aof").Single();
        await using (var file = File.OpenWrite(aof))
        {
            file.Position = file.Length / 2;
            file.Write(new byte[4096]);
        }

        Assert.Equal(1, (await project.Run("up", "--skip-drills")).ExitCode);
        var shown = await project.Run("repair");
        Assert.Equal(1, shown.ExitCode);
        MessageAssert.Contains($"{Node} ... 10,000 ... [aof-damaged]", shown.Output);

        var repaired = await project.Run("repair", "--accept-loss");
        Assert.True(repaired.ExitCode == 0, repaired.ToString());
        Assert.Matches("(?m)^cache: \\D*[0-9]", repaired.Output);
        Assert.DoesNotContain("well: ", repaired.Output, StringComparison.Ordinal);
        await project.Up();
        Assert.Contains("[nothing-damaged]", (await project.Run("repair")).Output);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task All_nodes_are_restarted_while_an_application_writes()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: sentinel, replicas: 1 }", "memory: { limit: 128Mi }"));
        await project.Up();
        var before = project.ServerIds();
        var application = await Application.StartAsync(project);

        await project.Succeeds("restart");

        // A write during a switchover may be refused, or may be applied without being acknowledged.
        var last = int.Parse((await application.StopAsync())!, CultureInfo.InvariantCulture);
        Assert.InRange(last, application.Written, application.Written + 1);
        Assert.True(application.Failures.Count < application.Written, string.Join('\n', application.Failures));
        Assert.Empty(before.Intersect(project.ServerIds()));
        Assert.Contains("PONG", (await project.Run("connect", "PING")).Output);
        Assert.NotEmpty((await project.Run("logs", "--node", Node, "-n", "5")).Output);
    }
}
