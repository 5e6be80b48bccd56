namespace RedisInfra.Components;

/// <summary>A range of addresses that may reach a cache with public access.</summary>
public sealed record CacheFirewallRule
{
    /// <summary>The rule's name: letters, digits and underscores.</summary>
    public string Name { get; init; } = "";

    /// <summary>The first IPv4 address of the range.</summary>
    public string Start { get; init; } = "";

    /// <summary>The last IPv4 address of the range.</summary>
    public string End { get; init; } = "";
}
