using System.Collections.Immutable;
using RedisInfra.Topology;
using Rule = RedisInfra.Components.Azure.AzureRule<RedisInfra.Components.Azure.ManagedRedisChange>;

namespace RedisInfra.Components.Azure;

/// <summary>
/// The rules that refuse a change to an existing Managed Redis service, because it would delete data or be rejected by Azure halfway. Other tools replace the
/// service or its database for such changes (hashicorp/terraform-provider-azurerm#31188, #31722). These rules run before anything is changed.
/// </summary>
internal static class ManagedRedisChanges
{
    public const string CreateFailed = "CreateFailed";

    private const string Move =
        ". To make this change, create a second deployment under another name, move the data (export and import), then remove this deployment";

    public static ImmutableArray<Rule> All { get; } =
    [
        new("M6", "platform.clusteringPolicy",
            isBroken: ChangesFixedPolicy,
            found: change => WireName.Of(change.Plan.Policy),
            message: change => $"the database uses {change.Was.ClusteringPolicy}, and changing the policy would delete its data; keep the current policy{Move}"),
        new("M6", "platform.sku",
            isBroken: change => change.Was.ClusteringPolicy == WireName.Of(ManagedClustering.NoCluster)
                && change is { Scales: true, Plan.Policy: not ManagedClustering.NoCluster },
            found: change => change.Plan.SkuName,
            message: change => $"cannot leave NoCluster and change the SKU in one update; keep `platform.sku: {change.Was.Sku}` for this update and scale in the next"),
        new("M8", "platform.modules",
            isBroken: ChangesModules,
            found: change => string.Join(", ", change.Plan.Service.Modules.Select(WireName.Of)),
            message: change => $"the database has {(change.Was.Modules.IsEmpty ? "no modules" : string.Join(", ", change.Was.Modules))}, and changing the modules would delete its data; keep the current list{Move}"),
        new("M9", "topology",
            isBroken: change => change.Was.HighAvailability == "Enabled" && !change.Plan.Replicated,
            found: change => change.Plan.Topology.Kind,
            message: "Azure cannot turn high availability off once it is on; keep the replica" + Move),
        new("M9", "platform.sku",
            isBroken: change => change is { Was.HighAvailability: "Disabled", Scales: true },
            found: change => change.Plan.SkuName,
            message: "the service has no replica, so scaling it loses its data. To keep the data, add a replica in an earlier update. You cannot remove it again",
            isWarning: true),
        new("M10", "platform.geo",
            isBroken: change => change.Was.ClusteringPolicy is not null
                && !string.Equals(change.Was.GeoGroup, change.Plan.Service.Geo?.Group, StringComparison.Ordinal),
            found: change => change.Plan.Service.Geo?.Group,
            message: change => $"the database is {(change.Was.GeoGroup is null ? "in no geo-replication group" : $"in the group {change.Was.GeoGroup}")}, which is fixed at creation; keep the current setting{Move}"),
        new("M10", "platform.geo.members",
            isBroken: change => change.UnlinkedMembers.Any(),
            found: change => string.Join(", ", change.UnlinkedMembers),
            message: "is not in the database's group, and linking it from here would recreate the database and delete its data; remove it from the list. "
                + "A database joins the group when it is created with the existing databases as its `members`") { Code = "service-replacement" },
        new("M10", "platform.geo.members",
            isBroken: change => change.UnlistedMembers.Any(),
            found: _ => null,
            message: change => $"the database is also linked with {string.Join(", ", change.UnlistedMembers)}, and leaving a member out of the list does not unlink it. "
                + "Add it to the list, or delete that member to remove it from the group",
            isWarning: true),
        new("M10", "memory.policy",
            isBroken: change => change.Was.GeoGroup is not null && ChangesEviction(change),
            found: change => WireName.Of(change.Plan.Settings.Memory.Policy),
            message: change => $"a geo-replicated database cannot change its eviction policy, which is {change.Was.EvictionPolicy}; keep that policy{Move}"),

        // No other setting changes a member's database. Only a refresh can give Pulumi the new list without a replacement.
        new("M10", "platform.access.keys",
            isBroken: change => change.Was is { GeoGroup: not null, AccessKeys: { } keys } && keys != change.Plan.Service.Access.Keys,
            found: _ => null,
            message: "this update must send Azure all members of the group, and Pulumi knows only those of its last refresh. "
                + "If a member has joined or left since, use `pulumi up --refresh` [geo-needs-refresh]",
            isWarning: true),
        new("M10", "platform.sku",
            isBroken: change => change.Was.GeoGroup is not null && ScalesDown(change),
            found: change => change.Plan.SkuName,
            message: change => $"members of a geo-replication group cannot scale down; set `platform.sku: {change.Was.Sku}` or a larger SKU"),
        new("M13", "platform.sku",
            isBroken: ScalesBetweenFlashAndMemory,
            found: change => change.Plan.SkuName,
            message: change => $"Azure cannot scale between flash-optimized and in-memory SKUs; keep {change.Was.Sku}{Move}"),
        new("M13", "platform.sku",
            isBroken: change => change.Scales && change.Plan.SkuName is { } name && !change.Was.ScaleTargets.Contains(name, StringComparer.Ordinal),
            found: change => change.Plan.SkuName,
            message: change => $"Azure cannot currently scale from {change.Was.Sku} to this SKU{(change.Was.ScaleTargets.IsEmpty ? "" : $", only to {string.Join(", ", change.Was.ScaleTargets)}")}; set `platform.sku: {change.Was.Sku}` or a SKU that Azure offers"),
        new("M13", "platform.location",
            isBroken: change => !AzureChanges.SameRegion(change.Was.Location, change.Plan.Service.Location),
            found: change => change.Plan.Service.Location,
            message: change => $"the service is in {change.Was.Location} and cannot be moved; keep that region{Move}"),
    ];

