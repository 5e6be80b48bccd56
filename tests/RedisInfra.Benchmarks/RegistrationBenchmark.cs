using BenchmarkDotNet.Attributes;
using BenchmarkDotNet.Engines;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Benchmarks;

/// <summary>Plans and registers deployments of mixed topologies: must be linear, 1,000 in under 1 s.</summary>
[MemoryDiagnoser]
[GcConcurrent(false)] // as in the CLI
[SimpleJob(RunStrategy.Monitoring, warmupCount: 1, iterationCount: 5)]
public class RegistrationBenchmark
{
    private static readonly RedisTopology[] s_topologies =
        [new StandaloneTopology(), new ReplicationTopology(), new SentinelTopology(), new ClusterTopology()];

    [Params(100, 1000, 10_000)]
    public int Deployments { get; set; }

    /// <summary>Validates and plans each deployment without registering Pulumi resources.</summary>
    [Benchmark]
    public int Plan()
    {
        var nodes = 0;
        for (var i = 0; i < Deployments; i++)
        {
            var args = ArgsOf(i);
            if (DeploymentRules.Validate(NameOf(i), args.Topology, args.Platform, args.Settings).Any())
                throw new InvalidOperationException("it is to be planned");
            nodes += args.Platform.Plan(NameOf(i), args).Nodes.Length;
        }

        return nodes;
    }

    // Awaited here, because the task's result holds all resources and would keep them alive during the next iteration.
    [Benchmark]
    public async Task Register() => await Deployment.TestAsync(new SilentMocks(), new TestOptions { IsPreview = false }, () =>
    {
        for (var i = 0; i < Deployments; i++)
            _ = new Redis(NameOf(i), ArgsOf(i));
    });

    private static string NameOf(int deployment) => $"deployment-{deployment}";

    private static RedisArgs ArgsOf(int deployment) => new()
    {
        Topology = s_topologies[deployment % s_topologies.Length],
        Platform = new LocalPlatform { Directory = "/home/user/project/.redisinfra/nodes" }, // fixed, because every command contains it and the default path varies in length
        Settings = new RedisSettings { Networking = new() { Port = FirstPort(deployment), SentinelPort = NonClusterPort(deployment) + 7 } },
    };

    // 10,000 deployments need 55,000 ports. Three clusters interleave in 18 ports, with their bus ports 10,000 higher. Other topologies start at 37,000.
    private static int FirstPort(int deployment) => (deployment % 4, deployment / 12) switch
    {
        (0, _) => NonClusterPort(deployment),
        (1, _) => NonClusterPort(deployment) + 1,
        (2, _) => NonClusterPort(deployment) + 4,
        (_, var three) => 1100 + 20_000 * (three / 555) + 18 * (three % 555) + 2 * (deployment / 4 % 3),
    };

    private static int NonClusterPort(int deployment) => 37_000 + 10 * (deployment / 4);
}
