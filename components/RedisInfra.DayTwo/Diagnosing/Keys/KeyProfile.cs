using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>What a deployment's keys take. Totals are estimates for all keys, unless <see cref="Source"/> is a backup.</summary>
internal sealed record KeyProfile
{
    /// <summary>The backup that was read; null if the live keys were sampled.</summary>
    public string? Source { get; init; }

    public long Keys { get; init; }

    /// <summary>The number of keys that were measured.</summary>
    public long Measured { get; init; }

    public long Bytes { get; init; }

    public long KeysWithoutTtl { get; init; }

    public long BytesWithoutTtl { get; init; }

    /// <summary>The largest keys that were found, largest first.</summary>
    public ImmutableArray<KeySize> Largest { get; init; } = [];

    public ImmutableArray<UnnamedKey> Unnamed { get; init; } = [];

    /// <summary>The prefixes that take the most bytes, largest first.</summary>
    public ImmutableArray<PrefixUsage> Prefixes { get; init; } = [];

    /// <summary>The longest queues, longest first. Empty for a backup.</summary>
    public ImmutableArray<QueueState> Queues { get; init; } = [];

    /// <summary>The hash tags that take the most bytes, largest first.</summary>
    public ImmutableArray<TagUsage> Tags { get; init; } = [];

    /// <summary>Null if no key expires, and for a backup.</summary>
    public ExpiryPeak? ExpiryPeak { get; init; }

    /// <summary>Some of the keys that are named like locks, and have no TTL.</summary>
    public ImmutableArray<KeySize> LocksWithoutTtl { get; init; } = [];

    /// <summary>What could not be measured and why, one sentence each.</summary>
    public ImmutableArray<string> Limits { get; init; } = [];
}
