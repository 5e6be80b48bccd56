using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A Redis Cluster spreads its primaries over zones only if its pods know their zones.</summary>
internal static class ZoneLabels
{
    private const string Risk = "so one zone can come to hold half of the primaries, and its loss would stop the Redis Cluster "
        + "even with `zoneSpread: required`. Use Kubernetes 1.35 or later";

    private static readonly Version s_firstWithLabels = new(1, 35);

    public static bool AreNeededBy(ExpectedShape shape) => shape is { Failover: FailoverMode.Cluster, ReplicasPerPrimary: > 0 };

    /// <summary>Returns a warning if a running pod is in a zone, and does not know which.</summary>
    public static string? WarningFor(ExpectedShape shape, IEnumerable<NodeLocation> pods) =>
        AreNeededBy(shape) && pods.Any(pod => pod is { Zone: not null, KnowsZone: false })
            ? $"the pods do not know their zones, {Risk}, and restart the pods [zone-label-missing]"
            : null;

    /// <summary>Returns a warning if this Kubernetes will not tell new pods their zones.</summary>
    /// <param name="version">Such as <c>1.34</c> or <c>v1.34.2-gke.1</c>. Null if it could not be read.</param>
    public static string? WarningForVersion(string? version)
    {
        if (VersionText.Parse(version) is not { } parsed)
            return $"the Kubernetes version cannot be read. Before 1.35, pods do not learn their zones, {Risk} [zone-label-missing]";
        return parsed < s_firstWithLabels
            ? $"by default, Kubernetes {parsed} does not tell pods their zones, {Risk} [zone-label-missing]"
            : null;
    }
}
