using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Supplies the default drill budgets, and compares a drill's measurements with its budget.</summary>
internal static class DrillBudgetEvaluator
{
    // A port-forward reports a closed connection up to a second late, and a reconnect takes several round trips.
    private static readonly TimeSpan s_tunnelAllowance = TimeSpan.FromSeconds(2);

    /// <summary>Fills in the drill's default budgets. A tunnel adds 2 s to the default write gap.</summary>
    /// <param name="restart">The restart that clients had to wait for, because no replica was promoted.</param>
    public static DrillBudget OrDefault(this DrillBudget budget, RunningDeployment deployment, DrillKind kind, RestartTimes? restart = null)
    {
        var defaults = DrillDefinition.Of(kind).DefaultBudget(deployment);
        if (deployment.Gateway is not null)
            defaults = defaults with { WriteGap = defaults.WriteGap + s_tunnelAllowance };
        if (restart is not null)
            defaults = defaults with { WriteGap = defaults.WriteGap + restart.Allowance };
        return budget.OrElse(defaults);
    }

    /// <summary>Returns the limit of each measurement that <see cref="ExceededBy"/> judges.</summary>
    public static ImmutableSortedDictionary<string, double> LimitsOf(this DrillBudget budget, DrillResult result, long? durableLost)
    {
        var excusedByPersistence = result.AcknowledgedLost - durableLost;
        (DrillNumber Number, double? Limit)[] limits =
        [
            (DrillNumber.WriteGap, budget.WriteGap?.TotalMilliseconds),
            (DrillNumber.ServerGap, budget.ServerGap?.TotalMilliseconds),
            (DrillNumber.ReadGap, budget.ReadGap?.TotalMilliseconds),
            (DrillNumber.Redundancy, budget.Redundancy?.TotalMilliseconds),
            (DrillNumber.TwoPrimaries, budget.TwoPrimaries?.TotalMilliseconds),
            (DrillNumber.ApplicationGap, budget.ApplicationGap?.TotalMilliseconds),
            (DrillNumber.ProbeGap, budget.ProbeGap?.TotalMilliseconds),
            (DrillNumber.Lost, budget.AcknowledgedLost + excusedByPersistence),
            (DrillNumber.TotalLost, durableLost is null ? null : budget.TotalLost),
            (DrillNumber.StaleReads, budget.StaleReads),
        ];
        return limits
            .Where(each => each.Limit is not null && each.Number.Of(result) is not null)
            .ToImmutableSortedDictionary(each => each.Number.Name, each => Math.Round(each.Limit!.Value, 1), StringComparer.Ordinal);
    }

    /// <summary>Describes each budget that the drill exceeded.</summary>
    /// <param name="durableLost">The number of the application's lost writes that should have been durable; null to skip both budgets for lost writes.</param>
    public static IEnumerable<string> ExceededBy(this DrillBudget budget, DrillResult result, long? durableLost)
    {
        (double? Took, TimeSpan? Bound, string What)[] times =
        [
            (result.WriteGapMs, budget.WriteGap, "no write was acknowledged for"),
            (result.ServerGapMs, budget.ServerGap, "no node acknowledged a write for"),
            (result.ReadGapMs, budget.ReadGap, "no read succeeded for"),
            (result.RedundancyMs, budget.Redundancy, "redundancy was not restored for"),
            (result.TwoPrimariesMs, budget.TwoPrimaries, "two nodes accepted writes for"),
            (result.ApplicationGapMs, budget.ApplicationGap, "an application was not back for"),
            (result.ProbeGapMs, budget.ProbeGap, "the probe did not succeed for"),
        ];
        foreach (var (took, bound, what) in times.Where(t => t.Took > t.Bound?.TotalMilliseconds))
            yield return $"{what} {took:0} ms, the budget is {bound!.Value.TotalMilliseconds:0} ms";
        if (durableLost > budget.AcknowledgedLost)
            yield return $"{durableLost} acknowledged writes were lost, the budget is {budget.AcknowledgedLost} [writes-lost]";
        if (durableLost is not null && result.TotalLost > budget.TotalLost)
            yield return $"{result.TotalLost} acknowledged writes were lost in total, the budget is {budget.TotalLost} [writes-lost]";
        if (result.StaleReads > budget.StaleReads)
            yield return $"{result.StaleReads} reads missed an acknowledged write, the budget is {budget.StaleReads} [stale-reads]";
    }
}
