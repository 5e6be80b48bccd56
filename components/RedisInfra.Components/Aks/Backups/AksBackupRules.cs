using System.Collections.Immutable;
using Rule = RedisInfra.Components.Azure.AzureRule<RedisInfra.Components.AksSettings>;

namespace RedisInfra.Components;

/// <summary>The validation rules for <see cref="AksBackups"/>.</summary>
internal static class AksBackupRules
{
    private const string DeletedWithCluster = "the stack deletes this resource group with the cluster, and Azure would delete the backups with it; "
        + "use another group, or remove this setting";

    public static ImmutableArray<Rule> All { get; } =
    [
        new("K15", "backups",
            isBroken: settings => !settings.Backups.Enabled && HasSettings(settings.Backups),
            found: _ => null,
            message: "has no effect while it is off; set `enabled: true` or remove this section"),
        new("K15", "backups.name",
            isBroken: settings => settings.Backups.Name is { } name && !IsName(name),
            found: settings => settings.Backups.Name,
            message: "must be 5 to 24 lower-case letters and digits"),
        new("K15", "backups.storage",
            isBroken: settings => settings.Backups.Storage is not null && AddressesOf(settings).ExistingAccount is null,
            found: settings => settings.Backups.Storage?.Split('?', ';')[0], // a URL or a connection string may hold a key
            message: "must be a resource id: /subscriptions/…/storageAccounts/NAME, optionally followed by /blobServices/default/containers/NAME"),
        new("K15", "backups.registry",
            isBroken: settings => settings.Backups.Registry is { } registry && AddressesOf(settings).ExistingRegistry is null && !IsHost(registry),
            found: settings => settings.Backups.Registry,
            message: "must be a resource id, /subscriptions/…/registries/NAME, or a host name such as NAME.azurecr.io"),
        new("K15", "backups.registryHasAbac",
            isBroken: settings => settings.Backups.RegistryHasAbac && AddressesOf(settings).ExistingRegistry is null,
            found: _ => null,
            message: "applies only if `registry` is a resource id; remove this setting"),
        new("K15", "backups.identity",
            isBroken: settings => settings.Backups.Identity is not null && AddressesOf(settings).ExistingIdentity is null,
            found: settings => settings.Backups.Identity,
            message: "must be a resource id: /subscriptions/…/userAssignedIdentities/NAME"),
        new("K15", "backups.readers",
            isBroken: settings => !settings.Backups.Readers.All(IsObjectId),
            found: settings => settings.Backups.Readers.First(reader => !IsObjectId(reader)),
            message: "must be Entra object ids (GUIDs)"),
        new("K15", "backups.readers",
            isBroken: settings => settings.Backups is { AssignRoles: false, Readers.IsEmpty: false },
            found: _ => null,
            message: "has no effect with `assignRoles: false`; remove one of the two settings"),
        new("K15", "backups.resourceGroup",
            isBroken: settings => settings.Backups is { ResourceGroup: not null, Storage: not null },
            found: settings => settings.Backups.ResourceGroup,
            message: "has no effect with an existing `storage`; remove this setting"),
        new("K15", "backups.location",
            isBroken: settings => settings.Backups.Location is { } location && !IsRegion(location),
            found: settings => settings.Backups.Location,
            message: "must be an Azure region name in lower case, such as northeurope"),
        new("K15", "backups.location",
            isBroken: settings => settings.Backups is { Location: not null, Storage: not null },
            found: settings => settings.Backups.Location,
            message: "has no effect with an existing `storage`; remove this setting"),
        new("K16", "backups.resourceGroup",
            isBroken: settings => IsDeletedWithCluster(settings, settings.Backups.ResourceGroup),
            found: settings => settings.Backups.ResourceGroup,
            message: DeletedWithCluster),
        new("K16", "backups.storage",
            isBroken: settings => IsDeletedWithCluster(settings, AddressesOf(settings).ExistingAccount?.Group),
            found: settings => settings.Backups.Storage,
            message: DeletedWithCluster),
    ];

    private static BackupAddresses AddressesOf(AksSettings settings) => new(settings.Backups);

    private static bool HasSettings(AksBackups backups) =>
        backups is not { Name: null, ResourceGroup: null, Storage: null, Registry: null, Identity: null, Readers.IsEmpty: true, AssignRoles: true }
        || backups is not { Location: null, Lock: false, DeployerHasRoles: false };

    private static bool IsRegion(string name) => name.Length > 0 && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c));

    // A registry's name needs five characters, and a storage account's has at most 24.
    private static bool IsName(string name) => name.Length is >= 5 and <= 24 && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c));

    private static bool IsHost(string text) => text.Contains('.', StringComparison.Ordinal) && Uri.CheckHostName(text) == UriHostNameType.Dns;

    private static bool IsObjectId(string text) => Guid.TryParse(text, out _);

    private static bool IsDeletedWithCluster(AksSettings settings, string? group) =>
        settings.ResourceGroup is null && settings.GroupName.Equals(group, StringComparison.OrdinalIgnoreCase);
}
