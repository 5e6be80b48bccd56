using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>How much a node's counters grew between two moments.</summary>
internal sealed record CounterPeriod(string Node, DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>Whether <c>diagnose</c> watched this period itself, so that what it shows is still going on.</summary>
    public bool IsObserved { get; init; }

    /// <summary>Whether a drill, a restart or a change of role falls into the period.</summary>
    public bool IsDisturbed { get; init; }

    public long Commands { get; init; }

    public long Connections { get; init; }

    public long RejectedConnections { get; init; }

    public long Hits { get; init; }

    public long Misses { get; init; }

    public long EvictedKeys { get; init; }

    public long ExpiredKeys { get; init; }

    public long EvictedScripts { get; init; }

    /// <summary>The calls of <c>FLUSHALL</c> and <c>FLUSHDB</c>.</summary>
    public long Flushes { get; init; }

    /// <summary>The number of error replies, by their first word.</summary>
    public ImmutableSortedDictionary<string, long> Errors { get; init; } = ImmutableSortedDictionary<string, long>.Empty;

    /// <summary>The part of <see cref="Flushes"/> that were calls of <c>FLUSHALL</c>.</summary>
    internal long FlushesOfAll { get; init; }

    /// <summary>The part of <see cref="FlushesOfAll"/> that a restore or an import sent.</summary>
    internal long OwnFlushes { get; init; }

    /// <summary>The part of <see cref="Connections"/> that stayed open; 0 if that is unknown.</summary>
    internal long KeptConnections { get; init; }

    /// <summary>The number of keys in each database at the start. Empty if that is unknown.</summary>
    internal ImmutableDictionary<int, long> KeysBefore { get; init; } = ImmutableDictionary<int, long>.Empty;

    internal double Seconds => Math.Max(1, (To - From).TotalSeconds);

    internal long Reads => Hits + Misses;
}
