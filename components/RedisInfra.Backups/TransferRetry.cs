using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Repeats the copy of a snapshot if its connection breaks.</summary>
internal sealed class TransferRetry(RedisNodes nodes, RunningNode source, Action<string>? warn)
{
    /// <summary>Each attempt forks the server.</summary>
    private const int MaxAttempts = 3;

    public async Task<T> RunAsync<T>(Func<Task<T>> copy, CancellationToken stop)
    {
        var process = await TryReadRunIdAsync();
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await copy();
            }
            catch (Exception e) when (attempt < MaxAttempts && !stop.IsCancellationRequested && BrokenTransferException.FindIn(e) is { } broken)
            {
                // A node that has restarted may have lost its data, or have been killed by the fork.
                if (process is null || process != await TryReadRunIdAsync())
                    throw;
                warn?.Invoke($"{source.Name}: the transfer of its snapshot broke ({broken.Message.TrimEnd('.')}), so it starts again [transfer-repeated]");
            }
        }
    }

    private async Task<string?> TryReadRunIdAsync()
    {
        // The first attempt may use a connection that broke together with the snapshot's.
        try
        {
            var info = await Retry.RunAsync(MaxAttempts, e => e is RedisNodeException, () => nodes.TextAsync(source, Login.Operator, "INFO", "server"));
            return InfoReply.Parse(info)["run_id"];
        }
        catch (RedisNodeException)
        {
            return null; // the copy's own failure is the one to report
        }
    }
}
