using System.Collections.Immutable;
using RedisInfra.Topology;
using static System.FormattableString;

namespace RedisInfra.Verification;

/// <summary>Lists what is wrong with a deployment right now, with the causes.</summary>
internal sealed class StatusProblems(VerificationContext context, IReadOnlyList<NodeReading> readings)
{
    private readonly Diagnosis _diagnosis = new(context, readings);

    private IEnumerable<NodeReading> Serving => readings.Where(r => r.Replication is not null && !r.IsLoading);

    private IEnumerable<NodeReading> Primaries => Serving.Where(r => r.Replication!.IsPrimary);

    /// <summary>Finds missing nodes, primaries and links, and a cluster that is not healthy.</summary>
    public async Task<ImmutableArray<StatusProblem>> OfNodesAsync()
    {
        var (unavailable, links, cluster) = (_diagnosis.OfUnavailableNodesAsync(), _diagnosis.OfBrokenLinksAsync(), OfClusterAsync());
        var shards = Task.WhenAll(readings.Where(r => r.Node.Kind == NodeKind.Data).GroupBy(r => r.Node.Shard).Select(OfShardAsync));
        return [.. await unavailable, .. (await shards).OfType<StatusProblem>(), .. OfDisconnectedReplicas(), .. await links, .. await cluster];
    }

    /// <summary>Finds the reasons why running nodes would reject connections or writes, or fail to persist them.</summary>
    public async Task<ImmutableArray<StatusProblem>> OfServiceAsync()
    {
        var writeProblems = await Task.WhenAll(Primaries.Select(r => WriteHealth.FindProblemsAsync(context.Nodes, r.Node, r.Info!)));
        return
        [
            .. writeProblems.SelectMany(problems => problems),
            .. Serving.SelectMany(r => PersistenceCheck.FailedSaves(r.Node, r.Info!)),
            .. await _diagnosis.OfFailedSavesAsync(),
            .. OfConnectionLimits(),
            .. OfUnplannedPrimaries(),
            .. await UnfinishedLoad.FindProblemsAsync(context, Primaries.Select(r => r.Node)),
            .. PasswordFiles.FindNewlines(context.Deployment) is { } newlines ? [newlines] : Array.Empty<StatusProblem>(),
        ];
    }

    /// <summary>Finds the primaries of a managed service that do not answer, are full, or lack a replica.</summary>
    public IEnumerable<StatusProblem> OfManagedPrimaries()
    {
        foreach (var failed in readings.Where(r => r.Failure is not null))
            yield return StatusProblem.Of(failed.Failure!);
        foreach (var reading in Primaries)
        {
            foreach (var problem in WriteHealth.FindMemoryProblems(reading.Node, reading.Info!))
                yield return problem;
            if (reading.Info!.Number("connected_slaves") is { } connected && connected < context.Shape.ReplicasPerPrimary)
            {
                yield return new(
                    Invariant($"{reading.Node.Name} has {connected} of {context.Shape.ReplicasPerPrimary} replicas connected. The service replaces replicas itself"),
                    Code: "replica-count",
                    reading.Node.Name);
            }
        }
    }

    /// <summary>Finds what keeps a sentinel from failing over, or from directing clients to the primary.</summary>
    public async Task<(long? Failovers, ImmutableArray<StatusProblem> Problems)> OfSentinelAsync(RunningNode sentinel)
    {
        var (name, problems) = (context.Deployment.SentinelMaster!, new List<StatusProblem>());
        long? failovers = null;
        try
        {
            var master = await context.Nodes.SentinelMasterAsync(sentinel, name);
            failovers = master.Number("config-epoch");
            var others = master.Number("num-other-sentinels");
            if (others != context.Shape.Sentinels - 1)
                problems.Add(new(Invariant($"{sentinel.Name} knows {others} other sentinels, planned {context.Shape.Sentinels - 1}"), Node: sentinel.Name));
            if (!await SentinelCheck.SeesHealthyPrimaryAsync(context, master))
                problems.Add(new($"{sentinel.Name} sees the primary as {master["flags"]}", Node: sentinel.Name));
            var namedAddress = $"{master["ip"]}:{master["port"]}";
            if (Serving.FirstOrDefault(r => r.Node.Address.ToString() == namedAddress) is { Replication.IsPrimary: false } named)
                problems.Add(new(
                    $"{sentinel.Name} names {named.Node.Name} as the primary, which is a replica",
                    Code: "wrong-primary",
                    sentinel.Name));
            problems.AddRange(await SentinelCheck.QuorumAsync(context.Nodes, sentinel, name));
        }
        catch (RedisNodeException e)
        {
            problems.Add(StatusProblem.Of(e));
        }

        return (failovers, [.. problems]);
    }

