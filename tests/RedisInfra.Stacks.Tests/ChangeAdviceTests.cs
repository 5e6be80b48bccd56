using System.Text.Json;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks.Tests;

/// <summary>The public <see cref="StackConfig.AdviseChange"/>, for users' own tools. The engines get the same advice from the preflight, which has its own tests.</summary>
public sealed class ChangeAdviceTests
{
    private const string Cache = "redisinfra:deployments.cache.";

    [Theory]
    [InlineData("rdb")]
    [InlineData("aof")]
    [InlineData("both")]
    public void Turning_persistence_off_gets_a_warning(string mode)
    {
        var advice = Assert.Single(Change($$"""{ "persistence": { "mode": "{{mode}}" } }""", """{ "persistence": { "mode": "none" } }"""));
        Assert.True(advice.IsWarning);
        Assert.Equal(Cache + "persistence.mode", advice.Path);
        Snapshot.HasMessage(advice.ToString());
    }

    [Fact]
    public void A_cache_that_loses_a_shard_is_warned_of_evictions()
    {
        static string Shards(int shards) => $$"""{ "topology": { "kind": "cluster", "shards": {{shards}} }, "memory": { "policy": "allkeys-lru" } }""";
        var advice = Assert.Single(Change(Shards(4), Shards(3)));
        Assert.Equal((Cache + "topology.shards", true), (advice.Path, advice.IsWarning));
    }

    [Theory]
    [InlineData("""{ "networking": { "port": 12000 } }""", """{ "networking": { "port": 12100 } }""", "networking.port")]
    [InlineData("{}", """{ "auth": { "enabled": false } }""", "auth.enabled")]
    [InlineData("""{ "auth": { "enabled": false } }""", "{}", "auth.enabled")]
    public void A_port_or_auth_change_gets_a_note(string before, string after, string path)
    {
        var advice = Assert.Single(Change(before, after));
        Assert.False(advice.IsWarning);
        Assert.Equal(Cache + path, advice.Path);
        Snapshot.HasMessage(advice.ToString());
    }

    [Theory]
    [InlineData("{}", "{}")]
    [InlineData("""{ "persistence": { "mode": "none" } }""", """{ "persistence": { "mode": "aof" } }""")]
    [InlineData("""{ "persistence": { "mode": "rdb" } }""", """{ "persistence": { "mode": "aof" } }""")]
    [InlineData("""{ "persistence": { "mode": "none" } }""", """{ "persistence": { "mode": "none" }, "memory": { "limit": "1Gi" } }""")]
    [InlineData("""{ "topology": { "kind": "cluster", "shards": 3 } }""", """{ "topology": { "kind": "cluster", "shards": 4 } }""")]
    [InlineData("""{ "topology": { "kind": "cluster", "replicasPerShard": 1 } }""", """{ "topology": { "kind": "cluster", "replicasPerShard": 2 } }""")]
    [InlineData("""{ "topology": { "kind": "sentinel" } }""", """{ "topology": { "kind": "sentinel", "replicas": 3 } }""")]
    public void A_harmless_change_gets_no_advice(string before, string after) => Assert.Empty(Change(before, after));

    [Fact]
    public void Advice_ignores_other_deployments()
    {
        var running = Running(Read("""{ "persistence": { "mode": "aof" } }""")).Select(r => r with { Name = "other" });
        Assert.Empty(Read("""{ "persistence": { "mode": "none" } }""").AdviseChange(running));
    }

    private static IEnumerable<SettingAdvice> Change(string before, string after) => Read(after).AdviseChange(Running(Read(before)));

    private static IEnumerable<RunningDeployment> Running(StackConfig config) => config.Deployments.Select(d =>
    {
        var plan = d.Plan;
        return new RunningDeployment
        {
            Name = d.Name,
            Topology = plan.Topology,
            Platform = d.Platform.Kind,
            Shape = plan.Shape,
            Password = d.Settings.Auth.Enabled ? "secret" : null,
            Nodes = [.. plan.Nodes.Select(n => RunningNode.Of(n, control: null))],
        };
    });

    private static StackConfig Read(string deployment) => SchemaCheckedConfig.Read(
        new Dictionary<string, string>
        {
            ["redisinfra:defaults"] = """{ "topology": { "kind": "replication" }, "platform": { "kind": "local" } }""",
            ["redisinfra:deployments"] = JsonSerializer.Serialize(new { cache = JsonSerializer.Deserialize<JsonElement>(deployment) }),
        },
        FileSystem.Root,
        "test");
}
