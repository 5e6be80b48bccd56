using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Injects a fault while an application writes and reads, and compares the effect with the drill's budget.</summary>
/// <param name="budget">The limits that the user has set.</param>
internal sealed class Drill(VerificationContext context, DrillKind kind, DrillBudget budget, VotePause pause, TimeProvider time)
{
    private static readonly TimeSpan s_settleTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How long the application runs before the fault, to give a baseline.</summary>
    private static readonly TimeSpan s_baseline = TimeSpan.FromSeconds(1);

    private readonly CheckRun _checks = new(context, time);
    private readonly DrillScript _script = (DrillScript)DrillDefinition.Of(kind);

    /// <summary>Whether stalls and restarts can be timed. Every jump of a simulated clock would look like a stall.</summary>
    public bool HasRealClock { get; init; }

    public async Task<DrillResult> RunAsync(CancellationToken cancellation)
    {
        var applicability = await _script.CheckApplicabilityAsync(context, cancellation);
        if (!applicability.Applies)
            return Result(VerificationStatus.NotApplicable, applicability.Reason);

        var first = await AttemptAsync(cancellation);
        // Without a count, a second attempt that passes could hide what the first has lost.
        if (first is not { Inconclusive: true, TotalLost: not null })
            return first;
        var second = await AttemptAsync(cancellation);
        var repeated = $"the drill ran twice, because its own connection stalled in the first run, which lost {first.TotalLost} "
            + $"of {first.TotalAcknowledged} acknowledged writes [measurement-stalled]";
        return second with { Warnings = [repeated, .. second.Warnings ?? []] };
    }

    private async Task<DrillResult> AttemptAsync(CancellationToken cancellation)
    {
        try
        {
            await RequireHealthyAsync(cancellation);
            if (await _script.WaitForSwitchoversAsync(context, cancellation))
                await RequireHealthyAsync(cancellation);
            var elections = await ElectionWatch.BeginAsync(context, kind);
            var result = await MeasureAsync(cancellation);
            return elections is null ? result : await elections.ExplainAsync(result);
        }
        catch (DrillStepException e)
        {
            return Result(VerificationStatus.Failed, e.Message);
        }
        catch (Exception e) when (RedisFailure.Is(e, cancellation))
        {
            return Result(VerificationStatus.Failed, RedisFailure.ReasonOf(e));
        }
    }

    private async Task RequireHealthyAsync(CancellationToken cancellation)
    {
        var results = await _checks.RunAsync(CheckList.Shape, s_settleTimeout, cancellation);
        if (results.FirstOrDefault(c => c.Status == VerificationStatus.Failed) is { } broken)
            throw new DrillStepException($"not started because the deployment is not healthy: {broken.Name}: {broken.Detail} [deployment-unhealthy]");
    }

    private async Task<DrillResult> MeasureAsync(CancellationToken cancellation)
    {
        var shards = await Shard.FindAsync(context.Deployment, context.Nodes);
        var target = await _script.ChooseTargetAsync(context, shards, cancellation);
        var targetShard = target.Shards[0];
        foreach (var shard in target.Shards)
            await pause.WaitAsync(context.Shape, shard.Primary, cancellation);
        var before = await CountAsync(cancellation);
        await using var teamProbe = await ProbeWatch.StartAsync(context, cancellation);
        await using var note = await LogNote.BeginAsync(context.Nodes, context.Deployment.DataNodes, $"the {WireName.Of(kind)} drill");
        await using var application = await DrillApplication.StartAsync(context, shards, target.Shards, time);
        var disturbed = _script.DisturbedNodes(context.Deployment, target).ToList();
        await using var path = new PathWatch(context, HasRealClock ? context.Deployment.Nodes.Except(disturbed) : []);
        await using var restarts = new RestartWatch(context, HasRealClock && _script.Faults.HasFlag(Fault.Kill) ? disturbed : []);
        await using var probe = new ShardProbe(context, targetShard, application, _script.Faults.HasFlag(Fault.Freeze), time);
        await using var connected = new ApplicationWatch(context, shards, disturbed);
        var witnesses = new Witnesses(context, _script, budget, connected, teamProbe, cancellation);
        await using var run = new DrillRun(context, _checks, target, application, probe, witnesses, time, cancellation);
        using var held = new HeldConnection(context, targetShard.Primary, $"{probe.KeyPrefix}:held", time);

        await run.StepAsync(run.WaitForWritesOnAllShardsAsync);
        await run.StepAsync(held.OpenAsync);
        await run.StepAsync(() => witnesses.TakeBaselineAsync(s_baseline));
        await _script.RunAsync(run);
        await run.StepAsync(() => held.RequireNotStrandedAsync(cancellation));
        await run.ReturnRoleAsync();
        foreach (var shard in target.Shards)
            pause.RecordReplacement(shard.Primary);
        await path.WaitUntilClearAsync(cancellation);
        RestartTimes? restart = null;
        await run.StepAsync(async () => restart = await restarts.ReadAsync(run.FaultAt!.Value, cancellation));
        await run.UndoFaultsAsync();
        await application.StopAsync();
        await probe.StopAsync();

        var measurements = new DrillMeasurements(run, targetShard, application, probe, time);
        var witnessed = await witnesses.FinishAsync(run, probe.ResumedAfter(run.FaultAt));
        var measured = measurements.Measure(witnessed.AddTo(Result(VerificationStatus.Failed, "")), path.FindStalls(), restart);
        var count = await CountLossesAsync(measurements, measured, before, cancellation);
        return new DrillVerdict(_script, run, measurements, witnessed, path.FindStalls(), restart).Judge(count, budget);
    }

    private Task<KeyCensus> CountAsync(CancellationToken cancellation) =>
        KeyCensus.TakeAsync(context.Deployment, context.Nodes, s_settleTimeout, time, cancellation);

    /// <param name="before">The key counts before the fault.</param>
    private async Task<LossCount> CountLossesAsync(
        DrillMeasurements measurements, DrillResult result, KeyCensus before, CancellationToken cancellation)
    {
        try
        {
            // Count before the drill deletes its own keys, so that those deletions cannot explain a loss.
            var beforeCleanup = await CountAsync(cancellation);
            var (counted, durableLost) = await measurements.CountAsync(result);
            var now = (await CountAsync(cancellation)).WithRemovalsOf(beforeCleanup);
            // After a break in the replication history, the number of keys that applications deleted is only an estimate. So the strict
            // comparison applies only if most keys are gone, or all keys of a shard.
            var isObviousLoss = now.Keys * 2 < before.Keys || before.ShardsWithReplicaData.Any(shard => now.Shards.GetValueOrDefault(shard)?.Keys == 0);
            var keys = new KeyLoss(context.Deployment, now).Judge(isObviousLoss ? before : null, before);
            var problem = keys.Status == VerificationStatus.Failed ? $"{keys.Name}: {keys.Detail}" : null;
            return new(counted with { HasEvictions = beforeCleanup.HasEvictedSince(before) }, durableLost, problem);
        }
        catch (Exception e) when (RedisFailure.Is(e, cancellation))
        {
            var problem = $"the drill's writes can't be read back: {RedisFailure.ReasonOf(e)}";
            return new(result, DurableLost: null, problem, time.GetTimestamp());
        }
    }

    private DrillResult Result(VerificationStatus status, string detail) => new() { Name = WireName.Of(kind), Status = status, Detail = detail };
}
