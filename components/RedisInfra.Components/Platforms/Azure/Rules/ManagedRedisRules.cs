using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Topology;
using Rule = RedisInfra.Components.Azure.AzureRule<RedisInfra.Components.Azure.ManagedRedisPlan>;

namespace RedisInfra.Components.Azure;

/// <summary>The validation rules for Azure Managed Redis (M1 to M20). The rules for changing an existing service are in <see cref="ManagedRedisChanges"/>.</summary>
internal static partial class ManagedRedisRules
{
    private const int MostMembers = 5;

    public static ImmutableArray<Rule> All { get; } = [.. Sizes(), .. Service(), .. Clustering(), .. Geo(), .. Operation()];

    private static IEnumerable<Rule> Sizes() =>
    [
        new("M1", "platform.sku",
            isBroken: plan => plan.Service.Sku is { } s && plan.Size is null && !IsLegacy(s),
            found: plan => plan.Service.Sku,
            message: plan => $"is not a Managed Redis SKU; remove this setting, or use one of {string.Join(", ", ManagedRedisSkus.Of(plan.Service.Performance).Select(s => s.Name))}"),
        new("M2", "platform.sku",
            isBroken: plan => plan.Service.Sku is { } s && IsLegacy(s),
            found: plan => plan.Service.Sku,
            message: "is a SKU of the retired Enterprise tiers; remove this setting, or use a current SKU such as Balanced_B10"),
        new("M3", "topology.shards",
            isBroken: plan => plan.Sharded && HasKnownSku(plan) && Largest(plan).Shards < plan.RequestedShape.Primaries,
            found: plan => plan.RequestedShape.Primaries,
            message: plan => string.Create(
                CultureInfo.InvariantCulture,
                $"{Largest(plan).Name} is only known to have {Largest(plan).Shards} shards; use fewer shards, or choose another `platform.performance` or `platform.sku`")),
        new("M3", "platform.sku",
            isBroken: plan => plan.Size is { IsPreview: true },
            found: plan => plan.SkuName,
            message: "this SKU is in preview, so Azure gives no guarantees for it",
            isWarning: true),
        new("M4", "memory.limit",
            isBroken: plan => HasKnownSku(plan) && Largest(plan).UsableBytes < plan.NeededBytes,
            found: plan => plan.Settings.Memory.Limit,
            message: plan => string.Create(
                CultureInfo.InvariantCulture,
                $"the data of {plan.RequestedShape.Primaries} shard(s) needs {plan.NeededBytes / 1e9:0.#} GB, but {Largest(plan).Name} leaves {Largest(plan).UsableBytes / 1e9:0.#} GB for data after Azure's 20% reserve; lower the limit, or choose another `platform.performance` or `platform.sku`")),
        new("M4", "platform.sku",
            isBroken: plan => plan.Service.Sku is not null
                && plan.Service.Performance != default
                && plan.Size is { } s
                && s.Family != plan.Service.Performance,
            found: plan => plan.Service.Sku,
            message: plan => $"is not in the {WireName.Of(plan.Service.Performance)} family that `platform.performance` selects; remove one of the two settings"),
    ];

