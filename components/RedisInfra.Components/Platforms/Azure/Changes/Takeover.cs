using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>
/// Refuses to take over a service whose live values differ from the settings, because our defaults would replace them. Once the service has the
/// stack's tags, it changes like any other.
/// </summary>
internal static class Takeover
{
    private const string Setting = "platform.existing";
    private const string Code = "takeover-differs";
    private const string None = "none";

    /// <summary>The default eviction policy of both services.</summary>
    private const string AzurePolicy = "volatile-lru";

    public static IEnumerable<SettingError> Validate(ManagedRedisPlan plan)
    {
        if (plan.Service.Existing is not { } id)
            yield break;
        var ending = $"/resourceGroups/{plan.GroupName}/providers/Microsoft.Cache/redisEnterprise/{plan.ServiceName}";
        if (!id.StartsWith("/subscriptions/", StringComparison.OrdinalIgnoreCase) || !id.EndsWith(ending, StringComparison.OrdinalIgnoreCase))
        {
            yield return new(Setting, id,
                "must be /subscriptions/…/resourceGroups/GROUP/providers/Microsoft.Cache/redisEnterprise/NAME, "
                + "with GROUP also in `platform.resourceGroup` and NAME in `platform.name`")
            { Code = "invalid-value" };
        }
    }

    public static void Guard(CacheChange change)
    {
        var (was, plan) = change;
        if (plan.Service.Existing is null || IsOwned(was.Tags, plan))
            return;
        var snapshotMinutes = was.Persistence == PersistenceMode.Rdb ? was.SnapshotMinutes : null;
        // A value that Azure leaves out is Azure's default, and the update would replace it like any other.
        Refuse(plan, was.Tags,
        [
            .. change.Exclusive.Select(setting => Error(Setting, planned: null, $"the takeover would change {setting}; set that value")),
            Compare("memory.policy", was.EvictionPolicy ?? AzurePolicy, plan.Settings.Memory.Policy),
            Compare("persistence.mode", was.Persistence ?? PersistenceMode.None, plan.Settings.Persistence.Mode),
            Compare("platform.storage.snapshotMinutes", snapshotMinutes, plan.Service.Storage.SnapshotMinutes),
            Compare("topology.shards", plan.Sharded ? null : was.ShardCount, planned: 0),
            Compare("auth.enabled", was.Auth ?? true, plan.Settings.Auth.Enabled),
            Compare("platform.access.keys", was.AccessKeys ?? true, plan.Service.Access.Keys),
            was.Entra == true && plan.Service.Access.Entra.IsEmpty
                ? Error("platform.access.entra", planned: null, "the takeover would turn Entra authentication off; list the identities, each with `existing: true`")
                : null,
            CompareReserve("platform.reserve.maxMemory", change, reserve => reserve.MaxMemory),
            CompareReserve("platform.reserve.fragmentation", change, reserve => reserve.Fragmentation),
            // Where the settings list identities, a difference is among the exclusive changes.
            plan.Service.Identities.IsEmpty ? CompareIdentities(was.Identities, planned: []) : null,
            RefuseSystemIdentity(was.IdentityType),
            .. was.Entra == false ? [] : RefuseNewAssignments(plan),
            ExistingEndpoints.RefuseSecond(plan, was.Endpoints),
            CompareFixed("minimumTlsVersion", was.MinimumTls, plan.TlsVersion),
        ]);
        if (was.KeyspaceEvents is { Length: > 0 } events)
        {
            AdviceLog.Write(new SettingAdvice($"{plan.Deployment}.{Setting}",
                $"the stack does not manage notify-keyspace-events ({events}). Check it in Azure after each update [{Code}]",
                IsWarning: true));
        }
    }

    public static void Guard(ManagedRedisChange change)
    {
        var (was, plan) = change;
        if (plan.Service.Existing is null || IsOwned(was.Tags, plan))
            return;
        var policy = Enum.TryParse<EvictionPolicy>(was.EvictionPolicy, ignoreCase: true, out var known) ? WireName.Of(known) : was.EvictionPolicy;
        var key = plan.Service.CustomerManagedKey;
        Refuse(plan, was.Tags,
        [
            Compare("platform.sku", was.Sku, plan.SkuName!),
            Compare("topology", TopologyOf(was.HighAvailability), TopologyOf(plan.HighAvailability)),
            Compare("platform.clusteringPolicy", was.ClusteringPolicy, plan.Policy),
            Compare("memory.policy", policy ?? AzurePolicy, plan.Settings.Memory.Policy),
            Compare("persistence.mode", was.Persistence, plan.Settings.Persistence.Mode),
            Compare("platform.snapshots", was.Persistence == PersistenceMode.Rdb ? was.Snapshots : null, plan.Service.Snapshots),
            Compare("platform.access.keys", was.AccessKeys, plan.Service.Access.Keys),
            Compare("platform.network.publicAccess", was.PublicAccess, plan.Service.Network.PublicAccess),
            Compare("platform.customerManagedKey.keyUrl", was.KeyUrl ?? None, key?.KeyUrl.Value ?? None),
            Compare("platform.customerManagedKey.identity", was.KeyIdentity, key?.Identity.Value ?? None),
            CompareIdentities(was.Identities, key is null ? plan.Service.Identities.Items : plan.Service.Identities.Items.Add(key.Identity)),
            RefuseSystemIdentity(was.IdentityType),
            .. RefuseNewAssignments(plan),
            ExistingEndpoints.RefuseSecond(plan, was.Endpoints),
            CompareFixed("clientProtocol", was.ClientProtocol, plan.Protocol),
            CompareFixed("port", was.Port, plan.Port),
            CompareFixed("minimumTlsVersion", was.MinimumTls, plan.TlsVersion),
        ]);
    }

