using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using RedisInfra.Topology;
using Rule = RedisInfra.Components.Azure.AzureRule<RedisInfra.Components.Azure.CachePlan>;

namespace RedisInfra.Components.Azure;

/// <summary>The validation rules for Azure Cache for Redis (R1 to R17). The rules for changing an existing cache are in <see cref="CacheChanges"/>.</summary>
internal static partial class CacheRules
{
    private const int MostShards = 30;
    private static readonly string[] s_premium =
        ["persistence.mode", "topology.shards", "topology.replicas", "platform.injection.subnet", "platform.zones", "platform.geo"];

    private static readonly int[] s_frequencies = [15, 30, 60, 360, 720, 1440];

    public static ImmutableArray<Rule> All { get; } =
    [
        .. Retirement(),
        .. Sizes(),
        .. PremiumOnly(),
        .. Persistence(),
        .. Network(),
        .. Geo(),
        .. Operation(),
    ];

    private static IEnumerable<Rule> Retirement() =>
    [
        new("R1", "platform.kind",
            isBroken: plan => plan.Today < plan.Retirement.Off && IsTooLateToCreate(plan),
            found: plan => plan.Service.Kind,
            message: plan => $"Azure creates no caches for new customers since {plan.Retirement.NewCustomers:yyyy-MM-dd}, and turns existing ones off on {plan.Retirement.Off:yyyy-MM-dd}; "
                + "use `kind: azure-managed-redis`. For an existing cache, set `platform.existing` to its resource id. "
                + "If your tenant had a cache before then, it may still create them, so set `acknowledgeRetirement: true`"),
        new("R1", "platform.kind",
            isBroken: plan => plan.Today >= plan.Retirement.Off,
            found: plan => plan.Service.Kind,
            message: plan => $"Azure turned all caches off on {plan.Retirement.Off:yyyy-MM-dd}; use `kind: azure-managed-redis`"),
        new("R1", "platform.kind",
            isBroken: plan => plan.Today < plan.Retirement.Off && !IsTooLateToCreate(plan),
            found: _ => null,
            message: plan => $"Azure Cache for Redis is being retired. Creating caches ends on {plan.Retirement.NewCustomers:yyyy-MM-dd} for new customers. "
                + $"Existing caches are turned off on {plan.Retirement.Off:yyyy-MM-dd}; plan the move to `azure-managed-redis`",
            isWarning: true),
        new("R1", "platform.existing",
            isBroken: plan => plan.Service.Existing is { } id && !CachePattern().IsMatch(id),
            found: plan => plan.Service.Existing,
            message: "must be a cache's resource id: /subscriptions/…/resourceGroups/…/providers/Microsoft.Cache/redis/NAME"),
        new("R1", "platform.existing",
            isBroken: NamesAnotherCache,
            found: plan => plan.Service.Existing,
            message: "does not match this deployment's resource group and name; set `platform.resourceGroup` and `platform.name` to those of the existing cache"),
    ];

    private static IEnumerable<Rule> Sizes() =>
    [
        new("R2", "platform.sku",
            isBroken: plan => plan.Service.Sku is not null && plan.Size is null,
            found: plan => plan.Service.Sku,
            message: "is not an Azure Cache for Redis SKU; remove this setting, or use one of Basic_C0 to C6, Standard_C0 to C6, Premium_P1 to P5"),
        new("R2", "memory.limit",
            isBroken: DataDoesNotFit,
            found: plan => plan.Settings.Memory.Limit,
            message: plan => DescribeTooLittleMemory(plan)),
        new("R6", "topology.replicas",
            isBroken: plan => plan.RequestedShape.ReplicasPerPrimary > 3,
            found: plan => plan.RequestedShape.ReplicasPerPrimary,
            message: "the service supports 1 to 3 replicas; use at most 3"),
        new("R6", "topology",
            isBroken: plan => plan.Size?.Tier is CacheTier.Standard or CacheTier.Premium && !plan.Replicated,
            found: plan => plan.Topology.Kind,
            message: plan => DescribeMissingReplica(plan)),
        new("R6", "topology",
            isBroken: plan => plan.Size?.Tier == CacheTier.Basic && plan.Replicated,
            found: plan => plan.Topology.Kind,
            message: "the Basic tier has no replica; choose a Standard or Premium `platform.sku`, or set `topology: { kind: standalone }`"),
        new("R6", "topology.replicasPerShard",
            isBroken: plan => plan.Sharded && plan.RequestedShape.ReplicasPerPrimary > 1,
            found: plan => plan.RequestedShape.ReplicasPerPrimary,
            message: "Azure may refuse more than one replica per shard (sources disagree on whether it is supported); `replicasPerShard: 1` is safe",
            isWarning: true),
        new("R7", "topology.shards",
            isBroken: plan => plan.ShardCount > MostShards,
            found: plan => plan.ShardCount,
            message: "a cache has at most 30 shards; use 30 or fewer"),
        new("R9", "platform.reserve",
            isBroken: plan => plan.Size?.Tier == CacheTier.Basic && plan.Service.Reserve != new CacheReserve(),
            found: _ => null,
            message: "the Basic tier does not support reserved memory; remove this setting, or choose a Standard or Premium `platform.sku`"),
        new("R9", "platform.reserve",
            isBroken: HasInvalidReserve,
            found: plan => Reserve(plan.Service.Reserve),
            message: plan => DescribeReserveBounds(plan.Size)),
        new("R10", "platform.redisVersion",
            isBroken: plan => plan.Service.RedisVersion is not "6",
            found: plan => plan.Service.RedisVersion,
            message: "only version 6 is offered (4 is retired); remove this setting"),
    ];