    private static IEnumerable<Rule> Service() =>
    [
        new("M9", "topology.replicas",
            isBroken: plan => plan.RequestedShape.ReplicasPerPrimary > 1,
            found: plan => plan.RequestedShape.ReplicasPerPrimary,
            message: "the service keeps exactly one replica of each shard; set it to 1 (`replicasPerShard: 1` with a cluster)"),
        new("M11", "persistence.mode",
            isBroken: plan => plan.Settings.Persistence.Mode == PersistenceMode.Both,
            found: _ => "both",
            message: "the service supports an AOF or RDB snapshots, but not both; use `aof` or `rdb`"),
        new("M11", "persistence.mode",
            isBroken: plan => plan is { Persists: true, Replicated: false, ExistingId: null },
            found: plan => WireName.Of(plan.Settings.Persistence.Mode),
            message: "the service offers persistence only with high availability; set `topology: { kind: replication, replicas: 1 }`, "
                + "or `persistence: { mode: none }` if a restart may lose the data"),
        new("M11", "persistence.fsync",
            isBroken: plan => plan.Settings.Persistence is { AppendOnly: true, Fsync: not FsyncPolicy.EverySec },
            found: plan => WireName.Of(plan.Settings.Persistence.Fsync),
            message: "the service syncs the AOF every second (Azure has deprecated `always`); use `everysec` or remove this setting"),
        new("M11", "platform.snapshots",
            isBroken: plan => plan.Service.Snapshots != default && !plan.Settings.Persistence.Snapshots,
            found: plan => WireName.Of(plan.Service.Snapshots),
            message: "only applies to RDB persistence; set `persistence: { mode: rdb }` or remove this setting"),
        new("M12", "platform.name",
            isBroken: plan => !NamePattern().IsMatch(plan.ServiceName) || plan.ServiceName.Contains("--", StringComparison.Ordinal),
            found: plan => plan.ServiceName,
            message: "must be 3 to 60 letters, digits and hyphens, with a letter or digit at both ends and no two hyphens in a row"),
        new("M12", "platform.name",
            isBroken: plan => plan is { ExistingId: null, Service.Name: { } name } && name.Length > plan.LongestName,
            found: plan => plan.ServiceName,
            message: plan => string.Create(
                CultureInfo.InvariantCulture,
                $"the name and the region {plan.Service.Location} may have 63 characters together; shorten the name to {plan.LongestName}")),
        new("M15", "auth.enabled",
            isBroken: plan => !plan.Settings.Auth.Enabled,
            found: _ => "false",
            message: "the service always requires authentication; remove this setting. To use Entra identities instead of keys, set `platform.access: { keys: false, entra: […] }`"),
        new("M15", "platform.access",
            isBroken: plan => !plan.Service.Access.Keys && plan.Service.Access.Entra.IsEmpty,
            found: _ => "keys: false",
            message: "no client could connect without access keys or an identity; add an identity under `entra`"),
        new("M15", "platform.access.entra",
            isBroken: plan => plan.Service.Access.Entra.Any(e => e.Policy is not (null or "default")),
            found: plan => plan.Service.Access.Entra.First(e => e.Policy is not (null or "default")).Policy,
            message: "the service has only one access policy, `default`; remove `policy`"),
        // Unlike Azure Cache for Redis, this service allows no hyphen in the name.
        new("M15", "platform.access.entra",
            isBroken: plan => plan.Service.Access.Entra.Any(e => !AssignmentPattern().IsMatch(e.Name)),
            found: plan => plan.Service.Access.Entra.First(e => !AssignmentPattern().IsMatch(e.Name)).Name,
            message: "each `name` must be 1 to 60 letters and digits; for example, use `appOne` instead of `app-one`"),
        new("M15", "platform.customerManagedKey.keyUrl",
            isBroken: plan => plan.Service.CustomerManagedKey is { } k && !KeyPattern().IsMatch(k.KeyUrl),
            found: plan => plan.Service.CustomerManagedKey!.KeyUrl,
            message: "must be the versioned URL of a Key Vault or Managed HSM key, such as https://NAME.vault.azure.net/keys/KEY/VERSION"),
        new("M15", "platform.customerManagedKey.identity",
            isBroken: plan => plan.Service.CustomerManagedKey is { } k && !AzureRules.IsId(k.Identity),
            found: plan => plan.Service.CustomerManagedKey!.Identity,
            message: "must be the resource id of a user-assigned identity that may use the key: /subscriptions/…/userAssignedIdentities/NAME"),
        new("M16", "platform.network",
            isBroken: plan => plan is { ProvidesAccess: false, ExistingId: null },
            found: _ => null,
            message: "no client could reach the service; set `platform.network.subnet` for a private endpoint, or `publicAccess: true`"),
        new("M16", "platform.network",
            isBroken: plan => plan is not { DnsZone: "privatelink.redis.azure.net", PrivateLinkGroup: "redisEnterprise" },
            found: plan => plan.DnsZone,
            message: "the private endpoint must use the group `redisEnterprise` and the DNS zone privatelink.redis.azure.net"),
    ];

    private static IEnumerable<Rule> Clustering() =>
    [
        new("M6", "platform.clusteringPolicy",
            isBroken: plan => plan is { Policy: ManagedClustering.NoCluster, Sharded: false, Size.Gigabytes: > ManagedRedisSkus.MaxUnshardedGigabytes },
            found: plan => plan.SkuName,
            message: "this SKU exceeds the 24 GB limit of NoCluster; set `clusteringPolicy: EnterpriseCluster` "
                + "(one endpoint, but cross-slot commands are refused) or `topology: { kind: cluster }`"),
        new("M6", "platform.clusteringPolicy",
            isBroken: plan => plan.Sharded && plan.Policy != ManagedClustering.OssCluster,
            found: plan => WireName.Of(plan.Policy),
            message: "cluster clients need the slot map, which only OSSCluster exposes; remove this setting, or use `topology: { kind: replication }`"),
        new("M6", "platform.clusteringPolicy",
            isBroken: plan => plan is { Sharded: false, Policy: ManagedClustering.OssCluster },
            found: _ => "OSSCluster",
            message: "requires the cluster topology; set `topology: { kind: cluster }`, or use EnterpriseCluster or NoCluster"),
        new("M7", "platform.clusteringPolicy",
            isBroken: plan => UsesRediSearch(plan) && plan.Policy != ManagedClustering.EnterpriseCluster,
            found: plan => WireName.Of(plan.Policy),
            message: "RediSearch needs `clusteringPolicy: EnterpriseCluster`; set that policy, or remove the module"),
        new("M7", "memory.policy",
            isBroken: plan => UsesRediSearch(plan) && plan.Settings.Memory.IsCache,
            found: plan => WireName.Of(plan.Settings.Memory.Policy),
            message: "RediSearch needs `noeviction`; set that policy, or remove the module"),
        new("M8", "platform.modules",
            isBroken: plan => plan.Service.Modules.Distinct().Count() < plan.Service.Modules.Count,
            found: plan => string.Join(", ", plan.Service.Modules.Select(WireName.Of)),
            message: plan => $"lists a module twice; use `[{string.Join(", ", plan.Service.Modules.Distinct().Select(WireName.Of))}]`"),
    ];

