using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>What the manifests in the output directory of <c>render</c> say about one deployment.</summary>
/// <param name="FormerName">The deployment in those manifests whose place this new one takes, if any.</param>
/// <param name="Decide">Receives what the guards decide for the new manifests.</param>
internal sealed record EarlierRendering(ImmutableArray<StatefulSetFacts> StatefulSets, string? FormerName, Action<RenderedUpdate> Decide)
{
    /// <summary>Why the rendering has no cluster to compare with, and the remedy. Null if it has one.</summary>
    public string? WhyNoCluster { get; init; }
}
