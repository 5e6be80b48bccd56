using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Injects a fault while an application writes and reads, and compares the effect with the drill's budget.</summary>
internal sealed class Drill(VerificationContext context, DrillKind kind, DrillBudget budget, VotePause pause, TimeProvider time)
{
    private static readonly TimeSpan s_settleTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How long the application runs before the fault, to give a baseline.</summary>
    private static readonly TimeSpan s_baseline = TimeSpan.FromSeconds(1);

    private readonly CheckRun _checks = new(context, time);
    private readonly DrillScript _script = (DrillScript)DrillDefinition.Of(kind);

    public async Task<DrillResult> RunAsync(CancellationToken cancellation)
    {
        var applicability = await _script.CheckApplicabilityAsync(context, cancellation);
        if (!applicability.Applies)
            return Result(VerificationStatus.NotApplicable, applicability.Reason);

        try
        {
            await RequireHealthyAsync(cancellation);
            if (await _script.WaitForSwitchoversAsync(context, cancellation))
                await RequireHealthyAsync(cancellation);
            return await MeasureAsync(cancellation);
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
        await using var application = await DrillApplication.StartAsync(context, shards, time);
        await using var probe = new ShardProbe(context, targetShard, application, time);
        await using var run = new DrillRun(context, _checks, target, application, probe, time, cancellation);
        using var held = new HeldConnection(context, targetShard.Primary, $"{probe.KeyPrefix}:held", time);

        await run.StepAsync(run.WaitForWritesOnAllShardsAsync);
        await run.StepAsync(held.OpenAsync);
        await Task.Delay(s_baseline, time, cancellation);
        await _script.RunAsync(run);
        await run.StepAsync(() => held.RequireNotStrandedAsync(cancellation));
        await run.ReturnRoleAsync();
        foreach (var shard in target.Shards)
            pause.RecordReplacement(shard.Primary);
        await run.UndoFaultsAsync();
        await application.StopAsync();
        await probe.StopAsync();
        return await EvaluateAsync(run, new DrillMeasurements(run, targetShard, application, probe, time), before, cancellation);
    }

    private Task<KeyCensus> CountAsync(CancellationToken cancellation) =>
        KeyCensus.TakeAsync(context.Deployment, context.Nodes, s_settleTimeout, time, cancellation);

    /// <param name="before">The key counts before the fault.</param>
    private async Task<DrillResult> EvaluateAsync(DrillRun run, DrillMeasurements measurements, KeyCensus before, CancellationToken cancellation)
    {
        var problems = new List<string>();
        if (run.HasFailed)
            problems.Add(run.Problem);
        var result = measurements.Measure(Result(VerificationStatus.Failed, ""));
        long? durableLost = null;
        var evicts = false;
        try
        {
            // Count before the drill deletes its own keys, so that those deletions cannot explain a loss.
            var beforeCleanup = await CountAsync(cancellation);
            (result, durableLost) = await measurements.CountAsync(result);
            evicts = beforeCleanup.HasEvictedSince(before);
            var now = (await CountAsync(cancellation)).WithRemovalsOf(beforeCleanup);
            // After a break in the replication history, the number of keys that applications deleted is only an estimate. So the strict
            // comparison applies only if most keys are gone, or all keys of a shard.
            var isObviousLoss = now.Keys * 2 < before.Keys || before.ShardsWithReplicaData.Any(shard => now.Shards.GetValueOrDefault(shard)?.Keys == 0);
            if (new KeyLoss(context.Deployment, now).Judge(isObviousLoss ? before : null, before) is { Status: VerificationStatus.Failed } lost)
                problems.Add($"{lost.Name}: {lost.Detail}");
        }
        catch (Exception e) when (RedisFailure.Is(e, cancellation))
        {
            problems.Add($"the drill's writes can't be read back: {RedisFailure.ReasonOf(e)}");
        }

        // If a node evicted keys, lost writes and stale reads do not count, because eviction may have caused them regardless of the fault.
        var limits = evicts ? budget with { StaleReads = null } : budget;
        problems.AddRange(limits.ExceededBy(result, evicts ? null : durableLost));
        var details = new List<string>(problems);
        if (!run.HasFailed)
        {
            var evictionNote = evicts ? "; keys were evicted during the drill, which may explain missing writes" : "";
            details.Insert(0, $"{_script.Summarize(run)}, {measurements.Summary}{evictionNote}");
        }

        return result with
        {
            Status = problems.Count == 0 ? VerificationStatus.Passed : VerificationStatus.Failed,
            Detail = string.Join("; ", details),
            HasEvictions = evicts,
        };
    }

    private DrillResult Result(VerificationStatus status, string detail) => new() { Name = WireName.Of(kind), Status = status, Detail = detail };
}
