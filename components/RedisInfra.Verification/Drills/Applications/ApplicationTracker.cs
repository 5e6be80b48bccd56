using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Records what each part of each application does after a fault.</summary>
/// <remarks>
/// Read the parts only after the last listing, or in <see cref="Read"/>.
/// From 3 s before the fault, a drill reads <c>CLIENT LIST</c> on every data node every 200 ms. It leaves out its own connections and the deployment's.
/// The others are grouped by user, client name, library and version. A final number, a UUID or a pod's suffix in a name is ignored. Before Redis 7.2,
/// servers know no libraries.
/// An application counts as working if it is subscribed, is blocked in a command such as <c>BLPOP</c>, or sends commands throughout that time. Pings,
/// handshakes and polls of the topology do not count. The drill compares each of these kinds of work with itself before the fault: its client names and
/// addresses, the number of its connections and commands, its frequent commands, and the errors that the primary counts. If names or addresses change,
/// only their number is compared.
/// Instances with the same name and address differ only in their connections and traffic, so a hanging one can go unnoticed if the others' pools grow. A
/// client that gives up for good is unknown, like one that has ended. A server counts errors by command and not by client, and before Redis 8 it does not
/// count a connection's commands. Only the first return counts.
/// </remarks>
internal sealed class ApplicationTracker
{
    /// <summary>A part whose writes the old primary rejected longer ago than this has moved on.</summary>
    public static readonly TimeSpan RejectionAge = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly ApplicationBaseline _baseline;
    private readonly TimeProvider _time;
    private readonly HashSet<string> _disturbed;
    private readonly HashSet<string> _oldPrimaries;
    private readonly ILookup<ApplicationId, PartProgress> _parts;
    private readonly Dictionary<ApplicationId, ClientActivity> _replicaWork;
    private readonly Dictionary<int, ErrorLog> _errors;

    /// <summary>The disturbed nodes that have restarted or stepped down, so that clients may use them again.</summary>
    private readonly HashSet<string> _recovered = [];

    /// <summary>When each shard's new primary was listed, by the shard's index.</summary>
    private readonly Dictionary<int, List<long>> _primaryListings = [];

    /// <summary>The names of the promoted replicas, by the shard's index.</summary>
    private readonly Dictionary<int, string> _promoted = [];

    /// <summary>The indexes of the shards whose primary has just failed a command that it usually runs.</summary>
    private readonly HashSet<int> _failing = [];

    /// <summary>The first listing of a shard's disturbed node after a held fault, by the shard's index.</summary>
    private readonly Dictionary<int, ClientListing> _reopenings = [];

    /// <summary>The connections that had sent a frozen node a command, by the node's name.</summary>
    private readonly Dictionary<string, IReadOnlySet<long>> _unanswered = [];

    private long? _faultEndedAt;
    private long _lastListedAt;
    private volatile HashSet<ApplicationId> _awaited;

    public ApplicationTracker(
        ApplicationBaseline baseline, ImmutableArray<Shard> shards, IEnumerable<RunningNode> disturbed, TimeProvider time)
    {
        (_baseline, _time) = (baseline, time);
        _disturbed = [.. disturbed.Select(node => node.Name)];
        _oldPrimaries = [.. shards.Select(shard => shard.Primary.Name)];
        bool IsAffected(ApplicationPart part) => _disturbed.Contains(shards[part.Shard].Primary.Name)
            || (!part.UsedPrimary && shards[part.Shard].Replicas.Any(replica => _disturbed.Contains(replica.Name)));

        _parts = baseline.Parts.Where(each => IsAffected(each.Key))
            .OrderBy(each => (each.Key.Shard, each.Key.Activity, each.Key.UsedPrimary))
            .ToLookup(each => each.Key.Application, each => new PartProgress(each.Key, each.Value, time));
        _awaited = [.. _parts.Select(parts => parts.Key)];
        _replicaWork = _awaited.ToDictionary(application => application, baseline.ReplicaWorkOf);
        _errors = Parts.Where(progress => progress.Part.NeedsPrimary).Select(progress => progress.Part.Shard).Distinct()
            .ToDictionary(shard => shard, baseline.CreateErrorLog);
    }

    public ApplicationBaseline Baseline => _baseline;

    public IReadOnlySet<string> Disturbed => _disturbed;

    /// <summary>The parts that the fault concerns.</summary>
    public IEnumerable<PartProgress> Parts => _parts.SelectMany(parts => parts);

    public bool AreAllBack => _awaited.Count == 0;

    public bool IsAwaited(ApplicationId application) => _awaited.Contains(application);

    public IEnumerable<PartProgress> PartsOf(ApplicationId application) => _parts[application];

    /// <summary>Runs a query while no listing is recorded.</summary>
    public T Read<T>(Func<T> query)
    {
        lock (_lock)
            return query();
    }

    /// <summary>Returns whether a part could appear on the node.</summary>
    public bool IsWorthListing(RunningNode node)
    {
        var shard = _baseline.ShardOf(node);
        return Read(() => Parts.Any(each => each.Part.Shard == shard || (each.Part.IsSubscriber && each.SettledAt is null)));
    }

    /// <summary>Returns whether the shard's new primary was listed in this period, so that a part's absence means something.</summary>
    public bool HasListedPrimary(int shard, long from, long to) =>
        _primaryListings.GetValueOrDefault(shard, []).Exists(at => at >= from && at <= to);

    /// <summary>Returns the first listing of the shard's disturbed node after a held fault. Null if there was none.</summary>
    public ClientListing? ReopeningOf(int shard) => _reopenings.GetValueOrDefault(shard);

