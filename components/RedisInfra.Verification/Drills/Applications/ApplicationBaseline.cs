using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>The applications before a fault, from two listings of every data node. Only work that shows in both counts.</summary>
internal sealed class ApplicationBaseline
{
    private static readonly ClientActivity[] s_kinds = [ClientActivity.Commands, ClientActivity.Blocks, ClientActivity.Subscribes];

    private readonly RunningDeployment _deployment;
    private readonly ImmutableArray<Shard> _shards;
    private readonly HashSet<string> _proxies;
    private readonly Dictionary<(string Node, long Id), ListedClient> _connections;

    public ApplicationBaseline(
        RunningDeployment deployment, ImmutableArray<Shard> shards, IReadOnlyList<ClientListing> first, IReadOnlyList<ClientListing> second)
    {
        (_deployment, _shards) = (deployment, shards);
        // A proxy of the primary Service polls the nodes from the address that its clients also have.
        var all = first.Concat(second).SelectMany(listing => listing.Clients);
        _proxies = [.. all.Where(listed => !listed.IsApplicationOf(deployment)).Select(listed => listed.Client.Host)];
        _proxies.UnionWith(deployment.RelayHosts);
        _connections = ApplicationsIn(second).ToDictionary(each => (each.Node.Name, each.Listed.Client.Id), each => each.Listed);
        Connections = _connections.Values.ToLookup(listed => listed.Application, listed => listed.Client);

        var parts = PartsIn(first, s_kinds).Intersect(PartsIn(second, s_kinds)).ToList();
        var writers = PartsIn([.. first, .. second], [ClientActivity.Writes]).ToHashSet();
        var readers = parts.Where(part => part is { Activity: ClientActivity.Commands, UsedPrimary: false }).ToHashSet();
        Parts = [.. parts.Select(AsWriterIfAmbiguous)];

        // Reads on a promoted replica must not pass for the return of the same application's writes.
        ApplicationPart AsWriterIfAmbiguous(ApplicationPart part)
        {
            var writer = part with { Activity = ClientActivity.Writes };
            var alsoReadsReplica = part.UsedPrimary && readers.Contains(part with { UsedPrimary = false });
            return alsoReadsReplica && writers.Contains(writer) ? writer : part;
        }
    }

    /// <summary>Each application's connections to all data nodes, including the idle ones.</summary>
    public ILookup<ApplicationId, ConnectedClient> Connections { get; }

    public ImmutableArray<ApplicationPart> Parts { get; }

    /// <summary>Returns the <see cref="ApplicationPart.Host"/> of a connection.</summary>
    public string HostOf(ConnectedClient client) => _proxies.Contains(client.Host) ? "" : client.Host;

    public int ShardOf(RunningNode node) => _shards.TakeWhile(shard => shard.Members.All(member => member.Name != node.Name)).Count();

    /// <summary>Returns what a connection did before the fault. Null if it did not exist.</summary>
    public ClientActivity? ActivityOf(ClientListing listing, ConnectedClient client) =>
        listing.HasRestarted ? null : _connections.GetValueOrDefault((listing.Node.Name, client.Id))?.Recent;

    private IEnumerable<(RunningNode Node, bool IsPrimary, ListedClient Listed)> ApplicationsIn(IEnumerable<ClientListing> listings) =>
        from listing in listings
        from listed in listing.Clients
        where listed.IsApplicationOf(_deployment)
        select (listing.Node, listing.IsPrimary, listed);

    private IEnumerable<ApplicationPart> PartsIn(IEnumerable<ClientListing> listings, ClientActivity[] kinds) =>
        from each in ApplicationsIn(listings)
        from kind in kinds
        where (each.Listed.Recent & kind) != ClientActivity.None
        select new ApplicationPart(each.Listed.Application, HostOf(each.Listed.Client), kind, ShardOf(each.Node), each.IsPrimary);
}
