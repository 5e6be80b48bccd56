using System.Globalization;
using RedisInfra.Cli.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the options that docs/how-to/clients.md recommends for other client libraries.</summary>
public sealed class ClientLibrariesOnRealServers(ClientLibrariesOnRealServers.Fixture sentinel, ClientLibrariesOnRealServers.ClusterFixture cluster)
    : IClassFixture<ClientLibrariesOnRealServers.Fixture>, IClassFixture<ClientLibrariesOnRealServers.ClusterFixture>
{
    /// <summary>More than twice the socket timeout. A subscriber that reconnects while it is idle, and so loses messages, never gets this old.</summary>
    private const int IdleSeconds = 7;

    [Theory, Runs(Tier.Ci, Needs.Redis, "node", "micromamba")]
    [InlineData(true)]
    [ThoroughData(false)]
    public async Task Writers_blocking_reads_and_subscribers_continue_after_every_kind_of_failover(bool withSentinels)
    {
        var (modules, python) = (await Npm.GetAsync("ioredis@6.2.0"), await Python.GetAsync("redis-py=7.4.0", "celery=5.6.3"));
        RealFixture fixture = withSentinels ? sentinel : cluster;
        var deployment = await fixture.RunningAsync();
        var environment = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["NODE_PATH"] = modules,
            ["REDIS_PASSWORD"] = deployment.Password!,
            [withSentinels ? "SENTINEL_ADDRS" : "REDIS_ADDRS"] = string.Join(',', (withSentinels ? deployment.Sentinels : deployment.DataNodes).Select(node => node.Address)),
            ["SENTINEL_MASTER_NAME"] = deployment.SentinelMaster ?? "",
        };
        using var ioredis = new ClientProgram(["node", "ioredis.cjs"], environment, "writer", "reader", "subscriber");
        using var redisPy = new ClientProgram([python, "-uB", "redis_py.py"], environment, "writer", "reader", "subscriber");
        using var client = await ApplicationClient.OpenAsync(deployment);
        var subscribed = await WaitForIdleSubscribersAsync(deployment, count: 2);
        List<ClientProgram> programs = [ioredis, redisPy];

        async Task AssertAllContinueAsync(string after)
        {
            // A leap, so that no number from before the failover can pass for a later one.
            var number = await RetryAsync(deployment, _ => client.Multiplexer.GetDatabase().StringIncrementAsync("counter", 1_000_000));
            foreach (var program in programs)
                await program.WaitUntilPastAsync(number, after);
        }

        await AssertAllContinueAsync("an idle start");
        var shards = await RetryAsync(deployment, nodes => Shard.FindAsync(deployment, nodes));
        foreach (var node in subscribed.Prepend(shards.Single(shard => shard.Holds(client.Multiplexer.HashSlot("counter"))).Primary).DistinctBy(node => node.Name))
            await fixture.WhileFrozenAsync(node, () => AssertAllContinueAsync($"{node.Name} hung"));

        using var celery = withSentinels ? new ClientProgram([python, "-uB", "celery_worker.py"], environment, "worker") : null;
        if (celery is not null)
        {
            programs.Add(celery);
            await AssertAllContinueAsync("Celery's start");
            await FailOverByHandAsync(deployment);
            await AssertAllContinueAsync("SENTINEL FAILOVER");
        }

        foreach (var kind in new[] { DrillKind.Freeze, DrillKind.Graceful, DrillKind.Crash })
        {
            var drill = await fixture.DrillAsync(kind);
            Assert.True(drill.PromoteMs is not null && drill.RedundancyMs is not null, drill.Detail);
            await AssertAllContinueAsync(drill.Name);
        }
    }

    /// <summary>Returns the node of each subscriber, once all have kept their connection for <see cref="IdleSeconds"/>.</summary>
    private static async Task<List<RunningNode>> WaitForIdleSubscribersAsync(RunningDeployment deployment, int count)
    {
        List<RunningNode> found = [];
        async Task<bool> FindAsync(RedisNodes nodes)
        {
            found.Clear();
            foreach (var node in deployment.DataNodes)
            {
                found.AddRange(
                    from line in (await nodes.TextAsync(node, Login.Operator, "CLIENT", "LIST", "TYPE", "pubsub")).Split('\n')
                    where line.Contains(" user=default", StringComparison.Ordinal) && !line.Contains("SE.Redis", StringComparison.Ordinal)
                    where int.Parse(line.Split(" age=")[1].Split(' ')[0], CultureInfo.InvariantCulture) >= IdleSeconds
                    select node);
            }

            return found.Count == count;
        }

        await Eventually.PollAsync(
            () => RetryAsync(deployment, FindAsync), TimeSpan.FromSeconds(90), TimeSpan.FromSeconds(1), () => Task.FromResult($"{found.Count} idle subscribers kept their connection"));
        return found;
    }

    private static async Task FailOverByHandAsync(RunningDeployment deployment)
    {
        using var servers = new RedisNodes(deployment, TimeProvider.System);
        var old = (await Shard.FindAsync(deployment, servers))[0].Primary;
        await RetryAsync(deployment, nodes => nodes.TextAsync(deployment.Sentinels.First(), Login.Operator, "SENTINEL", "FAILOVER", deployment.SentinelMaster!));
        await Eventually.TrueAsync(async () => !await RetryAsync(deployment, async nodes => (await nodes.ReplicationAsync(old)).IsPrimary));
    }

    /// <summary>Repeats a request until it succeeds, because a failover closes connections and refuses some commands.</summary>
    private static async Task<T> RetryAsync<T>(RunningDeployment deployment, Func<RedisNodes, Task<T>> request)
    {
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        T result = default!;
        await Eventually.TrueAsync(async () =>
        {
            try
            {
                result = await request(nodes);
                return true;
            }
            catch (Exception e) when (RedisFailure.Is(e))
            {
                return false;
            }
        });
        return result;
    }

    public sealed class Fixture() : RealFixture(new SentinelTopology(), Quick, 21900);

    public sealed class ClusterFixture() : RealFixture(new ClusterTopology(), Quick, 21500);
}
