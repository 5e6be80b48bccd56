using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Writes to one node over a raw connection, whatever the node's role. The results show the server's behaviour without that of a client
/// library.
/// </summary>
/// <param name="connect">Opens the connection.</param>
/// <param name="confirmedBy">The deployment whose replicas must all confirm a write before it counts as acknowledged, or null.</param>
internal sealed class NodeProbe(RunningNode node, Func<Task<IRawConnection>> connect, string keyPrefix, RunningDeployment? confirmedBy, TimeProvider time)
{
    public static readonly TimeSpan DirectTimeout = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan s_replicaTimeout = TimeSpan.FromMilliseconds(400);

    private int _offset;

    /// <summary>A write without a reply in this time counts as failed.</summary>
    public TimeSpan Timeout { get; init; } = DirectTimeout;

    /// <summary>The pause while the node accepts no writes.</summary>
    public TimeSpan RetryPause { get; init; } = Pace.Pause;

    public RunningNode Node => node;

    public WriteLog Log { get; } = new($"{keyPrefix}:{node.Name}", time);

    public async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var connection = await connect();
                while (!stop.IsCancellationRequested)
                {
                    var isApplied = await WriteAsync(connection);
                    if (isApplied && Log.TryClaimExpiryRenewal())
                        await TestWrite.ExpireAsync(connection, Log.Key, WriteLoop.Expiry).WaitAsync(Timeout, time, CancellationToken.None);
                    await Pace.PauseAsync(isApplied ? Pace.Pause : RetryPause, time);
                }
            }
            catch (Exception e) when (e is RedisNodeException or IOException or TimeoutException)
            {
                // The node accepts no writes at the moment, which is what the probe measures. Connect again.
            }

            await Pace.PauseAsync(RetryPause, time);
        }
    }

    private async Task<bool> WriteAsync(IRawConnection connection)
    {
        var began = time.GetTimestamp();
        string? answer = null;
        var outcome = WriteOutcome.Failed;
        try
        {
            answer = await TestWrite.MarkAsync(connection, Log.Key, _offset, Write.Mark).WaitAsync(Timeout, time);
            if (answer is not [':', ..])
                return false;
            if (await IsConfirmedAsync(connection))
                outcome = WriteOutcome.Acknowledged;
            return true;
        }
        finally
        {
            // A write that was not rejected may have been applied, so log it for the final count to delete.
            if (answer is null or [':', ..])
                Log.Add(_offset++, outcome, began);
            else
                Log.AddRefusal();
        }
    }

    private async Task<bool> IsConfirmedAsync(IRawConnection connection)
    {
        if (confirmedBy is null)
            return true;
        var replicas = confirmedBy.Shape.ReplicasPerPrimary;
        return await new ReplicaWait(connection, confirmedBy, time).ForAsync(replicas, s_replicaTimeout).WaitAsync(2 * Timeout, time) >= replicas;
    }
}
