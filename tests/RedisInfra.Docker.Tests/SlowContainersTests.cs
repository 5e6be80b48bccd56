namespace RedisInfra.Docker.Tests;

/// <summary>Containers that are limited to a twentieth of a core from their creation.</summary>
public sealed class SlowContainersTests
{
    private const int Nodes = 12;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    [Fact, Runs(Tier.Thorough, Needs.Docker, Needs.QuietMachine)]
    public async Task Containers_on_a_twentieth_of_a_core_bootstrap_and_switch_over_without_a_false_failure()
    {
        await using var stack = new DockerStack();
        stack.Project.WriteStack($$"""
            config:
              redisinfra:verification: { budgets: { writeGap: 60s } } # slower, and nothing lost
              redisinfra:defaults:
                platform: { kind: docker, image: "{{TestImage.Name}}" }
                memory: { limit: 128Mi }
              redisinfra:deployments:
                sessions: { topology: { kind: sentinel, replicas: 2, sentinels: 3 }, platform: { subnet: {{stack.Reservation.Subnet(0)}} } }
                events: { topology: { kind: cluster, shards: 3, replicasPerShard: 1 }, platform: { subnet: {{stack.Reservation.Subnet(1)}} } }
            """);
        var up = stack.Project.Up();
        await SlowDownAsync(stack, until: up);
        await up;
        var nodes = stack.Running();
        Assert.Equal(Nodes, nodes.Length);
        Assert.All(nodes, node => Assert.Equal("50000000", DockerDaemon.Do("inspect", "--format", "{{.HostConfig.NanoCpus}}", node).Trim()));
        Assert.All(nodes, node => Assert.DoesNotContain(DockerDaemon.Logs(node).Split('\n'), ServerLog.ReportsFailure));

        await stack.Project.Succeeds("verify", "--drill", "graceful");
        Assert.All(nodes, node => Assert.Equal("0", DockerDaemon.Do("inspect", "--format", "{{.RestartCount}}", node).Trim()));
    }

    private static async Task SlowDownAsync(DockerStack stack, Task until)
    {
        var slow = new HashSet<string>(StringComparer.Ordinal);
        while (!until.IsCompleted)
        {
            foreach (var container in stack.Containers().Where(name => !slow.Contains(name)))
            {
                // A container that only delivers files may be gone already.
                if (DockerDaemon.Try("update", "--cpus", "0.05", container) is not null)
                    slow.Add(container);
            }

            await Task.Delay(s_pause);
        }
    }
}
