using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Reads a node's log with the command that its platform supplies.</summary>
internal static class NodeLog
{
    /// <summary>Copies the log's last lines to standard output. Returns the exit code of the platform's command.</summary>
    public static Task<int> CopyAsync(RunningDeployment deployment, RunningNode node, int lines, bool follow, CancellationToken stop)
    {
        PlatformSupport.Require(DayTwoOperation.Logs, deployment);
        var environment = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["LINES"] = lines.ToString(CultureInfo.InvariantCulture),
            ["FOLLOW"] = follow ? "yes" : "",
        };
        return ForegroundProgram.RunAsync("/bin/sh", ["-c", node.Control!.Log!], environment, stop);
    }
}
