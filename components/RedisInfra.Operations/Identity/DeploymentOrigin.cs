using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The names under which an engine last deployed a deployment.</summary>
/// <param name="Stack">Null if an earlier release did not store it.</param>
/// <param name="DataName">See <see cref="PlannedDeployment.DataName"/>.</param>
internal sealed record DeploymentOrigin(string Name, string? Stack, string Platform, string? DataName)
{
    /// <summary>The nodes' directory, if it is inside <see cref="Folder"/>.</summary>
    public string? Directory { get; init; }

    /// <summary>The project's folder.</summary>
    public string? Folder { get; init; }

    /// <summary>Reads the origin from the stack output <c>targets</c>.</summary>
    public static DeploymentOrigin Of(RunningDeployment running)
    {
        if (PlatformAccess.Of(running)?.Stack is { } stack)
            return new(running.Name, stack, running.Platform, DataNameIn(stack, running.Name));
        return new(running.Name, running.Stack, running.Platform, running.Service is null ? running.Name : running.Nodes[0].Name);
    }

    /// <summary>Returns the data name on a platform that keeps each stack's data apart.</summary>
    public static string DataNameIn(string? stack, string deployment) => $"{stack}/{deployment}";
}
