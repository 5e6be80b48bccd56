using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The day-two commands work on containers that <c>pulumi up</c> deployed.</summary>
[Runs(InParallel = true)]
public sealed class DockerDayTwoTests
{
    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "docker")]
    public async Task The_commands_work_and_an_update_repairs_a_removed_container_and_an_emptied_file()
    {
        await using var cache = await DockerCache.Init(DockerCache.StackFile("{ kind: replication, replicas: 1 }"));
        await cache.Deploy();
        var project = cache.Stack.WithPulumiOnPath();

        await project.Succeeds("status");
        await project.Succeeds("logs", "--node", "cache-node-0");
        Assert.Matches(@"(?m)^cache-node-1 \| \d\d \w{3} \d{4} [\d:.]+ cache-node-1: starting as", await project.Output("logs", "cache", "--lines", "500"));
        await DayTwoSteps.BackUpAndRestore(project);
        await project.Succeeds("restart", "--node", "cache-node-1");
        await project.Succeeds("drift");

        DockerDaemon.Do("rm", "--force", cache.Container("cache-node-1"));
        var drift = await project.Run("drift");
        Assert.True(drift.ExitCode == 3 && drift.Output.Contains("cache-node-1"), drift.ToString());
        Assert.Contains("pulumi up --refresh", (await cache.Stack.UpFails()).Output);
        await cache.Stack.Up("--refresh");

        DockerDaemon.Do(
            "run", "--rm", "--network", "none", "--user", "0", "--volumes-from", cache.Container("cache-files"),
            "--entrypoint", "sh", TestImage.Name, "-c", ": >/redisinfra/nodes/cache-node-1/secrets/users.acl");
        DockerDaemon.Do("restart", cache.Container("cache-node-1"));
        await cache.Stack.Up("--skip-preview");

        await cache.Stack.Up("--skip-preview", "--expect-no-changes");
        await cache.AssertHasAllKeys();
    }
}
