using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>An application's ACL user in a running deployment.</summary>
public sealed record RunningUser
{
    /// <summary>The user's password. Null if a platform secret holds it.</summary>
    public string? Password { get; init; }

    public required UserSettings Settings { get; init; }

    public ImmutableArray<string> DisabledCommands { get; init; } = [];
}
