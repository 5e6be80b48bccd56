using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>A data node's memory now, and its work during the observation. Shares are from 0 to 1.</summary>
internal sealed record NodeActivity
{
    public required string Name { get; init; }

    public bool IsPrimary { get; init; }

    public long Keys { get; init; }

    /// <summary>The bytes that the data takes, without the process and its buffers.</summary>
    public long DataBytes { get; init; }

    /// <summary>The bytes that count towards <see cref="MaxMemory"/>.</summary>
    public long Memory { get; init; }

    public long? MaxMemory { get; init; }

    public string Policy { get; init; } = "";

    /// <summary>The bytes that the allocator holds but cannot use; null if the server does not report them.</summary>
    public long? FragmentedBytes { get; init; }

    public long Connections { get; init; }

    public long? MaxConnections { get; init; }

    public double CommandsPerSecond { get; init; }

    public double ConnectionsPerSecond { get; init; }

    public double EvictionsPerSecond { get; init; }

    /// <summary>The share of the time in which the main thread ran; null if the server does not report it.</summary>
    public double? BusyShare { get; init; }

    /// <summary>Each command's share of the time that all commands took.</summary>
    public ImmutableSortedDictionary<string, double> CommandShares { get; init; } =
        ImmutableSortedDictionary<string, double>.Empty;

    /// <summary>The number of error replies, by their first word.</summary>
    public ImmutableSortedDictionary<string, long> Errors { get; init; } =
        ImmutableSortedDictionary<string, long>.Empty;

    /// <summary>The number of cached scripts.</summary>
    public long Scripts { get; init; }

    /// <summary>The bytes of scripts and functions, with their interpreters.</summary>
    public long ScriptBytes { get; init; }

    /// <summary>The bytes of all clients' buffers.</summary>
    public long ClientBytes { get; init; }

    /// <summary>The number of keys that the server remembers for client-side caching.</summary>
    public long TrackedKeys { get; init; }

    /// <summary>The number of patterns to which clients have subscribed.</summary>
    public long Patterns { get; init; }

    /// <summary>The calls since the server's start that ran and failed, by command.</summary>
    internal ImmutableSortedDictionary<string, long> FailedCalls { get; init; } = ImmutableSortedDictionary<string, long>.Empty;

    /// <summary>The calls since the server's start that it refused to run, by command.</summary>
    internal ImmutableSortedDictionary<string, long> RejectedCalls { get; init; } = ImmutableSortedDictionary<string, long>.Empty;

    /// <summary>The calls a second, by command.</summary>
    public ImmutableSortedDictionary<string, double> CommandRates { get; init; } = ImmutableSortedDictionary<string, double>.Empty;

    /// <summary>The commands that fail in most of their calls, now or since the server's start.</summary>
    internal ImmutableHashSet<string> FailingCommands { get; init; } = [];

    /// <summary>The changes of the data a second; null if they could not be counted.</summary>
    internal double? ChangesPerSecond { get; init; }

    /// <summary>The number of keys in each database that has any.</summary>
    internal ImmutableDictionary<int, long> Databases { get; init; } = ImmutableDictionary<int, long>.Empty;

    internal double MemoryShare => MaxMemory is { } limit ? (double)Memory / limit : 0;

    /// <summary>Estimates the share of the main thread's time that a command takes. Null if the load is unknown.</summary>
    internal double? LoadOf(string command)
    {
        // Reading a cheap command and answering it takes longer than running it.
        var shareOfCalls = CommandRates.GetValueOrDefault(command) / Math.Max(1, CommandsPerSecond);
        return BusyShare * Math.Max(shareOfCalls, CommandShares.GetValueOrDefault(command));
    }
}
