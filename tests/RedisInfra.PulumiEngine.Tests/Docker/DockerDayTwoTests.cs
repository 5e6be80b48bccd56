using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The day-two commands work on containers that <c>pulumi up</c> deployed.</summary>
[Runs(InParallel = true)]
public sealed class DockerDayTwoTests
{
    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "docker")]
    public async Task The_commands_work_and_the_next_update_has_no_changes()
    {
        await using var cache = await DockerCache.Init(DockerCache.StackFile("{ kind: replication, replicas: 1 }"));
        await cache.Deploy();
        var project = cache.Stack.WithPulumiOnPath();

        await project.Succeeds("status");
        await project.Succeeds("logs", "--node", "cache-node-0");
        await DayTwoSteps.BackUpAndRestore(project);
        await project.Succeeds("restart", "--node", "cache-node-1");
        await DayTwoSteps.RotateUnderAWriter(project);
        await project.Succeeds("drift");
        await cache.Stack.Up("--expect-no-changes");
        await cache.AssertHasAllKeys();

        DockerDaemon.Do("rm", "--force", cache.Container("cache-node-1"));
        var drift = await project.Run("drift");
        Assert.True(drift.ExitCode == 3 && drift.Output.Contains("cache-node-1"), drift.ToString());
    }
}