    /// <summary>A service or database that Azure could not create. No other rule applies to it, because it never held data.</summary>
    public static ImmutableArray<AzureRule<ManagedRedisState>> Creation { get; } =
    [
        new("M18", "platform",
            isBroken: state => state.ResourceState == CreateFailed,
            found: state => state.ResourceState,
            message: state => $"Azure could not create the service, usually because the region has no capacity for this SKU. It holds no data, so {FailedCreation.Remedy(state.Id)}") { Code = FailedCreation.Code },
        new("M18", "platform",
            isBroken: state => state is { ResourceState: not CreateFailed, DatabaseState: CreateFailed },
            found: state => state.DatabaseState,
            message: state => $"Azure could not create the database. The service holds no data, so {FailedCreation.Remedy(state.Id)}") { Code = FailedCreation.Code },
    ];

    /// <summary>Checks that the service can return its keys after an update, which the update's response does not show. Only the first broken rule is reported.</summary>
    public static ImmutableArray<AzureRule<ManagedRedisState>> Readiness { get; } =
    [
        .. Creation,
        new("M18", "platform",
            isBroken: HasFailed,
            found: state => state.ResourceState,
            message: "Azure could not apply the last change, and rarely reports why; see the service's activity log. "
                + "Run the update again later, or restore the previous settings"),
        new("M14", "platform",
            isBroken: state => state.ResourceState != "Running" || state.DatabaseState != "Running",
            found: state => $"{state.ResourceState}, its database {state.DatabaseState ?? "missing"}",
            message: "the service is not ready yet; run the update again"),
    ];

    /// <summary>Whether the service or its database is in a transitional state.</summary>
    public static bool IsSettling(ManagedRedisState state) =>
        state.ProvisioningState is not "Failed" && (IsTransitional(state.ResourceState) || IsTransitional(state.DatabaseState ?? "Creating"));

    public static bool IsTransitional(string state) => state.EndsWith("ing", StringComparison.Ordinal) && state is not "Running";

    // The clustering policy can be changed in place only from NoCluster.
    private static bool ChangesFixedPolicy(ManagedRedisChange change) =>
        change.Was.ClusteringPolicy is { } current
        && current != WireName.Of(change.Plan.Policy)
        && current != WireName.Of(ManagedClustering.NoCluster);

    private static bool ChangesEviction(ManagedRedisChange change) =>
        change.Was.EvictionPolicy is { } current
        && !current.Equals(change.Plan.Settings.Memory.Policy.ToString(), StringComparison.OrdinalIgnoreCase);

    private static bool ChangesModules(ManagedRedisChange change)
    {
        var hasDatabase = change.Was.ClusteringPolicy is not null;
        var current = change.Was.Modules.ToImmutableHashSet(StringComparer.Ordinal);
        return hasDatabase && !current.SetEquals(change.Plan.Service.Modules.Select(WireName.Of));
    }

    private static bool ScalesDown(ManagedRedisChange change) =>
        change.Scales && change.OldSize is { } old && change.Plan.Size is { } size && size.Gigabytes < old.Gigabytes;

    private static bool ScalesBetweenFlashAndMemory(ManagedRedisChange change)
    {
        if (!change.Scales || change.OldSize is not { } old || change.Plan.Size is not { } size)
            return false;
        var wasFlash = old.Family == PerformanceFamily.FlashOptimized;
        var isFlash = size.Family == PerformanceFamily.FlashOptimized;
        return wasFlash != isFlash;
    }

    private static bool HasFailed(ManagedRedisState state) =>
        state.ProvisioningState == "Failed"
        || state.ResourceState.EndsWith("Failed", StringComparison.Ordinal)
        || state.DatabaseState?.EndsWith("Failed", StringComparison.Ordinal) == true;
}
