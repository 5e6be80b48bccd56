namespace RedisInfra.Docker.Tests;

/// <summary>Adding and removing modules on a deployment that holds data.</summary>
public sealed class DockerModuleTests
{
    private const string Bundled = "bundledModules: true";

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task Bundled_modules_are_added_only_if_the_image_has_them_and_removed_only_after_their_keys()
    {
        using var image = await NotesImage.BuildAsync();
        await using var cache = await CacheStack.DeployAsync(CacheStack.Replication);

        cache.Settings = Bundled;
        MessageAssert.Contains("/usr/local/lib/redis/modules/redisbloom.so ... [config-rejected]", await cache.RefusedUp());

        cache.Image = image.Name;
        await cache.Up();
        cache.AssertHasAllKeys();
        Assert.Equal("OK", cache.Ask("cache-node-0", "NOTE.SET note text"));
        await cache.Succeeds("verify", "--drill", "restore");

        cache.Settings = "";
        cache.Image = TestImage.Name;
        MessageAssert.Contains("[data-unloadable]", await cache.RefusedUp());

        Assert.Equal("1", cache.Ask("cache-node-0", "DEL note"));
        await cache.Up();
        cache.AssertHasAllKeys();
    }
}
