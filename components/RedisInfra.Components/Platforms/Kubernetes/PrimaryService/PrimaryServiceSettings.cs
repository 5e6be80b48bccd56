using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// A Service, <c>NAME-primary</c>, that follows every switchover and failover of <c>sentinel</c> or <c>replication</c>, for clients that know only one
/// address. HAProxy pods forward the connections. They have no access to the Kubernetes API.
/// </summary>
public sealed record PrimaryServiceSettings
{
    /// <summary>Whether the Service follows the primary. Default: no.</summary>
    /// <remarks>
    /// <para>
    /// The proxies restart one at a time if you change the number of replicas or sentinels, <c>failover.downAfter</c> or <c>redis.maxclients</c>. When you
    /// turn it off for <c>replication</c>, the form Job switches over to the first pod, and new connections get <c>READONLY</c> until then.
    /// </para>
    /// </remarks>
    public bool Enabled { get; init; }

    /// <summary>The number of proxy pods, 2 to 10. It also applies to the gateway behind a load balancer. Default 2.</summary>
    [Between(2, 10, Because = "with one proxy, every restart of it would be an outage")]
    public int Replicas { get; init; } = 2;

    /// <summary>The image of HAProxy 3.0 or later, with Lua and <c>sh</c>, as the official images have. The gateway of <c>service.domain</c> uses it too.</summary>
    [Reference]
    public SettingsText Image { get; init; } = $"docker.io/library/{DefaultImages.Proxy}";
}
