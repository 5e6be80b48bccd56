using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>The problems that prevent a deployment from serving its data, as <c>redisinfra repair</c> reports them.</summary>
/// <param name="Nodes">The nodes that wait because their data files are damaged, each with a description.</param>
/// <param name="SlotProblems">The problems left by an interrupted slot migration. Empty if a node is damaged, because a damaged node also causes slot problems.</param>
internal sealed record DamageReport(ImmutableArray<(RunningNode Node, string Damage)> Nodes, ImmutableArray<string> SlotProblems)
{
    /// <summary>The nodes that are down for another reason or could not be inspected, one line each. Only Kubernetes reports these.</summary>
    public ImmutableArray<string> OtherProblems { get; init; } = [];
}
