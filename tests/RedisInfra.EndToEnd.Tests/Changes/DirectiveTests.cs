namespace RedisInfra.EndToEnd.Tests;

/// <summary>Changing Redis directives in the stack file of a running deployment that holds keys.</summary>
public sealed class DirectiveTests
{
    private const string Node = "cache-node-0";

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Directives_are_added_changed_and_removed_without_losing_keys()
    {
        await using var project = new TestProject(StackWith("{ hz: 20, databases: 32 }"));
        await project.Up();
        Assert.Equal("OK", await project.RedisCli(Node, "cache", "-n", "30", "SET", "kept", "1"));
        var servers = project.ServerIds();

        project.WriteStack(StackWith("{ hz: 30, databases: 32, notify-keyspace-events: Ex, client-output-buffer-limit: pubsub 64Mi 16Mi 60 }"));
        await project.Up();
        Assert.Equal(servers, project.ServerIds());
        Assert.Equal("hz\n30", await project.RedisCli(Node, "cache", "CONFIG", "GET", "hz"));
        Assert.Equal("notify-keyspace-events\nxE", await project.RedisCli(Node, "cache", "CONFIG", "GET", "notify-keyspace-events"));

        project.WriteStack(StackWith("{ databases: 16 }"));
        var refused = await project.Run("up");
        Assert.Contains("redisinfra:deployments.cache.redis.databases: 16: ", refused.Error, StringComparison.Ordinal);
        MessageAssert.Contains("31 ... [databases-in-use]", refused.Error);
        Assert.Equal(servers, project.ServerIds());

        project.WriteStack(StackWith("{ databases: 32 }"));
        await project.Up();
        Assert.Equal("hz\n10", await project.RedisCli(Node, "cache", "CONFIG", "GET", "hz"));
        Assert.Equal("1", await project.RedisCli(Node, "cache", "-n", "30", "GET", "kept"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_directive_that_the_server_rejects_stops_no_node()
    {
        // Debian and Ubuntu build their server without the bundled allocator, which activedefrag needs.
        const string Server = "/usr/bin/redis-server";
        Requires.That(File.Exists(Server), $"{Server} is missing");
        static string Stack(string directives) => StackWith(directives).Replace("kind: local", $"kind: local, server: {Server}", StringComparison.Ordinal);
        await using var project = new TestProject(Stack("{}"));
        await project.Up();
        var servers = project.ServerIds();
        project.WriteStack(Stack("{ activedefrag: yes }"));
        var failed = await project.Run("up");
        Assert.Equal(1, failed.ExitCode);
        MessageAssert.Contains("'activedefrag yes' ... [config-rejected]", failed.ToString());
        Assert.Equal(servers, project.ServerIds());
        project.WriteStack(Stack("{}"));
        await project.Up();
        Assert.Equal(servers, project.ServerIds());
    }

    private static string StackWith(string directives) => LocalStacks.Cache("{ kind: sentinel, replicas: 1, sentinels: 3 }", $"redis: {directives}");
}
