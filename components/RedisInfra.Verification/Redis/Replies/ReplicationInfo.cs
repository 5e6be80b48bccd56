using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>A data node's reply to <c>INFO replication</c>.</summary>
internal sealed record ReplicationInfo
{
    public required bool IsPrimary { get; init; }

    /// <summary>Whether a replica's link to its primary is up and its initial sync is complete.</summary>
    public bool LinkUp { get; init; }

    /// <summary>The node that a replica replicates from. Null for a primary.</summary>
    public NodeAddress? Upstream { get; init; }

    /// <summary>Whether a <c>FAILOVER</c> of this node is in progress, and so may still be undone.</summary>
    public bool IsSwitchingOver { get; init; }

    public long Offset { get; init; }

    /// <summary>Whether <c>min-replicas-to-write</c> is in effect. The reply contains <c>min_slaves_good_slaves</c> only then.</summary>
    public bool RequiresReplicas { get; init; }

    /// <summary>Everything that replicates from this node, including followers. To count replicas, use <see cref="PlannedReplicas"/>.</summary>
    public ImmutableArray<ConnectedReplica> Replicas { get; init; } = [];

    public static ReplicationInfo Parse(string text) => Of(InfoReply.Parse(text));

    public static ReplicationInfo Of(InfoReply info)
    {
        var primary = string.Equals(info["role"], "master", StringComparison.Ordinal);
        return new ReplicationInfo
        {
            IsPrimary = primary,
            LinkUp = string.Equals(info["master_link_status"], "up", StringComparison.Ordinal)
                && info.Number("master_sync_in_progress") is not 1,
            Upstream = info.Number("master_port") is { } port ? new(info["master_host"], (int)port) : null,
            IsSwitchingOver = info["master_failover_state"] is not ("" or "no-failover"),
            Offset = info.Number(primary ? "master_repl_offset" : "slave_repl_offset") ?? 0,
            RequiresReplicas = info["min_slaves_good_slaves"].Length > 0,
            // A replica that has returned from a lost host is listed twice, until its first connection times out.
            Replicas = [.. ReplicasOf(info).GroupBy(replica => replica.Address, StringComparer.Ordinal).Select(connections => connections.Last())],
        };
    }

    /// <summary>Returns the connected replicas that are nodes of the deployment. Each node announces its planned address.</summary>
    public ImmutableArray<ConnectedReplica> PlannedReplicas(RunningDeployment deployment) =>
        Replicas.RemoveAll(replica => !deployment.HasDataNodeAt(replica.Address));

    /// <summary>Returns what else replicates from this node, such as an import, a backup or a migration tool.</summary>
    public ImmutableArray<ConnectedReplica> Followers(RunningDeployment deployment) =>
        Replicas.RemoveAll(replica => deployment.HasDataNodeAt(replica.Address));

    private static IEnumerable<ConnectedReplica> ReplicasOf(InfoReply info)
    {
        for (var i = 0; ; i++)
        {
            var line = info[string.Create(CultureInfo.InvariantCulture, $"slave{i}")];
            if (line.Length == 0)
                yield break;
            yield return ConnectedReplica.Parse(line);
        }
    }
}
