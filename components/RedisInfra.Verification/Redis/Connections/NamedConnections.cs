using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Names this program's raw connections, so that nothing takes them for an application's.</summary>
internal static class NamedConnections
{
    /// <summary>Opens a named raw connection that is authenticated as the default user.</summary>
    /// <exception cref="RedisNodeException">The node did not answer.</exception>
    public static async Task<IRawConnection> DialNamedAsync(this VerificationContext context, RunningNode node, TimeSpan timeout)
    {
        try
        {
            return await context.NameAsync(context.Nodes.DialAsync(node, timeout), timeout);
        }
        catch (Exception e) when (e is IOException or TimeoutException)
        {
            throw new RedisNodeException(node.Name, RedisFailure.ReasonOf(e), refused: false, e);
        }
    }

    /// <exception cref="RedisNodeException">The connection could not be opened.</exception>
    /// <exception cref="IOException">The connection was closed.</exception>
    /// <exception cref="TimeoutException">The node did not answer.</exception>
    public static async Task<IRawConnection> NameAsync(this VerificationContext context, Task<IRawConnection> opening, TimeSpan timeout)
    {
        var connection = await opening;
        try
        {
            await connection.AskAsync("CLIENT", "SETNAME", ConnectedClient.OwnName).WaitAsync(timeout, context.Time);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }
}
