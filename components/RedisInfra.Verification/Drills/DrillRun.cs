using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Holds the steps and observations of one running drill. A step fails by throwing <see cref="DrillStepException"/>. The first failure skips the
/// remaining steps, but the fault is still undone.
/// </summary>
/// <remarks>
/// One connection stays open to the original primary, like a client that knows nothing of failovers, and the drill fails if a demoted server leaves it
/// open. In <c>freeze</c> and <c>zone</c>, a connection sends that primary a write every 4 ms without waiting for replies, as Lettuce and node-redis do.
/// A fenced primary answers only the connections that it was about to read when it froze, so an application can lose writes in a run in which the drill
/// loses none.
/// Each writer uses one key, and each write marks one byte of it. While eight requests of a kind are unanswered, a client sends one more only every 100
/// ms. A stall explains its own length, and as much again up to 5 s, but never a lost write. A stall of only some connections is not recognized.
/// </remarks>
internal sealed class DrillRun(
    VerificationContext context,
    CheckRun checks,
    DrillTarget target,
    DrillApplication application,
    ShardProbe probe,
    Witnesses witnesses,
    TimeProvider time,
    CancellationToken cancellation)
    : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan s_replicationDelay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_messageTimeout = TimeSpan.FromSeconds(10);

    private FailoverWatch? _watch;
    private long? _savedAt;
    private long? _deadAt;
    private bool _failbackAttempted;

    /// <summary>Returns how long a step may go without progress, so that a stuck deployment fails the drill instead of blocking it.</summary>
    internal static TimeSpan StepTimeoutFor(ExpectedShape shape) =>
        TimeSpan.FromSeconds(NodeScripts.HandoverSlackSeconds) + shape.Stop + shape.Detection + shape.Handover;

    public NodeFaults Faults { get; } = new(context, StepTimeoutFor(context.Shape), cancellation);

    public DrillTarget Target => target;

    /// <summary>The node that the fault targets, which is the primary before the fault.</summary>
    public RunningNode TargetNode => target.Shards[0].Primary;

    public RunningDeployment Deployment => context.Deployment;

    public IsolatedPrimaryMonitor IsolatedPrimary { get; } = new(context.Deployment, probe, time);

    public ImmutableArray<RunningNode> AllDeploymentNodes => [.. context.Deployment.Nodes];

    /// <summary>The name of the promoted replica; null if none was promoted.</summary>
    public string? NewPrimaryName => _watch?.Promoted?.Node.Name;

    /// <summary>Describes the first failed step, followed by the outcome of undoing the fault.</summary>
    public string Problem { get; private set; } = "";

    public bool HasFailed => Problem.Length > 0;

    /// <summary>The timestamp at which the fault's command was started; null until then. The times below are timestamps too.</summary>
    public long? RequestedAt { get; private set; }

    /// <summary>When the fault took effect, which can be seconds after its command was started.</summary>
    public long? FaultAt { get; private set; }

    /// <summary>When the disturbed node was running again.</summary>
    public long? EndedAt { get; private set; }

    public long? FailedAt { get; private set; }

    public long? HealthyAt { get; private set; }

    /// <summary>When the deployment was healthy after the switchover back. Clients notice that switchover too.</summary>
    public long? RoleReturnedAt { get; private set; }

    /// <summary>When the drill stopped waiting for the subscribers of the recovered deployment.</summary>
    public long? ListenedUntil { get; private set; }

    /// <inheritdoc cref="Witnesses.HeldFor"/>
    public TimeSpan? HeldFor => witnesses.HeldFor;

    public bool RestartsAutomatically => TargetNode.Control?.Return is not null;

    public long? DetectedAt => _watch?.Detected;

    public long? PromotedAt => _watch?.Promoted?.At;

    /// <summary>Records the primary in the journal, and starts watching for its failover.</summary>
    public Task BeginAsync() => BeginAsync([TargetNode]);

    /// <summary>Begins a fault that disturbs these nodes, which include the primary.</summary>
    public async Task BeginAsync(ImmutableArray<RunningNode> disturbed)
    {
        await StepAsync(() => Faults.RecordInJournalAsync(disturbed));
        var detectors = await FailureDetectionQueries.ForAsync(context, TargetNode);
        var hasRestarted = await FailureDetectionQueries.CreateRestartQueryAsync(context, TargetNode);
        Begin(detectors, hasRestarted);
    }

    /// <summary>Starts watching for detection and promotion.</summary>
    /// <param name="detectors">One query per observer for whether it has detected the failure.</param>
    /// <param name="hasRestarted">A query for whether the disturbed node has restarted as the primary; null if nodes do not restart by themselves.</param>
    public void Begin(ImmutableArray<Func<Task<bool>>> detectors, Func<Task<bool>>? hasRestarted = null)
    {
        if (HasFailed)
            return;
        _watch = new FailoverWatch(context, target.Shards[0], detectors, hasRestarted, time);
    }

    /// <summary>Injects the fault, and dates it by the last write that the primary took before it.</summary>
    public Task InjectAsync(Func<Task> inject) => StepAsync(async () =>
    {
        var requested = time.GetTimestamp();
        (RequestedAt, FaultAt) = (requested, requested);
        witnesses.BeginFault();
        await inject();
        // A command can also outlast its fault, if it starts the node again.
        var inPlaceBy = DetectedAt ?? PromotedAt ?? time.GetTimestamp();
        FaultAt = probe.LastWriteToPrimary(requested, inPlaceBy) ?? requested;
    });

    /// <summary>Keeps the fault while an application or the probe is not back. Ending it would hide that they wait for the old primary.</summary>
    public Task HoldFaultAsync() => witnesses.HoldAsync();

    public void EndFault() => EndedAt = time.GetTimestamp();

    /// <summary>Records that all nodes are down. No write that begins after this may be lost.</summary>
    public void RecordAllNodesDown() => _deadAt = RequestedAt is null ? null : time.GetTimestamp();

    /// <summary>Runs a step unless an earlier step has failed, and records its failure.</summary>
    public async Task StepAsync(Func<Task> step)
    {
        if (HasFailed)
            return;
        try
        {
            await step();
        }
        catch (Exception e) when (e is DrillStepException or RedisNodeException)
        {
            (Problem, FailedAt) = (e.Message, time.GetTimestamp());
        }
    }

    /// <summary>Promotes a replica as an operator would, if the topology has no automatic failover.</summary>
    public async Task PromoteManuallyAsync()
    {
        // If the platform restarts the primary by itself, a manual promotion would create a second primary.
        if (context.Shape.Failover != FailoverMode.Manual || RestartsAutomatically)
            return;
        await WaitUntilAsync(() => DetectedAt is not null, $"{TargetNode.Name} still answers after its crash");
        var readings = await NodeReading.OfAsync(context.Nodes, target.Shards[0].Replicas);
        var replicas = readings.Where(reading => reading.IsReplica).Select(reading => reading.Node).ToList();
        if (replicas.Count == 0)
            throw new DrillStepException($"no replica of {TargetNode.Name} answers [no-promotion]");
        var (candidate, failure) = await ForcedPromotion.RunAsync(replicas, context.Commands, StepTimeoutFor(context.Shape), cancellation);
        if (failure is not null)
            throw new DrillStepException($"{candidate.Name} could not be promoted: {failure}");
    }

    public Task WaitForPromotionAsync() =>
        WaitUntilAsync(() => _watch?.Promoted is not null, $"no replica took over from {TargetNode.Name} [no-promotion]");

    /// <summary>
    /// Waits until a sentinel names the promoted replica, which takes up to a second. If the old primary answered again before that, another sentinel could
    /// undo the promotion.
    /// </summary>
    public async Task WaitForSentinelsAsync()
    {
        if (context.Deployment.SentinelMaster is not { } master)
            return;
        var promoted = _watch!.Promoted!.Value.Node;
        async Task<bool> NamesPromotedAsync(RunningNode sentinel)
        {
            try
            {
                return string.Equals(await context.Nodes.SentinelPrimaryAsync(sentinel, Login.Operator, master), promoted.Address.ToString(), StringComparison.Ordinal);
            }
            catch (RedisNodeException)
            {
                return false;
            }
        }

        await WaitUntilAsync(
            async () => (await Task.WhenAll(context.Deployment.Sentinels.Except(target.NodesInZone).Select(NamesPromotedAsync))).Contains(true),
            $"no sentinel names {promoted.Name} as the primary [no-promotion]");
    }

    /// <summary>Waits for a promotion or, if the platform restarts nodes by itself, for the killed node to return as the primary.</summary>
    public Task WaitForPromotionOrRestartAsync()
    {
        if (!RestartsAutomatically)
            return WaitForPromotionAsync();
        return WaitForDataAsync(
            () => _watch is { Promoted: not null } or { HasRestarted: true },
            $"no replica took over from {TargetNode.Name}, and it did not restart as the primary [no-promotion]");
    }

    public Task WaitForWritesOnAllShardsAsync()
    {
        var now = time.GetTimestamp();
        return WaitForDataAsync(() => application.WroteSince(now), "the application can't write");
    }

    /// <summary>Gives the subscribers time to receive messages again. Ending the fault first would hide that they stayed behind.</summary>
    public Task WaitForMessagesAsync()
    {
        var now = time.GetTimestamp();
        return Polling.UntilAsync(() => Task.FromResult(application.ReceivedSince(now)), s_messageTimeout, s_pause, time, cancellation);
    }

    /// <summary>Starts a client on the primary's side of the coming partition, and waits for its first acknowledged write.</summary>
    public Task StartIsolatedClientAsync()
    {
        probe.StartIsolatedClient();
        return WaitUntilAsync(() => IsolatedPrimary.HasAcceptedWrites, $"the client to be isolated with {TargetNode.Name} can't write [write-failed]");
    }

    /// <summary>Waits until the isolated primary rejects writes, and checks that it did so in time. Does nothing if no setting makes it stop.</summary>
    public async Task WaitForRejectedWritesAsync()
    {
        if (IsolatedPrimary.Bound is null)
            return;
        await WaitUntilAsync(() => IsolatedPrimary.RejectsWrites, $"{TargetNode.Name} keeps accepting writes while isolated");
        IsolatedPrimary.RequireStoppedInTime(TargetNode.Name, FaultAt!.Value);
    }

    /// <summary>Saves the existing data to disk, then keeps writing until some writes are old enough that persistence must have stored them.</summary>
    public async Task WaitForDurableWritesAsync()
    {
        var saveBegan = time.GetTimestamp();
        await new SnapshotTrigger(context, StepTimeoutFor(context.Shape), cancellation).SaveAsync();
        _savedAt = saveBegan;
        var durableAge = 2 * (Durability.Window(context.Deployment) ?? TimeSpan.Zero);
        var waitBegan = time.GetTimestamp();
        await WaitUntilAsync(
            () => time.GetElapsedTime(waitBegan) >= durableAge,
            $"timed out waiting {durableAge.TotalSeconds:0} s for writes to reach the disk");
        await WaitForWritesOnAllShardsAsync();
    }

    /// <summary>Waits until the deployment is healthy.</summary>
    public async Task WaitForRecoveryAsync()
    {
        await StepAsync(WaitUntilHealthyAsync);
        if (!HasFailed)
            HealthyAt = time.GetTimestamp();
        await StepAsync(WaitForMessagesAsync);
        ListenedUntil = time.GetTimestamp();
    }

    /// <summary>Returns the primary's role if the outputs name one node, and waits until the deployment is healthy.</summary>
    public Task ReturnRoleAsync() => StepAsync(async () =>
    {
        if (!context.Shape.NeedsFailback)
            return;
        await FailBackAsync(cancellation);
        await WaitUntilHealthyAsync();
        RoleReturnedAt = time.GetTimestamp();
    });

    /// <summary>Returns whether persistence allows an acknowledged write to be lost when all nodes were killed.</summary>
    public bool MayBeLost(Write write) =>
        _deadAt is { } dead && !IsSaved(write) && Durability.MayLose(context.Deployment, write, RequestedAt!.Value, dead, time);

    /// <summary>Undoes any fault that a failed or cancelled drill left behind, and returns the primary's role if clients depend on it.</summary>
    public async Task UndoFaultsAsync()
    {
        var undone = await Faults.UndoAsync();
        Problem += undone;
        if (FaultAt is null || _failbackAttempted)
            return;
        _failbackAttempted = true; // try the failback only once
        try
        {
            await FailBackAsync(CancellationToken.None);
        }
        catch (DrillStepException e)
        {
            Problem = HasFailed ? $"{Problem}; {e.Message}" : e.Message;
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await UndoFaultsAsync();
        }
        finally
        {
            if (_watch is not null)
                await _watch.DisposeAsync();
        }
    }

    /// <summary>Returns whether the write is in the snapshots. It must be old enough to have reached the replicas before they saved.</summary>
    private bool IsSaved(Write write) => _savedAt is { } saved && time.GetElapsedTime(write.Ended, saved) > s_replicationDelay;

    private async Task WaitUntilHealthyAsync()
    {
        var results = await checks.RunAsync(CheckList.Shape, StepTimeoutFor(context.Shape), cancellation);
        if (results.FirstOrDefault(r => r.Status == VerificationStatus.Failed) is { } failed)
            throw new DrillStepException($"did not become healthy again: {failed.Name}: {failed.Detail}");
        await WaitForWritesOnAllShardsAsync();
    }

    private async Task FailBackAsync(CancellationToken stop)
    {
        if (!context.Shape.NeedsFailback)
            return;
        // There is briefly no primary if another process is switching back at the same time.
        var timeout = StepTimeoutFor(context.Shape);
        var found = await context.Wait.UntilAsync(FindAsync, shards => !shards.IsEmpty, timeout, s_pause, stop);
        if (found.IsEmpty)
            throw new DrillStepException("there is no primary");
        _failbackAttempted = true;
        var wanted = Deployment.PlannedPrimary;
        var failback = new Failback(context, found[0].Primary, wanted);
        if (found[0].Primary.Name != wanted.Name)
            await failback.RunAsync(timeout);
    }

    /// <summary>Returns the shards, or none while a restarted node is not yet replying.</summary>
    private async Task<ImmutableArray<Shard>> FindAsync()
    {
        try
        {
            return await Shard.FindAsync(context.Deployment, context.Nodes);
        }
        catch (RedisNodeException)
        {
            return [];
        }
    }

    /// <summary>Waits for a condition that may hold only after a node has loaded or synchronized its data.</summary>
    private async Task WaitForDataAsync(Func<bool> condition, string problem)
    {
        if (!await context.Wait.UntilAsync(() => Task.FromResult(condition()), StepTimeoutFor(context.Shape), s_pause, cancellation))
            throw new DrillStepException(problem);
    }

    /// <param name="problem">The step's failure if the timeout expires first.</param>
    private Task WaitUntilAsync(Func<bool> condition, string problem) => WaitUntilAsync(() => Task.FromResult(condition()), problem);

    private async Task WaitUntilAsync(Func<Task<bool>> condition, string problem)
    {
        var timeout = StepTimeoutFor(context.Shape);
        if (!await Polling.UntilAsync(condition, timeout, s_pause, time, cancellation))
            throw new DrillStepException(problem);
    }
}
