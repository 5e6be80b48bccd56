using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>An update restarts the nodes and makes the switchovers that the preview predicted, and keeps all keys.</summary>
public sealed partial class PreviewAccuracyTests
{
    private const string Keys = "1000";
    private const int Changes = 2;

    private static readonly string[][] s_settings =
    [
        ["memory: { limit: 128Mi }", "memory: { limit: 192Mi, policy: allkeys-lru }", "memory: { limit: 256Mi, policy: volatile-ttl }"],
        ["persistence: { mode: aof }", "persistence: { mode: rdb }", "persistence: { mode: both, fsync: always }"],
        ["auth: {}", "auth: {}", "auth: {}", "auth: { enabled: false }"],
        ["monitoring: { slowLog: { length: 100 } }", "monitoring: { latency: 50ms }", "monitoring: {}"],
    ];

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("replication", new[] { ", replicas: 1", ", replicas: 2" }, "cache-node-0")]
    [ThoroughData("sentinel", new[] { ", replicas: 1, sentinels: 3", ", replicas: 2, sentinels: 3", ", replicas: 2, sentinels: 5" }, "cache-node-0")]
    [ThoroughData("cluster", new[] { ", shards: 3, replicasPerShard: 1", ", shards: 3, replicasPerShard: 0" }, "cache-shard-2-0")]
    public async Task Preview_says_what_up_will_do(string topology, string[] shapes, string node)
    {
        var random = new Random(topology.Length);
        string RandomStack() => LocalStacks.Cache(
            $"{{ kind: {topology}{Pick(random, shapes)} }}",
            string.Join("\n      ", s_settings.Select(choices => Pick(random, choices))),
            Pick(random, [12100, 12100, 12100, 12200]));

        await using var project = new TestProject(RandomStack());
        await project.Up();
        await project.RedisCli(node, "cache", "EVAL", "for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end", "1", "{x}");
        for (var change = 0; change < Changes; change++)
        {
            var stack = RandomStack();
            project.WriteStack(stack);
            var preview = await project.Run("preview", "--json");
            Assert.True(preview.ExitCode == 0, preview.ToString());
            var prediction = JsonNode.Parse(preview.Output)!["deployments"]!.AsArray().SingleOrDefault();
            var nodes = (prediction?["nodes"]?.AsArray() ?? []).ToLookup(n => (string)n!["fate"]!, n => (string)n!["name"]!);
            var before = await RunIds(project);
            var up = await project.Run("up", "--skip-drills", "--yes");
            Assert.True(up.ExitCode == 0, up.ToString());
            var after = await RunIds(project);

            var restarted = before.Where(b => after.TryGetValue(b.Key, out var now) && now != b.Value).Select(b => b.Key);
            Assert.True(nodes["restarts"].Order().SequenceEqual(restarted.Order()), $"restarted {string.Join(' ', restarted)}\n{stack}\n{preview}\n{up}");
            Assert.Equal(before.Keys.Except(after.Keys).Order(), nodes["leaves"].Order());
            Assert.Equal(after.Keys.Except(before.Keys).Order(), nodes["starts"].Order());
            if (prediction is not null && !(bool)prediction["interrupts"]!)
                Assert.True((int)prediction["handovers"]! == up.ToString().AsSpan().Count(Codes.Switchover), $"{stack}\n{preview}\n{up}");
            Assert.Equal(Keys, await project.RedisCli(node, "cache", "DBSIZE"));
        }
    }

    private static T Pick<T>(Random random, T[] choices) => choices[random.Next(choices.Length)];

    /// <summary>Returns each node's <c>run_id</c>, which changes at every restart.</summary>
    private static async Task<Dictionary<string, string>> RunIds(TestProject project)
    {
        var nodes = Directory.EnumerateDirectories(project.DeploymentPath("cache", ""))
            .Where(directory => File.Exists(Path.Combine(directory, "conf", "node.env")))
            .Select(directory => Path.GetFileName(directory)!);
        var runIds = await Task.WhenAll(nodes.Select(async node =>
        {
            var info = await project.RedisCli(node, "cache", "INFO", "server");
            return (Node: node, Id: RunId().Match(info).Value);
        }));
        return runIds.ToDictionary(run => run.Node, run => run.Id, StringComparer.Ordinal);
    }

    [GeneratedRegex("run_id:[0-9a-f]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex RunId();
}
