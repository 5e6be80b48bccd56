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
    /// <summary>Whether the Service follows the primary. Default: yes for a new deployment, and a running one keeps what it has.</summary>
    /// <remarks>
    /// <para>
    /// The proxies restart one at a time if you change the number of replicas or sentinels, <c>failover.downAfter</c> or <c>redis.maxclients</c>. When you
    /// turn it off, the form Job switches over to the first pod. With <c>replication</c>, new connections get <c>READONLY</c> until then.
    /// </para>
    /// </remarks>
    public bool? Enabled { get; init; }

    /// <summary>
    /// Whether a further proxy runs on every Kubernetes node, and serves the clients there, so that the loss of another node cannot hang them. It needs
    /// Kubernetes 1.34. Default: yes for a new primary Service in a cluster of up to 20 nodes, and a running one keeps what it has.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The default is also no with <c>platform.nodeSelector</c>, if the cluster does not exist yet, and if you may not list its nodes or create DaemonSets.
    /// </para>
    /// <para>
    /// These pods ignore <c>platform.nodeSelector</c> and <c>platform.priorityClass</c>, and by default request 32Mi and 10m. Each has the password of the
    /// user <c>replication</c>. An update does not wait for them, because a client whose node has no ready proxy gets another one.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool? EveryNode { get; init; }

    /// <summary>The number of proxy pods, 2 to 10. It also applies to the gateway behind a load balancer. Default 2.</summary>
    [Between(2, 10, Because = "with one proxy, every restart of it would be an outage")]
    public int Replicas { get; init; } = 2;

    /// <summary>The image of HAProxy 3.0 or later, with Lua and <c>sh</c>, as the official images have. The gateway of <c>service.domain</c> uses it too.</summary>
    [Reference]
    public SettingsText Image { get; init; } = $"docker.io/library/{DefaultImages.Proxy}";
}
