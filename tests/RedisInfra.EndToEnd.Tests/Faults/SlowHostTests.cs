namespace RedisInfra.EndToEnd.Tests;

/// <summary>A host on which the CLI and all servers share a fifth of a core.</summary>
public sealed class SlowHostTests
{
    // One deployment at a time, because on a slow processor twelve idle nodes already use most of that share.
    [Theory, Runs(Tier.Thorough, Needs.Redis, Needs.Root, Needs.QuietMachine)]
    [InlineData("{ kind: sentinel, replicas: 2, sentinels: 3 }")]
    [InlineData("{ kind: cluster, shards: 3, replicasPerShard: 1 }")]
    public async Task A_deployment_on_a_fifth_of_a_core_bootstraps_and_switches_over_without_a_false_failure(string topology)
    {
        using var cgroup = Cgroup.TryCreate(0.2);
        Requires.That(cgroup is not null, "no cgroup with a limit on the CPU can be created");
        await using var project = new TestProject($$"""
            config:
              redisinfra:defaults:
                platform: { kind: local }
              redisinfra:verification:
                budgets: { writeGap: 30s } # slower, and nothing lost
              redisinfra:deployments:
                data: { topology: {{topology}} }
            """)
        {
            CommandPrefix = cgroup!.CommandPrefix,
            AlwaysStartsProcess = true,
        };

        var up = await project.Run("up", "--skip-drills");
        Assert.True(up.ExitCode == 0, up.ToString());
        Assert.All(Logs(project), log => Assert.DoesNotContain(log, ServerLog.ReportsFailure));

        var drilled = await project.Run("verify", "--drill", "graceful");
        Assert.True(drilled.ExitCode == 0, drilled.ToString());
    }

    private static IEnumerable<string[]> Logs(TestProject project) => Directory
        .EnumerateFiles(Path.Combine(project.Root, ".redisinfra", "nodes"), "log", SearchOption.AllDirectories).Select(File.ReadAllLines);
}
