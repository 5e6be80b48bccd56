using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Azure's managed Prometheus for an AKS cluster. Deployments use it with <c>platform.scrape: azurePodMonitor</c>.</summary>
public sealed record AksPrometheus
{
    /// <summary>Whether the cluster runs the metrics add-on, which also installs its PodMonitor and ServiceMonitor kinds. Default: off.</summary>
    /// <remarks>
    /// <para>An existing cluster must already run the add-on. It gets only the alerts, and needs <c>workspace</c> and <c>location</c>.</para>
    /// </remarks>
    public bool Enabled { get; init; }

    /// <summary>Resource id of an Azure Monitor workspace in the cluster's region. Default: a new workspace.</summary>
    [Reference]
    public SettingsText? Workspace { get; init; }

    /// <summary>The label <c>cluster</c> of the series that the alerts read. Set it to the add-on's <c>cluster_alias</c>, if any. Default: the cluster's name.</summary>
    public string? ClusterLabel { get; init; }

    /// <summary>Resource ids of up to five action groups that the deployments' alerts notify. Default: none.</summary>
    [Reference]
    public SettingsTextList ActionGroups { get; init; } = [];
}
