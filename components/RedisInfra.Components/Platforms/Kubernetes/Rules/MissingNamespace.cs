using k8s;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Warns a program that neither has its namespace nor sets <see cref="KubernetesPlatform.CreateNamespace"/>.</summary>
internal static class MissingNamespace
{
    /// <param name="cluster">Null if it is not known yet.</param>
    /// <returns>Null if the namespace exists, or if the cluster does not say.</returns>
    public static async Task<SettingAdvice?> AdviseAsync(string deployment, string name, KubernetesCluster? cluster)
    {
        if (cluster is not null && !await IsMissingAsync(cluster, name))
            return null;
        return new(
            $"{deployment}.Platform.CreateNamespace",
            $"is not set, and the namespace `{name}` {(cluster is null ? "may" : "does")} not exist. Set it to true, or to false if something else "
            + "creates the namespace [namespace-not-created]",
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
