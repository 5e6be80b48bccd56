using System.Text.Json.Nodes;
using StackExchange.Redis;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Adding, changing and removing ACL users while their clients stay connected.</summary>
public sealed class UsersTests
{
    private const string Jobs = "jobs: { keys: [\"jobs:*\"], channels: [\"jobs:*\"], commands: queue }";

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [ThoroughData("{ kind: sentinel, replicas: 1 }", "cache-node-0")]
    [InlineData("{ kind: cluster, replicasPerShard: 0 }", "cache-shard-0-0")]
    public async Task Users_are_changed_and_removed_without_restarts_or_disconnecting_other_users(string topology, string node)
    {
        await using var project = new TestProject(StackWith(topology, "shop: { keys: [\"shop:*\"] }", Jobs));
        await project.Up();
        var processes = project.ServerIds();
        var users = await UsersOf(project);
        await AssertNoPasswordIsVisible(project, users);
        Assert.Equal("shop", (string)users["shop"]!["environment"]!["REDIS_USERNAME"]!);

        await using var shop = await Connect(users["shop"]!);
        await using var jobs = await Connect(users["jobs"]!);
        Assert.True(await shop.GetDatabase().StringSetAsync("shop:1", "one"));
        await AssertNoPermission(() => shop.GetDatabase().StringGetAsync("jobs:queue"));
        Assert.Equal(1, await jobs.GetDatabase().ListLeftPushAsync("jobs:queue", "job"));
        await AssertNoPermission(() => jobs.GetDatabase().StringGetAsync("jobs:queue"));
        await jobs.GetSubscriber().SubscribeAsync(RedisChannel.Literal("jobs:news"), (_, _) => { });

        var disconnects = 0;
        jobs.ConnectionFailed += (_, _) => Interlocked.Increment(ref disconnects);
        project.WriteStack(StackWith(topology, "shop: { keys: [\"store:*\"] }", "third: { keys: [\"*\"], commands: [read, +scan] }", Jobs));
        await project.Up();
        await AssertNoPermission(() => shop.GetDatabase().StringGetAsync("shop:1"));
        Assert.True(await shop.GetDatabase().StringSetAsync("store:1", "one"));
        Assert.Equal(2, await jobs.GetDatabase().ListLeftPushAsync("jobs:queue", "job"));
        Assert.Equal(0, disconnects);

        project.WriteStack(StackWith(topology, "shop: { keys: [\"store:*\"] }"));
        Assert.Contains("[confirmation-required]", (await project.Run("up", "--skip-drills")).Error, StringComparison.Ordinal);
        await project.Succeeds("up", "--skip-drills", "--yes");
        Assert.True(await shop.GetDatabase().StringSetAsync("store:1", "two"));
        Assert.DoesNotContain("jobs", await project.RedisCli(node, "cache", "ACL", "USERS"), StringComparison.Ordinal);
        Assert.DoesNotContain("user=jobs", await project.RedisCli(node, "cache", "CLIENT", "LIST"), StringComparison.Ordinal);

        project.WriteStack(StackWith(topology));
        await project.Succeeds("up", "--skip-drills", "--yes");
        Assert.DoesNotContain("shop", await project.RedisCli(node, "cache", "ACL", "USERS"), StringComparison.Ordinal);
        Assert.Equal(processes, project.ServerIds());
    }

    private static async Task AssertNoPasswordIsVisible(TestProject project, JsonNode users)
    {
        var masked = await project.Run("outputs", "--json");
        var state = await File.ReadAllTextAsync(project.StateFile);
        foreach (var password in users.AsObject().Select(u => (string)u.Value!["password"]!))
        {
            Assert.Equal(32, password.Length);
            Assert.DoesNotContain(password, masked.Output, StringComparison.Ordinal);
            Assert.DoesNotContain(password, state, StringComparison.Ordinal);
            Assert.DoesNotContain(project.Processes(), p => p.Value.Contains(password, StringComparison.Ordinal));
        }
    }

    private static async Task<JsonNode> UsersOf(TestProject project) => (await project.Outputs())["deployments"]!["cache"]!["users"]!;

    private static async Task<ConnectionMultiplexer> Connect(JsonNode user) =>
        await ConnectionMultiplexer.ConnectAsync(ConnectionStrings.WithLongTimeouts((string)user["connectionString"]!));

    private static async Task AssertNoPermission(Func<Task> command) =>
        Assert.StartsWith("NOPERM", (await Assert.ThrowsAsync<RedisServerException>(command)).Message, StringComparison.Ordinal);

    private static string StackWith(string topology, params string[] users) =>
        LocalStacks.Cache(topology, $"auth: {{ users: {{ {string.Join(", ", users)} }} }}");
}
