namespace RedisInfra.Workloads;

/// <summary>The users who may believe that they hold the lock.</summary>
internal sealed class LockHolders
{
    private readonly List<Lease> _held = [];

    /// <summary>Returns how many other leases are valid at the same time as this one.</summary>
    public int Add(Lease lease, long now)
    {
        // A reply can arrive after its lease has expired, and another user then rightly has the lock.
        if (lease.Ends <= now)
            return 0;
        _held.RemoveAll(other => other.Ended || other.Ends <= now);
        _held.Add(lease);
        return _held.Count - 1;
    }
}
