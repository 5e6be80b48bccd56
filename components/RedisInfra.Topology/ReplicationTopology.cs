namespace RedisInfra.Topology;

/// <summary>One primary with replicas and no automatic failover. A replica is promoted only manually or during a planned stop of the primary.</summary>
public sealed record ReplicationTopology : RedisTopology
{
    /// <summary>The number of replicas, 1 to 10. Default 2.</summary>
    [Between(1, 10, Because = "to run without replicas, use `kind: standalone`")]
    public int Replicas { get; init; } = 2;

    public override string Kind => "replication";

    public override HostPorts HostPorts => new(Data: 6390, Sentinel: 0, Exporter: 9122);

    public override ExpectedShape Shape(RedisSettings settings) => new()
    {
        Failover = FailoverMode.Manual,
        Primaries = 1,
        ReplicasPerPrimary = Replicas,
        LeastReplicas = ExpectedShape.MinReplicasToWrite(Replicas),
        Handover = settings.Failover.HandoverTimeout,
    };

    public override Layout Layout() => Topology.Layout.Unsharded(Replicas);

    public override IEnumerable<(string Purpose, NodeAddress Address)> Endpoints(
        IReadOnlyCollection<NodePlan> nodes) =>
        nodes.Select(n => (n.Role == NodeRole.Primary ? EndpointPurpose.Primary : EndpointPurpose.Replica, n.Address));
}