    private static IEnumerable<Rule> Geo() =>
    [
        new("M10", "platform.geo.members",
            isBroken: plan => plan.Service.Geo?.Members.Count > MostMembers - 1,
            found: plan => plan.Service.Geo!.Members.Count,
            message: "a geo-replication group has at most 5 members, including this one; keep at most 4 in this list"),
        new("M10", "platform.geo.members",
            isBroken: plan => plan.Service.Geo?.Members.All(MemberPattern().IsMatch) == false,
            found: plan => plan.Service.Geo!.Members.First(m => !MemberPattern().IsMatch(m)),
            message: "must be resource ids of databases: /subscriptions/…/redisEnterprise/NAME/databases/default"),
        new("M10", "platform.geo.group",
            isBroken: plan => plan.Service.Geo is { } g && (!GroupPattern().IsMatch(g.Group) || g.Group.Contains("--", StringComparison.Ordinal)),
            found: plan => plan.Service.Geo!.Group,
            message: "must be 1 to 63 letters, digits and hyphens, with a letter or digit at both ends and no two hyphens in a row"),
        new("M10", "platform.sku",
            isBroken: plan => plan is { Service.Geo: not null, Size: { } s } && (s.Gigabytes <= 1 || s.Family == PerformanceFamily.FlashOptimized),
            found: plan => plan.SkuName,
            message: "does not support geo-replication; use Balanced_B3 or a larger SKU that is not flash-optimized"),
        new("M10", "topology",
            isBroken: plan => plan.Service.Geo is not null && !plan.Replicated,
            found: plan => plan.Topology.Kind,
            message: "geo-replication needs high availability; set `topology: { kind: replication, replicas: 1 }`, or a cluster with `replicasPerShard: 1`"),
        new("M10", "persistence.mode",
            isBroken: plan => plan.Service.Geo is not null && plan.Persists,
            found: plan => WireName.Of(plan.Settings.Persistence.Mode),
            message: "members of a geo-replication group cannot use persistence; set `persistence: { mode: none }`"),
        new("M10", "platform.modules",
            isBroken: plan => plan.Service.Geo is not null
                && plan.Service.Modules.Any(m => m is not (ManagedModule.RediSearch or ManagedModule.RedisJson)),
            found: plan => string.Join(", ", plan.Service.Modules.Select(WireName.Of)),
            message: "geo-replication supports only RediSearch and RedisJSON; remove the other modules"),
    ];

    private static IEnumerable<Rule> Operation() =>
    [
        new("M17", "platform.maintenance",
            isBroken: plan => !plan.Service.Maintenance.IsEmpty,
            found: plan => plan.Service.Maintenance.Count,
            message: "maintenance windows are in preview, and the provider's API version does not support them; remove this setting"),
    ];

    private static bool IsLegacy(string sku) => sku.StartsWith("Enterprise", StringComparison.Ordinal);

    private static bool UsesRediSearch(ManagedRedisPlan plan) => plan.Service.Modules.Contains(ManagedModule.RediSearch);

    /// <summary>Whether the SKU is valid or not set. The size rules skip an unknown SKU, so that it is reported only once.</summary>
    private static bool HasKnownSku(ManagedRedisPlan plan) => plan.Service.Sku is null || plan.Size is not null;

    /// <summary>The explicit size, or the largest of the family.</summary>
    private static ManagedRedisSku Largest(ManagedRedisPlan plan) =>
        plan.Service.Sku is null ? ManagedRedisSkus.Of(plan.Service.Performance).Last() : plan.Size!;

    // The API's documentation allows 60 characters and other tools allow 63. The lower limit is safe.
    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9-]{1,58}[A-Za-z0-9]\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex GroupPattern();

    [GeneratedRegex(@"^[A-Za-z0-9]{1,60}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex AssignmentPattern();

    [GeneratedRegex(@"^/subscriptions/[^/ ]+/resourceGroups/[^/ ]+/providers/Microsoft.Cache/redisEnterprise/[^/ ]+/databases/default\z", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex MemberPattern();

    [GeneratedRegex(@"^https://[a-z0-9-]+\.(vault|managedhsm)\.[a-z.]+/keys/[^/ ]+/[0-9a-f]{32}\z", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex KeyPattern();
}
