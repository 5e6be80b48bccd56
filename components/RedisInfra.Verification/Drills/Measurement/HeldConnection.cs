using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// A plain connection to the primary that is held through a drill and never reconnects. It stands for the client libraries that look the primary up
/// again only when their connection closes. StackExchange.Redis polls the nodes' roles, so the drill's application cannot show that fault.
/// </summary>
internal sealed class HeldConnection(VerificationContext context, RunningNode primary, string key, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    private IRawConnection? _connection;

    public async Task OpenAsync() => _connection = await context.DialNamedAsync(primary, s_timeout);

    /// <exception cref="DrillStepException">The connection is still open, and rejects writes as read-only.</exception>
    public async Task RequireNotStrandedAsync(CancellationToken cancellation)
    {
        if (await Polling.UntilAsync(IsReadOnlyAsync, isReadOnly => !isReadOnly, s_timeout, s_pause, time, cancellation))
        {
            throw new DrillStepException(
                $"{primary.Name} became a replica without closing its clients' connections, so they keep getting READONLY. "
                + "If its server was started by an earlier release, run `redisinfra restart` [clients-stranded]");
        }
    }

    public void Dispose() => _connection?.Dispose();

    private async Task<bool> IsReadOnlyAsync()
    {
        try
        {
            // With XX, the command counts as a write but creates no key.
            var reply = await _connection!.AskAsync("SET", key, "1", "XX").WaitAsync(s_timeout, time);
            return reply.StartsWith("-READONLY", StringComparison.Ordinal);
        }
        catch (Exception e) when (e is IOException or TimeoutException)
        {
            return false;
        }
    }
}
