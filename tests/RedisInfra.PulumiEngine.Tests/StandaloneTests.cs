namespace RedisInfra.PulumiEngine.Tests;

[Isolated]
public sealed class StandaloneTests
{
    [PulumiFact(Effort.Everyday)]
    public async Task A_standalone_node_is_deployed_left_unchanged_and_destroyed()
    {
        await using var stack = await PulumiStack.Init(Checkout.One);

        await stack.Up();
        Assert.Equal("OK", await stack.Checkout.Ask("cache-node-0", "cache", "set", "key", "value"));
        var servers = stack.Checkout.ServerIds();

        await stack.Up("--expect-no-changes");
        Assert.Equal(servers, stack.Checkout.ServerIds());
        Assert.Equal("value", await stack.Checkout.Ask("cache-node-0", "cache", "get", "key"));

        await stack.Destroy();
        await stack.Checkout.LeavesNoProcess();
        Assert.Empty(await stack.Resources());
    }
}
