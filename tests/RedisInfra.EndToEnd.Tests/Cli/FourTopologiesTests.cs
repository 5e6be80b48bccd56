using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The life cycle of a stack with all four topologies on the local platform.</summary>
public sealed class FourTopologiesTests
{
    private const int Servers = 16;

    [Fact, Runs(Tier.Ci, Needs.Redis, "prometheus-redis-exporter")]
    public async Task A_stack_is_deployed_verified_changed_in_place_repaired_and_destroyed()
    {
        await using var project = new TestProject(LocalStacks.FourTopologies);

        var first = await project.Run("up");
        Assert.True(first.ExitCode == 0, first.ToString());
        Assert.Equal(Servers, project.Servers().Count());
        await AssertNoSecretIsVisible(project, first);
        MessageAssert.Contains("create ... deployment cache: cache-node-0", first.Output);
        Assert.DoesNotMatch("cache-scripts|Redis cache", first.Output);
        await AssertStatusDescribesOneDeployment(project);

        var second = await project.Run("up", "--json");
        Assert.True(second.ExitCode == 0, second.ToString());
        Assert.Equal(["same"], second.Operations().Distinct(StringComparer.Ordinal));

        await AssertChangeIsAppliedInPlace(project);
        await AssertCrashedNodesAreRestarted(project);
        await AssertDeploymentsGrowAndShrink(project);

        var destroyed = await project.Run("destroy", "--yes", "--show-resources");
        Assert.True(destroyed.ExitCode == 0, destroyed.ToString());
        Assert.Contains("deleted Command cache-scripts", destroyed.Output, StringComparison.Ordinal);
        await project.LeavesNoProcess();
    }

    private static async Task AssertStatusDescribesOneDeployment(TestProject project)
    {
        var status = JsonNode.Parse((await project.Run("status", "cache", "--json")).Output)!;
        var node = Assert.Single(status["deployments"]!.AsArray())!["nodes"]![0]!;
        Assert.Matches(@"^127\.0\.0\.1:\d+$", (string?)node["address"]);
        Assert.Matches(@"^\d+\.\d+\.\d+$", (string?)node["version"]);
        Assert.NotNull(node["keys"]);
        Assert.NotNull(node["uptimeSeconds"]);
    }

    private static async Task AssertNoSecretIsVisible(TestProject project, ProcessResult up)
    {
        var deployments = (await project.Outputs())["deployments"]!.AsObject();
        var secrets = deployments.Select(d => (string)d.Value!["password"]!).ToList();
        secrets.AddRange(Directory.EnumerateFiles(project.Root, "operator", SearchOption.AllDirectories)
            .Concat(Directory.EnumerateFiles(project.Root, "replication", SearchOption.AllDirectories))
            .Select(File.ReadAllText).Select(s => s.Trim()).Distinct());
        Assert.All(secrets, s => Assert.Equal(32, s.Length));

        var masked = await project.Run("outputs", "--json");
        var state = await File.ReadAllTextAsync(project.StateFile);
        var logs = Directory.EnumerateFiles(project.Root, "log", SearchOption.AllDirectories).Select(File.ReadAllText);
        var visible = new[] { up.Output, up.Error, masked.Output, state }
            .Concat(logs)
            .Concat(project.Processes().Values)
            .Concat(project.Processes().Keys.Select(pid => TestProject.ReadProc(pid, "environ")))
            .ToList();
        Assert.All(secrets, secret => Assert.All(visible, text => Assert.DoesNotContain(secret, text)));

        var root = new DirectoryInfo(Path.Combine(project.Root, ".redisinfra"));
        const UnixFileMode others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;
        Assert.All(
            root.EnumerateFileSystemInfos("*", SearchOption.AllDirectories).Where(file => file.Name != ".gitignore").Append(root),
            file => Assert.True((file.UnixFileMode & others) == UnixFileMode.None, $"{file.FullName}: {file.UnixFileMode}"));
    }

    private static async Task AssertChangeIsAppliedInPlace(TestProject project)
    {
        var before = project.ServerIds();
        var changed = await project.Run("up", "--json", "--skip-drills", "-c", "redisinfra:defaults.memory.limit=256Mi");
        Assert.True(changed.ExitCode == 0, changed.ToString());
        Assert.Contains("update", changed.Operations());
        Assert.Equal(before, project.ServerIds());
        // 256Mi less 59.2Mi for the process and its buffers, divided by 1.45 to leave room for a fork.
        Assert.Equal("142317568", (await project.RedisCli("sessions-node-1", "sessions", "CONFIG", "GET", "maxmemory")).Split('\n')[1]);
        project.WriteStack(LocalStacks.FourTopologies.Replace("128Mi", "256Mi", StringComparison.Ordinal));
    }

    private static async Task AssertCrashedNodesAreRestarted(TestProject project)
    {
        var before = project.ServerIds();
        var outputs = (await project.Outputs())["deployments"]!;
        foreach (var deployment in new[] { "cache", "sessions", "events" })
        {
            var crash = (string)outputs[deployment]!["nodes"]![0]!["control"]!["crash"]!;
            using var killed = System.Diagnostics.Process.Start("sh", ["-c", crash]);
            await killed.WaitForExitAsync();
        }

        var repaired = await project.Run("up", "--skip-drills");
        Assert.True(repaired.ExitCode == 0, repaired.ToString());
        Assert.Equal(Servers, project.Servers().Count());
        Assert.Equal(3, project.ServerIds().Except(before).Count());
    }

    private static async Task AssertDeploymentsGrowAndShrink(TestProject project)
    {
        foreach (var key in Enumerable.Range(0, 200))
        {
            Assert.Equal("OK", await project.RedisCli("events-shard-0-0", "events", "-c", "SET", $"key-{key}", $"{key}"));
        }

        var grown = await project.Run(
            "up", "--skip-drills",
            "-c", "redisinfra:deployments.sessions.topology.replicas=3",
            "-c", "redisinfra:deployments.events.topology.shards=4");
        Assert.True(grown.ExitCode == 0, grown.ToString());
        Assert.Equal(Servers + 3, project.Servers().Count());

        var shrunk = await project.Run("up", "--skip-drills", "--yes");
        Assert.True(shrunk.ExitCode == 0, shrunk.ToString());
        Assert.Equal(Servers, project.Servers().Count());
        foreach (var key in Enumerable.Range(0, 200))
        {
            Assert.Equal($"{key}", await project.RedisCli("events-shard-0-0", "events", "-c", "GET", $"key-{key}"));
        }
    }
}
