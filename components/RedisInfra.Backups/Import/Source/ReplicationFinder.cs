using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Follows a primary that was given by its address, by watching what becomes of its replicas.</summary>
internal sealed class ReplicationFinder(ImportSource source, Action<string>? warn, TimeProvider time)
    : PrimaryFinder(source, source.Credentials, time)
{
    /// <summary>A replica acknowledges every second, but stays listed for <c>repl-timeout</c> after its link has gone silent.</summary>
    private const int MaxLagSeconds = 3;

    /// <summary>How long a failover may take to demote the old primary, after it has promoted a replica.</summary>
    private static readonly TimeSpan s_demotionTime = TimeSpan.FromSeconds(45);

    private readonly Dictionary<NodeAddress, KnownReplica> _replicas = [];
    private string? _history;

    public override async Task<SourceView> FindAsync(SourceView previous)
    {
        var view = await FindPrimaryAsync(previous);
        return view with { LostReplicas = [.. _replicas.Where(replica => replica.Value.IsLost).Select(replica => replica.Key)] };
    }

    private async Task<SourceView> FindPrimaryAsync(SourceView previous)
    {
        var primary = Remember(previous.Primaries[0]);
        var info = await primary.TryReadReplicationAsync();
        if (info is not null && info["role"] is not "slave")
            return previous with { Doubt = await FindRivalAsync(primary.Address, info) };

        if (info is not null && ParseAddress($"{info["master_host"]}:{info["master_port"]}") is var named && IsComplete(named))
            Remember(named);
        var others = await ReadAsync(Nodes.Where(node => node != primary));
        var successors = others.Where(other => IsSuccessor(other.Info)).DistinctBy(other => other.Info!["master_replid"], StringComparer.Ordinal);
        if (successors.ToList() is not [var successor])
            return previous with { Doubt = primary.Failure ?? $"{primary.Address} has become a replica, and its successor can't be reached" };
        _replicas.Clear();
        return new([successor.Address], await FindRivalAsync(successor.Address, successor.Info!));
    }

    private static Task<(NodeAddress Address, InfoReply? Info)[]> ReadAsync(IEnumerable<SourceNode> nodes) =>
        Task.WhenAll(nodes.Select(async node => (node.Address, await node.TryReadReplicationAsync())));

    private bool IsSuccessor(InfoReply? info) => info?["role"] is "master" && info["master_replid2"] == _history;

    // A promoted replica may have the clients, or may only have been detached. That is known once the old primary gives way.
    private async Task<string?> FindRivalAsync(NodeAddress primary, InfoReply info)
    {
        _history = info["master_replid"];
        foreach (var address in ReplicasIn(info))
            _replicas.TryAdd(address, new() { LastHeard = Time.GetTimestamp() });

        var acknowledging = ReplicasIn(info, MaxLagSeconds);
        string? doubt = null;
        foreach (var (address, reply) in await ReadAsync(_replicas.Keys.Select(Remember)))
        {
            var replica = _replicas[address];
            if (reply is not null)
                replica.Rivalry = DescribeRival(primary, info, address, reply);
            var isHeard = reply is not null || acknowledging.Contains(address);
            if (isHeard)
                (replica.LastHeard, replica.IsLost) = (Time.GetTimestamp(), false);
            // A promoted replica may have taken writes, so that doubt stays if the replica falls silent.
            doubt ??= replica.Rivalry ?? (isHeard ? null : DoubtOrWarnOfSilence(address, replica));
        }

        return doubt;
    }

    // A replica that is gone for good looks like a promoted one behind a partition, and must not block the import for ever.
    private string? DoubtOrWarnOfSilence(NodeAddress address, KnownReplica replica)
    {
        if (Time.GetElapsedTime(replica.LastHeard) < s_demotionTime)
            return $"the replica {address} has left and can't be reached, so it may have been promoted";
        if (!replica.IsLost)
        {
            warn?.Invoke(
                $"{address}: this replica has left its primary and can't be reached, so it may have been promoted. Unless it returns, "
                + $"this command succeeds only with {LeaveOut.OptionsFor(DataParts.LostReplicas)} [source-replica-lost]");
        }

        replica.IsLost = true;
        return null;
    }

    /// <summary>A replica that the current primary has listed at any time.</summary>
    private sealed class KnownReplica
    {
        /// <summary>When it last answered the import or acknowledged to the primary.</summary>
        public long LastHeard { get; set; }

        /// <summary>The doubt that its last answer raised, or null.</summary>
        public string? Rivalry { get; set; }

        public bool IsLost { get; set; }
    }
}