    private static IEnumerable<Rule> PremiumOnly() =>
        from setting in s_premium
        let remedy = setting is "persistence.mode"
            ? "persistence needs Premium; choose a `platform.sku` from Premium_P1 to P5, remove `platform.sku`, or set `persistence: { mode: none }`"
            : $"`{setting}` needs Premium; choose a `platform.sku` from Premium_P1 to P5, or remove `platform.sku`"
        select new Rule("R4", setting, p => p.PremiumNeeds[setting] && p.Size is not null && !p.IsPremium, p => p.SkuName, remedy);

    private static IEnumerable<Rule> Persistence() =>
    [
        new("R5", "persistence.mode",
            isBroken: plan => plan.Settings.Persistence.Mode == PersistenceMode.Both,
            found: _ => "both",
            message: "the service supports an AOF or RDB snapshots, but not both; use `aof` or `rdb`"),
        new("R5", "persistence.mode",
            isBroken: plan => plan.Settings.Persistence.AppendOnly && plan.RequestedShape.ReplicasPerPrimary > 1,
            found: plan => WireName.Of(plan.Settings.Persistence.Mode),
            message: "AOF persistence supports only one replica; use `rdb` or `none`, or keep only one replica"),
        new("R5", "persistence.fsync",
            isBroken: plan => plan.Settings.Persistence is { AppendOnly: true, Fsync: not FsyncPolicy.EverySec },
            found: plan => WireName.Of(plan.Settings.Persistence.Fsync),
            message: "the service syncs the AOF every second; use `everysec` or remove this setting"),
        new("R5", "platform.storage.connectionString",
            isBroken: plan => plan.Settings.Persistence.Mode != PersistenceMode.None && string.IsNullOrEmpty(plan.Service.Storage.ConnectionString),
            found: _ => null,
            message: "persistence needs a storage account; give its connection string as a `secure:` value, or set `persistence: { mode: none }`"),
        new("R5", "platform.storage.connectionString",
            isBroken: plan => SecretPlaceholder.Describe(plan.Service.Storage.ConnectionString ?? "") is not null,
            found: _ => null,
            message: plan => $"{SecretPlaceholder.Describe(plan.Service.Storage.ConnectionString!)}; give the connection string itself as a `secure:` value")
        { Code = SecretPlaceholder.Code },
        new("R5", "platform.storage.snapshotMinutes",
            isBroken: plan => !s_frequencies.Contains(plan.Service.Storage.SnapshotMinutes),
            found: plan => plan.Service.Storage.SnapshotMinutes,
            message: "must be 15, 30, 60, 360, 720 or 1440"),
        new("R16", "platform.storage.location",
            isBroken: plan => plan.Settings.Persistence.Mode != PersistenceMode.None
                && !string.Equals(plan.Service.Storage.Location, plan.Service.Location, StringComparison.Ordinal),
            found: plan => plan.Service.Storage.Location,
            message: plan => $"the storage account must be in the cache's region; use an account there, and set `storage: {{ location: {plan.Service.Location} }}`"),
        new("R16", "persistence.mode",
            isBroken: plan => plan.Settings.Persistence.AppendOnly,
            found: _ => null,
            message: "AOF persistence reduces throughput by 15% to 20% on this service. Turn off soft delete on the storage account, because it makes storage use grow",
            isWarning: true),
    ];

