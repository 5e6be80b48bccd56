using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Decides how long a drill waits for the applications and the probe, once its own clients can write again.</summary>
internal static class FaultHold
{
    /// <summary>Returns how long the fault may stay meanwhile. That prolongs a stuck application's outage, so production has to ask.</summary>
    /// <param name="configured">The setting <c>verification.hold</c>.</param>
    public static TimeSpan LimitOf(TimeSpan? configured, DrillBudget budget, bool isProduction)
    {
        var byDefault = isProduction ? TimeSpan.Zero : PatienceOf(budget);
        return configured ?? (byDefault < VerificationRules.MaxHold ? byDefault : VerificationRules.MaxHold);
    }

    /// <summary>Returns a wait that is long enough to judge the budgets.</summary>
    public static TimeSpan PatienceOf(DrillBudget budget) =>
        new[] { VerificationSettings.DefaultHold, budget.ApplicationGap, budget.ProbeGap }.Max()!.Value;
}
