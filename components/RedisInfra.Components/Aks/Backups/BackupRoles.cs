using Pulumi;
using Pulumi.AzureNative.Authorization;

namespace RedisInfra.Components;

/// <summary>Registers the role assignments for backups, each on one container or registry.</summary>
internal sealed class BackupRoles(ChildRequest request, AksBackups settings, Output<GetClientConfigResult> deployer)
{
    private const string BlobDataContributor = "ba92f5b4-2d11-453d-a403-e96b0029c9fe";
    private const string BlobDataReader = "2a2b9908-6ea1-4ae2-8e65-a410df84e7d1";
    private const string AcrPull = "7f951dda-4ed3-4680-a7ca-43fe172d538d";
    private const string AcrPush = "8311e382-0749-4cb8-b61a-304f252e45ec";
    private const string RepositoryReader = "b93aa761-3e63-49ed-ac28-beffa264f7ac";
    private const string RepositoryWriter = "2a1e307c-b015-4ebd-883e-5b7698a07328";

    private readonly BackupAddresses _addresses = new(settings);

    /// <summary>Returns the assignment that the pods need, and all assignments on the container.</summary>
    public (RoleAssignment OfPods, List<Resource> All) OnContainer(Output<string> container, Output<string> pods)
    {
        var contributor = Role(BlobDataContributor, _addresses.ExistingAccount);
        var ofPods = GrantToIdentity("writer", container, contributor, pods);
        List<Resource> all = [ofPods];
        foreach (var reader in settings.Readers.Select(Guid.Parse).Distinct())
        {
            var options = request.Replaced();
            options.IgnoreChanges = ["principalType"];
            var args = AksRoles.ForAnyPrincipal(container, Role(BlobDataReader, _addresses.ExistingAccount), reader.ToString());
            all.Add(new RoleAssignment($"{request.Name}-reader-{reader}", args, options));
        }

        if (!settings.DeployerHasRoles)
            all.Add(AksRoles.GrantToDeployer(request, "deployer", container, contributor, deployer));
        return (ofPods, all);
    }

    /// <summary>Returns the assignment that the pods need.</summary>
    public RoleAssignment OnRegistry(Output<string> registry, Output<string> kubelet)
    {
        // The provider reads registries with an API version that does not report ABAC.
        var (pull, push) = settings.RegistryHasAbac ? (RepositoryReader, RepositoryWriter) : (AcrPull, AcrPush);
        if (!settings.DeployerHasRoles)
            _ = AksRoles.GrantToDeployer(request, "push", registry, Role(push, _addresses.ExistingRegistry), deployer);
        return GrantToIdentity("pull", registry, Role(pull, _addresses.ExistingRegistry), kubelet);
    }

    // Azure reports a role under the subscription of its scope. Another spelling would be a change after every refresh.
    private Output<string> Role(string id, ResourceId? existingScope) =>
        deployer.Apply(own => AksRoles.IdOf(id, existingScope?.Subscription ?? own.SubscriptionId));

    // With the principal's type, Azure accepts an identity that Entra has not replicated yet.
    private RoleAssignment GrantToIdentity(string suffix, Output<string> scope, Output<string> role, Output<string> identity) => new(
        $"{request.Name}-{suffix}",
        new() { Scope = scope, RoleDefinitionId = role, PrincipalId = identity, PrincipalType = PrincipalType.ServicePrincipal },
        request.Replaced());
}