    private static IEnumerable<Rule> Network() =>
    [
        new("R8", "platform.injection.staticIp",
            isBroken: plan => plan.Service.Injection is { StaticIp: not null, Subnet: null },
            found: plan => plan.Service.Injection.StaticIp,
            message: "a static IP address needs a subnet; set `platform.injection.subnet` or remove this setting"),
        new("R8", "platform.injection.staticIp",
            isBroken: plan => plan.Service.Injection.StaticIp is { } ip && !IsIp(ip),
            found: plan => plan.Service.Injection.StaticIp,
            message: "must be an IPv4 address in `platform.injection.subnet`; remove this setting to let Azure choose one"),
        new("R8", "platform.injection.subnet",
            isBroken: plan => plan.Service.Injection.Subnet is { } id && !AzureRules.IsId(id),
            found: plan => plan.Service.Injection.Subnet,
            message: "must be a subnet's resource id: /subscriptions/…"),
        new("R8", "platform.network.subnet",
            isBroken: plan => plan.Service is { Network.Subnet: not null, Injection.Subnet: not null },
            found: _ => null,
            message: "a cache cannot use both a private endpoint and subnet injection; remove either `platform.network.subnet` or `platform.injection.subnet`"),
        new("R8", "platform.network",
            isBroken: plan => plan is { ProvidesAccess: false, ExistingId: null },
            found: _ => null,
            message: "no client could reach the cache; set `platform.network.subnet` for a private endpoint, or `publicAccess: true`"),
        new("R8", "auth.enabled",
            isBroken: plan => !plan.Settings.Auth.Enabled && plan.Service.Injection.Subnet is null,
            found: _ => "false",
            message: "authentication can only be turned off with subnet injection; leave it on, or set `platform.injection.subnet`"),
        new("R8", "platform.network.publicAccess",
            isBroken: plan => plan is { Settings.Auth.Enabled: false, Service: { Network.PublicAccess: true, Injection.Subnet: not null } },
            found: _ => "true",
            message: "would open the cache to the internet without a password; set `auth.enabled: true`, or remove this setting")
        { Code = NetworkRules.ExposedCode },
        new("R11", "platform.access",
            isBroken: plan => !plan.Service.Access.Keys && plan.Service.Access.Entra.IsEmpty,
            found: _ => "keys: false",
            message: "no client could connect without access keys or an identity; add an identity under `entra`"),
        new("R13", "platform.access.entra",
            isBroken: plan => plan.Service.Access.Entra.Any(e => !AssignmentPattern().IsMatch(e.Name)),
            found: plan => plan.Service.Access.Entra.First(e => !AssignmentPattern().IsMatch(e.Name)).Name,
            message: "each `name` must be 3 to 63 letters, digits and hyphens, with a letter or digit at both ends"),
        new("R13", "platform.access.entra",
            isBroken: plan => plan.Service.Access.Entra.Any(HasAclRulesAsPolicy),
            found: plan => plan.Service.Access.Entra.First(HasAclRulesAsPolicy).Policy,
            message: "`policy` is the name of an access policy, not ACL rules; use `Data Owner`, `Data Contributor`, `Data Reader` or a policy that you created on the cache"),
        new("R13", "platform.firewall",
            isBroken: plan => plan.Service.Firewall.Any(IsInvalidFirewallRule),
            found: plan => plan.Service.Firewall.First(IsInvalidFirewallRule).Name,
            message: "each rule needs a `name` of letters, digits and underscores, and IPv4 addresses as `start` and `end`"),
        new("R13", "platform.firewall",
            isBroken: plan => !plan.Service.Firewall.IsEmpty && !plan.Service.Network.PublicAccess,
            found: plan => plan.Service.Firewall.Count,
            message: "firewall rules only apply to public access, which is off; set `platform.network.publicAccess: true` or remove this setting"),
        new("R13", "platform.name",
            isBroken: plan => !NamePattern().IsMatch(plan.ServiceName) || plan.ServiceName.Contains("--", StringComparison.Ordinal),
            found: plan => plan.ServiceName,
            message: "must be 1 to 63 letters, digits and hyphens, with a letter or digit at both ends and no two hyphens in a row"),
    ];

