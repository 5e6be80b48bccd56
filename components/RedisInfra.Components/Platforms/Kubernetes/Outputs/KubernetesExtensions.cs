namespace RedisInfra.Components;

/// <summary>Adds the Kubernetes outputs to <see cref="Redis"/>.</summary>
public static class KubernetesExtensions
{
    /// <summary>Returns the deployment's namespace, Services and labels, and a way to add a connection Secret.</summary>
    /// <exception cref="InvalidOperationException">The deployment is on another platform.</exception>
    public static KubernetesOutputs OnKubernetes(this Redis redis)
    {
        ArgumentNullException.ThrowIfNull(redis);
        return redis.Resolved.Platform is KubernetesPlatform ? new(redis) : throw redis.NotOn("Kubernetes");
    }
}
