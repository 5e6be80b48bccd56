using Pulumi;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>By which containers, networks and volumes of a deployment are told from others.</summary>
/// <param name="names">Whose they are.</param>
/// <param name="platform">Has the labels that the user wants on containers; not on volumes, which another label would replace, with their data.</param>
internal sealed class DockerLabels(DockerNames names, DockerPlatform platform)
{
    /// <summary>Marks the containers that Pulumi created. The embedded engine's have no such label, because a new label would replace them.</summary>
    public const string PulumiLabel = "redisinfra.pulumi";

    public DockerNames Names => names;

    /// <summary>What something is for.</summary>
    /// <param name="role">A node's planned role, or what else it is.</param>
    public IEnumerable<(string Name, string Value)> Of(string role) =>
    [
        ("redisinfra.stack", names.Stack),
        ("redisinfra.deployment", names.Deployment),
        ("redisinfra.role", role),
    ];

    /// <summary>The labels that every container has.</summary>
    public IEnumerable<(string Name, string Value)> OfAnyContainer(string role) =>
        platform.Engine == DeploymentEngine.Pulumi ? Of(role).Append((PulumiLabel, "true")) : Of(role);

    /// <summary>For a container that is replaced when what it read at its start has changed.</summary>
    /// <param name="fingerprint">Of that.</param>
    public List<ContainerLabelArgs> OfContainer(string role, Input<string>? fingerprint = null) =>
    [
        .. OfAnyContainer(role).Select(l => new ContainerLabelArgs { Label = l.Name, Value = l.Value }),
        .. fingerprint is null ? Array.Empty<ContainerLabelArgs>() : [new ContainerLabelArgs { Label = "redisinfra.configuration", Value = fingerprint }],
        .. platform.Labels.Select(l => new ContainerLabelArgs { Label = l.Key, Value = l.Value }),
    ];

    /// <summary>For a node's volume.</summary>
    public IEnumerable<(string Name, string Value)> OfData(NodePlan node) =>
        node.Kind == NodeKind.Data ? Of("data").Append((EngineHints.DataLabel, "true")) : Of("state");
}
