using System.Globalization;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>On Docker, one update cannot both remove shards and change TLS or authentication.</summary>
public sealed class DroppedShardTests
{
    [Theory]
    [InlineData(3, "tls", "true", true)]
    [InlineData(3, "auth", "false", true)]
    [InlineData(3, "tls", "false", false)]
    [InlineData(4, "tls", "true", false)]
    [InlineData(5, "auth", "false", false)]
    public void Shards_are_not_removed_on_docker_while_tls_or_auth_changes(int shards, string setting, string enabled, bool refused)
    {
        var running = new RunningDeployment
        {
            Name = "cache",
            Topology = "cluster",
            Platform = "docker",
            Shape = new ClusterTopology { Shards = 4 }.Shape(new()),
            Nodes = [],
            OperatorPassword = "secret",
        };
        var deployments = string.Create(CultureInfo.InvariantCulture, $$"""
            { "cache": { "topology": { "kind": "cluster", "shards": {{shards}} }, "platform": { "kind": "docker" }, "{{setting}}": { "enabled": {{enabled}} } } }
            """);
        var config = StackConfig.Read(new Dictionary<string, string>(StringComparer.Ordinal) { ["redisinfra:deployments"] = deployments }, FileSystem.Root, "test");

        var found = new DockerChangeRules(PublishesPorts: false).Validate(DeploymentSpec.Of(running), config.Deployments[0].Describe().ToSpec());

        Assert.Equal(refused ? 1 : 0, found.Count());
        Assert.All(found, e => MessageAssert.Verify(
            $"topology.shards: 3: ... {setting}.enabled ... 4 ... [shard-removal-with-transport-change]", e.Describe()));
    }
}
