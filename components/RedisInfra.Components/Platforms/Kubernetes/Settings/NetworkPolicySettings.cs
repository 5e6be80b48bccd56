using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Which pods may connect. The deployment's own pods always may, and so may pods in its namespace that have the label
/// <c>redisinfra.io/client: NAME</c>.
/// </summary>
public sealed record NetworkPolicySettings
{
    /// <summary>Whether a NetworkPolicy is created. On by default.</summary>
    public bool Enabled { get; init; } = true;

    /// <summary>Namespaces whose pods may all connect, besides the <c>namespaces</c> of <c>auth.users</c>.</summary>
    /// <example>["shop"]</example>
    [Reference]
    public SettingsTextList ClientNamespaces { get; init; } = [];

    /// <summary>The namespace of Prometheus, whose pods may scrape the exporters. Default <c>monitoring</c>.</summary>
    [Reference]
    public SettingsText MonitoringNamespace { get; init; } = "monitoring";
}
