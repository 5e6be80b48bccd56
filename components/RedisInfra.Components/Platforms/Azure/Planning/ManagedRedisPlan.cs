using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>A deployment translated into the options of Azure Managed Redis.</summary>
internal sealed record ManagedRedisPlan(
    string Deployment, RedisTopology Topology, RedisSettings Settings, ManagedRedisPlatform Service)
    : AzurePlan(Deployment, Topology, Settings, Service)
{
    /// <summary>The only database name that the service accepts.</summary>
    public string DatabaseName { get; } = "default";

    /// <summary>The only port.</summary>
    public int Port { get; } = 10000;

    /// <summary>TLS, always.</summary>
    public string Protocol { get; } = "Encrypted";

    /// <summary>The provider's API version.</summary>
    public string ApiVersion { get; } = "2025-07-01";

    /// <summary>The private endpoint's group (M16).</summary>
    public string PrivateLinkGroup { get; init; } = "redisEnterprise";

    public override string DnsZone { get; init; } = "privatelink.redis.azure.net";

    public override string? ExistingId => Service.Existing;

    // The region counts towards the limit.
    public override int LongestName => base.LongestName - Service.Location.Value.Length;

    /// <summary>The memory that the data needs, summed over all shards.</summary>
    public double NeededBytes => (double)Settings.Memory.Limit.Bytes * RequestedShape.Primaries;

    /// <summary>The SKU, or null if the configured one is unknown or none is large enough.</summary>
    public ManagedRedisSku? Size => Service.Sku is { } name
        ? ManagedRedisSkus.Find(name)
        : ManagedRedisSkus.Of(Service.Performance).FirstOrDefault(s => HasEnoughMemory(s) && HasEnoughShards(s) && SupportsGeoSettings(s));

    public override string? SkuName => Size?.Name;

    public override string SkuReason => Size is not { } size ? "" : string.Create(
        CultureInfo.InvariantCulture,
        $"{size.Gigabytes:0.#} GB, {size.UsableBytes / 1e9:0.#} GB usable for data; {ExplainChoice(size)}");

    /// <summary>How clients see the shards.</summary>
    public ManagedClustering Policy =>
        Service.ClusteringPolicy ?? (Sharded ? ManagedClustering.OssCluster : ManagedClustering.NoCluster);

    public string HighAvailability => Replicated ? "Enabled" : "Disabled";

    public bool Persists => Settings.Persistence.Mode != PersistenceMode.None;

    public override ImmutableSortedDictionary<string, string> Expected => ImmutableSortedDictionary.CreateRange(
        StringComparer.Ordinal, new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["sku.name"] = SkuName ?? "",
            ["highAvailability"] = HighAvailability,
            ["resourceState"] = "Running",
            ["database.resourceState"] = "Running",
            ["database.clusteringPolicy"] = WireName.Of(Policy),
            ["database.clientProtocol"] = Protocol,
        });

    public override IEnumerable<SettingError> Errors() => AzureRules.Errors(AzureRules.Common, this)
        .Concat(AzureRules.Errors(ManagedRedisRules.All, this));

    public override IEnumerable<SettingAdvice> Advice() => base.Advice()
        .Concat(AzureRules.Warnings(AzureRules.Common, this))
        .Concat(AzureRules.Warnings(ManagedRedisRules.All, this));

    private bool HasEnoughMemory(ManagedRedisSku size) => size.UsableBytes >= NeededBytes;

    private bool HasEnoughShards(ManagedRedisSku size) => !Sharded || size.Shards >= RequestedShape.Primaries;

    private bool SupportsGeoSettings(ManagedRedisSku size) => Service.Geo is null || size.Gigabytes > 1;

    private string ExplainChoice(ManagedRedisSku size)
    {
        if (Service.Sku is not null)
            return "set by `platform.sku`";
        var reason = string.Create(
            CultureInfo.InvariantCulture,
            $"the smallest {WireName.Of(size.Family)} SKU with {NeededBytes / 1e9:0.##} GB for data");
        if (Sharded)
            reason += string.Create(CultureInfo.InvariantCulture, $" and {RequestedShape.Primaries} shards (it has {size.Shards})");
        if (Service.Geo is not null)
            reason += " that supports geo-replication";
        return reason;
    }
}
