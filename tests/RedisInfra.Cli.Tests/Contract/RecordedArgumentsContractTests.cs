using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Contract;

/// <summary>A record's <c>arguments</c> keep their paths and values. Otherwise an upgrade would report settings as changed.</summary>
public sealed class RecordedArgumentsContractTests
{
    [Fact]
    public void Recorded_arguments_stay()
    {
        RedisPlatform[] platforms = [.. FilledSample.AllOf<LocalPlatform>(), .. FilledSample.AllOf<DockerPlatform>(), .. FilledSample.AllOf<KubernetesPlatform>()];
        RedisTopology[] topologies = [FilledSample.AllOf<SentinelTopology>().First(), FilledSample.AllOf<ClusterTopology>().First()];
        var samples = FilledSample.AllOf<RedisSettings>().ToList();
        var recorded = from numbered in platforms.Index()
                       let platform = numbered.Item
                       let settings = samples[numbered.Index % samples.Count]
                       from topology in topologies
                       from argument in ArgumentSettings.ToRecord(ArgumentSettings.Of(topology, platform.Kind, platform, settings))
                       select $"{argument.Key}: {argument.Value}";

        ContractSnapshot.Verify("record-arguments", recorded);
    }
}
