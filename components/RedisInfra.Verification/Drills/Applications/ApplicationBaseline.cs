using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>The applications before a fault, from a few seconds of listings. Only work that shows in both halves is steady.</summary>
internal sealed class ApplicationBaseline
{
    /// <summary>A command is frequent if it is the last one in this many sightings, and in a quarter of all.</summary>
    private const int MinCommandSightings = 3;

    /// <summary>With fewer sightings, it can be chance that an application left a shard alone.</summary>
    private const int MinBusySightings = 10;

    private static readonly ClientActivity[] s_kinds = [ClientActivity.Commands, ClientActivity.Blocks, ClientActivity.Subscribes];

    private readonly ImmutableArray<Shard> _shards;
    private readonly IReadOnlyList<ClientListing> _listings;
    private readonly TimeProvider _time;
    private readonly HashSet<string> _proxies;
    private readonly HashSet<string> _ownCommands;
    private readonly HashSet<ApplicationId> _pollsReplicas;
    private readonly ILookup<ApplicationId, Sighting> _sightings;
    private readonly Dictionary<(string Node, long Id), Sighting> _open;
    private readonly Dictionary<(string Node, long Id), ClientActivity> _activities;
    private readonly long _began;
    private readonly long _ended;

    /// <param name="listings">In the order of time. Each node's first and last listing has all of its connections.</param>
    public ApplicationBaseline(
        RunningDeployment deployment, ImmutableArray<Shard> shards, IReadOnlyList<ClientListing> listings, TimeProvider time)
    {
        (_shards, _listings, _time) = (shards, listings, time);
        (_began, _ended) = (listings.Min(listing => listing.At), listings.Max(listing => listing.At));
        var all = listings.SelectMany(listing => listing.Clients, (listing, listed) => (Listing: listing, Listed: listed))
            .ToLookup(each => each.Listed.IsApplicationOf(deployment));

        // A proxy of the primary Service polls the nodes from the address that its clients also have.
        _proxies = [.. all[false].Select(each => each.Listed.Client.Host), .. deployment.RelayHosts];
        _ownCommands = [.. all[false].Select(each => each.Listed.Client.Command)];
        _pollsReplicas =
            [.. all[true].Where(each => each.Listed.HidesCommands && !each.Listing.IsPrimary).Select(each => each.Listed.Application)];

        var sightings = all[true].Select(each => SightingOf(each.Listing, each.Listed)).ToList();
        var lastListed = listings
            .GroupBy(listing => listing.Node.Name, StringComparer.Ordinal)
            .ToDictionary(node => node.Key, node => node.Last().At, StringComparer.Ordinal);
        _sightings = sightings.ToLookup(each => each.Listed.Application);
        _open = sightings.Where(each => each.At == lastListed[each.Listing.Node.Name])
            .DistinctBy(each => each.Connection)
            .ToDictionary(each => each.Connection);
        _activities = sightings.GroupBy(each => each.Connection).ToDictionary(same => same.Key, UnionOf);
        Parts = _sightings.SelectMany(FindParts).ToImmutableDictionary();

        // An application that connects for each request may have no connection at the end.
        var open = _open.Values.ToLookup(each => each.Listed.Application);
        var transient = Parts.Keys.Select(part => part.Application).Distinct().Where(application => !open.Contains(application));
        Connections = _open.Values.Concat(transient.Select(application => _sightings[application].Last()))
            .ToLookup(each => each.Listed.Application);
    }

    /// <summary>Each application's connections to all data nodes, including the idle ones.</summary>
    public ILookup<ApplicationId, Sighting> Connections { get; }

    /// <summary>Every line of every listing, including the deployment's own connections.</summary>
    public IEnumerable<ConnectedClient> Listed => _listings.SelectMany(listing => listing.Clients, (_, listed) => listed.Client);

    public ImmutableDictionary<ApplicationPart, UsualWork> Parts { get; }

    private TimeSpan Duration => _time.GetElapsedTime(_began, _ended);

    // What an application sends to replicas too, between its pings, is probably monitoring.
    public Sighting SightingOf(ClientListing listing, ListedClient listed)
    {
        var hidesWork = listed.HidesCommands && !_pollsReplicas.Contains(listed.Application);
        var host = _proxies.Contains(listed.Client.Host) ? "" : listed.Client.Host;
        return new(listing, listed, hidesWork ? ClientActivity.Commands : listed.Current, host);
    }

    public int ShardOf(RunningNode node) => _shards.TakeWhile(shard => shard.Members.All(member => member.Name != node.Name)).Count();

    /// <summary>Returns what a connection did before the fault. Null if it did not exist.</summary>
    public ClientActivity? ActivityOf(Sighting sighting) =>
        !sighting.Listing.HasRestarted && _activities.TryGetValue(sighting.Connection, out var activity) ? activity : null;

    /// <summary>Returns what an application did on replicas.</summary>
    public ClientActivity ReplicaWorkOf(ApplicationId application) =>
        UnionOf(_sightings[application].Where(each => !each.Listing.IsPrimary));

    /// <summary>Returns whether the drill or the deployment sends the command too.</summary>
    public bool IsOwnCommand(string command) => _ownCommands.Contains(command);

