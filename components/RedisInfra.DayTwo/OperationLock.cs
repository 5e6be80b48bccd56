using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>The locks of one command: the stack's lock on this machine, and a Lease for each of its deployments on Kubernetes.</summary>
internal sealed class OperationLock : IAsyncDisposable
{
    private readonly IDisposable? _local;
    private readonly List<ClusterLease> _leases = [];
    private CancellationTokenSource? _stop;

    private OperationLock(IDisposable? local) => _local = local;

    /// <summary>Cancelled when the command is interrupted or loses a Lease.</summary>
    public CancellationToken Stop => _stop!.Token;

    /// <param name="local">The lock on this machine, which is released together with the Leases.</param>
    /// <exception cref="CommandException">Another command is using one of the deployments.</exception>
    public static async Task<OperationLock> TakeAsync(
        IDisposable? local, IEnumerable<RunningDeployment> deployments, TimeProvider time, CancellationToken stop)
    {
        var held = new OperationLock(local);
        try
        {
            foreach (var deployment in deployments)
            {
                if (await NodeMaintenance.Of(deployment, time).TakeLeaseAsync(stop) is { } lease)
                    held._leases.Add(lease);
            }

            held._stop = CancellationTokenSource.CreateLinkedTokenSource([stop, .. held._leases.Select(lease => lease.Lost)]);
            return held;
        }
        catch
        {
            await held.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        _stop?.Dispose();
        _local?.Dispose();
        await Task.WhenAll(_leases.Select(lease => lease.DisposeAsync().AsTask()));
    }
}
