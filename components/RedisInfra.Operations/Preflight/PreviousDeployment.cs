using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>A deployment as the last update left it.</summary>
/// <param name="Record">Its record. If it has none yet, this is the record that it would have.</param>
/// <param name="Access">Null if the platform stores no record.</param>
internal sealed record PreviousDeployment(DeploymentRecord Record, PlatformAccess? Access)
{
    /// <summary>The deployment in the engine's outputs, if the engine has it.</summary>
    public RunningDeployment? Remembered { get; init; }

    /// <summary>Whether it is on the same platform as the planned deployment, but in another directory or on another daemon.</summary>
    public bool IsElsewhere { get; init; }

    /// <summary>Whether the engine remembers the deployment, but its directory or its volumes are gone.</summary>
    public bool IsMissing { get; init; }

    public DeploymentSpec Applied => Record.Applied;

    /// <summary>Returns what the operator needs to query the nodes, from the platform's files or else from the engine. Null if neither has it.</summary>
    public async Task<RunningDeployment?> ConnectAsync() => (Access is { } access ? await access.ConnectAsync(Applied) : null) ?? Remembered;
}
