namespace RedisInfra.Components;

/// <summary>Where the backups and the image are. The addresses follow from the settings, so the CLI finds them even if the stack is gone.</summary>
internal sealed class BackupAddresses(AksBackups settings)
{
    public const string NewContainer = "redis-backups";

    private const string Account = "Microsoft.Storage/storageAccounts/*";

    public ResourceId? ExistingContainer => ResourceId.Parse(settings.Storage, $"{Account}/blobServices/default/containers/*");

    public ResourceId? ExistingAccount => ExistingContainer ?? ResourceId.Parse(settings.Storage, Account);

    public string? ExistingAccountId => ExistingAccount is { } account
        ? $"/subscriptions/{account.Subscription}/resourceGroups/{account.Group}/providers/Microsoft.Storage/storageAccounts/{account.Name}"
        : null;

    public ResourceId? ExistingRegistry => ResourceId.Parse(settings.Registry, "Microsoft.ContainerRegistry/registries/*");

    public ResourceId? ExistingIdentity => ResourceId.Parse(settings.Identity, "Microsoft.ManagedIdentity/userAssignedIdentities/*");

    /// <summary>The container's URL. Null if it depends on the default name, which only the program knows.</summary>
    public string? Url => (ExistingAccount?.Name ?? settings.Name) is { } account
        ? $"https://{account}.blob.core.windows.net/{ExistingContainer?.LastName ?? NewContainer}"
        : null;

    /// <summary>The repository of the verifier image. Null if it depends on the default name.</summary>
    public string? Repository => RegistryHost is { } host ? $"{host.ToLowerInvariant()}/redis-verifier" : null;

    /// <summary>The host that Azure reports for <see cref="ExistingRegistry"/>. Only the program knows it.</summary>
    public string? LoginServer { get; init; }

    private string? RegistryHost =>
        ExistingRegistry is { } existing ? LoginServer ?? HostOf(existing.Name) : settings.Registry ?? HostOf(settings.Name);

    private static string? HostOf(string? registry) => registry is null ? null : $"{registry}{RegistrySignIn.Domain}";
}
