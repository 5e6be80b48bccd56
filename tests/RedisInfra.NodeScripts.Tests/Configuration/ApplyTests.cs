using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The <c>apply</c> verb changes a running node, or reports that it needs a restart.</summary>
public sealed class ApplyTests
{
    [Fact, Runs(Needs.Redis)]
    public async Task A_changed_memory_limit_is_applied_without_a_restart()
    {
        using var lab = await Lab.Standalone().Up();
        var process = lab.First.Info("process_id");
        Assert.Equal(0, await Change(lab.First, conf => conf.Replace("maxmemory 104857600", "maxmemory 209715200", StringComparison.Ordinal)));
        Assert.Equal("maxmemory\n209715200", lab.First.Ask("CONFIG", "GET", "maxmemory"));
        Assert.Equal(process, lab.First.Info("process_id"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Several_save_points_are_applied_together()
    {
        using var lab = await Lab.Standalone().Up();
        Assert.Equal(0, await Change(lab.First, conf => conf.Replace("save \"\"", "save 900 1\nsave 300 10", StringComparison.Ordinal)));
        Assert.Equal("save\n900 1 300 10", lab.First.Ask("CONFIG", "GET", "save"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_changed_port_or_a_removed_directive_takes_a_restart()
    {
        using var lab = await Lab.Standalone().Up();
        Assert.Equal(3, await Change(lab.First, conf => conf.Replace("protected-mode yes\n", "", StringComparison.Ordinal)));
        Assert.Equal(3, await Change(lab.First, conf => conf.Replace("port ", "port 1", StringComparison.Ordinal)));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_changed_application_password_is_applied()
    {
        using var lab = await Lab.Standalone().Up();
        await ChangePassword(lab.First.Home, "default-password", "changed");
        Assert.Equal(0, await Change(lab.First, conf => conf));
        using var connection = new RespConnection(lab.First.Port, "default", "changed");
        Assert.Equal("PONG", connection.Send("PING"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_changed_replication_password_is_applied_to_nodes_and_sentinels()
    {
        using var lab = await Lab.Sentinel().Up();
        foreach (var home in lab.AllNodes.Select(node => node.Home).Append(lab.DeploymentHome))
            await ChangePassword(home, "replication-password", "rotated");
        foreach (var node in lab.Nodes)
            Assert.Equal(0, await Change(node, conf => conf));
        foreach (var sentinel in lab.Sentinels)
            Assert.Equal(0, await Change(sentinel, conf => conf, "sentinel.conf"));
        await lab.Form();
        lab.Nodes[1].Kill();
        lab.Nodes[1].Start();
        await lab.Form();
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_sentinel_applies_a_new_timeout_live_but_needs_a_restart_for_a_new_port()
    {
        using var lab = await Lab.Sentinel().Up();
        var sentinel = lab.Sentinels[0];
        Assert.Equal(0, await Change(sentinel, conf => conf.Replace("milliseconds mymaster 2000", "milliseconds mymaster 3000", StringComparison.Ordinal), "sentinel.conf"));
        Assert.Contains("down-after-milliseconds\n3000", sentinel.Ask("SENTINEL", "MASTER", "mymaster"), StringComparison.Ordinal);
        Assert.Equal(3, await Change(sentinel, conf => conf.Replace("port ", "port 1", StringComparison.Ordinal), "sentinel.conf"));
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("redis.conf")]
    [ThoroughData("sentinel.conf")]
    public async Task Enabling_auth_again_on_a_node_that_started_without_it_needs_a_restart(string conf)
    {
        using var lab = await Lab.Sentinel().Up();
        var node = conf == "redis.conf" ? lab.Nodes[1] : lab.Sentinels[1];
        node.Kill();
        await Protect(node, "yes", "no");
        node.Start();
        await Eventually.Equal("PONG", () => node.Ask("PING"), story: lab.Logs);
        Assert.Equal(0, await Change(node, same => same, conf));

        await Protect(node, "no", "yes");
        Assert.Equal(3, await Change(node, same => same, conf));
    }

    private static async Task ChangePassword(string home, string from, string to)
    {
        foreach (var file in Directory.GetFiles(Path.Combine(home, "secrets")))
        {
            await Replace(file, (await File.ReadAllTextAsync(file))
                .Replace(from, to, StringComparison.Ordinal).Replace(HomeWriter.Hash(from), HomeWriter.Hash(to), StringComparison.Ordinal));
        }
    }

    private static async Task Protect(Node node, string before, string after)
    {
        var facts = Path.Combine(node.Home, "conf", "node.env");
        await Replace(facts, (await File.ReadAllTextAsync(facts)).Replace($"AUTH='{before}'", $"AUTH='{after}'", StringComparison.Ordinal));
    }

    /// <summary>Replaces a file in one step, because a running node may read it at any time.</summary>
    private static async Task Replace(string file, string text)
    {
        await File.WriteAllTextAsync(file + ".new", text);
        File.Move(file + ".new", file, overwrite: true);
    }

    private static async Task<int> Change(Node node, Func<string, string> change, string name = "redis.conf")
    {
        var file = Path.Combine(node.Home, "conf", name);
        File.Copy(file, file + ".old", overwrite: true);
        await Replace(file, change(await File.ReadAllTextAsync(file)));
        return (await node.Run("apply", file + ".old")).ExitCode;
    }
}
