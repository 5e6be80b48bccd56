namespace RedisInfra.Topology;

/// <summary>Upper limits on what drills measure. A drill that exceeds its budget fails.</summary>
public sealed record DrillBudgets
{
    /// <summary>The limits for every drill, unless <see cref="Own"/> overrides them.</summary>
    public DrillBudget All { get; init; } = new();

    /// <summary>Overrides for individual drills.</summary>
    public SortedDictionary<DrillKind, DrillBudget> Own { get; init; } = [];

    /// <summary>Returns a drill's budget: its own limits, with the rest taken from <see cref="All"/>.</summary>
    public DrillBudget Of(DrillKind kind) => Own.GetValueOrDefault(kind) is { } own ? own.OrElse(All) : All;

    public bool Equals(DrillBudgets? other) => other is not null && All == other.All && Own.SequenceEqual(other.Own);

    public override int GetHashCode() => All.GetHashCode();
}
