using System.Security.Cryptography;
using System.Text;
using RedisInfra.Docker.Tests;
using static RedisInfra.PulumiEngine.Tests.SampleProgram;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A user's own program on Docker, whose image is a secret output.</summary>
public sealed class DockerComponentTests
{
    [Fact, Runs(Tier.Thorough, Needs.Pulumi, "docker")]
    public async Task The_record_has_no_hash_of_the_secret_and_a_new_parent_is_refused()
    {
        string[] docker = ["platform: docker", $"image: {TestImage.Name}"];
        await using var cache = await DockerCache.Init(Config(docker), Assembly);
        await cache.Stack.UpWithPlan();
        var started = cache.StartTimes();

        var record = DockerDaemon.Do("volume", "inspect", cache.Leftovers().Single(name => name.Contains("-record-", StringComparison.Ordinal)));
        Assert.Contains("platform.image", record, StringComparison.Ordinal);
        Assert.DoesNotContain(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(TestImage.Name)))[..16], record, StringComparison.Ordinal);

        cache.Stack.WriteStack(Config([.. docker, "parent: Team"]));
        MessageAssert.Contains("[parent-changed]", (await cache.Stack.UpFails()).Output);
        cache.Stack.WriteStack(Config(docker));
        await cache.Stack.Up();
        Assert.Equal(started, cache.StartTimes());
    }
}
