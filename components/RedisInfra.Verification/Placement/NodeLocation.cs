namespace RedisInfra.Verification;

/// <summary>Where a node runs.</summary>
/// <param name="Host">The Kubernetes node.</param>
/// <param name="Zone">Null if the zone is unknown.</param>
internal sealed record NodeLocation(string Host, string? Zone)
{
    public bool RequiresHostSpread { get; init; }

    public bool RequiresZoneSpread { get; init; }

    /// <summary>Whether the node's own scripts know the zone, which they need to spread a cluster's primaries.</summary>
    public bool KnowsZone { get; init; }
}
