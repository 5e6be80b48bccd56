namespace RedisInfra.Components.Tests;

/// <summary>The server that we ship is the server that we test.</summary>
public sealed class DefaultServerTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_main_pass_and_the_recordings_have_the_minor_version_of_the_default_images()
    {
        var installed = (await ChildProcess.RunAsync(["redis-server", "--version"])).Output;
        foreach (var image in new[] { new DockerPlatform().Image, new KubernetesPlatform().Image })
        {
            var minor = Version.Parse(image.Value.Split(':')[1]).ToString(2);
            Assert.StartsWith($"Redis server v={minor}.", installed, StringComparison.Ordinal);
            Assert.Equal(RecordedReplies.DefaultServer, $"redis-{minor}");
        }
    }
}
