using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Works out what the loss of one zone, or of one machine, would do to a deployment.</summary>
/// <param name="domainOf">Returns a node's zone or machine.</param>
internal sealed class FailureDomains(RunningDeployment deployment, ImmutableArray<Shard> shards, Func<RunningNode, string> domainOf)
{
    public ImmutableArray<string> All { get; } = [.. deployment.Nodes.Select(domainOf).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    /// <summary>The domain with a primary whose loss would hurt most.</summary>
    public string Worst => All.Where(domain => PrimariesIn(domain).Any())
        .MaxBy(domain => (LossesWith(domain).Count(), PrimariesIn(domain).Count(), NodesIn(domain).Count()))!;

    /// <summary>Whether one domain has too many of a cluster's primaries, and switchovers alone could change that.</summary>
    public bool NeedsSwitchover => IsCluster && All.Any(TakesQuorum) && CanSpreadPrimaries();

    /// <summary>Whether nodes would have to move: a shard is in one domain, or a quorum is although there are enough domains.</summary>
    public bool IsMisplaced => All.Any(domain => WholeShardsIn(domain).Any())
        || (All.Any(TakesQuorum) && !NeedsSwitchover && SpareVoters * All.Length >= Voters.Count());

    private bool IsCluster => deployment.Shape.Failover == FailoverMode.Cluster;

    private IEnumerable<RunningNode> Voters => IsCluster ? shards.Select(shard => shard.Primary) : deployment.Sentinels;

    private int NeededVoters => Math.Max((Voters.Count() / 2) + 1, IsCluster ? 0 : deployment.Shape.Quorum);

    private int SpareVoters => Voters.Count() - NeededVoters;

    public IEnumerable<RunningNode> NodesIn(string domain) => deployment.Nodes.Where(node => domainOf(node) == domain);

    /// <summary>Returns the shards whose primary is in the domain.</summary>
    public IEnumerable<Shard> PrimariesIn(string domain) => shards.Where(shard => domainOf(shard.Primary) == domain);

    /// <summary>Names the shards and the quorum that would not survive the domain's loss.</summary>
    public IEnumerable<string> LossesWith(string domain)
    {
        foreach (var shard in WholeShardsIn(domain))
            yield return $"every copy of {(shard.Primary.Shard is { } number ? $"shard {number}" : "the data")} ({NamesOf(shard.Members)})";
        if (TakesQuorum(domain))
            yield return $"the quorum of the {(IsCluster ? "primaries" : "sentinels")} ({NamesOf(VotersIn(domain))}; a failover needs {NeededVoters} of {Voters.Count()})";
    }

    private static string NamesOf(IEnumerable<RunningNode> nodes) => string.Join(", ", nodes.Select(node => node.Name));

    private IEnumerable<Shard> WholeShardsIn(string domain) => shards.Where(shard => shard.Members.All(node => domainOf(node) == domain));

    private IEnumerable<RunningNode> VotersIn(string domain) => Voters.Where(node => domainOf(node) == domain);

    private bool TakesQuorum(string domain) => VotersIn(domain).Count() > Math.Max(0, SpareVoters);

    // A bipartite matching: each shard gets one of its members' domains, and a full domain passes one of its shards on.
    private bool CanSpreadPrimaries()
    {
        var assigned = All.ToDictionary(domain => domain, _ => new List<Shard>(), StringComparer.Ordinal);
        return shards.All(shard => Assign(shard, []));

        bool Assign(Shard shard, HashSet<string> visited)
        {
            foreach (var held in shard.Members.Select(domainOf).Where(visited.Add).Select(domain => assigned[domain]))
            {
                if (held.Count < SpareVoters || (held.Find(other => Assign(other, visited)) is { } moved && held.Remove(moved)))
                {
                    held.Add(shard);
                    return true;
                }
            }

            return false;
        }
    }
}
