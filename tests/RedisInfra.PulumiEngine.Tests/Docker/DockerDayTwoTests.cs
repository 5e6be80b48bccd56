using System.Runtime.Versioning;
using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The day-two commands work on containers that <c>pulumi up</c> deployed.</summary>
[Independent]
[UnsupportedOSPlatform("windows")]
public sealed class DockerDayTwoTests
{
    [PulumiFact(Effort.Thorough, "docker")]
    public async Task The_commands_work_and_the_next_update_has_no_changes()
    {
        await using var cache = await DockerCache.Init(DockerCache.File("{ kind: replication, replicas: 1 }"));
        await cache.Deploy();
        var checkout = cache.Stack.WithPulumiOnPath();

        await checkout.Succeeds("status");
        await checkout.Succeeds("logs", "--node", "cache-node-0");
        await DayTwoSteps.BackUpAndRestore(checkout);
        await checkout.Succeeds("restart", "--node", "cache-node-1");
        await DayTwoSteps.RotateUnderAWriter(checkout);
        await checkout.Succeeds("drift");
        await cache.Stack.Up("--expect-no-changes");
        await cache.HasAllKeys();

        DockerDaemon.Do("rm", "--force", cache.Container("cache-node-1"));
        var drift = await checkout.Run("drift");
        Assert.True(drift.ExitCode == 3 && drift.Output.Contains("cache-node-1"), drift.ToString());
    }
}