    /// <summary>Returns whether a connection is known to have sent nothing to its frozen node, so that it waited for no reply.</summary>
    public bool HasRested(Sighting connection) =>
        _unanswered.TryGetValue(connection.Connection.Node, out var ids) && !ids.Contains(connection.Connection.Id);

    public List<ErrorRun> FindErrors(int shard) => [.. _errors.GetValueOrDefault(shard)?.FindRuns() ?? []];

    public void EndFault(long at)
    {
        lock (_lock)
            _faultEndedAt = at;
    }

    /// <summary>Records which connections had sent a command to a node while it was frozen.</summary>
    public void ObserveUnanswered(RunningNode node, IReadOnlySet<long> ids)
    {
        lock (_lock)
            _unanswered[node.Name] = ids;
    }

    public void Observe(ClientListing listing)
    {
        lock (_lock)
        {
            var shard = _baseline.ShardOf(listing.Node);
            var isUsable = IsUsable(listing);
            ObserveNode(listing, shard, isUsable);
            foreach (var progress in Parts)
                progress.RecordClosed(listing);

            foreach (var listed in listing.Clients.Where(listed => !listed.Client.IsOwn && _parts.Contains(listed.Application)))
            {
                var sighting = _baseline.SightingOf(listing, listed);
                foreach (var progress in _parts[listed.Application].Where(progress => Shows(sighting, shard, progress.Part)))
                    Record(progress, sighting, isUsable);
            }

            foreach (var progress in Parts.Where(each => isUsable && Serves(listing, shard, each.Part)))
                progress.Review(listing.At);
            _awaited = [.. Parts.Where(IsAwaited).Select(progress => progress.Part.Application)];
        }
    }

    private static bool Serves(ClientListing listing, int shard, ApplicationPart part) =>
        part.IsSubscriber || (shard == part.Shard && listing.IsPrimary);

    private bool IsAwaited(PartProgress progress) => progress.SettledAt is null
        || (progress.Part.NeedsPrimary && _failing.Contains(progress.Part.Shard))
        || progress.Rejections.Any(at => _time.GetElapsedTime(at, _lastListedAt) < RejectionAge);

    // An old primary that resumes still calls itself the primary for a moment.
    private bool IsUsable(ClientListing listing)
    {
        var name = listing.Node.Name;
        var isReplicaAgain = !listing.IsPrimary && (_oldPrimaries.Contains(name) || _faultEndedAt is not null);
        if (listing.HasRestarted || isReplicaAgain)
            _recovered.Add(name);

        // The old primary can have its role back before any listing has shown it as a replica.
        if (!listing.IsPrimary && _promoted.ContainsValue(name))
            _recovered.UnionWith(_oldPrimaries);
        return !listing.IsLoading && (!_disturbed.Contains(name) || _recovered.Contains(name));
    }

    private void ObserveNode(ClientListing listing, int shard, bool isUsable)
    {
        _lastListedAt = Math.Max(_lastListedAt, listing.At);
        if (listing.At > _faultEndedAt && _disturbed.Contains(listing.Node.Name))
            _reopenings.TryAdd(shard, listing);
        if (listing.IsPrimary && !_oldPrimaries.Contains(listing.Node.Name))
            _promoted[shard] = listing.Node.Name;
        if (!isUsable || !listing.IsPrimary)
            return;

        if (!_primaryListings.TryAdd(shard, [listing.At]))
            _primaryListings[shard].Add(listing.At);
        _errors.GetValueOrDefault(shard)?.Add(listing);
        if (FindErrors(shard).Exists(run => _time.GetElapsedTime(run.To, listing.At) <= ErrorLog.MaxPause))
            _failing.Add(shard);
        else
            _failing.Remove(shard);
    }

    /// <summary>Returns whether the connection does the part's work.</summary>
    private bool Shows(Sighting sighting, int shard, ApplicationPart part)
    {
        if (!sighting.Does(part.Activity))
            return false;

        // A subscription that already existed on another node does not replace the lost one.
        var isOldSubscription = _baseline.ActivityOf(sighting)?.HasFlag(ClientActivity.Subscribes) == true;
        if (part.IsSubscriber && !isOldSubscription)
            return true;
        var hadSameRole = _oldPrimaries.Contains(sighting.Listing.Node.Name) == part.UsedPrimary;
        return shard == part.Shard && (!part.IsSubscriber || hadSameRole);
    }

    private void Record(PartProgress progress, Sighting sighting, bool isUsable)
    {
        var (part, listing) = (progress.Part, sighting.Listing);
        var isOldPrimary = _oldPrimaries.Contains(listing.Node.Name);
        if (isUsable && _primaryListings.ContainsKey(part.Shard) && (listing.IsPrimary || !part.NeedsPrimary))
        {
            progress.RecordWork(sighting, isOldConnection: _baseline.ActivityOf(sighting) is not null);
            if (part.NeedsPrimary && isOldPrimary && _promoted.ContainsKey(part.Shard))
                progress.SwitchedBackAt ??= listing.At;
            return;
        }

        var isUsualOnReplica = part.NeedsPrimary && !listing.IsPrimary
            && (sighting.Work & ~_replicaWork[part.Application]) == ClientActivity.None;
        var lagsBehindSwitchBack = _promoted.ContainsValue(listing.Node.Name);
        if (!isUsualOnReplica && !lagsBehindSwitchBack)
            progress.RecordStray(sighting, isRejected: part.NeedsPrimary && isOldPrimary && !listing.IsPrimary && sighting.Listed.IsWrite);
    }
}
