using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Cli.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Compares a drill's report with what real applications measure themselves, with TLS, a user and the default timeouts.</summary>
public sealed class ApplicationsOnRealServers(ITestOutputHelper output)
{
    private const int ToleranceMs = 1000;

    internal static AuthSettings Auth { get; } = new()
    {
        Users = ImmutableSortedDictionary<string, UserSettings>.Empty.Add("app", new() { Keys = ["app:*"], Channels = ["app:*"] }),
    };

    [Fact, Runs(Tier.Ci, Needs.Redis, Needs.QuietMachine, "node", "micromamba")]
    public async Task A_held_freeze_reports_each_application_as_it_saw_itself()
    {
        var modules = $"{await Npm.GetAsync("ioredis@6.2.0")}:{await Npm.GetAsync("redis@5.12.5")}";
        var python = await Python.GetAsync("redis-py=7.4.0", "celery=5.6.3", "rq=2.4.1");
        await using var real = await RealDeployment.StartAsync(new SentinelTopology(), new() { Auth = Auth, Tls = new() { Enabled = true } }, 21600);
        var deployment = real.Running;
        var environment = EnvironmentOf(deployment, modules);
        using var ioredis = new ClientProgram(["node", "timed.cjs", "ioredis"], environment, "writes", "outage");
        using var nodeRedis = new ClientProgram(["node", "timed.cjs", "node-redis"], environment, "writes", "outage");
        using var redisPy = new ClientProgram([python, "-uB", "timed.py"], environment, "writes", "outage");
        (string Library, ClientProgram Program)[] programs = [("ioredis", ioredis), ("node-redis", nodeRedis), ("redis-py", redisPy)];
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        await using var pinned = await PinnedClient.StartAsync(deployment, deployment.PlannedPrimary, "pinned");
        using var idle = await PinnedClient.OpenAsync(nodes, deployment, deployment.PlannedPrimary, "idle");
        await Task.WhenAll(programs.Select(each => each.Program.WaitUntilWritingAsync()));

        var drill = await new Verifier(TimeProvider.System).DrillAsync(deployment, DrillKind.Freeze, CancellationToken.None);

        output.WriteLine(string.Join('\n', ApplicationText.LinesOf(drill)));
        Assert.True(drill.Status == VerificationStatus.Passed, drill.Detail);
        var applications = drill.Applications!.Value.ToDictionary(each => each.Name ?? each.Library ?? each.User, StringComparer.Ordinal);
        Assert.Equal(
            [
                "fleet PartlyBack", "idle Unknown", "ioredis Back", "limiter PartlyBack", "listener Back", "node-redis Back", "pinned Stuck",
                "redis-py Back", "worker Back",
            ],
            applications.Select(each => $"{each.Key} {each.Value.State}").Order(StringComparer.Ordinal));
        Assert.All(applications.Values, application => Assert.Equal("app", application.User));
        foreach (var (library, program) in programs)
        {
            var own = program.HighestOf("outage");
            output.WriteLine($"{library} measured {own} ms, and the drill {applications[library].BackMs} ms");
            Assert.InRange(applications[library].BackMs!.Value, own - ToleranceMs, own + ToleranceMs);
        }

        Assert.True(drill.HeldMs >= VerificationSettings.DefaultHold.TotalMilliseconds, drill.ToString());
        var warnings = string.Join('\n', drill.Warnings!.Value);
        MessageAssert.Contains("pinned ... [client-stuck]", warnings);
        MessageAssert.Contains("fleet ... limiter ... [client-partly-back]", warnings);
        Assert.Contains("NOSCRIPT", applications["limiter"].Detail, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_clients_that_wait_for_a_frozen_server_are_found_although_the_fence_closes_their_connections()
    {
        var time = TimeProvider.System;
        await using var server = await PlainServer.StartAsync();
        var node = Deployments.Standalone.Nodes[0] with { Host = "127.0.0.1", Port = server.Port };
        using var nodes = new RedisNodes(Deployments.Standalone with { Password = null, Nodes = [node] }, time);
        Task<IRawConnection> OpenAsync() => nodes.DialAsync(node, TimeSpan.FromSeconds(30));
        static async Task<long> IdOfAsync(IRawConnection connection) =>
            long.Parse((await connection.AskAsync("CLIENT", "ID"))[1..], CultureInfo.InvariantCulture);
        using IRawConnection own = await OpenAsync(), fence = await OpenAsync(), waiting = await OpenAsync();
        using IRawConnection resting = await OpenAsync(), leaving = await OpenAsync();
        await Task.WhenAll(IdOfAsync(own), IdOfAsync(fence));
        long[] ids = [await IdOfAsync(waiting), await IdOfAsync(resting), await IdOfAsync(leaving)];
        using var last = await OpenAsync();
        await IdOfAsync(last);

        await server.SignalAsync("STOP");
        var frozen = time.GetTimestamp();
        var write = waiting.AskAsync("INCR", "key");
        leaving.Dispose();
        await Eventually.TrueAsync(() => time.GetElapsedTime(frozen) > TimeSpan.FromSeconds(0.5));
        var finding = UnansweredClients.FindAsync((RawConnection)own, ids, time, CancellationToken.None);
        var asked = time.GetTimestamp();
        await Eventually.TrueAsync(() => time.GetElapsedTime(asked) > UnansweredClients.Delay);
        var killing = fence.AskAsync("CLIENT", "KILL", "TYPE", "normal");
        await server.SignalAsync("CONT");

        Assert.Equal([ids[0]], await finding);
        await killing;
        await Assert.ThrowsAnyAsync<IOException>(() => write);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_writes_that_a_resuming_server_acknowledges_are_recorded()
    {
        var time = TimeProvider.System;
        await using var server = await PlainServer.StartAsync();
        var node = Deployments.Standalone.Nodes[0] with { Host = "127.0.0.1", Port = server.Port };
        var deployment = Deployments.Standalone with { Password = null, Nodes = [node] };
        using var nodes = new RedisNodes(deployment, time);
        var probe = new PipelinedProbe(new(deployment, nodes) { ConnectAsync = () => throw new NotSupportedException() }, node, "key");
        await using var running = new BackgroundTasks([probe.RunAsync]);
        await Eventually.TrueAsync(() => probe.Log.LastAt is not null);

        await server.SignalAsync("STOP");
        var frozen = time.GetTimestamp();
        await Eventually.TrueAsync(() => time.GetElapsedTime(frozen) > 4 * NodeProbe.DirectTimeout);
        var resumed = time.GetTimestamp();
        await server.SignalAsync("CONT");

        bool WasPending(Write write) => write.Outcome == WriteOutcome.Acknowledged && write.Began > frozen && write.Began < resumed;
        await Eventually.TrueAsync(() => probe.Log.Snapshot().Count(WasPending) > 1);
    }

    private static Dictionary<string, string> EnvironmentOf(RunningDeployment deployment, string modules) => new(StringComparer.Ordinal)
    {
        ["NODE_PATH"] = modules,
        ["REDIS_USER"] = "app",
        ["REDIS_PASSWORD"] = deployment.Users!["app"].Password!,
        ["REDIS_CA"] = deployment.Certificates!.Authority,
        ["SENTINEL_ADDRS"] = string.Join(',', deployment.Sentinels.Select(node => node.Address)),
        ["SENTINEL_MASTER_NAME"] = deployment.SentinelMaster!,
    };
}
