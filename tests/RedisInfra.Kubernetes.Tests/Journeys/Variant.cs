namespace RedisInfra.Kubernetes.Tests;

/// <summary>What differs between the journeys.</summary>
/// <param name="Topology">Null for the template's own.</param>
/// <param name="RestartGap">The documented limit on the time without a write when a primary is restarted.</param>
internal sealed record Variant(string? Topology, string Image, TimeSpan RestartGap, string[] Drills)
{
    public bool HasPrimaryService => Topology is not Stacks.Cluster;

    public static Variant Of(string kind, string image) => kind switch
    {
        "sentinel" => new(null, image, TimeSpan.FromSeconds(3), ["graceful", "crash", "freeze", "restart"]),
        "cluster" => new(Stacks.Cluster, image, TimeSpan.FromSeconds(2), ["graceful", "crash", "freeze", "restart"]),
        "replication" => new(Stacks.Replication, image, TimeSpan.FromSeconds(5), ["graceful", "crash", "restart"]),
        _ => throw new ArgumentException($"production allows no topology {kind}", nameof(kind)),
    };
}
