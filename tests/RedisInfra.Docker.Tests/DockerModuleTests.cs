namespace RedisInfra.Docker.Tests;

/// <summary>Removing a module from a deployment that holds data.</summary>
public sealed class DockerModuleTests
{
    [DockerFact(Effort.Ci)]
    public async Task It_goes_with_its_image_only_after_its_keys_and_until_then_no_node_stops()
    {
        using var image = await NotesImage.BuildAsync();
        await using var cache = await CacheStack.DeployAsync(CacheStack.Replication, "modules: [/notes.so]", image.Name);
        Assert.Equal("OK", cache.Ask("cache-node-0", "NOTE.SET note text"));

        (cache.Settings, cache.Image) = ("", TestImage.Name);
        Assert.Contains("[data-unloadable]", await cache.RefusedUp(), StringComparison.Ordinal);

        Assert.Equal("1", cache.Ask("cache-node-0", "DEL note"));
        await cache.Up();
        cache.AssertHasAllKeys();
    }
}
