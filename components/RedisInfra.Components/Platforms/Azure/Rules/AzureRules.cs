using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>The validation rules that both Azure services share, and the methods that evaluate any list of rules.</summary>
internal static partial class AzureRules
{
    public const int MostActionGroups = 5;

    public const string TooManyActionGroups = "an alert can notify at most five action groups; list fewer, and give each group several receivers";

    public static ImmutableArray<AzureRule<AzurePlan>> Common { get; } =
    [
        new("A1", "platform.location",
            isBroken: plan => !RegionPattern().IsMatch(plan.Platform.Location),
            found: plan => plan.Platform.Location,
            message: "must be an Azure region name in lower case, such as swedencentral"),
        new("A2", "topology.kind",
            isBroken: plan => plan.RequestedShape.Sentinels > 0,
            found: plan => plan.Topology.Kind,
            message: "Azure handles failover itself and has no sentinels; use `replication`"),
        new("A3", "networking.port",
            isBroken: plan => plan.Settings.Networking.Port is not null,
            found: plan => plan.Settings.Networking.Port,
            message: "the service's port is fixed; remove this setting"),
        new("A3", "networking.sentinelPort",
            isBroken: plan => plan.Settings.Networking.SentinelPort is not null,
            found: plan => plan.Settings.Networking.SentinelPort,
            message: "the service has no sentinels; remove this setting"),
        new("A4", "failover",
            isBroken: plan => plan.Settings.Failover != new FailoverSettings(),
            found: _ => null,
            message: "Azure detects a failed primary itself, within 10 to 15 s; remove `failover`"),
        new("A5", "memory.maxmemory",
            isBroken: plan => plan.Settings.Memory.MaxMemory is not null,
            found: plan => plan.Settings.Memory.MaxMemory,
            message: "Azure derives maxmemory from the SKU; remove this setting, and set `memory.limit` to the memory that the data needs"),
        new("A5", "memory.replicaBuffer",
            isBroken: plan => plan.Settings.Memory.ReplicaBuffer is not null,
            found: plan => plan.Settings.Memory.ReplicaBuffer,
            message: "Azure controls replication; remove this setting"),
        new("A6", "monitoring.port",
            isBroken: plan => plan.Settings.Monitoring.Port is not null,
            found: plan => plan.Settings.Monitoring.Port,
            message: "there is no exporter on Azure, where `monitoring.enabled` creates alerts on the service's own metrics; remove this setting"),
        new("A6", "monitoring.alerts.thresholds",
            isBroken: plan => ThresholdsWithoutMetric(plan).Any(),
            found: plan => string.Join(", ", ThresholdsWithoutMetric(plan)),
            message: "Azure has no metric for this alert; remove the threshold, or move it from the defaults to the self-hosted deployments. "
                + $"The available alerts are {string.Join(", ", AzureAlert.Rules)}"),
        new("A6", "monitoring.slowLog",
            isBroken: plan => plan.Settings.Monitoring.SlowLog != new SlowLogSettings(),
            found: _ => null,
            message: "Azure controls the slow log; remove this setting, or move it from the defaults to the self-hosted deployments"),
        new("A6", "monitoring.latency",
            isBroken: plan => plan.Settings.Monitoring.Latency != new MonitoringSettings().Latency,
            found: plan => Duration.Format(plan.Settings.Monitoring.Latency),
            message: "Azure controls latency monitoring; remove this setting, or move it from the defaults to the self-hosted deployments"),
        new("A7", "platform.resourceGroup",
            isBroken: plan => plan.Platform.ResourceGroup is { } g && !GroupPattern().IsMatch(g),
            found: plan => plan.Platform.ResourceGroup,
            message: "must be the name of a resource group: 1 to 90 letters, digits, '.', '_', '-', '(' and ')', not ending in '.'"),
        new("A8", "platform.network.subnet",
            isBroken: plan => plan.Platform.Network.Subnet is { } s && !SubnetPattern().IsMatch(s),
            found: plan => plan.Platform.Network.Subnet,
            message: "must be a subnet's resource id: /subscriptions/…/virtualNetworks/…/subnets/…"),
        new("A8", "platform.network.dnsZone",
            isBroken: plan => !IsIdOrNull(plan.Platform.Network.DnsZone),
            found: plan => plan.Platform.Network.DnsZone,
            message: "must be a resource id: /subscriptions/…"),
        new("A8", "platform.network.dnsZone",
            isBroken: plan => plan.Platform.Network is { DnsZone: not null, Subnet: null },
            found: _ => null,
            message: "a private DNS zone is only used with a private endpoint; set `platform.network.subnet` or remove this setting"),
        new("A8", "platform.network.location",
            isBroken: plan => plan.Platform.Network is { Location: { } region } network && (network.Subnet is null || !RegionPattern().IsMatch(region)),
            found: plan => plan.Platform.Network.Location,
            message: "must be the region of `platform.network.subnet` in lower case, such as swedencentral; without a subnet, remove it"),
        new("A8", "platform.diagnostics.workspace",
            isBroken: plan => !IsIdOrNull(plan.Platform.Diagnostics.Workspace),
            found: plan => plan.Platform.Diagnostics.Workspace,
            message: "must be a resource id: /subscriptions/…"),
        new("A8", "platform.diagnostics.storageAccount",
            isBroken: plan => !IsIdOrNull(plan.Platform.Diagnostics.StorageAccount),
            found: plan => plan.Platform.Diagnostics.StorageAccount,
            message: "must be a resource id: /subscriptions/…"),
        new("A8", "platform.actionGroups",
            isBroken: plan => !plan.Platform.ActionGroups.All(IsId),
            found: plan => plan.Platform.ActionGroups.First(id => !IsId(id)),
            message: "must be resource ids: /subscriptions/…"),
        new("A8", "platform.identities",
            isBroken: plan => !plan.Platform.Identities.All(IsId),
            found: plan => plan.Platform.Identities.First(id => !IsId(id)),
            message: "must be resource ids: /subscriptions/…"),
        new("A9", "platform.actionGroups",
            isBroken: plan => !plan.Platform.ActionGroups.IsEmpty && !plan.Settings.Monitoring.Enabled,
            found: _ => null,
            message: "action groups are only notified by alerts, and monitoring is off; set `monitoring.enabled: true` or remove this setting"),
        new("A9", "platform.actionGroups",
            isBroken: plan => plan.Platform.ActionGroups.Count > MostActionGroups,
            found: plan => plan.Platform.ActionGroups.Count,
            message: TooManyActionGroups),
        new("A10", "platform.tags",
            isBroken: plan => plan.Platform.Tags.Entries.Count > 40 || plan.Platform.Tags.Any(tag => IsInvalidTag(tag, longestName: 128)),
            found: _ => null,
            message: "must be at most 40 tags, with keys of 1 to 128 characters without < > % & \\ ? / and values of at most 256 characters"),
        new("A10", "platform.tags",
            isBroken: plan => CreatesZone(plan) && plan.Platform.Tags.Entries.Count > 12,
            found: plan => string.Join(", ", plan.Platform.Tags.Entries.Keys),
            message: "must be at most 12 tags, because a private DNS zone takes 15 and three are always set; remove some, or set `platform.network.dnsZone` to an existing zone"),
        new("A10", "platform.tags",
            isBroken: plan => CreatesZone(plan) && plan.Platform.Tags.Entries.Keys.Any(IsInvalidZoneTag),
            found: plan => plan.Platform.Tags.Entries.Keys.First(IsInvalidZoneTag),
            message: "must be ASCII without spaces, parentheses or a leading digit on a private DNS zone; rename the tag, or set `platform.network.dnsZone` to an existing zone"),
        new("A10", "platform.tags",
            isBroken: plan => plan.Platform.Access.KeyVault is not null && plan.Platform.Tags.Entries.Count > 11,
            found: plan => string.Join(", ", plan.Platform.Tags.Entries.Keys),
            message: "must be at most 11 tags with `platform.access.keyVault`, because a secret takes 15 and four are always set"),
        new("A11", "platform.access.entra",
            isBroken: plan => plan.Platform.Access.Entra.Any(e => !Guid.TryParse(e.ObjectId, out _)),
            found: plan => plan.Platform.Access.Entra.First(e => !Guid.TryParse(e.ObjectId, out _)).ObjectId,
            message: "each `objectId` must be the GUID of an Entra identity"),
        new("A11", "platform.access.entra",
            isBroken: plan => HasDuplicateNames(plan.Platform.Access.Entra),
            found: _ => null,
            message: "two identities have the same `name` (ignoring case); give each a unique name"),
        new("A11", "platform.access.entra",
            isBroken: plan => plan.ExistingId is null && plan.Platform.Access.Entra.Any(e => e.Existing),
            found: plan => plan.Platform.Access.Entra.First(e => e.Existing).Name,
            message: "only a service that the stack takes over has existing assignments; set `platform.existing`, or remove the identity's `existing`"),
        new("A12", "auth.users",
            isBroken: plan => !plan.Settings.Auth.Users.IsEmpty,
            found: plan => string.Join(", ", plan.Settings.Auth.Users.Keys),
            message: "the service has no ACL users with passwords, and all applications share its access keys; give each application an Entra identity, "
                + "`platform.access.entra: [{ name, objectId, policy }]`, or a deployment of its own"),
        new("A12", "auth.disabledCommands",
            isBroken: plan => !plan.Settings.Auth.DisabledCommands.IsEmpty,
            found: plan => string.Join(", ", plan.Settings.Auth.DisabledCommands),
            message: "Azure controls which commands are available and already blocks the administrative ones; remove this setting"),
        new("A12", "redis",
            isBroken: plan => !plan.Settings.Directives.IsEmpty,
            found: plan => string.Join(", ", plan.Settings.Directives.Keys),
            message: "Azure controls the Redis configuration; remove this setting, or move it from the defaults to the self-hosted deployments"),
        new("A12", ExtraDirectiveRules.Setting,
            isBroken: plan => plan.Settings.ExtraDirectives is { IsEmpty: false },
            found: plan => string.Join(", ", plan.Settings.ExtraDirectives!.Keys),
            message: "Azure controls the Redis configuration; remove this setting, or move it from the defaults to the self-hosted deployments"),
        new("A12", "modules",
            isBroken: plan => !plan.Settings.Modules.IsEmpty,
            found: plan => string.Join(", ", plan.Settings.Modules),
            message: "the service cannot load your own modules; remove this setting. On azure-managed-redis, list the built-in modules in `platform.modules`"),
        new("A12", ModuleBundle.Setting,
            isBroken: plan => plan.Settings.BundledModules,
            found: _ => "true",
            message: "the service has its own modules; remove this setting. On azure-managed-redis, list the modules in `platform.modules`"),
        new("A12", "persistence.savePoints",
            isBroken: plan => plan.Settings.Persistence.SavePoints != new PersistenceSettings().SavePoints,
            found: plan => plan.Settings.Persistence.SavePoints,
            message: "Azure controls when snapshots are written; remove this setting, or move it from the defaults to the self-hosted deployments"),
        new("A12", "networking.allow",
            isBroken: plan => !plan.Settings.Networking.Allow.IsEmpty,
            found: plan => string.Join(", ", plan.Settings.Networking.Allow),
            message: "Azure networking controls access to the service; remove this setting, and set `platform.network.subnet` or, on azure-cache, `platform.firewall`"),
        new("A12", "auth.rotation",
            isBroken: plan => plan.Settings.Auth.Rotation != 0,
            found: plan => plan.Settings.Auth.Rotation.ToString(CultureInfo.InvariantCulture),
            message: "Azure generates the access keys; remove this setting. To rotate the keys, switch `platform.access.activeKey`: see `Rotate the access keys` in docs/how-to/azure.md"),
        new("A12", "auth.overlapDays",
            isBroken: plan => plan.Settings.Auth.OverlapDays is not null,
            found: plan => FormattableString.Invariant($"{plan.Settings.Auth.OverlapDays}"),
            message: "an access key works until you regenerate it in Azure; remove this setting"),
        new("A13", "platform.access.activeKey",
            isBroken: plan => plan.Platform.Access.ActiveKey != AzureAccessKey.Primary && !plan.Platform.GivesPassword(plan.Settings),
            found: plan => WireName.Of(plan.Platform.Access.ActiveKey),
            message: "the deployment uses no access keys; remove this setting"),
        new("A13", "platform.access.keyVault",
            isBroken: plan => plan.Platform.Access.KeyVault is not null && !plan.Platform.GivesPassword(plan.Settings),
            found: _ => null,
            message: "the deployment has no access key to export; remove this setting"),
        new("A13", "platform.access.keyVault.name",
            isBroken: plan => plan.Platform.Access.KeyVault is { } vault && !VaultPattern().IsMatch(vault.Name),
            found: plan => plan.Platform.Access.KeyVault!.Name,
            message: "must be the name of a Key Vault: 3 to 24 letters, digits and hyphens, starting with a letter"),
        new("A13", "platform.access.keyVault.resourceGroup",
            isBroken: plan => plan.Platform.Access.KeyVault is { } vault && !GroupPattern().IsMatch(vault.ResourceGroup),
            found: plan => plan.Platform.Access.KeyVault!.ResourceGroup,
            message: "must be the name of the vault's resource group"),
        new("A13", "platform.access.keyVault.secret",
            isBroken: plan => plan.Platform.Access.KeyVault?.Secret is { } secret && !SecretPattern().IsMatch(secret),
            found: plan => plan.Platform.Access.KeyVault!.Secret,
            message: "must be 1 to 127 letters, digits and hyphens"),
    ];

