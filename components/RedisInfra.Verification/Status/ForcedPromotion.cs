using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Replaces a lost primary without a vote. The node scripts choose its successor.</summary>
internal static class ForcedPromotion
{
    /// <summary>Offers the role to each replica in turn. A replica declines, and changes nothing, if another has more data.</summary>
    /// <returns>The last replica that was asked, and why it was not promoted, or null if it was.</returns>
    public static async Task<(RunningNode Node, string? Failure)> RunAsync(
        IReadOnlyList<RunningNode> replicas, INodeCommands commands, TimeSpan timeout, CancellationToken cancellation)
    {
        string? failure = null;
        foreach (var replica in replicas)
        {
            failure = await commands.RunAsync(replica.Control!.Failover!, timeout, cancellation);
            if (failure is null || !failure.Contains("[replica-behind]", StringComparison.Ordinal))
                return (replica, failure);
        }

        return (replicas[^1], failure);
    }
}
