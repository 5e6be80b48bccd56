using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Reads <c>verification.budgets</c>: the limits for all drills, and overrides under a drill's name.</summary>
internal static class BudgetSettingsReader
{
    public const string Key = "budgets";

    private static readonly ImmutableSortedDictionary<string, DrillKind> s_drills = Enum.GetValues<DrillKind>()
        .ToImmutableSortedDictionary(kind => WireName.Of(kind), kind => kind, StringComparer.Ordinal);

    public static DrillBudgets Read(SettingsBinder binder, SettingNode node) => new()
    {
        All = ReadOne(binder, node, [.. s_drills.Keys]),
        Own = new(s_drills.Where(drill => node[drill.Key].IsSet).ToDictionary(drill => drill.Value, drill => ReadOne(binder, node[drill.Key]))),
    };

    private static DrillBudget ReadOne(SettingsBinder binder, SettingNode node, params string[] extraKeys)
    {
        var budget = binder.Bind(new DrillBudget(), node, extraKeys);
        binder.AddUnder(node, BudgetRules.Validate(budget));
        return budget;
    }
}
