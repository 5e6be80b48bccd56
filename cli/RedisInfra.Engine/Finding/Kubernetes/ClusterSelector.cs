using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>Selects a stack's cluster from the command's options, the stack file and the environment.</summary>
internal sealed record ClusterSelector(string? Kubeconfig, string? Context, Func<string, string?> Environment)
{
    /// <param name="cluster">The stack's <c>redisinfra:cluster</c>, or null without a stack file.</param>
    /// <param name="output">The stack output <c>kubeconfig</c>, which a stack with an AKS cluster has.</param>
    /// <exception cref="CommandException">There is no kubeconfig, or it cannot be read.</exception>
    public ClusterChoice Select(ClusterConfig? cluster, string? output = null)
    {
        var kubeconfigOfStack = cluster?.Kubeconfig is null or StackFile.AnySecret ? output : cluster.Kubeconfig;
        return ClusterChoice.Of((Kubeconfig, Context), (kubeconfigOfStack, cluster?.Context), Environment);
    }

    /// <summary>Returns the access to a deployment of the stack file, or null if it is not in the cluster.</summary>
    /// <exception cref="CommandException">There is no kubeconfig, or it cannot be read.</exception>
    public PlatformAccess? AccessTo(DeploymentConfig deployment, ClusterConfig cluster) =>
        deployment.Platform.LookupNamespace is { } ns ? new KubernetesAccess(Select(cluster).Cluster, ns, deployment.Name) : null;

    /// <summary>Returns the cluster, or the cause and the remedy if there is no usable kubeconfig or nothing selects one of its contexts.</summary>
    public (KubernetesCluster? Cluster, string? WhyNot) SelectIfNamed(ClusterConfig cluster)
    {
        try
        {
            return Select(cluster) is { IsNamed: true } choice ? (choice.Cluster, null) : (null, WhyNotSelected(cluster));
        }
        catch (CommandException e)
        {
            return (null, e.Code == ClusterChoice.NoKubeconfig && cluster.Aks is not null ? WhyNotSelected(cluster) : e.Message.Replace($" [{e.Code}]", "", StringComparison.Ordinal));
        }
    }

    private static string WhyNotSelected(ClusterConfig cluster) => cluster switch
    {
        { Context: { } context } => $"the kubeconfig has no context `{context}`",
        { Aks: { } aks } => $"`render` does not fetch the kubeconfig of the AKS cluster {aks.Name}",
        { Stack: { } stack } => $"`render` does not read the kubeconfig of the stack {stack}",
        { Kubeconfig: not null } => "`redisinfra:cluster.kubeconfig` cannot be decrypted here",
        _ => "no cluster is named",
    } + ". Pass --context or --kubeconfig";
}