    /// <summary>Returns an empty log that knows the shard's usual errors.</summary>
    public ErrorLog CreateErrorLog(int shard)
    {
        CommandCounts Sum(Func<ClientListing, CommandCounts?> countsOf) =>
            CommandCounts.Sum([.. _listings.Where(listing => ShardOf(listing.Node) == shard).Select(countsOf).OfType<CommandCounts>()]);

        return new(Sum(listing => listing.Counts), Duration, Sum(listing => listing.History), _time);
    }

    /// <summary>Returns whether an application surely did no work at all.</summary>
    public bool WasIdle(ApplicationId application) => !_sightings[application].Any(MayHaveWorked);

    /// <summary>Returns whether an application that showed no steady work on a node may use it anyway.</summary>
    public bool MayUse(ApplicationId application, string node)
    {
        var there = _sightings[application].Where(each => each.Listing.Node.Name == node).ToList();
        var hasWorkedEarlier = there.Exists(each => ListedClient.ActivityOf(each.Listed.Client.Command) != ClientActivity.None);
        var isBusy = _sightings[application].Count(each => each.Work != ClientActivity.None) >= MinBusySightings;
        return hasWorkedEarlier || there.Exists(MayHaveWorked) || (!isBusy && there.Exists(IsActive));
    }

    private static bool IsActive(Sighting sighting) => sighting.Listed.Client.IdleSeconds == 0;

    // Without a count of its commands, a ping can hide anything.
    private static bool MayHaveWorked(Sighting sighting) => sighting.Work != ClientActivity.None
        || sighting.Listed.HidesCommands
        || (sighting.Listed.Client.CommandCount is null && IsActive(sighting));

    private static ClientActivity UnionOf(IEnumerable<Sighting> sightings) =>
        sightings.Aggregate(ClientActivity.None, (all, each) => all | each.Work);

    private IEnumerable<KeyValuePair<ApplicationPart, UsualWork>> FindParts(IGrouping<ApplicationId, Sighting> application)
    {
        var places = application.ToLookup(each => (Shard: ShardOf(each.Listing.Node), each.Listing.IsPrimary));
        var known = application.SelectMany(each => each.Traits).ToHashSet();
        foreach (var place in places)
        {
            foreach (var kind in s_kinds.Where(kind => IsSteady(place, kind)))
            {
                // Reads on a promoted replica must not pass for the return of the same application's writes.
                var isAmbiguous = kind == ClientActivity.Commands && place.Key.IsPrimary
                    && IsSteady(places[(place.Key.Shard, false)], kind);
                var activity = isAmbiguous && place.Any(each => each.Does(ClientActivity.Writes)) ? ClientActivity.Writes : kind;
                var part = new ApplicationPart(application.Key, activity, place.Key.Shard, place.Key.IsPrimary);
                yield return new(part, UsualWorkOf(part, [.. place], known));
            }
        }
    }

    private UsualWork UsualWorkOf(ApplicationPart part, List<Sighting> sightings, HashSet<Trait> known)
    {
        var working = sightings.FindAll(each => each.Does(part.Activity));
        ImmutableArray<Sighting> connections =
        [
            .. sightings.GroupBy(each => each.Connection)
                .Where(same => _open.ContainsKey(same.Key) && IsSteady(same, part.Activity))
                .Select(same => same.Last(each => each.Does(part.Activity))),
        ];

        bool IsUsual(IGrouping<Trait, Sighting> same)
        {
            var count = same.Count(each => each.Does(part.Activity));
            var isFrequent = !part.Waits && count >= MinCommandSightings && 4 * count >= working.Count;
            return same.Key.Value.Length > 0 && IsSteady(same, part.Activity) && (same.Key.NamesInstance || isFrequent);
        }

        var traits = sightings.SelectMany(each => each.Traits, (each, trait) => (each, trait))
            .GroupBy(pair => pair.trait, pair => pair.each);
        var log = new WorkLog();
        var firstListed = sightings.Min(each => each.At);
        foreach (var each in working.Where(each => each.At > firstListed))
            log.Add(each.Listed, each.At);

        var seconds = Duration.TotalSeconds;
        return new()
        {
            Connections = connections,
            ConnectionCount = Math.Max(1, Math.Min(connections.Length, MostNeeded(part, working))),
            Traits = [.. traits.Where(IsUsual).Select(same => same.Key)],
            KnownTraits = known,
            CommandsPerSecond = part.Waits || seconds == 0 ? 0 : log.CommandsBetween(_began, _ended) / seconds,
            ReplySize = log.ReplySizeBetween(_began, _ended),
        };
    }

    // A worker may borrow another connection for each wait, and readers have fewer replicas after the fault.
    private static int MostNeeded(ApplicationPart part, List<Sighting> working)
    {
        if (part.Waits)
            return working.GroupBy(each => each.At).Max(same => same.Count(each => each.Listed.Client.IsWaiting));
        return part.UsedPrimary ? int.MaxValue : 1;
    }

    // The first listing looks two seconds back, and so does the last.
    private bool IsSteady(IEnumerable<Sighting> sightings, ClientActivity kind)
    {
        var middle = _began + ((_ended - _began) / 2);
        bool IsEarly(Sighting each) => each.At <= middle && each.Does(kind);
        bool IsLate(Sighting each) => each.At > middle && each.Does(kind);
        bool IsRecentAtEnd(Sighting each) =>
            ReferenceEquals(_open.GetValueOrDefault(each.Connection), each) && (each.Listed.Recent & kind) != ClientActivity.None;

        return sightings.Any(IsEarly) && sightings.Any(each => IsLate(each) || IsRecentAtEnd(each));
    }
}
