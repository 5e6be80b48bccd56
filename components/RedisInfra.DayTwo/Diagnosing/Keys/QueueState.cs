using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>A long list, stream or sorted set that may hold work.</summary>
internal sealed record QueueState(string Key, string Node, int Database, string Type, long Length)
{
    public long Bytes { get; init; }

    /// <summary>The change of its length between two readings.</summary>
    public long Growth { get; init; }

    /// <summary>A stream's consumer groups.</summary>
    public ImmutableArray<ConsumerGroup> Groups { get; init; } = [];

    /// <summary>Whether it grew between several readings, and shrank between none.</summary>
    internal bool GrowsSteadily { get; init; }

    /// <summary>How long no client has used it; null if that is unknown.</summary>
    internal long? IdleSeconds { get; init; }

    /// <summary>The start that its name shares with the keys of its jobs, such as <c>bull:mail:</c>; or else its name.</summary>
    internal string Family => Key.LastIndexOf(':') is > 0 and var colon ? Key[..(colon + 1)] : Key;
}
