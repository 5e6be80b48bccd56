using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>A deployment translated into the options of Azure Cache for Redis.</summary>
internal sealed record CachePlan(string Deployment, RedisTopology Topology, RedisSettings Settings, CachePlatform Service)
    : AzurePlan(Deployment, Topology, Settings, Service)
{
    /// <summary>The only length of a patch window that the service accepts, in hours (R14).</summary>
    public const int PatchHours = 5;

    private static readonly SettingAdvice s_plainText = new(
        "platform.allowPlainText",
        "clients of port 6379 send the access key and the data unencrypted. Remove this setting once all clients use TLS [plain-text-port]",
        IsWarning: true);

    /// <summary>The TLS port, which the outputs name.</summary>
    public int Port { get; init; } = 6380;

    public override string DnsZone { get; init; } = Service.Cloud switch
    {
        AzureCloud.Government => "privatelink.redis.cache.usgovcloudapi.net",
        AzureCloud.China => "privatelink.redis.cache.chinacloudapi.cn",
        _ => "privatelink.redis.cache.windows.net",
    };

    /// <summary>The service's retirement dates in this cloud.</summary>
    public CacheRetirement Retirement => CacheRetirement.In(Service.Cloud);

    /// <summary>Today, UTC.</summary>
    public DateOnly Today => DateOnly.FromDateTime(Platform.Clock.GetUtcNow().UtcDateTime);

    /// <summary>For each setting that only the Premium tier supports, whether the deployment uses it (R4).</summary>
    public ImmutableSortedDictionary<string, bool> PremiumNeeds => ImmutableSortedDictionary.CreateRange(
        StringComparer.Ordinal, new Dictionary<string, bool>(StringComparer.Ordinal)
        {
            ["persistence.mode"] = Settings.Persistence.Mode != PersistenceMode.None,
            ["topology.shards"] = Sharded,
            ["topology.replicas"] = RequestedShape.ReplicasPerPrimary > 1,
            ["platform.injection.subnet"] = Service.Injection.Subnet is not null,
            ["platform.zones"] = !Service.Zones.IsEmpty,
            ["platform.geo"] = Service.Geo is not null,
        });

    /// <summary>The SKU, or null if the configured one is unknown or none is large enough.</summary>
    public CacheSku? Size => Service.Sku is { } name
        ? CacheSkus.Find(name)
        : CacheSkus.Of(NeededTier).FirstOrDefault(s => UsableOf(s) >= Settings.Memory.Limit.Bytes);

    public override IEnumerable<string> LockedParts =>
    [
        .. base.LockedParts,
        .. Service.Firewall.Select(rule => $"firewall-{rule.Name}"),
        .. Service.Maintenance.IsEmpty ? Array.Empty<string>() : ["patches"],
        .. Service.Geo is { } geo ? [$"link-{geo.Secondary.Value.Split('/')[^1]}"] : Array.Empty<string>(),
    ];

    public override string? ExistingId => Service.Existing;

    public override bool ProvidesAccess => base.ProvidesAccess || Service.Injection.Subnet is not null;

    public override string? SkuName => Size?.Name;

    public override string SkuReason => Size is not { } size ? "" : string.Create(
        CultureInfo.InvariantCulture,
        $"{size.Gigabytes:0.##} GB per shard, {UsableOf(size) / 1e9:0.##} GB usable for data; {ExplainChoice()}");

    /// <summary>Returns the bytes that a SKU leaves for one shard's data after the reserved memory.</summary>
    public double UsableOf(CacheSku size) => size.UsableBytes(Service.Reserve);

    public bool IsPremium => Size?.Tier == CacheTier.Premium;

    /// <summary>The number of shards as Azure counts them, which is zero without clustering.</summary>
    public int ShardCount => Sharded ? RequestedShape.Primaries : 0;

    /// <summary>The expected values. They include the zones only if the user set them, because Azure otherwise chooses zones where the region has any.</summary>
    public override ImmutableSortedDictionary<string, string> Expected => Service.Zones.IsEmpty
        ? Fixed
        : Fixed.Add("zones", string.Join(',', Service.Zones.Order()));

    private ImmutableSortedDictionary<string, string> Fixed => ImmutableSortedDictionary.CreateRange(
        StringComparer.Ordinal, new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["sku.name"] = Size?.Tier.ToString() ?? "",
            ["sku.family"] = Size?.Family ?? "",
            ["sku.capacity"] = Size?.Capacity.ToString(CultureInfo.InvariantCulture) ?? "",
            ["provisioningState"] = "Succeeded",
            ["enableNonSslPort"] = Service.AllowPlainText ? "true" : "false",
            ["shardCount"] = ShardCount.ToString(CultureInfo.InvariantCulture),
        });

    public override IEnumerable<SettingError> Errors() => AzureRules.Errors(AzureRules.Common, this)
        .Concat(AzureRules.Errors(CacheRules.All, this));

    public override IEnumerable<SettingAdvice> Advice() => base.Advice()
        .Concat(AzureRules.Warnings(AzureRules.Common, this))
        .Concat(AzureRules.Warnings(CacheRules.All, this))
        .Concat(Service.AllowPlainText ? [s_plainText] : []);

    private CacheTier NeededTier
    {
        get
        {
            if (PremiumNeeds.ContainsValue(true))
            {
                return CacheTier.Premium;
            }

            return Replicated ? CacheTier.Standard : CacheTier.Basic;
        }
    }

    private string ExplainChoice()
    {
        if (Service.Sku is not null)
        {
            return "set by `platform.sku`";
        }

        var needs = string.Join(", ", PremiumNeeds.Where(n => n.Value).Select(n => $"`{n.Key}`"));
        return needs.Length > 0 ? $"the smallest Premium SKU that fits `memory.limit`; Premium is needed for {needs}"
            : $"the smallest {NeededTier} SKU that fits `memory.limit`";
    }
}
