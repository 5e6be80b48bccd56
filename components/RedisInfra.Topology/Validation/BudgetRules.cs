namespace RedisInfra.Topology;

/// <summary>Validates drill budgets.</summary>
internal static class BudgetRules
{
    private const string Root = "verification.budgets";

    /// <summary>Validates all budgets. Error paths start at the deployment: <c>verification.budgets.crash.writeGap</c>.</summary>
    public static IEnumerable<SettingError> Validate(DrillBudgets budgets)
    {
        foreach (var error in Validate(budgets.All))
            yield return error.Under(Root);
        foreach (var (drill, budget) in budgets.Own)
        {
            foreach (var error in Validate(budget))
                yield return error.Under($"{Root}.{WireName.Of(drill)}");
        }
    }

    /// <summary>Validates one budget. Error paths are the keys of its limits.</summary>
    public static IEnumerable<SettingError> Validate(DrillBudget budget)
    {
        foreach (var (key, limit, _) in new SettingEntry("", budget).Children)
        {
            if (limit is TimeSpan time && time <= TimeSpan.Zero)
            {
                yield return CommonRules.Error(
                    key, Duration.Format(time), "must be at least 1ms; raise it, or remove it to use the default", code: "out-of-range");
            }
            else if (limit is long count && count < 0)
            {
                yield return CommonRules.Error(key, count, "must be 0 or more; use 0 to allow none", code: "out-of-range");
            }
        }
    }
}
