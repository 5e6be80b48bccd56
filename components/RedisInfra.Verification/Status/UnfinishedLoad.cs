using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Reports the key that a restore or an import keeps in a deployment until it has finished.</summary>
internal static class UnfinishedLoad
{
    public const string Key = "redisinfra:restoring";

    /// <param name="source">The key's value.</param>
    public static StatusProblem Describe(string source) => new(
        $"the restore or import of {source} is running or was interrupted, so keys may be missing. Let it finish, or run it again. "
            + $"To accept the data as it is, delete the key {Key}",
        Code: "restore-unfinished");

    public static async Task<IEnumerable<StatusProblem>> FindProblemsAsync(VerificationContext context, IEnumerable<RunningNode> primaries) =>
        (await Task.WhenAll(primaries.Select(primary => FindProblemAsync(context, primary)))).OfType<StatusProblem>().Distinct();

    private static async Task<StatusProblem?> FindProblemAsync(VerificationContext context, RunningNode primary)
    {
        try
        {
            // Unlike GET and EXISTS, MEMORY USAGE does not lower the hit rate. A managed service may not have it.
            if (context.Deployment.Service is null && await context.Nodes.TextAsync(primary, Login.Operator, "MEMORY", "USAGE", Key) is "")
                return null;
            return await context.Nodes.TextAsync(primary, Login.Operator, "GET", Key) is { Length: > 0 } source ? Describe(source) : null;
        }
        catch (RedisNodeException)
        {
            // The key belongs to another shard, or the node does not serve, which is reported as a problem of its own.
            return null;
        }
    }
}
