namespace RedisInfra.Verification;

/// <summary>Turns the observations of a drill into the measurements of its result.</summary>
internal sealed class DrillMeasurements(DrillRun run, Shard targetShard, DrillApplication application, ShardProbe probe, TimeProvider time)
{
    private readonly long _until = run.RoleReturnedAt ?? run.HealthyAt ?? time.GetTimestamp();

    public string Summary => $"healthy again after {Since(run.HealthyAt)?.TotalSeconds:0.0} s, "
        + (application.FailuresOf(targetShard) is { Length: > 0 } failures ? $"failed writes: {failures}" : "no write failed");

    /// <inheritdoc cref="ShardProbe.PipelineFailure"/>
    public string? PipelineFailure => probe.PipelineFailure;

    public DrillResult Measure(DrillResult result, PathStalls stalls, RestartTimes? restart)
    {
        if (run is not { FaultAt: { } fault, RequestedAt: { } requested })
            return result;
        var (reads, intervals) = (application.Reads, probe.PrimaryIntervals);
        var stalled = stalls.Within(requested, _until);
        return MeasureOutage(result, except: null) with
        {
            DetectMs = Milliseconds(Since(run.DetectedAt)),
            PromoteMs = Milliseconds(Since(run.PromotedAt)),
            StalledMs = stalled > TimeSpan.Zero ? Milliseconds(stalled) : null,
            HeldMs = Milliseconds(run.HeldFor),
            LoadMs = Milliseconds(restart?.Load),
            MessageGapMs = Milliseconds(application.MessageGap(requested, run.ListenedUntil ?? _until)),
            TwoPrimariesMs = Milliseconds(PrimaryInterval.Overlap(intervals.Select(r => r.Interval), time)),
            Reads = reads.Count(r => r.Answered),
            StaleReads = reads.Count(r => r.Stale),
            Timeline = new TimelineBuilder(fault, time).Build(run, application.WritesOf(targetShard), intervals),
        };
    }

    /// <summary>Measures the times that have a budget, and that a stall of the path would lengthen.</summary>
    public DrillResult MeasureOutage(DrillResult result, PathStalls? except)
    {
        if (run is not { FaultAt: { } fault, RequestedAt: { } requested })
            return result;
        var excused = (except?.Explain(fault, run.HealthyAt ?? _until) ?? TimeSpan.Zero) + (run.HeldFor ?? TimeSpan.Zero);
        // The applications are listed over the same path as the drill's own clients use.
        var stalled = except?.Explain(fault, _until).TotalMilliseconds ?? 0;
        // Gaps count from the request, so that they include a switchover's failed attempts. A late fault adds no gap.
        return result with
        {
            WriteGapMs = Milliseconds(run.Target.Shards.Max(shard => application.WriteGapOf(shard, requested, _until, except))),
            ServerGapMs = Milliseconds(probe.Gap(requested, _until, except)),
            ReadGapMs = Milliseconds(run.Target.Shards.Max(shard => application.ReadGapOf(shard, requested, _until, except))),
            RedundancyMs = Milliseconds(Since(run.HealthyAt) - excused),
            ApplicationGapMs = result.ApplicationGapMs - stalled,
        };
    }

    /// <summary>
    /// Reads back and deletes the written keys. Returns the result with its counts, and the number of lost writes that should have been durable.
    /// </summary>
    public async Task<(DrillResult Result, long? DurableLost)> CountAsync(DrillResult result)
    {
        if (run.HasFailed)
            await application.RefreshAsync(); // after a successful run, the client already knows the primaries
        var tally = await application.TallyAsync(run.MayBeLost);
        var direct = await application.TallyAsync(probe.Writes, run.MayBeLost);
        var confirmed = await application.TallyAsync(probe.Confirmed, run.MayBeLost);
        return (result with
        {
            TotalAcknowledged = tally.Acknowledged + direct.Acknowledged + confirmed.Acknowledged,
            TotalLost = tally.AcknowledgedLost + direct.AcknowledgedLost + confirmed.AcknowledgedLost,
            Acknowledged = tally.Acknowledged,
            AcknowledgedLost = tally.AcknowledgedLost,
            UnacknowledgedFound = tally.UnacknowledgedFound,
            DirectLost = direct.AcknowledgedLost,
            Confirmed = confirmed.Acknowledged,
            ConfirmedLost = confirmed.AcknowledgedLost,
        }, tally.DurableLost);
    }

    private TimeSpan? Since(long? at) => at is { } t && run.FaultAt is { } fault ? time.GetElapsedTime(fault, t) : null;

    private static double? Milliseconds(TimeSpan? span) => span is { } s ? Math.Round(s.TotalMilliseconds, 1) : null;
}