    private IEnumerable<StatusProblem> OfConnectionLimits()
    {
        foreach (var reading in Serving)
        {
            var info = reading.Info!;
            var limit = info.Number("maxclients");
            if (ConnectionCount.Of(info) >= limit)
            {
                yield return new(
                    Invariant($"{reading.Node.Name} has reached its limit of {limit} connections. Close connections, or raise redis.maxclients"),
                    Code: "maxclients",
                    reading.Node.Name);
            }
        }
    }

    private IEnumerable<StatusProblem> OfUnplannedPrimaries()
    {
        if (!context.Shape.NeedsFailback || Primaries.Count() > 1)
            yield break;
        foreach (var reading in Primaries.Where(r => r.Node.Role != NodeRole.Primary))
            yield return new(
                $"{reading.Node.Name} is the primary, but REDIS_URL names the planned primary, which takes the role back once it has synchronized. "
                    + "Run the update to switch back now",
                Code: "wrong-primary",
                reading.Node.Name);
    }

    private async Task<StatusProblem?> OfShardAsync(IGrouping<int?, NodeReading> shard)
    {
        var where = shard.Key is { } number ? Invariant($" in shard {number}") : "";
        var primaries = shard.Where(r => r.Replication?.IsPrimary == true).ToList();
        if (primaries.Count == 0)
            return await OfMissingPrimaryAsync([.. shard], where);
        if (primaries.Count > 1)
        {
            var names = string.Join(", ", primaries.Select(r => r.Node.Name));
            var remedy = context.Shape.Failover == FailoverMode.Manual
                ? "Their writes cannot be merged. The update keeps the node that `redisinfra failover` promoted, "
                    + "and saves a copy of the other's data. First read"
                : "If that lasts, see";
            return new(
                Invariant($"{primaries.Count} primaries{where}: {names}. {remedy} docs/runbooks.md#redistwoprimaries"),
                Code: "two-primaries");
        }

        var linked = shard.Count(r => r.Replication?.LinkUp == true);
        var connected = primaries[0].Replication!.PlannedReplicas(context.Deployment).Length;
        if (connected >= linked)
            return null;
        return new(
            Invariant($"only {connected} of {linked} linked replicas replicate from {primaries[0].Node.Name}. Run the update"),
            Code: "replica-count");
    }

    private async Task<StatusProblem> OfMissingPrimaryAsync(List<NodeReading> shard, string where)
    {
        var known = await SilentPrimary.ReadAsync(context.Deployment, context.Nodes, shard);
        if (known.Confirmed is { } primary)
        {
            return new(
                $"{primary.Name} does not report its state, but {known.DescribeWitnesses()}. "
                    + "It may still serve its connected clients, so do not replace it yet",
                Code: "primary-silent",
                primary.Name);
        }

        if (known.Refusing is { } running)
            return new(
                $"the primary{where} is unknown, because {running.Name} runs but does not report its role",
                Code: "role-unknown");
        if (shard.Exists(r => r.IsReplica))
            return new(
                $"no primary{where}. Start the primary again or, if it is lost for good, run `redisinfra failover`",
                Code: "no-primary");

        // Voters that answer without confirming a primary have lost it too.
        var isAnyNodeAnswering = readings.Any(r => r.Info is not null);
        return known.IsInconclusive && !isAnyNodeAnswering
            ? new($"the primary{where} is unknown, because no node answers from here", Code: "role-unknown")
            : new($"no primary{where}", Code: "no-primary");
    }

    private IEnumerable<StatusProblem> OfDisconnectedReplicas()
    {
        foreach (var reading in readings.Where(r => r.Replication is { IsPrimary: false, LinkUp: false }))
        {
            var syncing = reading.Info!["master_sync_in_progress"] is "1" ? ", and a full sync is in progress" : "";
            yield return new(
                $"{reading.Node.Name} is disconnected from its primary{syncing}",
                Code: "link-down",
                reading.Node.Name);
        }
    }

    // Most nodes see the same problem, so each problem is listed once.
    private async Task<IEnumerable<StatusProblem>> OfClusterAsync()
    {
        if (context.Shape.Failover != FailoverMode.Cluster)
            return [];
        var views = await Task.WhenAll(Serving.Select(async reading => (reading.Node.Name, Problems: await ClusterViewAsync(reading.Node))));
        return views.SelectMany(view => view.Problems.Select(problem => (view.Name, Problem: problem)))
            .GroupBy(seen => seen.Problem, seen => seen.Name)
            .Select(same => same.Key.On([.. same]));
    }

    private async Task<IEnumerable<StatusProblem>> ClusterViewAsync(RunningNode node)
    {
        try
        {
            var info = InfoReply.Parse(await context.Nodes.TextAsync(node, Login.Operator, "CLUSTER", "INFO"));
            return ClusterCheck.FindViewProblems(info["cluster_state"], await context.Nodes.ClusterNodesAsync(node), context.Shape);
        }
        catch (RedisNodeException e)
        {
            return [new(e.Reason)];
        }
    }
}
