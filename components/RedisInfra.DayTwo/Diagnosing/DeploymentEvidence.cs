using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>What <c>diagnose</c> has read of one deployment. The findings are a pure function of it.</summary>
internal sealed record DeploymentEvidence
{
    public required DeploymentStatus Status { get; init; }

    /// <summary>The data nodes that answered.</summary>
    public ImmutableArray<NodeActivity> Nodes { get; init; } = [];

    public ImmutableArray<LifecycleEvent> Events { get; init; } = [];

    /// <summary>The growth of the data nodes' counters in the last hour, oldest first.</summary>
    public ImmutableArray<CounterPeriod> Counters { get; init; } = [];

    /// <summary>The faults that the nodes logged in the last hour, oldest first.</summary>
    public ImmutableArray<LoggedFault> Faults { get; init; } = [];

    public ImmutableArray<SlowCommand> SlowCommands { get; init; } = [];

    public ImmutableArray<LatencyEvent> LatencyEvents { get; init; } = [];

    public ImmutableArray<ClientGroup> Clients { get; init; } = [];

    public ImmutableArray<Denial> Denials { get; init; } = [];

    public ImmutableArray<HotKey> HotKeys { get; init; } = [];

    /// <summary>Null if no key could be measured.</summary>
    public KeyProfile? Keys { get; init; }

    /// <summary>What could not be read and why, one sentence each.</summary>
    public ImmutableArray<string> Limits { get; init; } = [];

    /// <summary>The shard of each data node; null outside a cluster.</summary>
    internal ImmutableDictionary<string, int?> Shards { get; init; } = ImmutableDictionary<string, int?>.Empty;

    /// <summary>When the last restore or import began to write; null if the logs show none.</summary>
    internal DateTimeOffset? LastLoad { get; init; }
}
