using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Predicts a shard's switchovers while its nodes stop one after the other. It chooses each new primary as <c>switchover.sh</c> does.</summary>
/// <param name="order">The shard's nodes, the planned primary first.</param>
/// <param name="primary">Null if the shard has no primary.</param>
internal sealed class SwitchoverSimulator(FailoverMode failover, IReadOnlyList<string> order, string? primary)
{
    private readonly List<string> _present = [.. order];
    private string? _primary = primary;

    public int Switchovers { get; private set; }

    /// <summary>Whether the shard has no primary, or its primary stopped while no replica could take over.</summary>
    public bool Interrupts { get; private set; } = primary is null;

    /// <summary>Stops a node.</summary>
    /// <param name="returns">Whether the node runs again before the next one stops.</param>
    public void Stop(string node, bool returns)
    {
        if (!returns)
            _present.Remove(node);
        if (node != _primary)
            return;
        var others = _present.Where(other => other != node).ToList();

        // Sentinels and clusters prefer a replica that has restarted already.
        var restarted = failover == FailoverMode.Manual ? null : order.SkipWhile(other => other != node).FirstOrDefault(others.Contains);
        if ((restarted ?? others.FirstOrDefault()) is { } candidate)
            SwitchTo(candidate);
        else
            Interrupts = true;
    }

    /// <summary>Ends the update of a deployment whose planned primary is promoted again.</summary>
    public void Finish()
    {
        if (_primary is not null && _primary != order[0])
            SwitchTo(order[0]);
    }

    private void SwitchTo(string node)
    {
        _primary = node;
        Switchovers++;
    }
}
