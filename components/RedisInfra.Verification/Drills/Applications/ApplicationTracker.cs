using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Decides from the listings after a fault when each part of each application is back. It is thread-safe.</summary>
internal sealed class ApplicationTracker
{
    private readonly Lock _lock = new();
    private readonly ApplicationBaseline _baseline;
    private readonly HashSet<string> _disturbed;
    private readonly HashSet<string> _oldPrimaries;
    private readonly ILookup<ApplicationId, PartProgress> _parts;

    /// <summary>The disturbed nodes that have restarted or stepped down, so that clients may use them again.</summary>
    private readonly HashSet<string> _recovered = [];

    /// <summary>When each shard's new primary was listed, by the shard's index.</summary>
    private readonly Dictionary<int, List<long>> _primaryListings = [];

    /// <summary>The indexes of the shards in which a replica was promoted.</summary>
    private readonly HashSet<int> _promoted = [];

    private bool _hasFaultEnded;
    private volatile HashSet<ApplicationId> _awaited;

    public ApplicationTracker(ApplicationBaseline baseline, ImmutableArray<Shard> shards, IEnumerable<RunningNode> disturbed)
    {
        _baseline = baseline;
        _disturbed = [.. disturbed.Select(node => node.Name)];
        _oldPrimaries = [.. shards.Select(shard => shard.Primary.Name)];
        bool IsAffected(ApplicationPart part) => _disturbed.Contains(shards[part.Shard].Primary.Name)
            || (!part.UsedPrimary && shards[part.Shard].Replicas.Any(replica => _disturbed.Contains(replica.Name)));

        _parts = baseline.Parts.Where(IsAffected).ToLookup(part => part.Application, part => new PartProgress(part));
        _awaited = [.. _parts.Select(parts => parts.Key)];
    }

    public ApplicationBaseline Baseline => _baseline;

    public bool AreAllBack => _awaited.Count == 0;

    public bool IsAwaited(ApplicationId application) => _awaited.Contains(application);

    /// <summary>Returns the parts that the fault concerns. Read them only after the last listing.</summary>
    public IEnumerable<PartProgress> PartsOf(ApplicationId application) => _parts[application];

    /// <summary>Returns whether a part that is not back could appear on the node.</summary>
    public bool IsWorthListing(RunningNode node)
    {
        var shard = _baseline.ShardOf(node);
        lock (_lock)
            return Missing.Any(missing => missing.Part.IsSubscriber || missing.Part.Shard == shard);
    }

    /// <summary>Returns whether every part is back, or has tried to work since the timestamp.</summary>
    public bool AreAllSeenSince(long timestamp)
    {
        lock (_lock)
            return Missing.All(missing => missing.AliveAt > timestamp);
    }

    /// <summary>Returns whether the shard's new primary was listed in this period, so that a part's absence means something.</summary>
    public bool HasListedPrimary(int shard, long from, long to)
    {
        lock (_lock)
            return _primaryListings.GetValueOrDefault(shard, []).Exists(at => at >= from && at <= to);
    }

    public void EndFault()
    {
        lock (_lock)
            _hasFaultEnded = true;
    }

    public void Observe(ClientListing listing)
    {
        lock (_lock)
        {
            var shard = _baseline.ShardOf(listing.Node);
            var isUsable = IsUsable(listing);
            if (isUsable && listing.IsPrimary && !_primaryListings.TryAdd(shard, [listing.At]))
                _primaryListings[shard].Add(listing.At);
            if (listing.IsPrimary && !_oldPrimaries.Contains(listing.Node.Name))
                _promoted.Add(shard);

            foreach (var listed in listing.Clients.Where(listed => listed.Current != ClientActivity.None && !listed.Client.IsOwn))
            {
                foreach (var progress in _parts[listed.Application].Where(progress => Shows(listing, shard, listed, progress.Part)))
                    Record(progress, listing, listed, isUsable);
            }

            _awaited = [.. Missing.Select(missing => missing.Part.Application)];
        }
    }

    private IEnumerable<PartProgress> Missing => _parts.SelectMany(parts => parts).Where(progress => progress.BackAt is null);

    // An old primary that resumes still calls itself the primary for a moment.
    private bool IsUsable(ClientListing listing)
    {
        var name = listing.Node.Name;
        var isReplicaAgain = !listing.IsPrimary && (_oldPrimaries.Contains(name) || _hasFaultEnded);
        if (listing.HasRestarted || isReplicaAgain)
            _recovered.Add(name);
        return !listing.IsLoading && (!_disturbed.Contains(name) || _recovered.Contains(name));
    }

    /// <summary>Returns whether the connection does the part's work.</summary>
    private bool Shows(ClientListing listing, int shard, ListedClient listed, ApplicationPart part)
    {
        if ((listed.Current & part.Activity) == ClientActivity.None || _baseline.HostOf(listed.Client) != part.Host)
            return false;

        // A subscription that already existed on another node does not replace the lost one.
        var isOldSubscription = _baseline.ActivityOf(listing, listed.Client)?.HasFlag(ClientActivity.Subscribes) == true;
        if (part.IsSubscriber && !isOldSubscription)
            return true;
        var hadSameRole = _oldPrimaries.Contains(listing.Node.Name) == part.UsedPrimary;
        return shard == part.Shard && (!part.IsSubscriber || hadSameRole);
    }

    private void Record(PartProgress progress, ClientListing listing, ListedClient listed, bool isUsable)
    {
        progress.AliveAt = listing.At;
        var isServed = isUsable && _primaryListings.ContainsKey(progress.Part.Shard) && (listing.IsPrimary || !progress.Part.NeedsPrimary);
        if (!isServed || progress.BackAt is not null)
            return;
        progress.BackAt = listing.At;
        progress.NeededSwitchBack =
            progress.Part.NeedsPrimary && _oldPrimaries.Contains(listing.Node.Name) && _promoted.Contains(progress.Part.Shard);
        progress.KeptConnection = !progress.Part.UsedPrimary && _baseline.ActivityOf(listing, listed.Client) is not null;
    }
}
