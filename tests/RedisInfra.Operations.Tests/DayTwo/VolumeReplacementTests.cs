using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>When a node's volume may hold the only copy of its data.</summary>
public sealed class VolumeReplacementTests
{
    [Theory]
    [InlineData(null, true, 5, 100, "", false, false)]
    [InlineData(NodeRole.Primary, true, 5, 100, "", true, true)]
    [InlineData(null, false, 5, 100, "", true, true)]
    [InlineData(null, true, 5, 0, "", true, true)]
    [InlineData(null, true, 0, 100, "", true, false)]
    [InlineData(null, true, 5, 100, "1-again-alone", true, false)]
    public void Another_node_must_be_the_primary_and_have_the_data(
        NodeRole? role, bool peerIsPrimary, int keys, int slots, string emptyStart, bool isRefused, bool isRefusedDespiteConsent)
    {
        var others = new RunningDeployment
        {
            Name = "d",
            Topology = "cluster",
            Platform = "kubernetes",
            Shape = new() { Failover = FailoverMode.Cluster, Primaries = 3, ReplicasPerPrimary = 1 },
            Nodes = [new() { Name = "peer", Kind = NodeKind.Data, Role = NodeRole.Replica, Host = "127.0.0.1", Port = 7000 }],
        };
        var census = KeyCensus.WithoutCounts(others, ImmutableSortedDictionary<string, string>.Empty.Add("peer", emptyStart)) with
        {
            Persistent = true,
            Shards = ImmutableSortedDictionary<int, KeyCount>.Empty.Add(0, new() { Node = "peer", IsPrimary = peerIsPrimary, Keys = keys, Slots = slots }),
        };

        Assert.Equal(isRefused, VolumeReplacement.FindRisk(others, role, census, recorded: null, acceptLoss: false) is not null);
        Assert.Equal(isRefusedDespiteConsent, VolumeReplacement.FindRisk(others, role, census, recorded: null, acceptLoss: true) is not null);
        var fuller = census with { Shards = census.Shards.SetItem(0, census.Shards[0] with { Keys = 2 * keys }) };
        Assert.NotNull(VolumeReplacement.FindRisk(others, role, census, fuller, acceptLoss: false));
    }
}
