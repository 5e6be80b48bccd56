using System.Runtime.Versioning;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Neither engine touches nodes that the other one deployed.</summary>
[Isolated]
[UnsupportedOSPlatform("windows")]
public sealed class LocalOwnershipTests
{
    private const string Refusal = "[owned-by-other-engine]";

    [PulumiFact]
    public async Task The_embedded_engine_refuses_nodes_that_pulumi_deployed()
    {
        await using var cache = await LocalCache.Deploy(Checkout.One);
        cache.Checkout.WriteStack(Checkout.One); // without Pulumi's salt, which would ask for the passphrase

        var up = await cache.Checkout.Run("up");

        Assert.Equal(2, up.ExitCode);
        Assert.Contains(Refusal, up.Error, StringComparison.Ordinal);
        Assert.Contains("pulumi up --stack local", up.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(cache.Checkout.StateFile));
        await cache.HasAllKeys();
    }

    [PulumiFact]
    public async Task Pulumi_refuses_nodes_of_the_embedded_engine_until_they_are_destroyed()
    {
        await using var stack = await PulumiStack.Init(Checkout.One);
        stack.Checkout.WriteStack(Checkout.One);
        await stack.Checkout.Up();
        var servers = stack.Checkout.ServerIds();

        Assert.Contains(Refusal, (await stack.UpFails()).Output, StringComparison.Ordinal);
        await stack.Destroy();
        Assert.Equal(servers, stack.Checkout.ServerIds());

        stack.Checkout.WriteStack(Checkout.One);
        await stack.Checkout.Succeeds("verify");
        await stack.Checkout.Succeeds("destroy", "--yes");
        await stack.Up();
    }
}
