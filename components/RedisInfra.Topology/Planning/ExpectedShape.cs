using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>The shape of a healthy deployment. Checks assert it, and the deployment must return to it after a drill.</summary>
public sealed record ExpectedShape
{
    public required FailoverMode Failover { get; init; }

    public required int Primaries { get; init; }

    public required int ReplicasPerPrimary { get; init; }

    public int Sentinels { get; init; }

    /// <summary>Sentinels that must agree before a failover; 0 without sentinels.</summary>
    public int Quorum { get; init; }

    /// <summary>Hash slots that must be covered; 0 outside a cluster.</summary>
    public int Slots { get; init; }

    /// <summary>How long a primary may be unresponsive before its failure is detected. Zero without failure detection.</summary>
    public TimeSpan Detection { get; init; }

    /// <summary>Whether <c>failover.fence</c> is off, so that a primary that is cut off may accept writes after its replacement.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnfenced { get; init; }

    /// <summary>The timeout of a switchover.</summary>
    public TimeSpan Handover { get; init; }

    /// <summary>The time allowed for a data node to shut down after its switchover, including saving its data.</summary>
    public TimeSpan Stop { get; init; } = TimeSpan.FromSeconds(NodeScripts.StopSeconds);

    /// <summary>The time allowed for saving and reloading the data during a rolling restart of one shard.</summary>
    [JsonIgnore]
    public TimeSpan Rollout => 2 * (1 + ReplicasPerPrimary) * Stop;

    /// <summary>Whether the platform keeps one address pointed at the current primary.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasPrimaryService { get; init; }

    /// <summary>Whether the planned primary must be promoted again after a failover or a switchover, because <c>REDIS_URL</c> names it.</summary>
    [JsonIgnore]
    public bool NeedsFailback => Failover is FailoverMode.Manual or FailoverMode.Sentinel && !HasPrimaryService;

    /// <summary>The total number of data nodes.</summary>
    public int DataNodes => Primaries * (1 + ReplicasPerPrimary);

    /// <summary>The server's shutdown timeout in seconds (STOP_SECONDS in the node scripts).</summary>
    public int StopSecondsOf(NodeKind kind) => kind == NodeKind.Data ? (int)Stop.TotalSeconds : NodeScripts.StopSeconds;

    /// <summary>Returns how long a node may take to stop: the switchover timeout plus the shutdown timeout.</summary>
    internal int GraceSecondsOf(NodeKind kind) => (int)Math.Ceiling(Handover.TotalSeconds) + StopSecondsOf(kind);

    /// <summary>
    /// How many replicas must be connected for a primary to accept writes, once it has had a replica. With two or more replicas this is 1, so that an
    /// isolated primary rejects writes that would be lost. With a single replica it is 0, because otherwise every restart of that replica would be an
    /// outage.
    /// </summary>
    public int LeastReplicas { get; init; }

    /// <summary>Returns <see cref="LeastReplicas"/> for the given number of replicas per primary.</summary>
    internal static int MinReplicasToWrite(int replicas) => replicas >= 2 ? 1 : 0;
}