    public static IEnumerable<SettingError> Errors<TRule, TPlan>(IEnumerable<AzureRule<TRule>> rules, TPlan plan)
        where TPlan : TRule => rules.Where(r => !r.IsWarning && r.IsBroken(plan)).Select(r => r.ToError(plan));

    public static IEnumerable<SettingAdvice> Warnings<TRule, TPlan>(IEnumerable<AzureRule<TRule>> rules, TPlan plan)
        where TPlan : TRule => rules.Where(r => r.IsWarning && r.IsBroken(plan)).Select(r => r.ToAdvice(plan));

    /// <summary>Whether a text is a resource id.</summary>
    public static bool IsId(string text) => IdPattern().IsMatch(text);

    /// <summary>The subscription in a resource id; null where there is none.</summary>
    public static string? SubscriptionOf(string? id) =>
        id is not null && IsId(id) ? id.Split('/')[2].ToLowerInvariant() : null;

    /// <summary>Whether Azure refuses a tag on a resource that allows names of this length.</summary>
    public static bool IsInvalidTag(KeyValuePair<string, string> tag, int longestName)
    {
        var fits = tag.Key.Length > 0 && tag.Key.Length <= longestName && tag.Value.Length <= 256;
        return !fits || tag.Key.IndexOfAny(['<', '>', '%', '&', '\\', '?', '/']) >= 0;
    }

