using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Azure's managed Prometheus for an AKS cluster. Deployments use it with <c>platform.scrape: azurePodMonitor</c>.</summary>
public sealed record AksPrometheus
{
    /// <summary>Whether the cluster runs the metrics add-on, which also installs its PodMonitor and ServiceMonitor kinds. Default: off.</summary>
    public bool Enabled { get; init; }

    /// <summary>Resource id of an Azure Monitor workspace in the cluster's region. Default: a new workspace.</summary>
    [Reference]
    public string? Workspace { get; init; }

    /// <summary><see cref="Workspace"/> from another resource's output. It replaces that value.</summary>
    [JsonIgnore]
    public Input<string>? WorkspaceFrom { get; init; }

    /// <summary>Resource ids of the action groups that the deployments' alerts notify. Default: none.</summary>
    [Reference]
    public ImmutableArray<string> ActionGroups { get; init; } = [];

    /// <summary>More <see cref="ActionGroups"/>, from other resources' outputs.</summary>
    [JsonIgnore]
    public InputList<string> ActionGroupsFrom { get => field ??= []; init; }
}
