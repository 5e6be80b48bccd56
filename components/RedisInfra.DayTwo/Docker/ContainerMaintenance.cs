using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Performs the steps of day-two operations on Docker containers.</summary>
internal sealed class ContainerMaintenance(DockerAccess access, RunningDeployment deployment, TimeProvider time)
    : NodeMaintenance(deployment, time)
{
    public override bool HasLogs => true;

    // The node's own log command lacks the daemon's times, which do not depend on the container's time zone.
    protected override ProcessRequest LogCommandOf(RunningNode node, int lines, bool follow) =>
        access.LogCommandOf(node.Name, lines, follow);
}
