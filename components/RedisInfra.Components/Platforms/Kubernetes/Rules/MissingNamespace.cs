using k8s;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// Tells a user's program that the component does not create its namespace. Doing so would break the programs that create their own, because
/// <see cref="KubernetesPlatform.CreateNamespace"/> is on by default.
/// </summary>
internal static class MissingNamespace
{
    /// <param name="cluster">Null if it is not known yet.</param>
    /// <returns>Null if the namespace exists, or if the cluster does not say.</returns>
    public static async Task<SettingAdvice?> AdviseAsync(string deployment, string name, KubernetesCluster? cluster)
    {
        if (cluster is not null && !await IsMissingAsync(cluster, name))
            return null;
        return new(
            $"{deployment}.platform.createNamespace",
            $"only a stack file creates the namespace, and `{name}` {(cluster is null ? "may" : "does")} not exist. Create a Namespace in your program and pass its name in "
            + "`NamespaceFrom`. If something else creates it, set `CreateNamespace = false` [namespace-not-created]",
            IsWarning: true);
    }

    private static async Task<bool> IsMissingAsync(KubernetesCluster cluster, string name)
    {
        try
        {
            return await cluster.FindAsync(new("get", "namespaces", Namespace: null), (api, stop) => api.CoreV1.ReadNamespaceAsync(name, cancellationToken: stop)) is null;
        }
        catch (CommandException)
        {
            return false; // deploying needs no rights on namespaces, and the guards report a cluster that does not answer
        }
    }
}
