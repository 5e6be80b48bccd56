using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Gives a node a new, empty volume, unless the old one may hold the only copy of the data.</summary>
internal static class VolumeReplacement
{
    /// <summary>Returns once the node has synchronized.</summary>
    /// <param name="recorded">The last key counts, if any are known.</param>
    /// <param name="acceptLoss">Whether to go on although the primary may have lost its data.</param>
    /// <exception cref="CommandException">The replacement is refused, or the new node does not become ready.</exception>
    public static async Task RunAsync(RunningDeployment deployment, RunningNode node, KeyCensus? recorded, bool acceptLoss, TimeProvider time, CancellationToken stop)
    {
        var volumes = NodeMaintenance.Of(deployment, time).GetVolumes();
        await volumes.RequireRightsAsync();
        // Count the other nodes apart, so that a second primary cannot hide behind the first.
        var others = deployment with { Nodes = [.. deployment.DataNodes.Where(other => other.Shard == node.Shard && other.Name != node.Name)] };
        var verifier = new Verifier(time);
        var census = (await verifier.CountAsync(others, settles: false, stop))!;
        // The role is read last, because the node may be promoted meanwhile.
        var role = (await verifier.StatusAsync(deployment)).Nodes.Single(status => status.Name == node.Name).Role;
        var risk = role is null && await volumes.IsReadyAsync(node, stop)
            ? "its pod is ready, but does not say whether it is a primary. Try again when it answers, or when Kubernetes has noticed its loss"
            : FindRisk(others, role, census, recorded, acceptLoss);
        if (node.Kind == NodeKind.Data && risk is not null)
            throw CommandException.Failed("only-copy", $"{node.Name}: nothing was changed, because its volume may hold the only copy of its data: {risk}");
        await volumes.ReplaceAsync(node, isRunning: role is not null, stop);
    }

    /// <summary>Returns why the node's volume may still be needed, with the remedy, or null.</summary>
    /// <param name="others">The other data nodes of its shard, which <paramref name="census"/> has counted.</param>
    /// <param name="role">The node's current role. Null if it does not answer.</param>
    public static string? FindRisk(RunningDeployment others, NodeRole? role, KeyCensus census, KeyCensus? recorded, bool acceptLoss)
    {
        if (others.Nodes.IsEmpty)
            return "it has no replica. If the volume is gone, delete its claim and its pod, and restore a backup";
        if (role == NodeRole.Primary)
            return "it is a primary. Switch over with `redisinfra restart --node` first";
        if (census.Shards.Values.SingleOrDefault() is not { IsPrimary: true, Slots: not 0 } primary)
            return "no other node of its shard answers as the primary. Wait for the failover, or promote a replica with `redisinfra failover`";
        var cameBackEmpty = recorded is null ? EmptyShard.DescribeWithoutHistory(census, others).Any() : EmptyShard.Since(recorded, census, others).Any();
        var keysBefore = recorded?.Shards.GetValueOrDefault(others.Nodes[0].Shard ?? 0)?.Keys ?? 0;
        return acceptLoss || (primary.Keys * 2 > keysBefore && !cameBackEmpty)
            ? null
            : $"the primary {primary.Node} {(cameBackEmpty ? "has started without its data" : "has no keys, or half as many as when last counted")}. If that is expected, add --accept-loss";
    }
}
