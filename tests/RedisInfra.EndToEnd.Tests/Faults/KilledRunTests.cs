using System.Diagnostics;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Runs of the CLI that are killed or that overlap.</summary>
public sealed class KilledRunTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_run_killed_at_any_point_is_followed_by_one_that_converges()
    {
        await using var project = new TestProject(LocalStacks.FourTopologies) { AlwaysStartsProcess = true };
        (string Name, Func<Task<bool>> IsReached)[] stages =
        [
            ("the state directory exists", () => Task.FromResult(Directory.Exists(Path.GetDirectoryName(project.StateFile)))),
            ("a node's files are written", () => Task.FromResult(File.Exists(project.DeploymentPath("events", "events-shard-0-0/conf/node.env")))),
            ("a server runs", () => Task.FromResult(project.Servers().Any())),
            ("half of the servers run", () => Task.FromResult(project.Servers().Count() >= 8)),
            ("all servers run", () => Task.FromResult(project.Servers().Count() >= 16)),
            ("the cluster has formed", () => IsClusterUp(project)),
        ];
        foreach (var (name, isReached) in stages)
        {
            await KillWhen(project, name, isReached);
            AssertNoDuplicateServer(project);
        }

        var up = await project.Run("up", "--skip-drills");
        Assert.True(up.ExitCode == 0, up.ToString());
        Assert.Equal(16, project.Servers().Count());
        AssertNoDuplicateServer(project);

        await KillDestroy(project);
        var destroyed = await project.Run("destroy", "--yes");
        Assert.True(destroyed.ExitCode == 0, destroyed.ToString());
        await project.LeavesNoProcess();
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Concurrent_runs_either_succeed_or_report_the_stack_lock()
    {
        await using var project = new TestProject(LocalStacks.Standalone) { AlwaysStartsProcess = true };
        var both = await Task.WhenAll(project.Run("up"), project.Run("up"));
        Assert.Contains(both, run => run.ExitCode == 0);
        Assert.All(both.Where(run => run.ExitCode != 0), run => Assert.Contains(Codes.StackLocked, run.Error));
        Assert.Single(project.Servers());

        var mixed = await Task.WhenAll(project.Run("destroy", "--yes"), project.Run("up"));
        Assert.Contains(mixed, run => run.ExitCode == 0);
        Assert.All(mixed.Where(run => run.ExitCode != 0), run => Assert.Contains(Codes.StackLocked, run.Error));
        var up = await project.Run("up");
        Assert.True(up.ExitCode == 0, up.ToString());
        Assert.Single(project.Servers());
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(1, 4)]
    [ThoroughData(2, 20)]
    public async Task A_run_killed_at_a_random_moment_is_followed_by_one_that_converges_and_keeps_the_data(int seed, int kills)
    {
        var random = new Random(seed);
        await using var project = new TestProject(LocalStacks.Standalone) { AlwaysStartsProcess = true };
        var history = new List<string> { $"seed {seed}" };
        for (var i = 0; i < kills; i++)
        {
            string[] command = random.Next(3) switch
            {
                0 => ["up"],
                1 => ["up", "-c", $"redisinfra:deployments.cache.memory.limit={random.Next(100, 200)}Mi"],
                _ => ["destroy", "--yes"],
            };
            var delay = TimeSpan.FromMilliseconds(random.Next(2_000));
            history.Add($"{string.Join(' ', command)} after {delay.TotalMilliseconds} ms");
            await project.KilledAfter(delay, command);

            // An update finishes deleting a half-deleted node. It asks for confirmation again, because the user may have changed their mind.
            var up = await project.Run(command[0] == "destroy" ? ["up", "--yes"] : ["up"]);
            Assert.True(up.ExitCode == 0, $"{string.Join(", ", history)}: {up}");
            Assert.Single(project.Servers());
            var kept = await project.RedisCli("cache-node-0", "cache", "SET", "key", "value", "NX") is "";
            Assert.True(kept || i == 0 || command[0] == "destroy", string.Join(", ", history));
        }
    }

    private static async Task<bool> IsClusterUp(TestProject project) =>
        (await project.RedisCli("events-shard-0-0", "events", "CLUSTER", "INFO")).Contains("cluster_state:ok", StringComparison.Ordinal);

    private static async Task KillWhen(TestProject project, string stage, Func<Task<bool>> isReached)
    {
        using var run = project.Start("up", "--skip-drills");
        var printed = Task.WhenAll(run.StandardOutput.ReadToEndAsync(), run.StandardError.ReadToEndAsync());
        await Eventually.TrueAsync(async () => run.HasExited || await isReached());
        if (run.HasExited && (run.ExitCode != 0 || !await isReached()))
            Assert.Fail($"up exited with {run.ExitCode} before {stage}:\n{string.Concat(await printed)}");
        run.Kill();
        await run.WaitForExitAsync();
    }

    private static async Task KillDestroy(TestProject project)
    {
        using var run = project.Start("destroy", "--yes");
        while (await run.StandardOutput.ReadLineAsync() is { } line && !line.StartsWith("deleted", StringComparison.Ordinal))
        {
        }

        run.Kill();
        await run.WaitForExitAsync();
    }

    private static void AssertNoDuplicateServer(TestProject project)
    {
        var addresses = project.Servers()
            .Select(commandLine => commandLine.Split(' ').First(word => word.StartsWith("127.0.0.1:", StringComparison.Ordinal)))
            .ToList();
        Assert.Equal(addresses.Distinct(), addresses);
    }
}
