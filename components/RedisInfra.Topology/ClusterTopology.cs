using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>
/// Redis Cluster: shards that each have one primary and its replicas. If a primary fails, a majority of the primaries promotes one of its replicas.
/// </summary>
public sealed record ClusterTopology : RedisTopology
{
    internal const int MaxReplicasPerShard = 5;

    internal const int MinSelfHostedShards = 3;
    private const int MaxShards = 100;

    /// <summary>
    /// The number of shards, up to 100. Default 3, because fewer primaries have no majority after one fails. Only a managed service, which runs its own
    /// failovers, accepts 1 or 2.
    /// </summary>
    [Between(1, MaxShards, Because = "only a managed service accepts fewer than 3")]
    public int Shards { get; init; } = 3;

    /// <summary>The number of replicas in each shard, 0 to 5. Default 1. A shard without a replica cannot fail over.</summary>
    [Between(0, MaxReplicasPerShard, Because = "a shard has at most six nodes")]
    public int ReplicasPerShard { get; init; } = 1;

    /// <summary>
    /// The number of ports that each shard reserves when the nodes share a host. Set it to <c>replicasPerShard</c> + 1 for consecutive ports, which
    /// leaves no room for more replicas. Default: six, the most nodes that a shard can have.
    /// </summary>
    /// <remarks>
    /// <para>
    /// It applies on <c>local</c>, and on Docker with published ports. With the default and one replica, the shards use 7001 and 7002, 7007 and 7008, and
    /// so on, so that scaling never moves a node. Raising it later moves nodes, and interrupts clients while they restart.
    /// </para>
    /// </remarks>
    /// <example>2</example>
    [Between(1, Topology.Layout.PlacesOfShard, Because = "a shard has at most six nodes")]
    public int? PortsPerShard { get; init; }

    public override string Kind => "cluster";

    public override HostPorts HostPorts => new(Data: 7001, Sentinel: 0, Exporter: 9124) { PerShard = PortsPerShard };

    public override ExpectedShape Shape(RedisSettings settings) => new()
    {
        Failover = FailoverMode.Cluster,
        Primaries = Shards,
        ReplicasPerPrimary = ReplicasPerShard,
        LeastReplicas = ExpectedShape.MinReplicasToWrite(ReplicasPerShard),
        Slots = 16384,
        Detection = settings.Failover.NodeTimeout,
        IsUnfenced = settings.Failover.Fence is false,
        Handover = settings.Failover.HandoverTimeout,
    };

    public override Layout Layout() => Topology.Layout.Sharded(Shards, ReplicasPerShard);

    public override IEnumerable<(string Purpose, NodeAddress Address)> Endpoints(
        IReadOnlyCollection<NodePlan> nodes) => nodes.Select(n => (EndpointPurpose.Seed, n.Address));

    public override IEnumerable<SettingError> Validate()
    {
        var errors = base.Validate().ToList();
        if (errors.Count == 0 && PortsPerShard is { } ports && ports <= ReplicasPerShard)
        {
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"must be at least {ReplicasPerShard + 1}, one for each node of a shard; raise it, or lower `replicasPerShard`. Raising it moves the nodes of a running cluster");
            errors.Add(CommonRules.Error("topology.portsPerShard", ports, message, code: "too-few-ports"));
        }

        return errors;
    }

    internal override IEnumerable<SettingError> ValidateSelfHosted() => Shards is >= 1 and <= MaxShards
        ? CommonRules.ValidateRange("topology.shards", Shards, MinSelfHostedShards, MaxShards,
            "a cluster needs three primaries for a majority; for a single primary, use another `kind`")
        : [];
}
