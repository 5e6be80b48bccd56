namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The shortest life cycle on the real Pulumi engine, which is quick enough for every run.</summary>
[Runs(Needs.Isolation)]
public sealed class StandaloneTests
{
    [Fact, Runs(Needs.Pulumi)]
    public async Task A_standalone_node_is_deployed_left_unchanged_and_destroyed()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);
        stack.Environment["CONF_DIR"] = stack.Environment["TLS"] = "yes"; // meant for another program

        await stack.Up();
        Assert.Equal("OK", await stack.Project.RedisCli("cache-node-0", "cache", "set", "key", "value"));
        var servers = stack.Project.ServerIds();

        await stack.Up("--expect-no-changes");
        Assert.Equal(servers, stack.Project.ServerIds());
        Assert.Equal("value", await stack.Project.RedisCli("cache-node-0", "cache", "get", "key"));

        await stack.Destroy();
        await stack.Project.LeavesNoProcess();
        Assert.Empty(await stack.Resources());
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task A_setting_that_Pulumi_would_ignore_is_refused()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);

        stack.WriteStack($"{LocalStacks.Standalone}\nredisinfra:environment: production");
        Assert.Contains("[misplaced-key]", (await stack.Fails("preview")).ToString());

        stack.WriteStack($"{LocalStacks.Standalone}\n  redisinfra:env: production\n  redis-infra:verification: {{}}");
        var errors = (await stack.Fails("preview")).ToString();
        Assert.Contains("redisinfra:env: ", errors);
        Assert.Contains("redis-infra:verification: ", errors);
    }
}
