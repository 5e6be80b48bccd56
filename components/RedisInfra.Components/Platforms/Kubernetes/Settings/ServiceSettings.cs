using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// How clients outside the cluster connect: through the Service <c>NAME-primary</c>, or, with the sentinel and cluster topologies, through one load
/// balancer per pod.
/// </summary>
public sealed record ServiceSettings
{
    /// <summary>The Service type. Default: reachable only inside the cluster. The other types need <c>networking.allow</c>, which lists the allowed networks.</summary>
    public ServiceAccess Type { get; init; } = ServiceAccess.ClusterIp;

    /// <summary>
    /// The host name at which external clients reach the Service <c>NAME-primary</c>. It is added to the certificate. Default: none.
    /// </summary>
    /// <example>redis.example.com</example>
    public string? Host { get; init; }

    /// <summary>
    /// Whether <c>type: loadBalancer</c> gives each pod of <c>sentinel</c> or <c>cluster</c> its own load balancer, which external Sentinel and Redis
    /// Cluster clients need. Turn it off to expose only the Service of <c>primaryService</c>. Default: yes.
    /// </summary>
    public bool PerPod { get; init; } = true;

    /// <summary>Service annotations, such as those for the load balancer controller or external-dns.</summary>
    /// <example>{ "service.beta.kubernetes.io/azure-load-balancer-internal": "true" }</example>
    [Reference]
    public ImmutableSortedDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>More <see cref="Annotations"/>, from other resources' outputs.</summary>
    [JsonIgnore]
    public InputMap<string> AnnotationsFrom { get => field ??= []; init; }
}
