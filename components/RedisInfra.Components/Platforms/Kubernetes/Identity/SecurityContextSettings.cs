using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The user and groups of all pods, including those of Jobs. A change restarts the pods one at a time, and they keep their data.</summary>
public sealed record SecurityContextSettings
{
    /// <summary>The user id. The image needs no user with this id. Default 999.</summary>
    /// <example>1001</example>
    [Between(1, int.MaxValue, Because = "the pods do not run as root")]
    public int? RunAsUser { get; init; }

    /// <summary>The primary group id. Default: the same as <c>runAsUser</c>.</summary>
    /// <example>1001</example>
    [Between(0, int.MaxValue)]
    public int? RunAsGroup { get; init; }

    /// <summary>The group that owns the volumes and the mounted Secrets. Default: the same as <c>runAsGroup</c>.</summary>
    /// <example>1001</example>
    [Between(0, int.MaxValue)]
    public int? FsGroup { get; init; }

    /// <summary>Whether the pods set no ids at all, because the cluster assigns them, as OpenShift does. Default: no.</summary>
    /// <remarks>
    /// <para>
    /// The pods still set <c>runAsNonRoot</c>. On a cluster that assigns no ids, the official Redis image therefore fails with
    /// <c>CreateContainerConfigError</c>.
    /// </para>
    /// </remarks>
    public bool OmitIds { get; init; }
}
