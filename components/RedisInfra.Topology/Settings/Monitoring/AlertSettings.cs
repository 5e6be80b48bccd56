using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The deployment's Prometheus alerts. docs/runbooks.md explains each alert.</summary>
public sealed record AlertSettings
{
    /// <summary>Whether alert rules are generated. On by default if monitoring is enabled.</summary>
    public bool Enabled { get; init; } = true;

    /// <summary>Names of alerts to turn off. Default: none.</summary>
    /// <example>["RedisMemoryHigh"]</example>
    public SettingsList<string> Off { get; init; } = [];

    /// <summary>Threshold overrides by alert name, in each alert's unit. Default: the thresholds in docs/runbooks.md.</summary>
    /// <remarks>
    /// <para>
    /// A threshold also turns on the memory alerts of an <c>allkeys-*</c> cache, and <c>RedisHitRateLow</c> with <c>noeviction</c>. A threshold that cannot be
    /// applied causes a warning.
    /// </para>
    /// </remarks>
    /// <example>{ "RedisMemoryHigh": 70 }</example>
    public SettingsMap<int> Thresholds { get; init; } = [];
}