    private static string TopologyOf(string highAvailability) => highAvailability == "Enabled" ? "replicas" : "no replicas";

    /// <summary>Whether a resource with these tags belongs to this deployment.</summary>
    public static bool IsOwned(ImmutableDictionary<string, string> tags, AzurePlan plan) =>
        tags.GetValueOrDefault(AzureTags.DeploymentTag) == plan.Deployment
        && tags.GetValueOrDefault(AzureTags.StackTag) == Deployment.Instance.StackName;

    private static void Refuse(AzurePlan plan, ImmutableDictionary<string, string> tags, IEnumerable<SettingError?> errors)
    {
        var lostTags =
            from key in tags.Keys.Order(StringComparer.Ordinal)
            where !key.StartsWith("redisinfra-", StringComparison.Ordinal) && !plan.Platform.Tags.Entries.ContainsKey(key)
            select Error($"platform.tags.{key}", planned: null, $"the takeover would remove this tag; set it to {tags[key]}");
        plan.ThrowIfErrors(errors.OfType<SettingError>().Concat(lostTags));
    }

    private static SettingError? Compare(string path, object? live, object planned) => DifferentValue(live, planned) is { } value
        ? Error(path, WireName.OfValue(planned), $"the service has {value}. Set that for the takeover, and change it in a later update")
        : null;

    // A request without a reserve leaves the value to Azure, so the settings must state it. They cannot state one on Basic, or out of Azure's bounds.
    private static SettingError? CompareReserve(string path, CacheChange change, Func<CacheReserve, int?> megabytesOf)
    {
        var live = megabytesOf(change.Was.Reserve);
        var planned = megabytesOf(change.Plan.Service.Reserve);
        var canBeStated = change.Plan.Size is { Tier: not CacheTier.Basic } size && size.AcceptsReserve(new() { MaxMemory = live });
        return planned is null && !canBeStated ? null : Compare(path, live, planned ?? (object)None);
    }

    private static SettingError? CompareIdentities(ImmutableArray<string> live, ImmutableArray<string> planned) =>
        live.ToHashSet(StringComparer.OrdinalIgnoreCase).SetEquals(planned)
            ? null
            : Error("platform.identities", planned: null,
                $"the service has [{string.Join(", ", live)}]. Set that for the takeover, and change it in a later update");

    // Azure rejects a second assignment for an identity (Azure/AzureCacheForRedis#14), and the provider cannot list the assignments.
    private static IEnumerable<SettingError> RefuseNewAssignments(AzurePlan plan) =>
        from identity in plan.NewAssignments
        select Error("platform.access.entra", identity.Name,
            "Azure rejects a second assignment for an identity. If this one has access already, give it `existing: true`. Otherwise add it in a later update");

    private static SettingError? RefuseSystemIdentity(string? identityType) =>
        identityType?.Contains("SystemAssigned", StringComparison.OrdinalIgnoreCase) == true
            ? Error(Setting, planned: null,
                "the takeover would remove the service's system-assigned identity. "
                + "Replace it with a user-assigned identity in Azure first, or import the data into a new deployment")
            : null;

    /// <summary>Compares a property that has no setting.</summary>
    private static SettingError? CompareFixed(string property, object? live, object planned) => DifferentValue(live, planned) is { } value
        ? Error(Setting, planned: null,
            $"the service has {property} {value}, and only {WireName.OfValue(planned)} is supported. "
            + "Prepare the clients and change it in Azure first, or import the data into a new deployment")
        : null;

    private static string? DifferentValue(object? live, object planned)
    {
        var value = live is null ? null : WireName.OfValue(live);
        return string.Equals(value, WireName.OfValue(planned), StringComparison.OrdinalIgnoreCase) ? null : value;
    }

    private static SettingError Error(string path, string? planned, string message) => new(path, planned, message) { Code = Code };
}
