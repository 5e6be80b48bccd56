namespace RedisInfra.Stacks.Tests;

/// <summary>Which stacks get the fast failover.</summary>
public sealed class FastFailoverTests
{
    private const string Tight = """{ "crash": { "writeGap": "2s" } }""";

    [Theory]
    [InlineData("{}", "{}", false)]
    [InlineData("""{ "persistence": { "mode": "both" } }""", "{}", false)]
    [InlineData("""{ "persistence": { "mode": "rdb" } }""", "{}", true)]
    [InlineData("""{ "persistence": { "mode": "none" } }""", Tight, true)]
    [InlineData("""{ "persistence": { "mode": "none" }, "failover": { "fast": false } }""", "{}", false)]
    [InlineData("""{ "failover": { "fast": true } }""", Tight, true)]
    [InlineData("""{ "failover": { "fast": false } }""", Tight, false)]
    [InlineData("{}", """{ "writeGap": "2s", "crash": { "writeGap": "15.5s" } }""", false)]
    [InlineData("{}", """{ "twoPrimaries": "1s", "graceful": { "writeGap": "1s" } }""", false)]
    public void With_an_AOF_it_is_opt_in(string defaults, string budgets, bool isOn)
    {
        var config = Read(defaults, budgets);
        Assert.All(config.Deployments, deployment => Assert.Equal(isOn, IsOn(deployment)));
        Assert.Empty(WarnedPaths(config));
    }

    [Theory]
    [InlineData("{}", Tight)]
    [InlineData("{}", """{ "writeGap": "4s" }""")]
    [InlineData("{}", """{ "crash": { "serverGap": "1s" } }""")]
    [InlineData("{}", """{ "crash": { "writeGap": "1m", "readGap": "1s" } }""")]
    [InlineData("{}", """{ "crash": { "redundancy": "5s" } }""")]
    [InlineData("""{ "failover": { "downAfter": "30s", "nodeTimeout": "30s" } }""", """{ "writeGap": "20s" }""")]
    public void A_crash_budget_that_needs_it_keeps_it_with_a_warning(string defaults, string budgets)
    {
        var config = Read(defaults, budgets);
        Assert.All(config.Deployments, deployment => Assert.True(IsOn(deployment)));
        Assert.Equal(
            ["redisinfra:deployments.events.failover.fast", "redisinfra:deployments.sessions.failover.fast"],
            WarnedPaths(config));
    }

    private static bool IsOn(DeploymentConfig deployment) =>
        !deployment.Plan.Nodes[0].Facts.Contains("FAST_FAILOVER='no'", StringComparison.Ordinal);

    private static IEnumerable<string> WarnedPaths(StackConfig config) => config.Advice
        .Where(advice => advice.Message.EndsWith("[fast-failover-implied]", StringComparison.Ordinal))
        .Select(advice => advice.Path);

    private static StackConfig Read(string defaults, string budgets)
    {
        var config = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:defaults"] = defaults,
            ["redisinfra:verification"] = $$"""{ "budgets": {{budgets}} }""",
            ["redisinfra:deployments"] = """
                {
                  "events": { "topology": { "kind": "cluster" }, "platform": { "kind": "local" } },
                  "sessions": { "topology": { "kind": "sentinel" }, "platform": { "kind": "kubernetes" } }
                }
                """,
        };
        return SchemaCheckedConfig.Read(config, FileSystem.Root, "test");
    }
}