    private static IEnumerable<Rule> Geo() =>
    [
        new("R12", "platform.geo.secondary",
            isBroken: plan => plan.Service.Geo is { } g && !CachePattern().IsMatch(g.Secondary),
            found: plan => plan.Service.Geo!.Secondary,
            message: "must be a cache's resource id: /subscriptions/…/resourceGroups/…/providers/Microsoft.Cache/redis/NAME"),
        new("R12", "platform.geo.secondary",
            isBroken: HasSecondaryInOtherSubscription,
            found: plan => plan.Service.Geo!.Secondary,
            message: plan => $"must be in this cache's subscription; use a cache under /subscriptions/{Subscription(plan)}"),
        new("R12", "platform.geo.location",
            isBroken: plan => plan.Service.Geo is { Location.Value: "" },
            found: _ => null,
            message: "must be the secondary's region, such as northeurope"),
        new("R12", "platform.geo.sku",
            isBroken: HasTooSmallSecondary,
            found: plan => plan.Service.Geo!.Sku,
            message: plan => string.Create(
                CultureInfo.InvariantCulture,
                $"the secondary must be Premium and at least as large as this cache; use a SKU from Premium_P{(plan.IsPremium ? plan.Size!.Capacity : 1)} to P5")),
        new("R12", "platform.geo.shards",
            isBroken: plan => plan.Service.Geo is { } g && g.Shards != plan.ShardCount,
            found: plan => plan.Service.Geo!.Shards,
            message: plan => string.Create(CultureInfo.InvariantCulture, $"both caches must have the same number of shards, {plan.ShardCount}")),
        new("R12", "persistence.mode",
            isBroken: plan => plan.Service.Geo is not null && plan.Settings.Persistence.Mode != PersistenceMode.None,
            found: plan => WireName.Of(plan.Settings.Persistence.Mode),
            message: "geo-replicated caches cannot use persistence; set `persistence: { mode: none }`"),
        new("R12", "topology.replicas",
            isBroken: plan => plan.Service.Geo is not null && plan.RequestedShape.ReplicasPerPrimary > 1,
            found: plan => plan.RequestedShape.ReplicasPerPrimary,
            message: "geo-replicated caches support only one replica; set it to 1"),
        new("R12", "platform.geo",
            isBroken: plan => plan.Service.Geo is not null,
            found: _ => null,
            message: "linking deletes all data in the secondary cache. While they are linked, neither cache can be scaled, resharded or deleted",
            isWarning: true),
    ];

    private static IEnumerable<Rule> Operation() =>
    [
        new("R14", "platform.maintenance",
            isBroken: plan => plan.Service.Maintenance.Any(IsInvalidWindow),
            found: plan => plan.Service.Maintenance.First(IsInvalidWindow).StartHour,
            message: "`startHour` must be 0 to 23 (UTC), and `hours` must be 5 or omitted"),
        new("R14", "platform.maintenance",
            isBroken: plan => plan.Service.Maintenance.Select(w => w.Day).Distinct().Count() < plan.Service.Maintenance.Count,
            found: _ => null,
            message: "two windows are on the same day; keep at most 1 per day"),
        new("R15", "platform.zones",
            isBroken: plan => plan.Service.Zones.Any(z => z is < 1 or > 3) || plan.Service.Zones.Distinct().Count() < plan.Service.Zones.Count,
            found: plan => string.Join(", ", plan.Service.Zones),
            message: "must list only zones 1, 2 and 3, each at most once"),
        new("R15", "platform.zones",
            isBroken: LacksZoneRedundancy,
            found: _ => null,
            message: "zone redundancy needs at least two zones, and a replica for each zone other than the primary's",
            isWarning: true),
        new("R17", "platform.kind",
            isBroken: plan => plan.CreateTimeout < TimeSpan.FromMinutes(180),
            found: plan => plan.CreateTimeout,
            message: "the create timeout must be at least three hours, because a new cache can take that long"),
    ];

    private static bool IsTooLateToCreate(CachePlan plan) =>
        plan.Service is { Existing: null, AcknowledgeRetirement: false } && plan.Today >= plan.Retirement.Creation;

    private static bool NamesAnotherCache(CachePlan plan)
    {
        if (plan.Service.Existing is not { } id || !CachePattern().IsMatch(id))
            return false;
        var expected = $"/resourceGroups/{plan.GroupName}/providers/Microsoft.Cache/redis/{plan.ServiceName}";
        return !id.EndsWith(expected, StringComparison.OrdinalIgnoreCase);
    }

