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

    /// <summary>Returns null if there is no usable kubeconfig, or if nothing selects one of its contexts.</summary>
    public KubernetesCluster? SelectIfNamed(ClusterConfig cluster)
    {
        try
        {
            return Select(cluster) is { IsNamed: true } choice ? choice.Cluster : null;
        }
        catch (CommandException)
        {
            return null;
        }
    }
}
