namespace RedisInfra.EndToEnd.Tests;

/// <summary>Running a server binary other than the installed one.</summary>
public sealed class ServerBinaryTests
{
    private const string Fill = "for i = 1, 1000 do redis.call('SET', 'key-' .. i, i) end";

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Another_server_binary_is_rolled_out_without_losing_keys()
    {
        await using var project = new TestProject(StackWith(""));
        await project.Up();
        await project.RedisCli("cache-node-0", "cache", "EVAL", Fill, "0");
        var before = project.ServerIds();
        var other = Directory.CreateDirectory(Path.Combine(project.Root, "other")).FullName;
        File.Copy(Programs.Find("redis-server")!, Path.Combine(other, "house-server"));

        project.WriteStack(StackWith("server: other/house-serve"));
        MessageAssert.Contains("redisinfra:deployments.cache.platform.server: other/house-serve: ... [invalid-value]", (await project.Run("up")).Error);
        project.WriteStack(StackWith("server: others/house-server"));
        MessageAssert.Contains("platform.server: ... [file-not-found]", (await project.Run("up")).Error);
        Assert.Equal(before, project.ServerIds());

        project.WriteStack(StackWith("server: other/house-server"));
        var format = Path.Combine(project.DeploymentPath("cache", "cache-node-0"), "data", "format");
        var written = await File.ReadAllTextAsync(format);
        await File.WriteAllTextAsync(format, "79");
        Assert.Contains("[data-too-new]", (await project.Run("up")).Error, StringComparison.Ordinal);
        Assert.Equal(before, project.ServerIds());

        await File.WriteAllTextAsync(format, written);
        Assert.Equal(before.Count, (await project.Run("preview", "--json")).RestartingNodes().Count());
        await project.Up();
        Assert.Empty(before.Intersect(project.ServerIds()));
        foreach (var node in new[] { "cache-node-0", "cache-node-1" })
        {
            Assert.Equal("1000", await project.RedisCli(node, "cache", "DBSIZE"));
            Assert.Contains($"executable:{other}/house-server", await project.RedisCli(node, "cache", "INFO", "server"), StringComparison.Ordinal);
        }
    }

    private static string StackWith(string serverSetting)
    {
        var stack = LocalStacks.Cache("{ kind: sentinel, replicas: 1 }", "memory: { limit: 128Mi }");
        return serverSetting.Length == 0 ? stack : stack.Replace("kind: local }", $"kind: local, {serverSetting} }}", StringComparison.Ordinal);
    }
}
