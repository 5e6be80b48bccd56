using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>The connected applications and the team's probe, for which a drill waits besides its own clients.</summary>
/// <param name="probe">Null if the team has none.</param>
internal sealed class Witnesses(
    VerificationContext context, DrillScript script, DrillBudget budget, ApplicationWatch applications, ProbeWatch? probe, CancellationToken cancellation)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long after the recovery a stuck application has to show that it is still there.</summary>
    private static readonly TimeSpan s_signOfLifeTimeout = TimeSpan.FromSeconds(5);

    private readonly TimeProvider _time = context.Time;
    private long? _releasedAt;
    private bool _hasHoldExpired;
    private bool _hasProbeOutlastedHold;

    /// <summary>How much longer the fault lasted for the witnesses' sake. Null if it was not held.</summary>
    public TimeSpan? HeldFor { get; private set; }

    /// <summary>Watches the witnesses for a while before the fault.</summary>
    /// <exception cref="DrillStepException">The probe failed meanwhile.</exception>
    public async Task TakeBaselineAsync(TimeSpan duration)
    {
        await applications.TakeBaselineAsync(duration, freezes: script.Faults.HasFlag(Fault.Freeze), cancellation);
        probe?.RequireNoFailure();
    }

    public void BeginFault() => applications.Start();

    /// <summary>Waits, with the fault in place, until the witnesses are back or the limit is reached.</summary>
    public async Task HoldAsync()
    {
        var deployment = context.Deployment;
        var limit = FaultHold.LimitOf(deployment.DrillHold, budget, deployment.IsProduction == true);
        var began = _time.GetTimestamp();
        bool AreBack() => applications.Tracker?.AreAllBack != false && probe?.Log.HasRecoveredSince(began) != false;

        if (limit > TimeSpan.Zero && !AreBack())
        {
            _hasHoldExpired = !await WaitUntilAsync(AreBack, limit);
            _hasProbeOutlastedHold = _hasHoldExpired && probe?.Log.IsRecoveringSince(began) == false;
            HeldFor = _time.GetElapsedTime(began);
        }

        _releasedAt = _time.GetTimestamp();
        applications.Tracker?.EndFault(_releasedAt.Value);
    }

    /// <summary>Waits for the witnesses of the recovered deployment, unless the drill has failed, and reports on them.</summary>
    /// <param name="writableAt">When the drill's first shard accepted writes again. Null if it never did.</param>
    public async Task<WitnessReport> FinishAsync(DrillRun run, long? writableAt)
    {
        if (run is not { FaultAt: { } fault, RequestedAt: { } requested })
            return new();
        FaultPeriod PeriodUntilNow() => new(fault, _time.GetTimestamp())
        {
            ReleasedAt = _releasedAt,
            Writable = writableAt is { } at && applications.Tracker is { } seen ? (seen.Baseline.ShardOf(run.TargetNode), at) : null,
            HasHoldExpired = _hasHoldExpired,
            WasCutShort = run.HasFailed,
        };

        string? probeProblem = null;
        if (!run.HasFailed)
        {
            var probing = WaitForProbeAsync();
            await WaitForApplicationsAsync(PeriodUntilNow);
            probeProblem = await probing;
        }

        await applications.StopAsync();

        var period = PeriodUntilNow();
        var origins = await applications.FindOriginsAsync(cancellation);
        var results = applications.Tracker is { } tracker ? new ApplicationJudge(tracker, period, _time) { Origins = origins }.Judge() : [];
        var hasMissedPrimary = results.Any(result => result.Doubt == ApplicationDoubt.NotListed);
        return new()
        {
            Applications = results,
            WhyNotListed = applications.Failure ?? (hasMissedPrimary ? "the new primary did not answer" : null),
            ProbeGap = probe?.Log.Gap(requested, period.WatchedUntil),
            ProbeProblem = probeProblem,
        };
    }

    private Task WaitForApplicationsAsync(Func<FaultPeriod> period)
    {
        if (applications.Tracker is not { } tracker)
            return Task.CompletedTask;
        return _hasHoldExpired
            ? WaitUntilAsync(() => tracker.Read(() => new ApplicationJudge(tracker, period(), _time).IsDecided), s_signOfLifeTimeout)
            : WaitUntilAsync(() => tracker.AreAllBack, FaultHold.PatienceOf(budget));
    }

    private async Task<string?> WaitForProbeAsync()
    {
        if (probe is null)
            return null;
        var problem = await probe.WaitForRecoveryAsync(_time.GetTimestamp(), FaultHold.PatienceOf(budget), cancellation);
        return problem ?? (_hasProbeOutlastedHold ? $"the probe kept failing for as long as the fault lasted: {probe.LastFailure}" : null);
    }

    private Task<bool> WaitUntilAsync(Func<bool> condition, TimeSpan timeout) =>
        Polling.UntilAsync(() => Task.FromResult(condition()), timeout, s_pause, _time, cancellation);
}
