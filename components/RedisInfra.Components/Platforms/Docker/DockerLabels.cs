using Pulumi;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Builds the labels that identify a deployment's containers, networks and volumes.</summary>
/// <param name="names">Identifies the stack and the deployment.</param>
/// <param name="platform">Has the user's labels. Only containers get them, because changing a label would replace a volume and lose its data.</param>
internal sealed class DockerLabels(DockerNames names, DockerPlatform platform)
{
    /// <summary>Marks the containers that Pulumi created. The embedded engine's containers get no such label, because adding one would replace them.</summary>
    public const string PulumiLabel = "redisinfra.pulumi";

    public DockerNames Names => names;

    /// <summary>Converts labels into the arguments of a volume.</summary>
    public static List<VolumeLabelArgs> ForVolume(IEnumerable<(string Name, string Value)> labels) =>
        labels.Select(label => new VolumeLabelArgs { Label = label.Name, Value = label.Value }).ToList();

    /// <summary>Returns the stack, deployment and role labels.</summary>
    /// <param name="role">A node's planned role, or the purpose of any other object.</param>
    public IEnumerable<(string Name, string Value)> Of(string role) =>
    [
        ("redisinfra.stack", names.Stack),
        ("redisinfra.deployment", names.Deployment),
        ("redisinfra.role", role),
    ];

    /// <summary>The labels that every container has.</summary>
    public IEnumerable<(string Name, string Value)> OfAnyContainer(string role) =>
        !platform.Engine.IsEmbedded ? Of(role).Append((PulumiLabel, "true")) : Of(role);

    /// <summary>Returns the labels of a long-running container, including the user's.</summary>
    /// <param name="fingerprint">A hash of what the container reads at startup. When it changes, the container is replaced.</param>
    public List<ContainerLabelArgs> OfContainer(string role, Input<string>? fingerprint = null) =>
    [
        .. OfAnyContainer(role).Select(l => new ContainerLabelArgs { Label = l.Name, Value = l.Value }),
        .. fingerprint is null
            ? Array.Empty<ContainerLabelArgs>()
            : [new ContainerLabelArgs { Label = "redisinfra.configuration", Value = fingerprint }],
        .. platform.Labels.Select(l => new ContainerLabelArgs { Label = l.Key, Value = l.Value }),
    ];

    /// <summary>Returns the labels of a node's volume.</summary>
    public IEnumerable<(string Name, string Value)> OfData(NodePlan node) =>
        node.Kind == NodeKind.Data ? Of("data").Append((EngineHints.DataLabel, "true")) : Of("state");
}
