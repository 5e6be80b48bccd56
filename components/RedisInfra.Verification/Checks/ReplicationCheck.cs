using System.Collections.Concurrent;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that every replica's link is up, and that every primary has the planned number of replicas with little lag.</summary>
/// <remarks>
/// <para>Every replica is connected to its primary, every replica acknowledges writes within 5 s at any write rate, and <c>min-replicas-to-write</c> is
/// on if a primary has two or more planned replicas. A follower is listed but does not count as a replica.</para>
/// </remarks>
internal sealed class ReplicationCheck() : Check("replication")
{
    /// <summary>A replica within this many bytes of its primary passes without a wait for its next acknowledgement.</summary>
    private const long NegligibleBytes = 1024 * 1024;

    /// <summary>How long a replica may take to acknowledge a write. Replicas acknowledge every second.</summary>
    private const long MaxLagSeconds = 5;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Shape.ReplicasPerPrimary > 0, otherwise: "no replicas are planned");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var (planned, minReplicas) = (context.Shape.ReplicasPerPrimary, context.Shape.LeastReplicas);
        var followers = new ConcurrentBag<string>();
        var problems = await EachAsync(context.Deployment.DataNodes, async node =>
        {
            var info = await context.Nodes.ReplicationAsync(node);
            foreach (var follower in info.Followers(context.Deployment))
                followers.Add($"{follower.Address} follows {node.Name}");
            info = info with { Replicas = info.PlannedReplicas(context.Deployment) };
            if (!info.IsPrimary)
                return FindReplicaProblems(node.Name, info);
            var found = FindPrimaryProblems(node.Name, info, planned, minReplicas).ToList();
            return found.Count > 0 ? found : await FindSlowReplicasAsync(context, node, info);
        });
        var summary = $"{Count(planned * context.Shape.Primaries, "replica")} connected and up to date";
        if (!followers.IsEmpty)
            summary += $"; not counted: {string.Join(", ", followers.Order(StringComparer.Ordinal))}";
        return new Finding(problems, summary);
    }

    /// <summary>
    /// Reports the replicas that do not reach the primary's first offset in time. A single reading cannot show that, because
    /// even a replica that keeps up appears to be behind by up to a second of writes.
    /// </summary>
    private static async Task<IEnumerable<string>> FindSlowReplicasAsync(
        VerificationContext context, RunningNode primary, ReplicationInfo first)
    {
        var awaited = first.Replicas
            .Where(replica => first.Offset - replica.Offset > NegligibleBytes)
            .Select(replica => replica.Address)
            .ToList();
        if (awaited.Count == 0)
            return [];

        async Task<bool> HaveAllArrivedAsync()
        {
            var now = await context.Nodes.ReplicationAsync(primary);
            foreach (var replica in now.Replicas.Where(replica => replica.Offset >= first.Offset))
                awaited.Remove(replica.Address);
            return awaited.Count == 0;
        }

        var maxLag = TimeSpan.FromSeconds(MaxLagSeconds);
        await Polling.UntilAsync(HaveAllArrivedAsync, maxLag, s_pause, context.Time, CancellationToken.None);
        return awaited.Select(address => string.Create(
            CultureInfo.InvariantCulture,
            $"{primary.Name}: replica {address} has not acknowledged the writes of {MaxLagSeconds} s ago [replica-lagging]"));
    }

    private static IEnumerable<string> FindReplicaProblems(string node, ReplicationInfo info) =>
        info.LinkUp ? [] : [$"{node}: the link to its primary is down or its initial sync is not complete [link-down]"];

    private static IEnumerable<string> FindPrimaryProblems(string node, ReplicationInfo info, int planned, int minReplicas)
    {
        if (info.Replicas.Length != planned)
            yield return $"{node} sees {Count(info.Replicas.Length, "replica")}, planned {planned.ToString(CultureInfo.InvariantCulture)} [replica-count]";
        if (minReplicas > 0 && !info.RequiresReplicas)
            yield return $"{node} would accept writes without a replica (min-replicas-to-write is 0, planned {minReplicas.ToString(CultureInfo.InvariantCulture)}) [writes-unprotected]";
        foreach (var replica in info.Replicas)
        {
            var behind = info.Offset - replica.Offset;
            if (replica.State is not "online")
                yield return $"{node}: replica {replica.Address} is in state {replica.State} [replica-not-online]";
            else if (replica.LagSeconds > MaxLagSeconds)
                yield return string.Create(CultureInfo.InvariantCulture, $"{node}: replica {replica.Address} is {behind} bytes and {replica.LagSeconds} s behind [replica-lagging]");
        }
    }
}
