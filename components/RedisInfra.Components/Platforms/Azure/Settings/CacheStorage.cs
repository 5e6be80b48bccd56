using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The storage account that a cache persists to.</summary>
public sealed record CacheStorage
{
    /// <summary>The account's connection string, preferably as a <c>secure:</c> value. The account must be in the cache's subscription; this is not checked.</summary>
    [Secret]
    [Reference]
    public SettingsText? ConnectionString { get; init; }

    /// <summary>The account's region, which must be the same as the cache's.</summary>
    [Reference]
    public SettingsText Location { get; init; } = "";

    /// <summary>Minutes between snapshots: 15, 30, 60, 360, 720 or 1440. Default 60.</summary>
    public int SnapshotMinutes { get; init; } = 60;

    // A record's default ToString would print the connection string.
    public override string ToString() => $"storage in {Location}";
}
