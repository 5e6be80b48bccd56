using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>
/// How clients outside the cluster get in: by the Service <c>NAME-primary</c>; with sentinels or a cluster by a load balancer for each pod.
/// </summary>
public sealed record ServiceSettings
{
    /// <summary>Default: only the cluster reaches it. The others need <c>networking.allow</c>, which says who may connect.</summary>
    public ServiceAccess Type { get; init; } = ServiceAccess.ClusterIp;

    /// <summary>The name by which clients outside reach the primary of <c>standalone</c> or <c>replication</c>: the certificate has it, too. Default: none.</summary>
    /// <example>redis.example.com</example>
    public string? Host { get; init; }

    /// <summary>For whoever makes the load balancer, or the name.</summary>
    /// <example>{ "service.beta.kubernetes.io/azure-load-balancer-internal": "true" }</example>
    public ImmutableSortedDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}
