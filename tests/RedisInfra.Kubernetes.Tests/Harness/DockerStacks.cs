namespace RedisInfra.Kubernetes.Tests;

/// <summary>Cleans up after the stacks that a pipeline deploys to Docker.</summary>
internal static class DockerStacks
{
    /// <summary>Removes a stack's containers, volumes and networks, which would disappear with a hosted runner.</summary>
    public static void Remove(string stack)
    {
        foreach (var (kind, list) in new[] { ("container", "--all"), ("volume", "--quiet"), ("network", "--quiet") })
        {
            var ids = DockerDaemon.Do(kind, "ls", list, "--quiet", "--filter", $"label=redisinfra.stack={stack}")
                .Split('\n', StringSplitOptions.RemoveEmptyEntries);
            if (ids.Length > 0)
                DockerDaemon.Do([kind, "rm", "--force", .. ids]);
        }
    }
}
