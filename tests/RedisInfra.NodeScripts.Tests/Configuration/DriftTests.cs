using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Manual changes to running nodes are reported and reverted.</summary>
public sealed class DriftTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task Manually_changed_settings_are_reverted() => shared.OnAsync(Lab.Sentinel(), async lab =>
    {
        string[] planned =
            ["maxmemory-policy noeviction", "maxmemory 104857600", "save \"\"", "client-output-buffer-limit normal 0 0 0 slave 67108864 33554432 60 pubsub 33554432 8388608 60"];
        string[][] changes =
            [["maxmemory-policy", "allkeys-random"], ["maxmemory", "0"], ["save", "900 1"], ["client-output-buffer-limit", "replica 0 0 0"]];
        foreach (var change in changes)
            Assert.Equal("OK", lab.Nodes[1].Ask(["CONFIG", "SET", .. change]));
        Assert.Equal("OK", lab.Sentinels[1].Ask("SENTINEL", "SET", "mymaster", "down-after-milliseconds", "60000"));
        await AssertReportedAndReverted(lab, [
            .. planned.Select(directive => $"{lab.Nodes[1].Address} ... {directive} ... [setting-differs]"),
            $"{lab.Sentinels[1].Address} ... down-after-milliseconds 2000 ... [setting-differs]",
        ]);
    });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task Manually_changed_users_are_reverted() => shared.OnAsync(Lab.Sentinel(), async lab =>
    {
        (Node Node, string User, string[] Change)[] changes =
        [
            (lab.Nodes[0], "default", ["SETUSER", "default", "+flushall"]),
            (lab.Nodes[1], "default", ["SETUSER", "default", "nopass"]),
            (lab.Nodes[2], "default", ["SETUSER", "default", "off"]),
            (lab.Nodes[2], "replication", ["DELUSER", "replication"]),
            (lab.Sentinels[0], "stranger", ["SETUSER", "stranger", "on", "nopass", "+@all"]),
            (lab.Sentinels[1], "default", ["SETUSER", "default", "+@admin", "-role"]),
        ];
        foreach (var change in changes)
            Assert.Contains(change.Node.Ask(["ACL", .. change.Change]), (string?[])["OK", "1"]);
        await AssertReportedAndReverted(lab, changes.Select(change => $"{change.Node.Address} ... {change.User} ... [user-differs]"));
    });

    // A running server changes the order in which it lists ACL rules.
    [Fact, Runs(Needs.Redis)]
    public async Task ACL_rules_in_another_order_are_not_drift()
    {
        using var lab = await Lab.Standalone().Up();
        var acl = Path.Combine(lab.DeploymentHome, "secrets", "data.acl");
        await File.WriteAllTextAsync(acl, (await File.ReadAllTextAsync(acl)).Replace(" ~* &* +@all -@dangerous", " ~a* ~b* &* +@all -@dangerous", StringComparison.Ordinal));
        Assert.Equal("OK", lab.First.Ask("ACL", "SETUSER", "default", "resetkeys", "~a*"));
        Assert.Equal(1, (await lab.Formed()).ExitCode);
        Assert.Equal("OK", lab.First.Ask("ACL", "SETUSER", "default", "resetkeys", "~b*", "~a*"));
        Assert.Equal((0, ""), await lab.Formed());
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("cluster", "aof", "no")]
    [InlineData("none", "rdb", "yes")]
    [InlineData("none", "none", "yes")]
    public async Task A_manually_changed_persistence_mode_is_reverted(string failover, string planned, string appends)
    {
        using var lab = await Lab.Small(failover).WithPersistence(planned).Up();
        lab.Write(100);
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "appendonly", appends));
        lab.First.Ask("CONFIG", "REWRITE");
        Assert.Equal(1, (await lab.Formed()).ExitCode);
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
        Assert.Equal(planned is "aof" ? "1" : "0", lab.First.Info("aof_enabled"));
        if (planned is "none")
            return;
        lab.First.Kill();
        lab.First.Start();
        await lab.Form();
        Assert.Equal(100, lab.Count());
    }

    private static async Task AssertReportedAndReverted(Lab lab, IEnumerable<string> differences)
    {
        var expected = differences.ToList();
        var (exitCode, output) = await lab.Formed();
        Assert.Equal(1, exitCode);
        Assert.Equal(expected.Count, output.TrimEnd().Split('\n').Length);
        Assert.All(expected, facts => MessageAssert.Contains(facts, output));
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
    }
}
