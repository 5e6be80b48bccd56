using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>The timeline of a drill, in milliseconds since the fault began. Earlier times are negative.</summary>
public sealed record DrillTimeline
{
    /// <summary>The interval that each entry of <see cref="Writes"/> covers, in milliseconds.</summary>
    public const double BinMs = 50;

    /// <summary>One entry per <see cref="BinMs"/> from the first write to the last, including intervals without writes.</summary>
    public ImmutableArray<TimelineBin> Writes { get; init; } = [];

    /// <summary>The events in chronological order.</summary>
    public ImmutableArray<TimelineEvent> Events { get; init; } = [];

    /// <summary>The intervals in which each node accepted writes. They overlap if there were two primaries.</summary>
    public ImmutableArray<TimelineReign> Primaries { get; init; } = [];
}
