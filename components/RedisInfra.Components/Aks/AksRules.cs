using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;
using Rule = RedisInfra.Components.Azure.AzureRule<RedisInfra.Components.AksSettings>;

namespace RedisInfra.Components;

/// <summary>The validation rules for <see cref="AksSettings"/>.</summary>
internal static partial class AksRules
{
    private const int MinWindowHours = 4;
    private const int LongestNodeGroup = 80;
    private const int MostRanges = 200;

    // Azure allows 50, and one is always set.
    private const int MostTags = 49;

    private const string PoolNames = "must be 1 to 12 lower-case letters and digits, start with a letter, and not be `system`";
    private const string PoolLimits = "needs 1 <= min <= max <= 1000, and only zones 1, 2 and 3, each at most once";

    public static ImmutableArray<Rule> All { get; } =
    [
        new("K1", "name",
            isBroken: settings => !NamePattern().IsMatch(settings.Name),
            found: settings => settings.Name,
            message: "must be 1 to 63 letters, digits, hyphens and underscores, with a letter or digit at both ends"),
        new("K1", "name",
            isBroken: settings => !settings.Existing && NodeGroupOf(settings).Length > LongestNodeGroup,
            found: settings => settings.Name,
            message: settings => $"Azure would name the nodes' resource group {NodeGroupOf(settings)}, which has more than 80 characters; "
                + "shorten the name, or set `resourceGroup` to an existing group with a shorter name"),
        new("K2", "location",
            isBroken: settings => CreatesResources(settings) && settings.Location.Value.Length == 0,
            found: _ => null,
            message: "must be an Azure region name in lower case, such as swedencentral"),
        new("K2", "resourceGroup",
            isBroken: settings => settings is { Existing: true, ResourceGroup: null },
            found: _ => null,
            message: "must be set to the resource group of the existing cluster"),
        new("K3", "version",
            isBroken: settings => settings.Version is { } v && !VersionPattern().IsMatch(v),
            found: settings => settings.Version,
            message: "must be a version such as 1.35 or 1.35.2, or be left out"),
        // The upgrade channel moves the cluster past a pinned version, so the next update would request a downgrade.
        new("K3", "version",
            isBroken: settings => !settings.Existing
                && settings.Version is { } v
                && v.Count(c => c == '.') > 1
                && settings.Upgrades == AksUpgrades.Patch,
            found: settings => settings.Version,
            message: settings => "`upgrades: patch` upgrades the cluster past this version, so the next update would request a downgrade; "
                + $"set `version: \"{settings.Version![..settings.Version!.LastIndexOf('.')]}\"`, or `upgrades: none`"),
        new("K3", "version",
            isBroken: settings => !settings.Existing && settings.Version is not null && settings.Upgrades is AksUpgrades.Stable or AksUpgrades.Rapid,
            found: settings => settings.Version,
            message: settings => $"`upgrades: {WireName.Of(settings.Upgrades)}` upgrades the cluster past this version, so the next update would request a downgrade; "
                + "remove `version`, or set `upgrades: patch` or `none`"),
        new("K4", "system",
            isBroken: settings => !HasValidSizeAndZones(settings.System),
            found: settings => Text(settings.System),
            message: PoolLimits),
        new("K4", "user",
            isBroken: settings => !HasValidSizeAndZones(settings.User),
            found: settings => Text(settings.User),
            message: PoolLimits),
        new("K4", "retiring",
            isBroken: settings => settings.Retiring is { } pool && !HasValidSizeAndZones(pool),
            found: settings => Text(settings.Retiring!),
            message: PoolLimits),
        new("K5", "user",
            isBroken: settings => settings.User.Zones.Count < 3 || settings.User.Min < settings.User.Zones.Count,
            found: settings => Text(settings.User),
            message: "losing one zone could take down a majority of the Redis pods; use three zones with at least one Kubernetes node in each",
            isWarning: true),
        new("K6", "subnet",
            isBroken: settings => settings.Subnet is { } id && !AzureRules.IsId(id),
            found: settings => settings.Subnet,
            message: "must be a subnet's resource id: /subscriptions/…"),
        new("K6", "workspace",
            isBroken: settings => settings.Workspace is { } id && !AzureRules.IsId(id),
            found: settings => settings.Workspace,
            message: "must be a workspace's resource id: /subscriptions/…"),
        new("K7", "authorizedRanges",
            isBroken: settings => !settings.AuthorizedRanges.All(AuthorizedRange.IsPublic),
            found: settings => settings.AuthorizedRanges.First(range => !AuthorizedRange.IsPublic(range)),
            message: "must be public IPv4 addresses or CIDR blocks, because the API server sees the address from which a client reaches the internet"),
        new("K7", "authorizedRanges",
            isBroken: settings => settings.AuthorizedRanges.Count > MostRanges,
            found: settings => settings.AuthorizedRanges.Count,
            message: "Azure accepts at most 200 ranges; combine them into larger CIDR blocks"),
        new("K7", "authorizedRanges",
            isBroken: AksProductionRules.IsOpenWithoutReason,
            found: _ => null,
            message: AksProductionRules.OpenToInternet,
            isWarning: true),
        new("K8", "adminGroups",
            isBroken: settings => !settings.AdminGroups.All(g => Guid.TryParse(g, out _)),
            found: settings => settings.AdminGroups.First(g => !Guid.TryParse(g, out _)),
            message: "must be object ids of Entra groups (GUIDs)"),
        new("K8", "localAccounts",
            isBroken: settings => settings is { LocalAccounts: false, UsesEntra: false },
            found: _ => "false",
            message: "without local accounts, only Entra identities can sign in; set `azureRbac` or `adminGroups`, or remove this setting"),
        new("K8", "azureRbac",
            isBroken: settings => settings is { Existing: true, AzureRbac: true },
            found: _ => "true",
            message: "the stack does not change how users sign in to an existing cluster; remove this setting"),
        new("K9", "maintenance",
            isBroken: settings => settings.Maintenance.StartHour is < 0 or > 23 || settings.Maintenance.Hours is < MinWindowHours or > 24,
            found: settings => settings.Maintenance.Hours,
            message: "`startHour` must be 0 to 23 (UTC), and `hours` must be 4 to 24"),
        new("K10", "system.name",
            isBroken: settings => settings.System.Name is not null,
            found: settings => settings.System.Name,
            message: "the system pool has a fixed name; remove this setting"),
        new("K10", "user.name",
            isBroken: settings => !HasValidName(settings.User),
            found: settings => settings.User.Name,
            message: PoolNames),
        new("K10", "retiring.name",
            isBroken: settings => settings.Retiring is { } pool && !HasValidName(pool),
            found: settings => settings.Retiring!.Name,
            message: PoolNames),
        new("K10", "user.name",
            isBroken: settings => settings.Retiring is { } pool && AksProfiles.NameOf(pool) == AksProfiles.NameOf(settings.User),
            found: settings => AksProfiles.NameOf(settings.User),
            message: "the retiring pool has the same name; give the new pool another one, such as `redis2`"),
        new("K10", "user.zones",
            isBroken: settings => settings.Retiring is { } pool && pool.Zones.Except(settings.User.Zones).Any(),
            found: settings => string.Join(", ", settings.User.Zones),
            message: settings => $"a disk may be tied to its zone, so the new pool needs every zone of the retiring pool; include {string.Join(", ", settings.Retiring!.Zones)}"),
        new("K10", "retiring",
            isBroken: settings => settings is { Existing: true, Retiring: not null },
            found: _ => null,
            message: "the stack does not manage the pools of an existing cluster; remove this setting"),
        new("K11", "prometheus.workspace",
            isBroken: settings => settings is { Existing: true, Prometheus: { Enabled: true, Workspace: null } },
            found: _ => null,
            message: "must be the Azure Monitor workspace that receives the existing cluster's metrics. "
                + "If the cluster has none, run `az aks update --enable-azure-monitor-metrics`"),
        new("K11", "prometheus",
            isBroken: settings => !settings.Prometheus.Enabled
                && settings.Prometheus is not { Workspace: null, ClusterLabel: null, ActionGroups.IsEmpty: true },
            found: _ => null,
            message: "has no effect while it is off; set `enabled: true` or remove this section"),
        new("K11", "prometheus.workspace",
            isBroken: settings => settings.Prometheus.Workspace is { } id && !AzureRules.IsId(id),
            found: settings => settings.Prometheus.Workspace,
            message: "must be an Azure Monitor workspace's resource id: /subscriptions/…"),
        new("K11", "prometheus.actionGroups",
            isBroken: settings => !settings.Prometheus.ActionGroups.All(AzureRules.IsId),
            found: settings => settings.Prometheus.ActionGroups.First(id => !AzureRules.IsId(id)),
            message: "must be resource ids: /subscriptions/…"),
        new("K11", "prometheus.actionGroups",
            isBroken: settings => settings.Prometheus.ActionGroups.Count > AzureRules.MostActionGroups,
            found: settings => settings.Prometheus.ActionGroups.Count,
            message: AzureRules.TooManyActionGroups),
        new("K18", "tags",
            isBroken: settings => CreatesResources(settings) && InvalidTags(settings).Any(),
            found: settings => InvalidTags(settings).First(),
            message: "a tag's name must be 1 to 512 characters (128 with `backups`) without < > % & \\ ? /, and its value at most 256 characters"),
        new("K18", "tags",
            isBroken: settings => CreatesResources(settings) && settings.Tags.Entries.Count > MostTags,
            found: settings => settings.Tags.Entries.Count,
            message: "must be at most 49 tags, because a resource takes 50 and one is always set"),
        .. AksBackupRules.All,
    ];

