using System.Collections.Immutable;

namespace RedisInfra.Cli.Changes;

/// <summary>What a run makes of a deployment, in the words of its stack file.</summary>
internal sealed record DeploymentChange(string Deployment)
{
    public ImmutableArray<SettingChange> Settings { get; init; } = [];

    /// <summary>In the order in which it happens.</summary>
    public ImmutableArray<NodeChange> Nodes { get; init; } = [];

    /// <summary>How often a replica takes over from a primary that is about to stop.</summary>
    public int Handovers { get; init; }

    /// <summary>How long writers waited in the last one that was measured, in milliseconds; null where none was.</summary>
    public double? HandoverMs { get; init; }

    /// <summary>Whether clients wait for nodes to be back, since there is nobody to hand over to.</summary>
    public bool Interrupts { get; init; }

    public DataFate Data { get; init; }

    public IEnumerable<string> Of(NodeFate fate) => Nodes.Where(n => n.Fate == fate).Select(n => n.Node);
}
