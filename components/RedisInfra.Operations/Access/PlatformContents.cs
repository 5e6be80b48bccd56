using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>What a platform has of one deployment.</summary>
/// <param name="IsDeployed">False if the deployment was never created or was destroyed, and also if the platform does not answer.</param>
internal sealed record PlatformContents(bool IsDeployed, StoredRecord? Record)
{
    /// <summary>Whether the platform has any data of the nodes. On Docker, the data outlives the deployment.</summary>
    public bool HasData { get; init; } = IsDeployed;

    /// <summary>The numbers of all stored copies of the record, on a platform that cannot replace a record in place.</summary>
    public ImmutableArray<long> Generations { get; init; } = [];
}