    private static bool CreatesResources(AksSettings settings) => !settings.Existing || settings.Prometheus.Enabled || settings.Backups.Enabled;

    private static bool HasValidSizeAndZones(AksPool pool) =>
        pool.Min >= 1 && pool.Min <= pool.Max && pool.Max <= 1000
        && pool.Zones.All(z => z is >= 1 and <= 3) && pool.Zones.Distinct().Count() == pool.Zones.Count;

    private static bool HasValidName(AksPool pool) =>
        pool.Name is not { } name || (name != AksProfiles.SystemPoolName && PoolNamePattern().IsMatch(name));

    private static string Text(AksPool pool) =>
        string.Create(CultureInfo.InvariantCulture, $"min {pool.Min}, max {pool.Max}, zones {string.Join(", ", pool.Zones)}");

    private static string NodeGroupOf(AksSettings settings) => $"MC_{settings.GroupName}_{settings.Name}_{settings.Location}";

    private static IEnumerable<string> InvalidTags(AksSettings settings)
    {
        var tagsStorageAccount = settings.Backups is { Enabled: true, Storage: null };
        return settings.Tags.Where(tag => AzureRules.IsInvalidTag(tag, longestName: tagsStorageAccount ? 128 : 512)).Select(tag => tag.Key);
    }

    [GeneratedRegex(@"^[A-Za-z0-9]([A-Za-z0-9_-]{0,61}[A-Za-z0-9])?\z", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"^[a-z][a-z0-9]{0,11}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex PoolNamePattern();

    [GeneratedRegex(@"^1\.[0-9]{2}(\.[0-9]{1,2})?\z", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex VersionPattern();
}
