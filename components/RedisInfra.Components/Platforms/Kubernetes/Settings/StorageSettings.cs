using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The nodes' volumes. They outlive pods and StatefulSets, and an update can only expand them.</summary>
public sealed record StorageSettings
{
    /// <summary>
    /// The size of a data node's volume. Default 8Gi. With persistence it must be at least twice <c>maxmemory</c>, because Redis writes new data files
    /// before it deletes the old ones.
    /// </summary>
    public MemorySize Size { get; init; } = MemorySize.Mebibytes(8 * 1024);

    /// <summary>
    /// Whether data nodes use an <c>emptyDir</c> of at most <see cref="Size"/> instead of a claim. It needs <c>persistence.mode: none</c>, and cannot
    /// change later. Sentinels keep their claims unless you set <see cref="EphemeralSentinels"/>, and <c>cluster</c> refuses it. Default: no.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Ephemeral { get; init; }

    /// <summary>
    /// Whether sentinels also use an <c>emptyDir</c>, so that the deployment has no claims at all. It needs <see cref="Ephemeral"/>, and cannot change
    /// later. Default: no.
    /// </summary>
    /// <remarks>
    /// <para>
    /// A replaced sentinel learns the primary from its peers, but forgets its votes. If the primary is lost together with most sentinels, the failover
    /// waits until the primary's pod runs again.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EphemeralSentinels { get; init; }

    /// <summary>The size of a sentinel's volume, which stores the current primary and the sentinel's votes. Default 1Gi, the minimum of most providers.</summary>
    public MemorySize SentinelSize { get; init; } = MemorySize.Mebibytes(1024);

    /// <summary>The storage class. Default: the cluster's.</summary>
    /// <example>managed-csi-premium</example>
    [Reference(IsGuarded = true)]
    public SettingsText? Class { get; init; }

    /// <summary>
    /// An existing PersistentVolumeClaim for the single node of a <c>standalone</c> deployment. The node starts with the data in it. Default: a new
    /// claim is created.
    /// </summary>
    /// <example>redis-data-of-before</example>
    [Reference(IsGuarded = true)]
    public SettingsText? ExistingClaim { get; init; }
}
