using System.Globalization;
using RedisInfra.Cli.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Runs the code that <c>outputs --library</c> prints, with mutual TLS and an application's own user.</summary>
public sealed class ClientLibrariesOnRealServers(ClientLibrariesOnRealServers.Fixture sentinel, ClientLibrariesOnRealServers.ClusterFixture cluster)
    : IClassFixture<ClientLibrariesOnRealServers.Fixture>, IClassFixture<ClientLibrariesOnRealServers.ClusterFixture>, IDisposable
{
    private const string User = "shop";

    // Each framework has a user with the name of its preset.
    private const string BullMq = "bullmq";
    private const string Rq = "rq";

    /// <summary>More than twice the socket timeout. A subscriber that reconnects while it is idle, and so loses messages, never gets this old.</summary>
    private const int IdleSeconds = 7;

    /// <summary>Longer than BullMQ's blocking reads and its socket timeout.</summary>
    private const int IdleWorkerSeconds = 13;

    private readonly DirectoryInfo _code = Directory.CreateTempSubdirectory("redisinfra-libraries-");

    [Theory, Runs(Tier.Ci, Needs.Redis, "node", "micromamba")]
    [InlineData(true)]
    [ThoroughData(false)]
    public async Task Writers_blocking_reads_subscribers_and_workers_continue_after_every_kind_of_failover(bool withSentinels)
    {
        string[] modules = [await Npm.GetAsync("ioredis@6.2.0"), await Npm.GetAsync("redis@6.4.0"), await Npm.GetAsync("bullmq@6.9.14")];
        var python = await Python.GetAsync("redis-py=7.4.0", "celery=5.6.3", "rq=2.4.1");
        RealFixture fixture = withSentinels ? sentinel : cluster;
        var deployment = await fixture.RunningAsync();
        var code = WriteConnectionCode(deployment);
        Dictionary<string, string> EnvironmentOf(string user) => new(VariablesOf(deployment, user), StringComparer.Ordinal)
        {
            ["NODE_PATH"] = string.Join(':', [code, .. modules]),
            ["PYTHONPATH"] = code,
        };

        var environment = EnvironmentOf(User);
        using var bullMq = new ClientProgram(["node", "bullmq.cjs"], EnvironmentOf(BullMq), "producer", "worker", "events");
        using var rq = withSentinels ? new ClientProgram([python, "-uB", "rq_app.py"], EnvironmentOf(Rq), "producer", "worker", "scheduler") : null;
        using var ioredis = new ClientProgram(["node", "ioredis.cjs"], environment, "writer", "reader", "subscriber");
        using var nodeRedis = new ClientProgram(["node", "node-redis.cjs"], environment, "writer", "reader", "subscriber");
        using var redisPy = new ClientProgram([python, "-uB", "redis_py.py"], environment, "writer", "reader", "subscriber");
        using var client = await ApplicationClient.OpenAsync(deployment);
        List<ClientProgram> programs = [ioredis, nodeRedis, redisPy];
        var subscribed = await WaitForIdleClientsAsync(deployment, programs.Count, IdleSeconds, $"user={User}", "flags=P");
        var blocked = await WaitForIdleClientsAsync(deployment, 1, IdleWorkerSeconds, $"user={BullMq}", "cmd=bzpopmin");
        Assert.Empty(bullMq.Errors);
        programs.Add(bullMq);
        if (rq is not null)
        {
            await WaitForIdleClientsAsync(deployment, 1, IdleSeconds, $"user={Rq}", "cmd=blmove");
            Assert.Empty(rq.Errors);
            programs.Add(rq);
        }

        async Task AssertAllContinueAsync(string after)
        {
            // A leap, so that no number from before the failover can pass for a later one.
            var number = await RetryAsync(deployment, _ => client.Multiplexer.GetDatabase().StringIncrementAsync("counter", 1_000_000));
            foreach (var program in programs)
                await program.WaitUntilPastAsync(number, after);
        }

        using var sender = withSentinels ? new ClientProgram([python, "-uB", "celery_sender.py"], environment, "sender") : null;
        if (sender is not null)
            programs.Add(sender);
        await AssertAllContinueAsync("an idle start");
        var shards = await RetryAsync(deployment, nodes => Shard.FindAsync(deployment, nodes));
        var written = shards.Single(shard => shard.Holds(client.Multiplexer.HashSlot("counter"))).Primary;
        foreach (var node in subscribed.Concat(blocked).Prepend(written).DistinctBy(node => node.Name))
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

    public void Dispose() => _code.Delete(recursive: true);

    /// <summary>Returns the directory with each library's code.</summary>
    private string WriteConnectionCode(RunningDeployment deployment)
    {
        (string Library, string File, string User)[] files =
        [
            ("ioredis", "ioredis-connection.cjs", User),
            ("node-redis", "node-redis-connection.cjs", User),
            ("redis-py", "redis_connection.py", User),
            ("celery", "celeryconfig.py", User),
            (BullMq, "bullmq-connection.cjs", BullMq),
            (Rq, "rq_connection.py", Rq),
        ];
        foreach (var (library, file, user) in files)
            File.WriteAllText(Path.Combine(_code.FullName, file), ClientLibrary.Find(library)!.CodeFor(ConnectionTraits.Of(deployment), user));
        return _code.FullName;
    }

    private static Dictionary<string, string> VariablesOf(RunningDeployment deployment, string user) => new(StringComparer.Ordinal)
    {
        ["REDIS_PASSWORD"] = deployment.Users![user].Password!,
        ["REDIS_CA"] = deployment.Certificates!.Authority,
        ["REDIS_CLIENT_CERT"] = deployment.Certificates.Certificate,
        ["REDIS_CLIENT_KEY"] = deployment.Certificates.Key,
        ["REDIS_ADDRS"] = string.Join(',', deployment.DataNodes.Select(node => node.Address)),
        ["SENTINEL_ADDRS"] = string.Join(',', deployment.Sentinels.Select(node => node.Address)),
        ["SENTINEL_MASTER_NAME"] = deployment.SentinelMaster ?? "",
    };

    /// <summary>Returns the node of each client that has these fields in <c>CLIENT LIST</c>, once all have kept their connection for that long.</summary>
    private static async Task<List<RunningNode>> WaitForIdleClientsAsync(RunningDeployment deployment, int count, int seconds, params string[] fields)
    {
        List<RunningNode> found = [];
        async Task<bool> FindAsync(RedisNodes nodes)
        {
            found.Clear();
            foreach (var node in deployment.DataNodes)
            {
                found.AddRange(
                    from line in (await nodes.TextAsync(node, Login.Operator, "CLIENT", "LIST")).Split('\n')
                    where fields.All(field => line.Contains($" {field}", StringComparison.Ordinal))
                    where int.Parse(line.Split(" age=")[1].Split(' ')[0], CultureInfo.InvariantCulture) >= seconds
                    select node);
            }

            return found.Count == count;
        }

        await Eventually.PollAsync(
            () => RetryAsync(deployment, FindAsync),
            TimeSpan.FromSeconds(90),
            TimeSpan.FromSeconds(1),
            () => Task.FromResult($"{found.Count} idle clients with {string.Join(' ', fields)} kept their connection"));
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

    private static RedisSettings Secured(RedisSettings settings) => settings with
    {
        Tls = new() { Enabled = true, ClientCertificates = ClientCertificates.Required },
        Auth = new()
        {
            Users = settings.Auth.Users.Entries
                .Add(User, new() { Keys = ["*"], Channels = ["*"] })
                .Add(BullMq, new() { Keys = ["bull:{mail}:*", "counter"], Commands = [BullMq] })
                .Add(Rq, new() { Keys = ["rq:*", "counter"], Channels = ["rq:*"], Commands = [Rq] }),
        },
    };

    public sealed class Fixture() : RealFixture(new SentinelTopology(), Secured(Quick), 21900);

    public sealed class ClusterFixture() : RealFixture(new ClusterTopology(), Secured(Quick), 21500);
}
