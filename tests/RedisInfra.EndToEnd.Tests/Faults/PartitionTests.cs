using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Network partitions of local nodes, on machines that allow iptables.</summary>
public sealed class PartitionTests
{
    private const string Sessions = $$"""
        config:
          redisinfra:verification: { {{NoBudget.Setting}} }
          redisinfra:defaults:
            platform: { kind: local }
            failover: { downAfter: 2s, nodeTimeout: 2s }
          redisinfra:deployments:
            sessions: { topology: { kind: sentinel, replicas: 2, sentinels: 3 }, networking: { port: 12120, sentinelPort: 12130 } }
        """;

    [Fact, Runs(Tier.Ci, Needs.Redis, Needs.QuietMachine)]
    public async Task At_default_timeouts_a_partition_never_has_two_writable_primaries_and_loses_no_confirmed_write()
    {
        await using var project = new TestProject("""
            config:
              redisinfra:deployments:
                sessions: { topology: { kind: cluster }, platform: { kind: local }, networking: { port: 12120 } }
            """);
        await project.Up();
        await RequirePartitions(project, "sessions-shard-0-0");
        // The loops that an update starts are outside their server's session, and must still be on its side of the partition.
        await Host.Signal("KILL", project.ScriptIds("supervise"));
        await project.Up();

        var report = Path.Combine(project.Root, "report.json");
        await project.Succeeds("verify", "--drill", "partition", "--json", report);

        var drill = JsonNode.Parse(await File.ReadAllTextAsync(report))!["deployments"]!["sessions"]!["drills"]![0]!.AsObject();
        drill.Remove("timeline"); // too long for a failure message
        Assert.True((long?)drill["confirmed"] > 0 && (long?)drill["confirmedLost"] == 0, $"confirmed writes are missing: {drill}");
        Assert.Equal((long)drill["acknowledgedLost"]! + (long)drill["directLost"]!, (long)drill["totalLost"]!);
        Assert.True((double?)drill["twoPrimariesMs"] == 0, $"two primaries accepted writes: {drill}");
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_default_budget_fails_a_primary_without_a_fence()
    {
        await using var project = new TestProject("""
            config:
              redisinfra:deployments:
                sessions: { topology: { kind: sentinel, replicas: 1 }, platform: { kind: local }, networking: { port: 12120 } }
            """);
        await project.Up();
        await RequirePartitions(project);
        await Host.Signal("STOP", project.ScriptIds("supervise"));
        await Host.Signal("STOP", project.ScriptIds("monitor-server"));
        // These clients report in place of the loops, or the protection check could fail before the drill runs. They exit with their servers.
        foreach (var node in new[] { "node-0", "node-1", "sentinel-0", "sentinel-1", "sentinel-2" })
            _ = project.RedisCli($"sessions-{node}", "sessions", "-r", "-1", "-i", "1", "CLIENT", "SETNAME", "redisinfra-monitor:4:armed");

        var verified = await project.Run("verify", "--drill", "partition");

        Assert.Equal(1, verified.ExitCode);
        Assert.Contains("two nodes accepted writes", verified.ToString(), StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_drill_does_not_apply_where_iptables_refuses()
    {
        await using var project = new TestProject(Sessions) { CommandPrefix = ["sh", "-c", "PATH=$PWD/bin:$PATH exec \"$@\"", "sh"] };
        var iptables = Path.Combine(Directory.CreateDirectory(Path.Combine(project.Root, "bin")).FullName, "iptables");
        await File.WriteAllTextAsync(iptables, "#!/bin/sh\necho 'Permission denied' >&2\nexit 4\n");
        Assert.Equal(0, await Host.Run("chmod", "755", iptables));
        await project.Up();

        var report = Path.Combine(project.Root, "report.json");
        Assert.Equal(1, (await project.Run("verify", "--drill", "partition")).ExitCode);
        await project.Succeeds("verify", "--drill", "partition", "--leave-out", "not-permitted", "--json", report);
        var drill = JsonNode.Parse(await File.ReadAllTextAsync(report))!["deployments"]!["sessions"]!["drills"]![0]!;
        Assert.Equal("notApplicable", (string?)drill["status"]);
        Assert.Contains("Permission denied", (string?)drill["detail"], StringComparison.Ordinal);
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("verify")]
    [InlineData("destroy")]
    public async Task The_next_run_removes_a_partition_that_a_killed_drill_left(string next)
    {
        await using var project = new TestProject(Sessions);
        await project.Up();
        await RequirePartitions(project);

        var pid = await File.ReadAllTextAsync(Path.Combine(project.DeploymentPath("sessions", "sessions-node-1"), "run", "pid"));
        var chain = $"redisinfra-{pid.Trim()}";
        Assert.Equal(0, await RunPartitionScript(project, "sessions", "sessions-node-1", "cut"));
        Assert.Equal(0, await Host.Run("iptables", "-n", "-L", chain));
        Assert.NotEqual(0, await Host.Run("timeout", "1", "redis-cli", "-p", "12121", "PING"));
        await File.WriteAllTextAsync(Path.Combine(project.Root, ".redisinfra", "local.drill"), """{"sessions":["sessions-node-1"]}""");

        var recovery = await project.Run(next == "destroy" ? ["destroy", "--yes"] : [next]);
        Assert.True(recovery.ExitCode == 0, recovery.ToString());
        Assert.NotEqual(0, await Host.Run("iptables", "-n", "-L", chain));
        Assert.NotEqual(0, await Host.Run("sh", "-c", $"ls -d /sys/fs/cgroup/{chain} /sys/fs/cgroup/unified/{chain} | grep ."));
        if (next != "destroy")
            Assert.Equal("PONG", await project.RedisCli("sessions-node-1", "sessions", "PING"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_partition_ends_while_the_node_starts_processes()
    {
        await using var project = new TestProject("""
            config:
              redisinfra:deployments:
                sessions: { topology: { kind: standalone }, platform: { kind: local }, networking: { port: 12120 } }
            """);
        await project.Up();
        await RequirePartitions(project);
        var pid = await File.ReadAllTextAsync(Path.Combine(project.DeploymentPath("sessions", "sessions-node-0"), "run", "pid"));
        var chain = $"redisinfra-{pid.Trim()}";
        Assert.Equal(0, await RunPartitionScript(project, "sessions", "sessions-node-0", "cut"));

        // Each process starts the next one and exits, so every list of the cgroup's processes is outdated at once.
        var relay = Path.Combine(project.Root, "relay.sh");
        await File.WriteAllTextAsync(relay, "sh \"$0\" >/dev/null 2>&1 &\n");
        const string InCgroup = """echo $$ >"$(awk '$3 == "cgroup2" { print $2; exit }' /proc/mounts)/$1/cgroup.procs" && sh "$2" """;
        Assert.Equal(0, await Host.Run("sh", "-c", InCgroup, "sh", chain, relay));
        var exitCode = await RunPartitionScript(project, "sessions", "sessions-node-0", "join");
        File.Delete(relay);

        Assert.Equal(0, exitCode);
        Assert.NotEqual(0, await Host.Run("iptables", "-n", "-L", chain));
    }

    private static async Task RequirePartitions(TestProject project, string node = "sessions-node-0") => Requires.That(
        await RunPartitionScript(project, "sessions", node, "may") == 0, "this user may not use iptables with a version 2 cgroup");

    private static Task<int> RunPartitionScript(TestProject project, string deployment, string node, string verb) =>
        Host.Run("sh", Path.Combine(project.DeploymentPath(deployment, node), "..", "bin", "partition.sh"), verb, project.DeploymentPath(deployment, node));
}
