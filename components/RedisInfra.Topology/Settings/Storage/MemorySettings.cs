using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>How much memory one data node may use, and what happens when it is full.</summary>
public sealed record MemorySettings
{
    private readonly MemorySize? _limit;

    /// <summary>The total memory of one data node. Default 128Mi.</summary>
    /// <remarks>
    /// <para>
    /// The preview refuses a limit that is too small for the data already stored. On Azure's managed services, this is the memory for one shard's data,
    /// after the service's reserve of 20%.
    /// </para>
    /// </remarks>
    public MemorySize Limit { get => _limit ?? MemorySize.Mebibytes(128); init => _limit = value; }

    /// <summary>Redis' <c>maxmemory</c>. Default: derived from <see cref="Limit"/>, leaving room for the process, buffers and forks.</summary>
    /// <remarks>
    /// <para>
    /// If <c>maxmemory</c> were equal to the limit, the first snapshot could get the node OOM-killed. The default is <c>(limit - process - backlog -
    /// replica buffer - client buffers) / (1 + fork share)</c>. You can set less, down to 4Mi. A higher value below the limit is accepted with a warning.
    /// </para>
    /// <para>
    /// The process takes 8Mi, and client buffers 5% of the limit (1Mi to 1Gi). With replicas, the backlog takes 5% (1Mi to 512Mi) and the replica buffer
    /// 10% (4Mi to 2Gi). The fork share is the data that copy-on-write may duplicate: 0.45 with persistence, because a fork that writes to disk lives long,
    /// 0.25 with only replicas, and otherwise 0. These shares are this project's estimates.
    /// </para>
    /// </remarks>
    /// <example>64Mi</example>
    [JsonPropertyName("maxmemory")]
    public MemorySize? MaxMemory { get; init; }

    /// <summary>
    /// The replica output buffer: how many bytes of writes a primary holds for a replica that syncs or lags, before it disconnects the replica.
    /// Default: 10% of <see cref="Limit"/>, from 4Mi to 2Gi. A change needs no restart and leaves <c>maxmemory</c> as it is.
    /// </summary>
    /// <remarks>
    /// <para>
    /// If the writes during a full sync exceed the buffer, or half of it for 60 s, the sync starts again. Choose at least the write rate times the duration
    /// of a sync. The buffer must be at least as large as the backlog, and must fit into <c>limit</c> beside <c>maxmemory</c>.
    /// </para>
    /// <para>
    /// A buffer above the default uses the memory that is reserved for forks. If the node is nearly full, also lower <c>maxmemory</c> or raise
    /// <c>limit</c>, or a sync may get it OOM-killed.
    /// </para>
    /// </remarks>
    /// <example>24Mi</example>
    public MemorySize? ReplicaBuffer { get; init; }

    /// <summary>The eviction policy when <c>maxmemory</c> is reached. Default: <c>noeviction</c>, which rejects writes.</summary>
    /// <remarks>
    /// <para>
    /// With any other policy, the deployment is treated as a cache. A <c>cluster</c> that is a cache prefers availability: it keeps serving the slots that
    /// it still has, and it promotes even a stale replica.
    /// </para>
    /// <para>A <c>volatile-*</c> policy evicts only keys that have a TTL. A node that is full of other keys rejects writes.</para>
    /// </remarks>
    public EvictionPolicy Policy { get; init; } = EvictionPolicy.NoEviction;

    /// <summary>Whether the policy evicts keys. Such a deployment is treated as a cache, which prefers availability to complete data.</summary>
    public bool IsCache => Policy != EvictionPolicy.NoEviction;

    /// <summary>Whether the policy may evict keys without a TTL, so that a full node still accepts every write.</summary>
    public bool EvictsAnyKey => Policy is EvictionPolicy.AllKeysLru or EvictionPolicy.AllKeysLfu or EvictionPolicy.AllKeysRandom;

    internal bool IsLimitStated => _limit is not null;
}
