namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Neither engine touches nodes that the other one deployed.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class LocalOwnershipTests
{
    private const string Refusal = "[owned-by-other-engine]";

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task Each_engine_refuses_the_nodes_of_the_other_until_they_are_destroyed()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);
        stack.Project.WriteStack(LocalStacks.Standalone); // without Pulumi's salt, which would ask for the passphrase
        await stack.Project.Up();
        var servers = stack.Project.ServerIds();

        Assert.Contains(Refusal, (await stack.UpFails()).Output, StringComparison.Ordinal);
        await stack.Destroy();
        Assert.Equal(servers, stack.Project.ServerIds());

        stack.Project.WriteStack(LocalStacks.Standalone);
        await stack.Project.Succeeds("verify");
        await stack.Project.Succeeds("destroy", "--yes");
        await stack.Up("--skip-preview");
        await CacheKeys.Write(stack);

        stack.Project.WriteStack(LocalStacks.Standalone);
        var refused = await stack.Project.Run("up");
        Assert.Equal(2, refused.ExitCode);
        Assert.Contains(Refusal, refused.Error, StringComparison.Ordinal);
        Assert.Contains("pulumi up --stack local", refused.Error, StringComparison.Ordinal);
        await CacheKeys.AssertAllPresent(stack);
    }
}
