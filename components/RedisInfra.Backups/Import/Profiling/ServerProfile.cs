using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>How a running Redis is set up and used.</summary>
/// <param name="Primaries">Each reachable primary's reply to <c>INFO</c>, with its command statistics. Never empty.</param>
internal sealed record ServerProfile(IReadOnlyList<InfoReply> Primaries)
{
    public InfoReply Info => Primaries[0];

    public bool IsCluster => Info["cluster_enabled"] is "1";

    public int Shards { get; init; } = 1;

    public int ReplicasPerPrimary { get; init; }

    public int Sentinels { get; init; }

    /// <summary>Null unless a sentinel was asked.</summary>
    public SentinelProfile? Sentinel { get; init; }

    /// <summary>The directives by their current names, in order. Null if the server denies <c>CONFIG</c>.</summary>
    public IReadOnlyDictionary<string, string>? Configuration { get; init; }

    /// <summary>The lines of <c>ACL LIST</c>. Null if the server denies it.</summary>
    public IReadOnlyList<string>? Users { get; init; }

    /// <summary>The commands of the ACL category <c>dangerous</c>, including those of modules.</summary>
    public IReadOnlyList<string> DangerousCommands { get; init; } = [];

    public IReadOnlyList<string> Modules { get; init; } = [];

    /// <summary>Why some of the source's primaries were not read.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];
}
