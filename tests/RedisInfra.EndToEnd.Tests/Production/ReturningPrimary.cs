namespace RedisInfra.EndToEnd.Tests;

/// <summary>Kills a primary and starts it again at once, as the kubelet does after an out-of-memory kill.</summary>
internal sealed class ReturningPrimary(TestProject project, string deployment, SteadyWriter writer, HostedClient reader)
{
    private bool _hasScripts = true;

    private IEnumerable<string> DataNodes =>
        from home in Directory.GetDirectories(project.DeploymentPath(deployment, "")).Order(StringComparer.Ordinal)
        where File.Exists(Path.Combine(home, "data", "redis.conf"))
        select Path.GetFileName(home);

    public Task PrintHeadingAsync(int keys) => ProductionRun.PrintAsync($"""

        {deployment}: {ProductionScale.MemoryLimit} in each node, {keys:N0} keys

        | A killed primary returns at once | Used memory | Write gap | Lost writes | It returns as |
        |---|---|---|---|---|
        """);

    /// <summary>Prints a row for one kill, and fails if a primary that kept its role has lost a write.</summary>
    public async Task MeasureAsync(string name)
    {
        await AwaitRestAsync();
        var node = await DataNodes.ToAsyncEnumerable().FirstAsync(async (node, _) => await IsPrimaryAsync(node));

        // The load time depends on the writes since the last rewrite, so each kill comes just after one.
        await AskAsync(node, "BGREWRITEAOF");
        await AwaitRestAsync();
        var info = await InfoAsync(node);
        var lostBefore = await writer.CountLostAsync(reader.Database);
        await writer.TakeLongestGapAsync();

        await KillAsync(info["process_id"].Single());
        await StartAsync(node);
        await AwaitRestAsync();

        var gap = await writer.TakeLongestGapAsync();
        var lost = await writer.CountLostAsync(reader.Database) - lostBefore;
        var keptRole = await IsPrimaryAsync(node);
        var role = keptRole ? "primary" : "replica";
        var size = info["used_memory_human"].Single();
        await ProductionRun.PrintAsync($"| {name} | {size} | {gap.TotalSeconds:0.00} s | {lost} | {role} |");
        Assert.False(_hasScripts && keptRole && lost > 0, $"{name}: {node} kept its role, and lost {lost} writes");
    }

    /// <summary>Leaves plain Redis: ends the node scripts, and resets the directive with which they stop writes.</summary>
    public async Task RemoveScriptsAsync()
    {
        _hasScripts = false;
        await Eventually.TrueAsync(async () =>
        {
            var scripts = project.ScriptIds("supervise").Concat(project.ScriptIds("monitor-server")).ToList();
            await ChildProcess.RunAsync(["kill", "-KILL", .. scripts.Select(pid => $"{pid}")]);
            return scripts.Count == 0;
        });
        foreach (var node in DataNodes)
        {
            Assert.Equal("OK", await AskAsync(node, "CONFIG", "SET", "min-replicas-to-write", "0", "replica-priority", "100"));
            Assert.Equal("OK", await AskAsync(node, "CONFIG", "REWRITE"));
        }
    }

    private static async Task KillAsync(string server)
    {
        await RunAsync("kill", "-KILL", "--", $"-{server}");
        await Eventually.TrueAsync(() => !Directory.Exists($"/proc/{server}"));
    }

    private static async Task RunAsync(params string[] command) =>
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command), command);

    private static bool IsAtRest(ILookup<string, string> info)
    {
        string[] activities = ["loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_rewrite_scheduled"];
        var isLinked = info["master_link_status"].SingleOrDefault() == "up" || info["slave0"].Any();
        return isLinked && activities.All(field => info[field].SingleOrDefault() == "0");
    }

    private Task StartAsync(string node)
    {
        var home = project.DeploymentPath(deployment, node);
        return _hasScripts
            ? RunAsync("sh", project.DeploymentPath(deployment, "bin/local.sh"), "revive", home)
            : RunAsync("redis-server", $"{home}/data/redis.conf", "--daemonize", "yes", "--pidfile", $"{home}/run/pid");
    }

    private Task AwaitRestAsync() => Eventually.PollAsync(
        async () => await DataNodes.ToAsyncEnumerable().AllAsync(async (node, _) => IsAtRest(await InfoAsync(node))),
        timeout: TimeSpan.FromMinutes(10),
        interval: TimeSpan.FromSeconds(1),
        async () => $"a node is still down, loading, saving or synchronizing: {await project.Run("logs", "-n", "40")}");

    private async Task<bool> IsPrimaryAsync(string node) => (await InfoAsync(node))["role"].Single() == "master";

    private async Task<ILookup<string, string>> InfoAsync(string node) => (await AskAsync(node, "INFO"))
        .Split('\n', StringSplitOptions.TrimEntries)
        .Select(line => line.Split(':', 2))
        .ToLookup(parts => parts[0], parts => parts[^1], StringComparer.Ordinal);

    private Task<string> AskAsync(string node, params string[] command) => project.RedisCli(node, deployment, command);
}
