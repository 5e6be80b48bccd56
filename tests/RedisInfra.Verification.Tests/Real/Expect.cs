namespace RedisInfra.Verification.Tests;

/// <summary>Assertions on the results of checks and drills against real servers.</summary>
internal static class Expect
{
    // On a busy machine a drill slows down its own writers and observers.
    private const int FewWrites = 10;
    private const int ObserverDelayMs = 1000;

    public static void Passed(IEnumerable<CheckResult> checks, params string[] notApplicable)
    {
        var unexpected = checks.Where(c => c.Status !=
            (notApplicable.Contains(c.Name, StringComparer.Ordinal) ? VerificationStatus.NotApplicable : VerificationStatus.Passed));
        Assert.True(!unexpected.Any(), string.Join('\n', unexpected));
    }

    /// <summary>Asserts a switchover that lost no write and needed no failure detection.</summary>
    public static void LossFree(DrillResult drill)
    {
        Measured(drill);
        Assert.Equal(0, drill.AcknowledgedLost);
        Assert.Null(drill.DetectMs);
    }

    /// <summary>Asserts a failover that ended the write gap. A dead primary can be replaced without being declared down first.</summary>
    public static void FailedOver(DrillResult drill)
    {
        Measured(drill);
        Assert.InRange(drill.DetectMs ?? 0, 0, drill.PromoteMs!.Value);
        Assert.InRange(drill.PromoteMs.Value, 0, drill.WriteGapMs!.Value + ObserverDelayMs);
    }

    /// <summary>Asserts a failover from a frozen primary that was declared down first, and resumed afterwards.</summary>
    public static void Thawed(DrillResult drill)
    {
        FailedOver(drill);
        Assert.NotNull(drill.DetectMs);
        Assert.True(drill.MessageGapMs > 0, drill.ToString());
        Assert.Contains(drill.Timeline!.Events, e => e.Kind == TimelineEventKind.FaultEnded);
    }

    /// <summary>Asserts that a replica was promoted and no write was lost, after the primary restarted empty.</summary>
    public static void Succeeded(DrillResult drill)
    {
        Assert.True(drill.Status == VerificationStatus.Passed, drill.ToString());
        Assert.Equal(0, drill.AcknowledgedLost);
        Assert.Contains(drill.Timeline!.Events, e => e.Kind == TimelineEventKind.Promoted);
    }

    /// <summary>Asserts that the deployment recovered from a restart of all nodes.</summary>
    public static void Restarted(DrillResult drill)
    {
        Assert.True(drill.Status == VerificationStatus.Passed, drill.ToString());
        Assert.True(drill.Acknowledged > FewWrites, drill.ToString());
        Assert.True(drill.WriteGapMs > 0, drill.ToString());
        Assert.Null(drill.PromoteMs);
    }

    private static void Measured(DrillResult drill)
    {
        Assert.True(drill.Status == VerificationStatus.Passed, drill.ToString());
        Assert.True(drill.Acknowledged > FewWrites, drill.ToString());
        Assert.InRange(drill.PromoteMs!.Value, 1, drill.RedundancyMs!.Value);
        Assert.True(drill.WriteGapMs >= 1, drill.ToString());
        Assert.Contains(drill.Timeline!.Events, e => e.Kind == TimelineEventKind.Promoted);
    }
}
