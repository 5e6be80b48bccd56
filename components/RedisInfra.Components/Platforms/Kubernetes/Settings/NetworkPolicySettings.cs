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

    /// <summary>Namespaces whose pods may all connect.</summary>
    /// <example>["shop"]</example>
    [Reference]
    public ImmutableArray<string> ClientNamespaces { get; init; } = [];

    /// <summary>More <see cref="ClientNamespaces"/>, from other resources' outputs.</summary>
    [JsonIgnore]
    public InputList<string> ClientNamespacesFrom { get => field ??= []; init; }

    /// <summary>The namespace of Prometheus, whose pods may scrape the exporters. Default <c>monitoring</c>.</summary>
    [Reference]
    public string MonitoringNamespace { get; init; } = "monitoring";

    /// <summary><see cref="MonitoringNamespace"/> from another resource's output. It replaces that value.</summary>
    [JsonIgnore]
    public Input<string>? MonitoringNamespaceFrom { get; init; }
}
