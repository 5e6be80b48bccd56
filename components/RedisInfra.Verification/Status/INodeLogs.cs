using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A tunnel that can read the nodes' logs, on a platform whose nodes have no <see cref="NodeControl.Log"/> command.</summary>
internal interface INodeLogs
{
    /// <summary>Returns the last lines of a node's log, or an empty string if they cannot be read before the cancellation.</summary>
    Task<string> ReadLogAsync(RunningNode node, int lines, CancellationToken cancellation);
}
