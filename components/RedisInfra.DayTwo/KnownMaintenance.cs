using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Lists the platforms that have their own steps for day-two operations.</summary>
internal static class KnownMaintenance
{
    /// <summary>Returns null if the nodes' shell commands are enough.</summary>
    public static NodeMaintenance? Find(RunningDeployment deployment, TimeProvider time) => PlatformAccess.Of(deployment) switch
    {
        DockerAccess docker => new ContainerMaintenance(docker, deployment, time),
        KubernetesAccess kubernetes => new PodMaintenance(kubernetes, deployment, time),
        _ => null,
    };
}
