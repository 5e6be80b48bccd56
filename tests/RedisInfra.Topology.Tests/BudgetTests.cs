namespace RedisInfra.Topology.Tests;

/// <summary>Merging and validating drill budgets.</summary>
public sealed class BudgetTests
{
    [Fact]
    public void A_drills_own_budget_overrides_the_budget_for_all_drills()
    {
        var budgets = new DrillBudgets { All = Of(1), Own = { [DrillKind.Crash] = Of(2), [DrillKind.Freeze] = new() } };
        Assert.Equal([Of(2), Of(1), Of(1)], new[] { DrillKind.Crash, DrillKind.Freeze, DrillKind.Graceful }.Select(budgets.Of));
    }

    [Fact]
    public void A_limit_that_no_drill_could_meet_is_refused()
    {
        var budgets = new DrillBudgets
        {
            All = Of(1) with { WriteGap = TimeSpan.Zero, AcknowledgedLost = 0 },
            Own = { [DrillKind.Crash] = new() { StaleReads = -1 } },
        };
        Assert.Collection(
            BudgetRules.Validate(budgets).Select(e => e.Describe()),
            error => MessageAssert.Verify("verification.budgets.writeGap: 0m: ... 1ms ... [out-of-range]", error),
            error => MessageAssert.Verify("verification.budgets.crash.staleReads: -1: ... 0 ... [out-of-range]", error));
    }

    private static DrillBudget Of(int bound)
    {
        var time = TimeSpan.FromSeconds(bound);
        return new()
        {
            WriteGap = time,
            ServerGap = time,
            ReadGap = time,
            Redundancy = time,
            TwoPrimaries = time,
            ApplicationGap = time,
            ProbeGap = time,
            StaleReads = bound,
            AcknowledgedLost = bound,
            TotalLost = bound,
        };
    }
}
