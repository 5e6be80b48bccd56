namespace RedisInfra.EndToEnd.Tests;

/// <summary>Loading modules by path, and keeping the keys of their data types.</summary>
public sealed class ModuleTests
{
    private const string Fill = "for i = 1, 1000 do redis.call('SET', 'key-' .. i, i) end";

    [Fact, Runs(Tier.Thorough, Needs.Redis, "gcc")]
    public async Task A_module_is_rolled_out_and_its_keys_are_replicated_backed_up_and_restored()
    {
        await using var project = new TestProject(StackWith("[]"));
        await project.Up();
        await project.RedisCli("cache-node-0", "cache", "EVAL", Fill, "0");
        var before = project.ServerIds();

        project.WriteStack(StackWith("[/nowhere/notes.so]"));
        MessageAssert.Contains("redisinfra:deployments.cache.modules: /nowhere/notes.so: ... [file-not-found]", (await project.Run("up")).Error);
        var broken = Path.Combine(project.Root, "broken.so");
        await File.WriteAllTextAsync(broken, "no module");
        File.SetUnixFileMode(broken, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        project.WriteStack(StackWith($"[{broken}]"));
        var refused = await project.Run("up");
        Assert.Contains("[config-rejected]", refused.Output + refused.Error, StringComparison.Ordinal);
        Assert.Equal(before, project.ServerIds());

        project.WriteStack(StackWith($"[{await NotesModule.BuildIn(project.Root)}]"));
        Assert.Equal(2, (await project.Run("preview", "--json")).RestartingNodes().Count());
        await project.Up();
        var (primary, replica) = ("cache-node-0", "cache-node-1"); // the roles are unchanged, although both nodes have restarted
        Assert.StartsWith("master", await project.RedisCli(primary, "cache", "ROLE"), StringComparison.Ordinal);
        Assert.Equal("1000", await project.RedisCli(primary, "cache", "DBSIZE"));
        Assert.Equal("OK", await project.RedisCli(primary, "cache", "ACL", "DRYRUN", "default", "NOTE.SET", "note", "text"));
        Assert.Equal("OK", await project.RedisCli(primary, "cache", "NOTE.SET", "note", "text"));
        await project.RedisCli(primary, "cache", "WAIT", "1", "5000");
        Assert.Equal("text", await project.RedisCli(replica, "cache", "NOTE.GET", "note"));

        await project.Succeeds("verify", "--drill", "restore");
        await project.Succeeds("backup");
        await project.RedisCli(primary, "cache", "FLUSHALL");
        MessageAssert.Contains("cache ... 1,001", (await project.Run("restore", "--deployment", "cache")).Output);
        Assert.Equal("text", await project.RedisCli(primary, "cache", "NOTE.GET", "note"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis, "gcc")]
    [InlineData("aof")]
    [InlineData("rdb")]
    [InlineData("none")]
    public async Task A_module_may_change_its_path_but_is_removed_only_after_its_keys(string mode)
    {
        const string Node = "cache-node-0";
        string StackLoading(string module) => LocalStacks.Cache("{ kind: standalone }", $"modules: [{module}]\n      persistence: {{ mode: {mode} }}");
        await using var project = new TestProject(StackLoading(""));
        var module = await NotesModule.BuildIn(project.Root);
        project.WriteStack(StackLoading(module));
        await project.Up();
        await project.RedisCli(Node, "cache", "EVAL", Fill, "0");
        await project.RedisCli(Node, "cache", "NOTE.SET", "note", "text");
        var servers = project.ServerIds();

        project.WriteStack(StackLoading(""));
        Assert.Contains("[data-unloadable]", (await project.Run("up")).Error, StringComparison.Ordinal);
        Assert.Equal(servers, project.ServerIds());

        File.Move(module, $"{module}.2.so");
        project.WriteStack(StackLoading($"{module}.2.so"));
        await project.Up();
        Assert.Equal("1", await project.RedisCli(Node, "cache", "DEL", "note"));

        project.WriteStack(StackLoading(""));
        await project.Up();
        Assert.Equal("1000", await project.RedisCli(Node, "cache", "DBSIZE"));
        Assert.DoesNotContain("notes", await project.RedisCli(Node, "cache", "MODULE", "LIST"), StringComparison.Ordinal);
    }

    private static string StackWith(string modules) =>
        LocalStacks.Cache("{ kind: replication, replicas: 1 }", $"modules: {modules}\n      backup: {{ to: {{ directory: backups }} }}");
}
