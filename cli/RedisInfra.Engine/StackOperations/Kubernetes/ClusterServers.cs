using RedisInfra.Components;
using RedisInfra.Engine.Manifests;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>Finds the servers of deployments on Kubernetes. It reads their StatefulSets, because applying manifests does not update a record.</summary>
internal static class ClusterServers
{
    /// <summary>Returns the servers by deployment.</summary>
    /// <exception cref="CommandException">The cluster does not answer.</exception>
    public static async Task<Dictionary<string, DeployedServer>> ReadAsync(IEnumerable<PlatformAccess?> deployments)
    {
        var servers = new Dictionary<string, DeployedServer>(StringComparer.Ordinal);
        foreach (var access in deployments.OfType<KubernetesAccess>())
            servers[access.Name] = await access.WithPodsAsync(DeployedServer.Running(await access.ReadImagesAsync()));
        return servers;
    }

    /// <summary>Returns the servers by deployment, from the cluster or else from the earlier manifests.</summary>
    /// <param name="cluster">Null if the stack's cluster cannot be read from here.</param>
    public static async Task<Dictionary<string, DeployedServer>> FindForRenderingAsync(StackConfig config, KubernetesCluster? cluster, RenderedChanges earlier)
    {
        var servers = new Dictionary<string, DeployedServer>(StringComparer.Ordinal);
        foreach (var deployment in config.Deployments)
        {
            if (deployment.Platform is not { LookupNamespace: { } ns })
                continue;
            var access = cluster is null ? null : new KubernetesAccess(cluster, ns, deployment.Name);
            var live = access is null || deployment.Platform.ServerChoice is null ? null : await FindAsync(access);
            var rendered = earlier.ImagesOf(deployment.Name);

            // With nothing to go by, the deployment may exist, and only the first default cannot be an upgrade.
            var server = live?.Version is null && rendered.Count > 0 ? DeployedServer.Running(rendered) : live ?? new(ServerImage.Patches[0]);
            var proxies = access is null ? ProxyDefaults.Unknown : await ProxyDefaults.ReadAsync(access);
            servers[deployment.Name] = server with
            {
                Proxies = proxies.HasService is null && rendered.Count > 0 ? earlier.ProxiesOf(ns, deployment.Name) : proxies,
                KeepsUsersVolume = await UsersVolume.IsKeptAsync(access, earlier.HasUsersVolume(deployment.Name)),
            };
        }

        return servers;
    }

    /// <summary>Returns null if the cluster does not answer, which the guards report.</summary>
    private static async Task<DeployedServer?> FindAsync(KubernetesAccess access)
    {
        try
        {
            return (await access.ReadImagesAsync()).ToList() is [_, ..] images ? DeployedServer.Running(images) : new(Version: null, await access.Objects.HasVolumesAsync());
        }
        catch (CommandException)
        {
            return null;
        }
    }
}
