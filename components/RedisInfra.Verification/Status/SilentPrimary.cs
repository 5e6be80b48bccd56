using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// What is known of a shard in which no node answers as the primary. A node that does not answer us may still serve its clients:
/// it may be at <c>maxclients</c>, reject our password, or be cut off only from us.
/// </summary>
internal sealed record SilentPrimary
{
    /// <summary>A live primary pings its replicas every ten seconds. A link to a lost host stays up for a minute.</summary>
    public static TimeSpan LongestSilence { get; } = TimeSpan.FromSeconds(15);

    /// <summary>The node that other nodes still reach as the primary, if any.</summary>
    public RunningNode? Confirmed { get; init; }

    /// <summary>The names of the nodes that reach <see cref="Confirmed"/>.</summary>
    public IReadOnlyList<string> Witnesses { get; init; } = [];

    /// <summary>A node whose server runs, but does not report its role to us.</summary>
    public RunningNode? Refusing { get; init; }

    /// <summary>Whether a connection timed out or was closed. That does not prove that the server is down.</summary>
    public bool IsInconclusive { get; init; }

    /// <param name="shard">The readings of the shard's data nodes.</param>
    public static async Task<SilentPrimary> ReadAsync(RunningDeployment deployment, IRedisNodes nodes, IReadOnlyList<NodeReading> shard)
    {
        var silent = shard.Where(member => member.Info is null).ToList();
        if (silent.Count == 0)
            return new();

        var probing = Task.WhenAll(silent.Select(member => ProbeAsync(nodes, member)));
        var sightings = await FindSightingsAsync(deployment, nodes, shard);
        var probes = await probing;
        var confirmed = silent.Select(member => member.Node).FirstOrDefault(node => sightings.Contains(node.Address.ToString()));
        return new()
        {
            Confirmed = confirmed,
            Witnesses = confirmed is null ? [] : [.. sightings[confirmed.Address.ToString()]],
            Refusing = probes.Where(probe => probe.Runs is true).Select(probe => probe.Node).FirstOrDefault(),
            IsInconclusive = Array.Exists(probes, probe => probe.Runs is null),
        };
    }

    /// <summary>Says which nodes confirm the primary.</summary>
    public string DescribeWitnesses() =>
        $"{string.Join(", ", Witnesses)} still {(Witnesses.Count == 1 ? "reaches" : "reach")} it as the primary";

    // StackExchange.Redis hides the error with which a server refuses its handshake. Any reply to a raw PING shows that it runs.
    private static async Task<(RunningNode Node, bool? Runs)> ProbeAsync(IRedisNodes nodes, NodeReading member)
    {
        if (member.Failure is { Refused: true })
            return (member.Node, true);
        try
        {
            await nodes.SendUnauthenticatedAsync(member.Node, "PING");
            return (member.Node, true);
        }
        catch (RedisNodeException e)
        {
            // With TLS, a server at maxclients closes the connection without a word. So does a proxy in front of a stopped server.
            var isUnknown = e.InnerException is { } cause && (RedisFailure.IsTimedOut(cause) || cause is IOException and not TunnelException);
            return (member.Node, isUnknown ? null : false);
        }
    }

    /// <summary>Returns the names of the nodes that reach a primary, by that primary's address.</summary>
    private static async Task<ILookup<string, string>> FindSightingsAsync(
        RunningDeployment deployment, IRedisNodes nodes, IReadOnlyList<NodeReading> shard)
    {
        var silentNames = shard.Where(member => member.Info is null).Select(member => member.Node.Name);
        var voters = deployment.Shape.Failover == FailoverMode.Cluster
            ? deployment.DataNodes.ExceptBy(silentNames, node => node.Name, StringComparer.Ordinal)
            : deployment.Sentinels;
        var views = await Task.WhenAll(voters.Select(async voter => (voter.Name, Primaries: await AskForPrimariesAsync(deployment, nodes, voter))));
        var ofVoters = views.SelectMany(view => view.Primaries.Select(address => (Address: address, Witness: view.Name)));
        var ofReplicas = shard.Where(HearsItsPrimary).Select(replica => (Address: $"{replica.Replication!.Upstream}", Witness: replica.Node.Name));
        return ofVoters.Union(ofReplicas).ToLookup(pair => pair.Address, pair => pair.Witness, StringComparer.Ordinal);
    }

    private static bool HearsItsPrimary(NodeReading member) =>
        member.Replication is { IsPrimary: false, LinkUp: true } && member.Info!.Number("master_last_io_seconds_ago") <= LongestSilence.TotalSeconds;

    /// <summary>Returns the addresses of the primaries that a sentinel or a cluster node is connected to and does not suspect.</summary>
    private static async Task<IEnumerable<string>> AskForPrimariesAsync(RunningDeployment deployment, IRedisNodes nodes, RunningNode voter)
    {
        try
        {
            if (voter.Kind == NodeKind.Sentinel)
            {
                var primary = await nodes.SentinelMasterAsync(voter, deployment.SentinelMaster!);
                return primary["flags"] is "master" ? [$"{primary["ip"]}:{primary["port"]}"] : [];
            }

            return (await nodes.ClusterNodesAsync(voter))
                .Where(node => node is { IsPrimary: true, IsConnected: true, Slots.IsEmpty: false })
                .Where(node => !node.Flags.Any(flag => flag is "fail" or "fail?"))
                .Select(node => node.AnnouncedAddress);
        }
        catch (RedisNodeException)
        {
            return [];
        }
    }
}
