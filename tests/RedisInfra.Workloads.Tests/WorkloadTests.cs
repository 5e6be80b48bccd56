using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Workloads.Tests;

/// <summary>All workloads at once on real servers.</summary>
public sealed class WorkloadTests
{
    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(3);

    private static readonly ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> s_all =
        Enum.GetValues<WorkloadKind>().ToImmutableSortedDictionary(kind => kind, _ => new WorkloadSettings());

    public static TheoryData<RedisTopology, int> Topologies { get; } = new()
    {
        { new StandaloneTopology(), 22700 },
        { new ClusterTopology { ReplicasPerShard = 0 }, 22720 },
    };

    [Theory, Runs(Needs.Redis)]
    [MemberData(nameof(Topologies))]
    public async Task All_workloads_pass_and_leave_no_keys_behind(RedisTopology topology, int port)
    {
        await using var deployment = await RealDeployment.StartAsync(topology, new RedisSettings(), port);
        // How warm a cache gets in seconds depends on the machine.
        var cold = new WorkloadSettings { HitRate = 1 };
        var workloads = s_all.SetItem(WorkloadKind.CacheAside, cold).SetItem(WorkloadKind.QueryCache, cold);
        var results = await RunAsync(deployment.Running, workloads);

        Assert.All(results, result => Assert.True(result.Status == VerificationStatus.Passed, result.ToString()));
        Assert.All(results, result => Assert.Equal(
            WorkloadRules.Keys(Enum.Parse<WorkloadKind>(result.Name, ignoreCase: true)).Remove("deployments").Order(StringComparer.Ordinal),
            typeof(WorkloadSettings).GetProperties().Select(WireName.OfKey).Where(key => Measured(result).Contains(key)).Order(StringComparer.Ordinal)));
        await using var data = await Data.OfAsync(deployment.Running);
        Assert.Equal(0, await data.CountAsync());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Each_workload_detects_corruption_of_its_data()
    {
        await using var deployment = await RealDeployment.StartAsync(new StandaloneTopology(), new RedisSettings(), 22740);
        var saboteur = await Saboteur.OfAsync(deployment.Running);
        var expected = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["cacheAside"] = "[hit-rate]",
            ["session"] = "[lost]",
            ["rateLimit"] = "[excess]",
            ["lock"] = "[excess]",
            ["counter"] = "[lost]",
            ["leaderboard"] = "[lost]",
            ["queue"] = "[lost]",
            ["pubsub"] = "[lost]",
            ["queryCache"] = "[stale]",
        };

        // Retry, because the saboteur can miss a lock that is held for 2 ms, or kill a subscription before it is established.
        // Only the undetected workloads run again. Beside the others on a starved machine, the rate limiter's users stay below their limit.
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        while (expected.Count > 0 && !patience.IsCancellationRequested)
        {
            var undetected = s_all.Where(workload => expected.ContainsKey(WireName.Of(workload.Key))).ToDictionary();
            var running = RunAsync(deployment.Running, undetected);
            await saboteur.DuringAsync(running);
            foreach (var result in (await running).Where(result => result.Status == VerificationStatus.Failed))
            {
                if (expected.TryGetValue(result.Name, out var code) && result.Detail.Contains(code, StringComparison.Ordinal))
                    expected.Remove(result.Name);
            }
        }

        Assert.Empty(expected);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_throughput_target_limits_the_offered_load()
    {
        await using var deployment = await RealDeployment.StartAsync(new StandaloneTopology(), new RedisSettings(), 22750);
        var result = Assert.Single(await RunAsync(deployment.Running, s_all.Clear().Add(WorkloadKind.Counter, new() { Throughput = 500 })));
        Assert.InRange(result.Throughput ?? 0, 1, 600);
    }

    [Fact, Runs(Tier.Ci)]
    public async Task A_workload_fails_on_a_dead_deployment_and_skips_one_in_another_network()
    {
        var unreachable = new RunningDeployment
        {
            Name = "cache",
            Topology = "standalone",
            Platform = "local",
            Shape = new() { Failover = FailoverMode.None, Primaries = 1, ReplicasPerPrimary = 0 },
            Nodes = [new() { Name = "cache-node-0", Kind = NodeKind.Data, Role = NodeRole.Primary, Host = "127.0.0.1", Port = 1 }],
        };
        var counter = s_all.RemoveRange(s_all.Keys.Where(kind => kind != WorkloadKind.Counter));

        Assert.Equal(VerificationStatus.Failed, Assert.Single(await RunAsync(unreachable, counter)).Status);
        Assert.Equal(VerificationStatus.NotApplicable, Assert.Single(await RunAsync(unreachable with { ReachableFromHere = false }, counter)).Status);
    }

    private static Task<ImmutableArray<WorkloadResult>> RunAsync(RunningDeployment deployment, IReadOnlyDictionary<WorkloadKind, WorkloadSettings> workloads) =>
        new WorkloadRun(TimeProvider.System).RunAsync(deployment, workloads, WaitAsync, _ => { });

    private static async Task<bool> WaitAsync()
    {
        await Task.Delay(s_duration);
        return false;
    }

    private static HashSet<string> Measured(WorkloadResult result) =>
        [.. WorkloadNumber.All.Where(number => number.Of(result) is not null).Select(number => number.Name == "latencyMs" ? "latency" : number.Name)];
}
