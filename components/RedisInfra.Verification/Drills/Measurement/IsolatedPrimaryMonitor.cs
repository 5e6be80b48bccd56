using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Measures how long an isolated primary keeps accepting writes from a client on its side of the partition. All of those writes are lost.</summary>
internal sealed class IsolatedPrimaryMonitor(RunningDeployment deployment, ShardProbe probe, TimeProvider time)
{
    /// <summary>
    /// A primary has stopped once it rejects a write and has accepted none for this long. Silence is not enough, because an unanswered write may
    /// have been applied.
    /// </summary>
    private static readonly TimeSpan s_quietPeriod = TimeSpan.FromSeconds(1);

    /// <summary>Slack for two timers: replicas acknowledge once a second, and the primary checks them once a second.</summary>
    private static readonly TimeSpan s_timerSlack = TimeSpan.FromSeconds(3);

    public bool HasAcceptedWrites => probe.IsolatedWrites?.LastAt is not null;

    public bool RejectsWrites => probe.IsolatedWrites is { LastAt: { } lastAccepted, RefusedAt: { } lastRejected }
        && lastRejected > lastAccepted
        && time.GetElapsedTime(lastAccepted) > s_quietPeriod;

    /// <summary>How long the isolated primary may accept writes; null if no setting makes it stop.</summary>
    public TimeSpan? Bound => BoundOf(deployment);

    /// <param name="isolatedAt">The timestamp at which the partition began.</param>
    /// <exception cref="DrillStepException">The primary accepted writes for longer than <see cref="Bound"/>.</exception>
    public void RequireStoppedInTime(string node, long isolatedAt)
    {
        var took = time.GetElapsedTime(isolatedAt, probe.IsolatedWrites!.LastAt!.Value);
        if (took <= Bound)
            return;
        throw new DrillStepException(string.Create(CultureInfo.InvariantCulture,
            $"{node} accepted writes for {took.TotalSeconds:0.0} s while isolated; the limit is {Bound?.TotalSeconds:0.0} s"));
    }

    /// <summary>Describes the writes that the primary accepted during the partition. It may get its role back later.</summary>
    public string Summarize(long isolatedAt, long reconnectedAt)
    {
        var accepted = probe.IsolatedWrites!.Acknowledgements.Where(at => at > isolatedAt && at <= reconnectedAt).ToList();
        if (accepted.Count == 0)
            return "accepted no writes while isolated";
        var took = time.GetElapsedTime(isolatedAt, accepted[^1]);
        return string.Create(CultureInfo.InvariantCulture,
            $"accepted {accepted.Count} writes while isolated, until {took.TotalSeconds:0.0} s after the partition began");
    }

    internal static TimeSpan? BoundOf(RunningDeployment deployment)
    {
        var shape = deployment.Shape;
        if (shape.Failover == FailoverMode.Cluster)
            return 2 * shape.Detection + s_timerSlack; // it stops after a node timeout without a majority of the primaries
        return shape.LeastReplicas > 0 && deployment.DataNodes.First().Configuration.TryGetValue("min-replicas-max-lag", out var lag)
            ? TimeSpan.FromSeconds(int.Parse(lag, CultureInfo.InvariantCulture)) + s_timerSlack
            : null;
    }
}
