using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Promotes replicas of one deployment at an operator's request. The nodes' own hand-over changes the roles.</summary>
/// <param name="wanted">The replica to promote. If it is null, each shard without a primary gets its best replica.</param>
internal sealed class ManualFailover(RunningDeployment deployment, RunningNode? wanted, TimeProvider time)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(15);

    private readonly List<string> _problems = [];

    /// <summary>Why shards were left as they are. A problem in one shard does not keep the others down.</summary>
    public IReadOnlyList<string> Problems => _problems;

    /// <summary>Returns the promotions that are needed and possible. Changes nothing.</summary>
    public async Task<IReadOnlyList<FailoverStep>> PlanAsync(CancellationToken stop)
    {
        using var connections = new RedisNodes(deployment, time);
        var shards = (wanted is null ? deployment.DataNodes : [wanted]).Select(node => node.Shard).Distinct();
        var steps = new List<FailoverStep>();
        foreach (var shard in await Task.WhenAll(shards.Select(number => ReadSettledAsync(number, connections, stop))))
        {
            try
            {
                if (FailoverStep.Decide(deployment.Shape, shard, wanted) is not { } step)
                    continue;
                await RequireSentinelAsync(connections);
                steps.Add(step);
            }
            catch (CommandException e)
            {
                _problems.Add(e.Message);
            }
        }

        return steps;
    }

    /// <summary>Runs the steps in turn, and reports each new primary.</summary>
    public async Task RunAsync(IReadOnlyList<FailoverStep> steps, Action<string> report, CancellationToken stop)
    {
        using var connections = new RedisNodes(deployment, time);
        try
        {
            var primaries = new List<RunningNode>();
            foreach (var step in steps)
            {
                if (await PromoteAsync(step, connections, stop) is not { } primary)
                    continue;
                report(DescribeResult(primary));
                primaries.Add(primary);
            }

            var rejections = await Task.WhenAll(primaries.Select(primary => WaitForWritesAsync(primary, connections, stop)));
            _problems.AddRange(rejections.OfType<string>());
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException($"{deployment.Name}: a replica may have been promoted. Run `redisinfra status`", e);
        }
    }

    // A primary that has only just fallen silent may answer again, or the voters may be about to replace it.
    private async Task<ShardState> ReadSettledAsync(int? shard, RedisNodes connections, CancellationToken stop)
    {
        var wait = TimeSpan.FromTicks(Math.Min(FailoverTimes.AfterCrash(deployment.Shape).Ticks, s_longestWait.Ticks));

        bool IsLongOrphaned(NodeReading replica) =>
            ShardState.DisconnectedFor(replica) > wait
            || replica.Info!.Number("master_last_io_seconds_ago") > SilentPrimary.LongestSilence.TotalSeconds;
        bool IsSettled(ShardState state)
        {
            var witnesses = state.Replicas.Where(ShardState.HasSynchronized).ToList();
            return state.Primary is not null || (witnesses.Count > 0 && witnesses.TrueForAll(IsLongOrphaned));
        }

        static bool MayHaveJustStopped(ShardState state) => state.Silent is { Confirmed: not null, Refusing: null };
        Task<ShardState> ReadAsync() => ShardState.ReadAsync(deployment, shard, connections);

        var settled = await WithSilentPrimaryAsync(await Polling.UntilAsync(ReadAsync, IsSettled, wait, s_pause, time, stop));
        if (!MayHaveJustStopped(settled))
            return settled;

        // The other nodes take some time to notice a lost host. A primary that they still reach after that is alive.
        return await Polling.UntilAsync(
            async () => await WithSilentPrimaryAsync(await ReadAsync()),
            state => !MayHaveJustStopped(state), SilentPrimary.LongestSilence, s_pause, time, stop);
    }

    private async Task<ShardState> WithSilentPrimaryAsync(ShardState state)
    {
        if (state.Primary is not null)
            return state;

        // New connections start with a short timeout. That of the polling connections has doubled with each attempt.
        using var connections = new RedisNodes(deployment, time);
        return state with { Silent = await SilentPrimary.ReadAsync(deployment, connections, state.Members) };
    }

    private async Task RequireSentinelAsync(RedisNodes connections)
    {
        var sentinels = await NodeReading.OfAsync(connections, deployment.Sentinels);
        if (sentinels.Length > 0 && Array.TrueForAll(sentinels, sentinel => sentinel.Info is null))
        {
            throw CommandException.Failed(
                "promotion-failed", $"{deployment.Name}: no sentinel answers, so no client would find a new primary. Start one first");
        }
    }

    /// <summary>Returns the shard's primary, or null after it has recorded a problem.</summary>
    private async Task<RunningNode?> PromoteAsync(FailoverStep step, RedisNodes connections, CancellationToken stop)
    {
        // While the user decided, the primary may have returned. An earlier step may also have restored a cluster's majority.
        async Task<RunningNode?> FindOtherOutcomeAsync() => step.IsForced && wanted is null
            ? (await ShardState.ReadAsync(deployment, step.Nodes[0].Shard, connections)).Primary?.Node
            : null;

        if (await FindOtherOutcomeAsync() is { } present)
            return present;
        var (node, failure) = await RunScriptAsync(step, connections, stop);
        if (failure is null)
            return node;
        if (await FindOtherOutcomeAsync() is { } elected)
            return elected;

        var printedUsage = failure.Contains("node.sh formed", StringComparison.Ordinal);
        _problems.Add(printedUsage
            ? $"{node.Name}: has the scripts of an earlier release. Run the update first [promotion-failed]"
            : $"the promotion of {node.Name} failed: {failure}");
        return null;
    }

    private async Task<(RunningNode Node, string? Failure)> RunScriptAsync(FailoverStep step, RedisNodes connections, CancellationToken stop)
    {
        await using var note = await LogNote.BeginAsync(connections, step.Nodes, LogNote.FailoverCommand);
        var timeout = TimeSpan.FromMinutes(3) + deployment.Shape.Handover;
        if (step.IsForced)
            return await ForcedPromotion.RunAsync(step.Nodes, new ShellCommands(time).For(deployment), timeout, stop);

        // A switchover first waits until the replica has written its data files.
        var node = step.Nodes[0];
        return (node, await new DataWait(deployment, connections, time).StartAsync(node, node.Control!.Switchover!, timeout, stop));
    }

    private string DescribeResult(RunningNode primary) => deployment.Shape.NeedsFailback && primary.Role != NodeRole.Primary
        ? $"{primary.Name} is the primary, at {primary.Address}. REDIS_HOST and REDIS_URL still name the first node, "
            + "which takes the role back once it runs and has synchronized. If it is lost, redirect their clients: docs/how-to/troubleshooting.md#manual-failover"
        : $"{primary.Name} is the primary";

    /// <summary>Returns why the primary still rejects writes, or null. A cluster takes seconds to trust a restored majority.</summary>
    private Task<string?> WaitForWritesAsync(RunningNode primary, RedisNodes connections, CancellationToken stop)
    {
        async Task<string?> FindRejectionAsync()
        {
            try
            {
                if (deployment.Shape.Failover == FailoverMode.Cluster)
                {
                    var cluster = InfoReply.Parse(await connections.TextAsync(primary, Login.Operator, "CLUSTER", "INFO"));
                    if (cluster["cluster_state"] is not "ok")
                        return $"{primary.Name}: the cluster is still down. Run `redisinfra status` to see why [cluster-down]";
                }

                await connections.TextAsync(primary, Login.Operator, "EVAL", WriteHealth.Probe, "0");
                return null;
            }
            catch (RedisNodeException e)
            {
                // Other errors, such as that of a full store, do not come from the failover.
                var isAboutRole = !e.Refused || e.Reason.Split(' ')[0] is "NOREPLICAS" or "READONLY";
                return isAboutRole ? $"{primary.Name} does not accept writes yet: {WriteHealth.WithRemedy(e.Reason)} [writes-rejected]" : null;
            }
        }

        return Polling.UntilAsync(FindRejectionAsync, rejection => rejection is null, 2 * s_longestWait, s_pause, time, stop);
    }
}
