using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>How clients outside the cluster connect. Set <c>type</c> and <c>domain</c>.</summary>
public sealed record ServiceSettings
{
    /// <summary>The Service type. Default: reachable only inside the cluster. The other types need <c>networking.allow</c>, which lists the allowed networks.</summary>
    public ServiceAccess Type { get; init; } = ServiceAccess.ClusterIp;

    /// <summary>
    /// Your DNS domain for external clients. Each pod gets the name <c>POD.DOMAIN</c> and a port of one gateway, and the
    /// certificate covers <c>*.DOMAIN</c>. The outputs list the addresses under <c>external</c>. Default: none.
    /// </summary>
    /// <remarks><para>It needs authentication and <c>networking.allow</c>, and in production TLS.</para></remarks>
    /// <example>redis.example.com</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Domain { get; init; }

    /// <summary>The first of the ports that <c>domain</c> uses. With <c>nodePort</c>, each deployment needs its own range. Default 30000.</summary>
    /// <remarks>
    /// <para>
    /// The primary Service has this port, and the sentinels have those after it. The data nodes start 10 ports above it,
    /// with 6 ports for each shard, so a new shard or replica changes no address.
    /// </para>
    /// </remarks>
    /// <example>30100</example>
    [Between(1025, 64000, Because = "the gateway has no right to lower ports, and needs room for added shards")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int? FirstPort { get; init; }

    /// <summary>Whether verification fails if it cannot reach the names of <c>domain</c>. Default: it warns, because DNS may come later.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MustBeReachable { get; init; }

    /// <summary>
    /// A Secret with <c>tls.crt</c> and <c>tls.key</c> for <c>*.DOMAIN</c>, which the gateway presents to external clients.
    /// They must trust its CA already, because the external outputs then name none. Default: the nodes' certificate.
    /// </summary>
    /// <remarks><para>It must be in the deployment's namespace. The gateway loads a renewed one without a restart.</para></remarks>
    /// <example>redis-example-com</example>
    [Reference]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsText? CertificateSecret { get; init; }

    /// <summary>The image of Node.js 26 or later, which runs the gateway of <c>domain</c> for sentinels and a cluster. Default <c>docker.io/library/node:26.15.1-slim</c>.</summary>
    /// <example>registry.example.com/node:26-slim</example>
    [Reference]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsText? GatewayImage { get; init; }

    /// <summary>
    /// The host name at which external clients reach the Service <c>NAME-primary</c>. It is added to the certificate. Default: none.
    /// </summary>
    /// <example>redis.example.com</example>
    public string? Host { get; init; }

    /// <summary>
    /// Whether <c>type: loadBalancer</c> without <c>domain</c> gives each pod of <c>sentinel</c> or <c>cluster</c> its own load
    /// balancer. Turn it off to expose only the Service of <c>primaryService</c>. Default: yes.
    /// </summary>
    public bool PerPod { get; init; } = true;

    /// <summary>Service annotations, such as those for the load balancer controller or external-dns.</summary>
    /// <example>{ "service.beta.kubernetes.io/azure-load-balancer-internal": "true" }</example>
    [Reference]
    public SettingsTextMap Annotations { get; init; } = [];

    // Not the setting's own default, which would run the Jobs of deployments without a gateway again.
    internal string DefaultGatewayImage { get; init; } = $"docker.io/library/{DefaultImages.Gateway}";

    /// <summary>Whether the Service <c>NAME-primary</c> stays inside the cluster, because the gateway serves its external clients.</summary>
    internal bool IsOnlyForGateway => Domain is not null && Host is null;
}
