using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Passive geo-replication of a cache. The secondary cache loses its own data and becomes a read-only copy.</summary>
public sealed record CacheGeo
{
    /// <summary>Resource id of the secondary cache.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText Secondary { get; init; } = "";

    /// <summary>The secondary cache's region.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText Location { get; init; } = "";

    /// <summary>The secondary cache's SKU, such as <c>Premium_P1</c>.</summary>
    public string Sku { get; init; } = "";

    /// <summary>The secondary cache's number of shards, or 0 if it is not a cluster.</summary>
    public int Shards { get; init; }
}
