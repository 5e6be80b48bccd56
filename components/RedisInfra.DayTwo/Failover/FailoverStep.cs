using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>The promotion of one replica, as decided from the state of its shard.</summary>
/// <param name="Candidates">The replicas that may be promoted. Their node scripts choose the one with the most data.</param>
internal sealed record FailoverStep(ShardState Shard, IReadOnlyList<NodeReading> Candidates)
{
    public IReadOnlyList<RunningNode> Nodes => [.. Candidates.Select(candidate => candidate.Node)];

    /// <summary>Whether no primary takes part, so that writes can be lost.</summary>
    public bool IsForced => Shard.Primary is null;

    /// <summary>Returns null if the shard needs no change.</summary>
    /// <param name="wanted">The node that the user named, if any.</param>
    /// <exception cref="CommandException">The promotion cannot work, or a running node does not say what data it has.</exception>
    public static FailoverStep? Decide(ExpectedShape shape, ShardState shard, RunningNode? wanted)
    {
        var named = shard.Members.FirstOrDefault(member => member.Node.Name == wanted?.Name);
        if (named?.Failure is { } failure)
            throw CommandException.Failed("no-candidate", $"{failure.Message}. Only a replica that answers can be promoted");
        if (shard.Primary is null)
            return new(shard, FindCandidates(shard, named));
        if (named is null || named == shard.Primary)
            return null;
        RequireSwitchoverWorks(shape, named);
        return new(shard, [named]);
    }

    /// <summary>Says what the step does, and what it may lose.</summary>
    public IEnumerable<string> Describe()
    {
        if (Shard.Primary is { } primary)
        {
            yield return $"{primary.Node.Name} will switch over to {Nodes[0].Name}. No write is lost, but clients reconnect.";
            yield break;
        }

        yield return Candidates.Count == 1
            ? $"{Nodes[0].Name} will be promoted without a vote."
            : "The replica with the latest data will be promoted without a vote.";
        foreach (var candidate in Candidates)
        {
            var keys = KeysOf(candidate).ToString("#,0", CultureInfo.InvariantCulture);
            yield return $"  {candidate.Node.Name} has {keys} keys, and {DescribeLink(candidate)}.";
        }

        yield return "  Writes that did not reach the promoted node are lost, even if the old primary returns with them.";
        foreach (var silent in Shard.SilentNodes)
            yield return $"  {silent} does not answer. Make sure that it is stopped, or two primaries may accept writes.";
    }

    private static long KeysOf(NodeReading reading) => KeyCount.Of(reading.Node, reading.Info!).Keys;

    private static string DescribeLink(NodeReading replica)
    {
        if (ShardState.DisconnectedFor(replica) is { } time)
            return $"lost its primary {Duration.Format(time)} ago";
        return replica.Replication!.LinkUp
            ? $"last heard from its primary {replica.Info!["master_last_io_seconds_ago"]}s ago"
            : "has not synchronized with its primary, so its data may be old";
    }

    private static List<NodeReading> FindCandidates(ShardState shard, NodeReading? named)
    {
        RequireComparable(shard);
        RequirePrimaryIsLost(shard.Silent);
        var replicas = shard.Replicas.ToList();
        if (replicas.Count == 0)
        {
            var names = string.Join(", ", shard.Members.Select(member => member.Node.Name));
            throw CommandException.Failed(
                "no-candidate", $"{names}: no primary or replica answers. Start the nodes, or see docs/how-to/backups.md#recover-lost-data");
        }

        if (named is { IsReplica: false })
            throw CommandException.Failed("replica-behind", $"{named.Node.Name}: has not joined its shard. Promote a replica instead");
        if (named is not null)
            return [named];

        var candidates = replicas.FindAll(replica => ShardState.HasSynchronized(replica) || KeysOf(replica) > 0);
        if (candidates.Count > 0)
            return candidates;
        var name = replicas[0].Node.Name;
        throw CommandException.Failed(
            "no-candidate", $"{name}: is empty, and has never synchronized. To give up the primary's data, add --node {name}");
    }

    private static void RequireComparable(ShardState shard)
    {
        foreach (var member in shard.Members)
        {
            var name = member.Node.Name;
            if (member.Failure is { Refused: true } failure)
                throw CommandException.Failed("peer-overloaded", $"{name}: runs, but does not say what data it has: {failure.Reason}");
            if (member.IsLoading)
                throw CommandException.Failed("replica-behind", $"{name}: is loading its data. Try again when it has finished");
        }
    }

    private static void RequirePrimaryIsLost(SilentPrimary silent)
    {
        if (silent.Refusing is { } running)
        {
            throw CommandException.Failed(
                "peer-overloaded", $"{running.Name}: runs, but does not say what data it has. Run `redisinfra status` to see why");
        }

        if (silent.Confirmed is { } primary)
        {
            throw CommandException.Failed(
                "primary-running",
                $"{primary.Name}: does not answer from here, but {silent.DescribeWitnesses()}. Run `redisinfra status` to see why. "
                + "If it has only just stopped, run this command again");
        }
    }

    private static void RequireSwitchoverWorks(ExpectedShape shape, NodeReading named)
    {
        var name = named.Node.Name;
        if (!named.Replication!.LinkUp)
        {
            throw CommandException.Failed(
                "no-candidate", $"{name}: does not replicate from the running primary. Run `redisinfra status` to see why");
        }

        if (shape is { NeedsFailback: true, Failover: FailoverMode.Manual } && named.Node.Role != NodeRole.Primary)
        {
            throw CommandException.Failed(
                "primary-running",
                $"{name}: a primary is running, and nothing would send its clients to this node. "
                + "This deployment can switch over only to its first node");
        }
    }
}
