namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Neither engine touches nodes that the other one deployed.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalOwnershipTests
{
    private const string Refusal = "[owned-by-other-engine]";

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task The_embedded_engine_refuses_nodes_that_pulumi_deployed()
    {
        await using var cache = await LocalCache.Deploy(LocalStacks.Standalone);
        cache.Project.WriteStack(LocalStacks.Standalone); // without Pulumi's salt, which would ask for the passphrase

        var up = await cache.Project.Run("up");

        Assert.Equal(2, up.ExitCode);
        Assert.Contains(Refusal, up.Error, StringComparison.Ordinal);
        Assert.Contains("pulumi up --stack local", up.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(cache.Project.StateFile));
        await cache.AssertHasAllKeys();
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task Pulumi_refuses_nodes_of_the_embedded_engine_until_they_are_destroyed()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);
        stack.Project.WriteStack(LocalStacks.Standalone);
        await stack.Project.Up();
        var servers = stack.Project.ServerIds();

        Assert.Contains(Refusal, (await stack.UpFails()).Output, StringComparison.Ordinal);
        await stack.Destroy();
        Assert.Equal(servers, stack.Project.ServerIds());

        stack.Project.WriteStack(LocalStacks.Standalone);
        await stack.Project.Succeeds("verify");
        await stack.Project.Succeeds("destroy", "--yes");
        await stack.Up();
    }
}