    private static IEnumerable<string> ThresholdsWithoutMetric(AzurePlan plan) =>
        plan.Settings.Monitoring.Alerts.Thresholds.Keys.Except(AzureAlert.Rules, StringComparer.Ordinal);

    private static bool CreatesZone(AzurePlan plan) => plan.Platform.Network is { Subnet: not null, DnsZone: null };

    private static bool IsInvalidZoneTag(string key) => key is [>= '0' and <= '9', ..] || key.Any(c => c is ' ' or '(' or ')' || !char.IsAscii(c));

    private static bool HasDuplicateNames(ImmutableArray<EntraAssignment> identities) =>
        identities.Select(identity => identity.Name).Distinct(StringComparer.OrdinalIgnoreCase).Count() < identities.Length;

    private static bool IsIdOrNull(string? text) => text is null || IsId(text);

    [GeneratedRegex(@"^[a-z][a-z0-9]{2,29}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex RegionPattern();

    [GeneratedRegex(@"^[A-Za-z0-9._()-]{0,89}[A-Za-z0-9_()-]\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex GroupPattern();

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9-]{1,22}[A-Za-z0-9]\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex VaultPattern();

    [GeneratedRegex(@"^[A-Za-z0-9-]{1,127}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SecretPattern();

    [GeneratedRegex(@"^/subscriptions/[^/ ]+/[^ ]+\z", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex IdPattern();

    [GeneratedRegex(@"^/subscriptions/[^/ ]+/resourceGroups/[^/ ]+/providers/Microsoft.Network/virtualNetworks/[^/ ]+/subnets/[^/ ]+\z", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SubnetPattern();
}
