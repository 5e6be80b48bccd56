using System.Collections.Immutable;
using Pulumi;
using Pulumi.AzureNative.Authorization;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Registers the Azure resources that the backups of a cluster's deployments share.</summary>
internal sealed class BackupResources
{
    private readonly ChildRequest _request;
    private readonly AksSettings _settings;
    private readonly BackupAddresses _given;
    private readonly BackupStorage _storage;

    /// <param name="group">The cluster's resource group.</param>
    /// <param name="guard">Resolves once the cluster's guards have passed. No resource is created before.</param>
    /// <param name="kubelet">Returns the identity that pulls images. It is called only if that identity gets a role.</param>
    /// <param name="pools">The pools that the storage waits for. Empty for an existing cluster.</param>
    /// <param name="postponesGuards">Whether this is a preview in which the cluster's region may be a placeholder.</param>
    public BackupResources(
        ChildRequest request, AksSettings settings, Output<string> group, Output<string> guard, Func<Output<AksIdentity>> kubelet, Resource[] pools,
        bool postponesGuards)
    {
        (_request, _settings, _given, _storage) = (request, settings, new(settings.Backups), new(request, settings, pools));
        var deployer = guard.Apply(_ => OutputGuard.RunAsync(ReadDeployerAsync));
        Name = deployer.Apply(own => OutputGuard.RunAsync(() => CheckedNameAsync(own.SubscriptionId, postponesGuards)));
        var existing = deployer.Apply(own => OutputGuard.RunAsync(() => FindRegistryAsync(own.SubscriptionId)));
        Addresses = Output.Tuple(Name, existing).Apply(
            found => new BackupAddresses(settings.Backups with { Name = found.Item1 }) { LoginServer = found.Item2?.Host });
        Identity = BackupIdentity.Of(request, settings, group, Name);
        (var storageGroup, var accountId, ContainerId) = _storage.Register(Name);
        var registry = RegisterRegistry(group, storageGroup);
        List<Resource> rolesOnContainer = [];
        if (settings.Backups.AssignRoles)
        {
            var roles = new BackupRoles(request, settings.Backups, deployer);
            (var writer, rolesOnContainer) = roles.OnContainer(ContainerId, Identity.PrincipalId);
            RolesOfPods = registry is null ? [writer] : [writer, roles.OnRegistry(registry, kubelet().Apply(identity => identity.ObjectId))];
        }

        if (settings.Backups.Lock)
            _storage.Lock(accountId, rolesOnContainer);
    }

    /// <summary>The given or the default <see cref="AksBackups.Name"/>. It resolves once the subscription and the region have been checked.</summary>
    public Output<string> Name { get; }

    public Output<BackupAddresses> Addresses { get; }

    public Output<string> ContainerId { get; }

    public BackupIdentity Identity { get; }

    public ImmutableArray<Resource> RolesOfPods { get; } = [];

    // Changing this text gives a stack without `backups.name` a new, empty storage account.
    private string DefaultName(string subscription) =>
        $"redis{Digest.Of($"{subscription}/{Deployment.Instance.ProjectName}/{Deployment.Instance.StackName}/{_settings.Name}")}";

    private async Task<string> CheckedNameAsync(string subscription, bool postponesGuards)
    {
        var name = _settings.Backups.Name ?? DefaultName(subscription);
        if (_given.ExistingAccount is null && !postponesGuards)
            await BackupRegionGuard.CheckAsync(name, _storage.GroupOf(name), _storage.Location, _request.Parent);
        return name;
    }

    private async Task<ExistingRegistry?> FindRegistryAsync(string subscription) => _given.ExistingRegistry is { } id
        ? await ExistingRegistry.FindAsync(id, subscription, _request.Parent)
        : null;

    /// <summary>Returns the registry's resource id, or null if the settings give only its host.</summary>
    private Output<string>? RegisterRegistry(Output<string> clusterGroup, Output<string> storageGroup)
    {
        if (_settings.Backups.Registry is { } existing)
            return _given.ExistingRegistry is null ? null : Output.Create(existing);

        // A group cannot be changed while its region is down, and a recovered stack still pulls the image after the lost stack is destroyed.
        var (group, options) = _storage.IsInOtherRegion ? (storageGroup, _storage.Retained()) : (clusterGroup, _request.Child());
        return new ContainerRegistry($"{_request.Name}-registry", new()
        {
            ResourceGroupName = group,
            RegistryName = Name,
            Location = _storage.Location,
            Tags = AksProfiles.Tags(_settings),
        }, options).Id;
    }

    private async Task<GetClientConfigResult> ReadDeployerAsync()
    {
        var deployer = await AksRoles.ReadDeployerAsync(_request.Parent);

        // Mocks do not know the subscription.
        if (_request.Engine.IsLive)
            DeploymentRules.ThrowIfErrors(_request.Parent.GetResourceName(), Validate(deployer.SubscriptionId));
        return deployer;
    }

    // The provider takes only a group and a name, and would look for them in its own subscription.
    private IEnumerable<SettingError> Validate(string subscription)
    {
        bool IsElsewhere(ResourceId? id) => id is not null && !id.Subscription.Equals(subscription, StringComparison.OrdinalIgnoreCase);

        var elsewhere = $"is not in the stack's subscription {subscription}";
        if (IsElsewhere(_given.ExistingIdentity))
            yield return new("backups.identity", _settings.Backups.Identity, $"{elsewhere}; use an identity there, or remove this setting");
        if (IsElsewhere(_given.ExistingAccount) && _given.ExistingContainer is null)
            yield return new("backups.storage", _settings.Backups.Storage, $"{elsewhere}; give the id of an existing container in that account");
    }
}