    private static bool DataDoesNotFit(CachePlan plan)
    {
        // Without an explicit SKU, the plan has a size only if one is large enough.
        if (plan.Service.Sku is null)
            return plan.Size is null;
        return plan.Size is { } size && plan.UsableOf(size) < plan.Settings.Memory.Limit.Bytes;
    }

    private static string DescribeTooLittleMemory(CachePlan plan)
    {
        var size = plan.SkuName ?? "any size of the tier";
        var reserve = plan.Service.Reserve == new CacheReserve() ? "after Azure's 20% reserve" : "after `platform.reserve`";
        return $"is more than {size} leaves for a shard's data {reserve}; lower the limit, choose a larger `platform.sku`, or spread the data over more shards";
    }

    private static string DescribeMissingReplica(CachePlan plan)
    {
        var message = $"{plan.Size!.Tier} always has a replica; set `topology: {{ kind: replication, replicas: 1 }}` (`replicasPerShard: 1` with a cluster)";
        if (plan.Service.Sku is not null)
            return message;
        var premiumSettings = string.Join(", ", plan.PremiumNeeds.Where(need => need.Value).Select(need => $"`{need.Key}`"));
        return $"{message}, or remove the settings that need Premium: {premiumSettings}";
    }

    private static bool HasInvalidReserve(CachePlan plan)
    {
        var reserve = plan.Service.Reserve;
        if (reserve.MaxMemory < 0 || reserve.Fragmentation < 0)
            return true;
        return plan.Size is { Tier: not CacheTier.Basic } size && !size.AcceptsReserve(reserve);
    }

    private static string DescribeReserveBounds(CacheSku? size)
    {
        if (size is null)
            return "each value, in MB, must be 10% to 60% of a shard's memory, and together they must leave room for data";
        var least = size.Gigabytes * CacheSku.MinReserve * 1e3;
        var most = size.Gigabytes * CacheSku.MaxReserve * 1e3;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"each value must be 10% to 60% of a shard's memory, and together they must leave room for data; for {size.Name}, each can be {least:0} to {most:0} MB");
    }

    private static bool HasAclRulesAsPolicy(EntraAssignment identity) => identity.Policy?.Any(c => c is '+' or '@' or '~' or '&' or '%' or '*') == true;

    private static bool IsInvalidFirewallRule(CacheFirewallRule rule) =>
        !FirewallPattern().IsMatch(rule.Name) || !IsIp(rule.Start) || !IsIp(rule.End);

    private static bool HasSecondaryInOtherSubscription(CachePlan plan)
    {
        if (plan.Service.Geo is not { } geo)
            return false;
        return Subscription(plan) is { } own && AzureRules.SubscriptionOf(geo.Secondary) is { } other && own != other;
    }

    private static bool HasTooSmallSecondary(CachePlan plan)
    {
        if (plan.Service.Geo is not { } geo)
            return false;
        if (CacheSkus.Find(geo.Sku) is not { Tier: CacheTier.Premium } secondary)
            return true;
        return plan.Size is { } own && secondary.Capacity < own.Capacity;
    }

    private static bool IsInvalidWindow(MaintenanceWindow window) => window.StartHour is < 0 or > 23 || window.Hours != CachePlan.PatchHours;

    private static bool LacksZoneRedundancy(CachePlan plan)
    {
        var zones = plan.Service.Zones.Count;
        return zones == 1 || (zones > 1 && plan.RequestedShape.ReplicasPerPrimary < zones - 1);
    }

    private static string Reserve(CacheReserve reserve) =>
        string.Create(CultureInfo.InvariantCulture, $"maxMemory {reserve.MaxMemory}, fragmentation {reserve.Fragmentation}");

    // The subscription is read from the resource ids in the settings, because the provider reports it too late for validation.
    private static string? Subscription(CachePlan plan) =>
        AzureRules.SubscriptionOf(plan.Service.Existing ?? plan.Service.Network.Subnet ?? plan.Service.Injection.Subnet);

    private static bool IsIp(string text) => IPAddress.TryParse(text, out var ip) && ip.AddressFamily == AddressFamily.InterNetwork;

    [GeneratedRegex(@"^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9-]{1,61}[A-Za-z0-9]\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex AssignmentPattern();

    [GeneratedRegex(@"^[A-Za-z0-9_]+\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex FirewallPattern();

    [GeneratedRegex(@"^/subscriptions/[^/ ]+/resourceGroups/[^/ ]+/providers/Microsoft.Cache/redis/[^/ ]+\z", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex CachePattern();
}
