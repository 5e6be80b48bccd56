using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Runs a drill on fakes, with a clock that skips its waits.</summary>
internal static class SimulatedDrill
{
    public static Task<DrillResult> RunAsync(VerificationContext context, DrillKind kind, JumpingTime time)
    {
        // The clock's jumps would exceed the default write gap budget.
        var budget = new DrillBudget { WriteGap = TimeSpan.FromDays(365) };
        var drill = new Drill(context, kind, budget, new VotePause(time), time);
        return JumpingTime.RunInTurnsAsync(() => drill.RunAsync(CancellationToken.None));
    }
}
