using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>How nodes load the modules that come with their image or local server.</summary>
[Runs(Needs.Linux)] // it deploys to the local platform
public sealed class BundledModulesTests
{
    private const string OfRedis = "/usr/local/lib/redis/modules";

    private static readonly RedisSettings s_bundled = new() { BundledModules = true };

    [Theory]
    [InlineData("redis:8.8.3", $"{OfRedis}/redisbloom.so {OfRedis}/redisearch.so {OfRedis}/redistimeseries.so {OfRedis}/rejson.so")]
    [InlineData("registry.example:5000/shop/redis:1.2", $"{OfRedis}/redisbloom.so {OfRedis}/redisearch.so {OfRedis}/redistimeseries.so {OfRedis}/rejson.so")]
    [InlineData("valkey/valkey-bundle:9.1", "/usr/lib/valkey/libjson.so /usr/lib/valkey/libsearch.so /usr/lib/valkey/libvalkey_bloom.so")]
    public void Data_nodes_load_the_modules_of_the_image(string image, string expected) => Assert.All(WithImage(image), platform =>
    {
        Assert.Empty(platform.Check(new SentinelTopology(), s_bundled));
        var plan = Plan(platform, s_bundled);
        Assert.All(plan.Nodes, node => Assert.Equal(node.Kind == NodeKind.Data ? expected : "", string.Join(' ', ModulesOf(node))));
        Assert.Empty(Plan(platform, new()).Nodes.SelectMany(ModulesOf));
    });

    [Theory]
    [InlineData("redis:7")]
    [InlineData("docker.io/library/redis:7.4.1-alpine")]
    [InlineData("valkey/valkey:9.1")]
    public void An_image_without_modules_is_refused(string image) => Assert.All(WithImage(image), platform =>
    {
        MessageAssert.Contains(
            $"bundledModules: true: ... {image} ... [no-bundled-modules]",
            Assert.Single(platform.Check(new SentinelTopology(), s_bundled)).Describe());
        Assert.Empty(platform.Check(new SentinelTopology(), new()));
    });

    [Fact]
    public void A_bundled_module_that_is_also_listed_is_loaded_once_with_its_arguments() => Assert.Equal(
        [$"{OfRedis}/redisbloom.so", $"{OfRedis}/redistimeseries.so", $"{OfRedis}/rejson.so", "/opt/redisearch.so WORKERS 2"],
        ModulesOf(Plan(WithImage("redis:8")[0], s_bundled with { Modules = ["/opt/redisearch.so WORKERS 2"] }).Nodes[0]));

    [Fact]
    public void A_local_server_without_modules_is_refused_with_the_directory()
    {
        var platform = new LocalPlatform { Server = "/nowhere/bin/redis-server" };

        var error = Assert.Single(platform.CheckHost(Plan(platform, s_bundled)), e => e.Path.EndsWith("odules", StringComparison.Ordinal));

        MessageAssert.Contains("bundledModules: true: ... /nowhere/lib/redis/modules ... rejson.so ... [no-bundled-modules]", error.Describe());
    }

    private static RedisPlatform[] WithImage(string image) =>
        [new DockerPlatform { Image = image, Stack = "test" }, new KubernetesPlatform { Image = image }];

    private static RedisPlan Plan(RedisPlatform platform, RedisSettings settings) =>
        platform.Plan("cache", new() { Topology = new SentinelTopology(), Platform = platform, Settings = settings });

    private static IEnumerable<string> ModulesOf(NodePlan node) => node.Directives.Where(d => d.Name == "loadmodule").Select(d => d.Value);
}
