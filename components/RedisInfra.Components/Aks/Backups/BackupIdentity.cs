using Pulumi;
using Pulumi.AzureNative.ManagedIdentity;
using RedisInfra.Components.Azure;

namespace RedisInfra.Components;

/// <summary>The managed identity with which the backup pods sign in.</summary>
internal sealed record BackupIdentity(Output<string> Group, Output<string> Name, Output<string> ClientId, Output<string> PrincipalId)
{
    /// <summary>Azure's limit on the federated credentials of one identity.</summary>
    public const int MostAccounts = 20;

    /// <summary>Reads the existing identity that the settings name, or registers a new one.</summary>
    public static BackupIdentity Of(ChildRequest request, AksSettings settings, Output<string> group, Output<string> name)
    {
        if (new BackupAddresses(settings.Backups).ExistingIdentity is { } existing)
        {
            var found = name.Apply(_ => OutputGuard.RunAsync(() => ReadAsync(existing, request.Parent)));
            return new(Output.Create(existing.Group), Output.Create(existing.Name), found.Apply(f => f.ClientId), found.Apply(f => f.PrincipalId));
        }

        var created = new UserAssignedIdentity($"{request.Name}-identity", new()
        {
            ResourceGroupName = group,
            ResourceName = Output.Format($"{name}-backups"),
            Location = settings.Location,
            Tags = AksProfiles.Tags(settings),
        }, request.Child());
        var (clientId, principalId) = AzurePreview.IdsOf(request.Engine, created, group, request.Parent);
        return new(group, created.Name, clientId, principalId);
    }

    private static Task<GetUserAssignedIdentityResult> ReadAsync(ResourceId id, Resource parent) => AzureChanges.QueryAsync(
        $"the identity {id.Name}",
        () => GetUserAssignedIdentity.InvokeAsync(new() { ResourceGroupName = id.Group, ResourceName = id.Name }, new() { Parent = parent }));
}
