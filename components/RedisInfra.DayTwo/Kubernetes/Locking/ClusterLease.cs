using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace RedisInfra.DayTwo;

/// <summary>A Kubernetes Lease that stops commands on different machines from working on one deployment at once. It expires if its command is killed.</summary>
internal sealed class ClusterLease : IAsyncDisposable
{
    private const string HeldByOther = StackLock.InUseCode;

    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_renewal = TimeSpan.FromSeconds(10);

    private readonly KubernetesAccess _access;
    private readonly TimeProvider _time;
    private readonly string _holder = FormattableString.Invariant($"{Environment.UserName}@{Environment.MachineName}, pid {Environment.ProcessId}");
    private readonly CancellationTokenSource _released = new();
    private readonly CancellationTokenSource _lost;
    private Task _renewing = Task.CompletedTask;

    private ClusterLease(KubernetesAccess access, TimeProvider time)
    {
        _access = access;
        _time = time;
        _lost = new(Timeout.InfiniteTimeSpan, time);
    }

    /// <summary>Cancelled once another command may take the Lease, because it could not be renewed.</summary>
    public CancellationToken Lost => _lost.Token;

    private string Name => $"{_access.Name}-operations";

    /// <exception cref="CommandException">Another command holds the Lease, or the API server refuses.</exception>
    public static async Task<ClusterLease> TakeAsync(KubernetesAccess access, TimeProvider time, CancellationToken stop)
    {
        var lease = new ClusterLease(access, time);
        await lease.HoldAsync(isRenewal: false, stop);
        lease._renewing = lease.RenewAsync();
        return lease;
    }

    /// <exception cref="CommandException">The Lease was lost while the command ran.</exception>
    public async ValueTask DisposeAsync()
    {
        await _released.CancelAsync();
        await _renewing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var isLost = _lost.IsCancellationRequested;
        _released.Dispose();
        _lost.Dispose();
        if (isLost)
            throw CommandException.Failed(
                "lock-lost",
                $"{_access.Name}: the command was stopped, because its Lease {Name} could not be renewed. Run `redisinfra status`, then run the command again");
        await ReleaseAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // if this fails, the Lease expires
    }

    private async Task RenewAsync()
    {
        while (!_lost.IsCancellationRequested)
        {
            await Task.Delay(s_renewal, _time, _released.Token);
            try
            {
                await HoldAsync(isRenewal: true, _released.Token);
            }
            catch (CommandException e) when (e.Code == HeldByOther)
            {
                await _lost.CancelAsync();
            }
            catch (CommandException)
            {
                // Keep trying, because the API server may be back before the Lease expires.
            }
        }
    }

    /// <summary>Takes or renews the Lease.</summary>
    /// <exception cref="CommandException">Another command holds the Lease, or the API server refuses.</exception>
    private async Task HoldAsync(bool isRenewal, CancellationToken stop)
    {
        var current = await FindAsync(stop);
        var now = _time.GetUtcNow().UtcDateTime;
        if (current?.Spec is { HolderIdentity: { } holder } spec)
        {
            var isUnexpired = now - spec.RenewTime?.ToUniversalTime() < s_duration;
            var isHeldByOther = isRenewal ? holder != _holder : isUnexpired;
            if (isHeldByOther)
                throw InUse(holder);
        }

        var next = new V1Lease
        {
            Metadata = new() { Name = Name, ResourceVersion = current?.ResourceVersion() },
            Spec = new() { HolderIdentity = _holder, RenewTime = now, LeaseDurationSeconds = (int)s_duration.TotalSeconds },
        };
        var isNew = current is null;
        var isHeld = await _access.Cluster.CallAsync(
            Right(isNew ? "create" : "update"),
            (api, token) => TryWriteAsync(api, next, isNew, token),
            stop);
        if (!isHeld)
            throw InUse("it started at the same moment");
        _lost.CancelAfter(s_duration - s_renewal);
    }

    /// <summary>Returns false if another command wrote the Lease first.</summary>
    private async Task<bool> TryWriteAsync(IKubernetes api, V1Lease lease, bool isNew, CancellationToken stop)
    {
        try
        {
            if (isNew)
                await api.CoordinationV1.CreateNamespacedLeaseAsync(lease, _access.Namespace, cancellationToken: stop);
            else
                await api.CoordinationV1.ReplaceNamespacedLeaseAsync(lease, Name, _access.Namespace, cancellationToken: stop);
            return true;
        }
        catch (HttpOperationException e) when (e.Response.StatusCode == HttpStatusCode.Conflict)
        {
            return false;
        }
    }

    private CommandException InUse(string other) => CommandException.Failed(
        HeldByOther,
        $"{_access.Name}: is in use by another command ({other}). Wait for it to finish. If it was killed, its Lease {Name} expires within a minute");

    private async Task ReleaseAsync()
    {
        if (await FindAsync(CancellationToken.None) is { } current && current.Spec.HolderIdentity == _holder)
        {
            var options = new V1DeleteOptions { Preconditions = new() { ResourceVersion = current.ResourceVersion() } };
            await _access.Cluster.CallAsync(
                Right("delete"),
                (api, token) => api.CoordinationV1.DeleteNamespacedLeaseAsync(Name, _access.Namespace, options, cancellationToken: token));
        }
    }

    private Task<V1Lease?> FindAsync(CancellationToken stop) =>
        _access.Cluster.FindAsync(
            Right("get"),
            (api, token) => api.CoordinationV1.ReadNamespacedLeaseAsync(Name, _access.Namespace, cancellationToken: token),
            stop);

    private ApiRight Right(string verb) => new(verb, "leases", _access.Namespace) { Group = "coordination.k8s.io" };
}
