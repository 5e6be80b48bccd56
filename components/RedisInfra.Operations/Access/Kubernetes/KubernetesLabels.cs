namespace RedisInfra.Operations;

/// <summary>The labels that the Kubernetes platform puts on a deployment's objects, and by which operations find those objects.</summary>
internal static class KubernetesLabels
{
    /// <summary>The prefix of the labels that Kubernetes recommends for every application.</summary>
    public const string StandardPrefix = "app.kubernetes.io/";

    public const string Name = StandardPrefix + "name";
    public const string Instance = StandardPrefix + "instance";
    public const string Component = StandardPrefix + "component";
    public const string PartOf = StandardPrefix + "part-of";
    public const string ManagedBy = StandardPrefix + "managed-by";
    public const string Shard = "redisinfra.io/shard";

    /// <summary>The label of pods that may connect as clients. Its value is the deployment's name.</summary>
    public const string Client = "redisinfra.io/client";

    /// <summary>The label of both kinds of the primary Service's proxies.</summary>
    public const string PrimaryProxy = "redisinfra.io/primary-proxy";

    /// <summary>Selects both kinds, also the pods of a release without <see cref="PrimaryProxy"/>.</summary>
    public const string ProxiesSelector = $"{Component} in ({KubernetesLayout.Proxy},{KubernetesLayout.NodeProxy})";

    /// <summary>A Kubernetes node's zone. Kubernetes 1.35 and later copy it to each pod that they schedule.</summary>
    public const string Zone = "topology.kubernetes.io/zone";

    /// <summary>The value of <see cref="Name"/>.</summary>
    public const string NameValue = "redis";

    /// <summary>The value of <see cref="ManagedBy"/>.</summary>
    public const string ManagedByValue = "redisinfra";

    /// <summary>Selects the objects that redisinfra created, because a Helm chart may use the same name and instance labels.</summary>
    public const string ManagedSelector = ManagedBy + "=" + ManagedByValue;
}
