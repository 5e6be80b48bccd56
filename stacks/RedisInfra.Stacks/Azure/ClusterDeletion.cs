using RedisInfra.Components;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>
/// The consent and the warnings on the way to deleting the stack's own AKS cluster. Azure then deletes the node resource group, with the disks of all volumes.
/// <c>pulumi destroy</c> does not run the program, so the update that lifts the protection is the last one that can ask.
/// </summary>
/// <param name="consent">The value of <see cref="ConfirmKey"/> in <c>redisinfra:confirm</c>.</param>
internal sealed class ClusterDeletion(ClusterConfig cluster, string? consent)
{
    /// <summary>The cluster's key in <c>redisinfra:confirm</c>. No deployment has this name, because of its capital letter.</summary>
    public const string ConfirmKey = "aksCluster";

    /// <summary>The warning before a stack with its own cluster is destroyed.</summary>
    public const string DestroyWarning = $"destroying this stack also deletes its AKS cluster, {Loss}. "
        + $"To keep a protected cluster and its volumes, run `pulumi destroy --exclude-protected` instead. {Procedure} [cluster-holds-data]";

    private const string Token = "delete-all-data";
    private const string Path = "redisinfra:cluster.aks";
    private const string ConsentPath = $"{StackConfig.KeyPrefix}{StackConfig.ConfirmKey}.{ConfirmKey}";
    private const string Loss = "and Azure deletes the disks of all volumes with it, so all Redis data in the cluster is lost";
    private const string HowToConfirm = $"back up the data, and add `{ConfirmKey}: {Token}` to `redisinfra:confirm`";
    private const string Procedure = "See `Delete or replace the cluster` in docs/how-to/aks.md";

    private bool IsConfirmed => consent == Token;

    public IEnumerable<SettingError> Validate(StackEnvironment environment)
    {
        if (environment == StackEnvironment.Production && cluster.Aks is { Existing: false, Protect: false } && !IsConfirmed)
        {
            yield return ProductionRules.Error($"{Path}.protect", "false",
                $"production requires protection. Without it, Pulumi may delete the cluster, {Loss}. Set it to true. To delete the cluster on purpose, {HowToConfirm}. {Procedure}");
        }
    }

    public IEnumerable<SettingAdvice> Advice(IEnumerable<DeploymentConfig> deployments)
    {
        if (cluster.Aks is { Existing: false, Protect: false })
            yield return new($"{Path}.protect", $"after this update, Pulumi may delete the cluster, {Loss}. {Procedure} [cluster-unprotected]", IsWarning: true);
        else if (cluster.Aks is { Existing: false } && deployments.Any(deployment => deployment.Platform is KubernetesPlatform { Protect: false }))
            yield return new(Path, DestroyWarning, IsWarning: true);
        if (cluster.Aks is { Protect: false, Backups.Lock: true })
            yield return new($"{Path}.backups.lock", AzureLock.Lingers, IsWarning: false);

        if (IsConfirmed)
            yield return new(ConsentPath, $"updates may delete or replace the stack's AKS cluster, {Loss}. Remove this confirmation afterwards [cluster-deletion-confirmed]", IsWarning: true);
        else if (consent is not null)
            yield return new(ConsentPath, $"the confirmation `{consent}` does not apply to the cluster, and can be removed [confirmation-unused]", IsWarning: false);
    }

    /// <summary>Returns a request whose guards know that no volume is kept, if this update deletes or replaces the cluster that the last update created.</summary>
    public PreflightRequest AddTo(PreflightRequest request, OwnedCluster? previous) =>
        Deletes(previous) ? request with { RetainsData = platform => platform != DeploymentSpec.Kubernetes && request.RetainsData(platform) } : request;

    /// <summary>Refuses such an update without consent. Pulumi's protection does not, if the same update lifts it.</summary>
    public IEnumerable<SettingError> ValidateUpdate(OwnedCluster? previous)
    {
        if (previous is null || !Deletes(previous) || IsConfirmed)
            yield break;

        var (path, found) = cluster.Aks switch
        {
            null => (Path, null),
            { Existing: true } => ($"{Path}.existing", "true"),
            var aks when aks.Name != previous.Name => ($"{Path}.name", aks.Name),
            var aks => ($"{Path}.resourceGroup", aks.ResourceGroup?.Value),
        };
        var message = $"this update would delete the AKS cluster {previous.Name}, {Loss}. Restore the previous value. To go on, {HowToConfirm}. {Procedure}";
        yield return new(path, found, message) { Code = Confirmation.Code };
    }

    private bool Deletes(OwnedCluster? previous) => previous is not null && previous != OwnedCluster.Of(cluster);
}
