using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A full sync that outlasts every fixed wait of a stopping container, in a deployment named <c>cache</c>.</summary>
internal static class SlowSync
{
    /// <summary>A setting that replaces the containers. With this persistence mode, a restart needs a full sync.</summary>
    public const string RestartingChange = "redis: { tcp-backlog: 512 }";

    public const string Persistence = "persistence: { mode: aof }";

    /// <summary>Makes each full sync from the first node take at least 70 s, and advance meanwhile.</summary>
    public static void Prepare(string primaryContainer)
    {
        string[] commands =
        [
            "EVAL \"for i = 1, 2000 do redis.call('SET', 'slow:' .. i, string.rep('x', 2000)) end\" 0",
            "CONFIG SET rdb-key-save-delay 35000 rdbcompression no",
        ];
        Assert.Equal("OK", DockerDaemon.Redis(primaryContainer, "cache-node-0", commands, 6379)[^1]);
    }

    /// <summary>Asserts that this replaced container took the role of the primary when that stopped.</summary>
    public static void AssertTookOver(string replicaContainer) =>
        Assert.Contains("MASTER MODE enabled", DockerDaemon.Logs(replicaContainer), StringComparison.Ordinal);
}
