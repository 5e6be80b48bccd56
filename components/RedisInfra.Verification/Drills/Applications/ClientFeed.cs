using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Lists one node's connections again and again. A full list blocks a server with thousands of connections, so such a
/// server gives one only at first. Later it is asked by id, for its new connections and for those that the caller waits for.
/// </summary>
/// <remarks>
/// It has a connection of its own, so that its failures do not delay the drill's other queries.
/// A full list blocks a server that has thousands of connections. A server with more than 200 therefore gives only one full list, and is then asked by
/// id: for the new connections, and for up to 500 of those that the drill waits for.
/// </remarks>
internal sealed class ClientFeed(VerificationContext context, RunningNode node) : IDisposable
{
    private const int MaxFullList = 200;
    private const int MaxSamplePerApplication = 100;
    private const int MaxSample = 500;
    private const int IdsPerRequest = 1000;

    /// <summary>A server also takes ids for its internal clients, which it does not count as connections.</summary>
    private const int IdSlack = 100;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);
    private static readonly string[] s_info =
        ["INFO", "server", "clients", "persistence", "stats", "replication", "commandstats", "errorstats"];

    private readonly Dictionary<long, (ListedClient Listed, long At)> _known = [];
    private IRawConnection? _connection;
    private InfoReply? _primaryInfo;
    private string? _runId;
    private bool _hasRestarted;
    private long _received;
    private long _highestId;
    private long _listedAt;

    /// <summary>How far the ids are ahead of the number of received connections.</summary>
    private long _idOffset;

    public RunningNode Node => node;

    /// <summary>Whether a request has no timeout, so that a frozen server answers it as soon as it resumes.</summary>
    public bool IsPatient { get; set; }

    /// <summary>The timestamp of the latest listing.</summary>
    public long ListedAt => Volatile.Read(ref _listedAt);

    /// <summary>Whether one thread reads all of the server's connections.</summary>
    public bool ReadsInOrder { get; private set; }

    /// <param name="isAwaited">Chooses the known connections to sample. Null to list all connections.</param>
    /// <exception cref="RedisNodeException">The node did not answer, or refused.</exception>
    public async Task<ClientListing> ListAsync(Func<ApplicationId, bool>? isAwaited, CancellationToken stop)
    {
        try
        {
            _connection ??= await ConnectAsync().WaitAsync(stop);
            var info = InfoReply.Parse(await AskAsync(s_info, stop));
            var isContinuous = RecordCounters(info);
            var ids = isContinuous ? ChooseIds(isAwaited, info.Number("connected_clients") ?? 0) : null;
            var at = context.Time.GetTimestamp();
            var reply = await (ids is null ? AskAsync(["CLIENT", "LIST"], stop) : ListByIdAsync(ids, stop));
            var (clients, closed) = Remember(reply, ids, at);
            var isPrimary = info["role"] is "master";
            var counts = isPrimary && isContinuous && _primaryInfo is not null ? CommandCounts.Between(_primaryInfo, info) : null;
            _primaryInfo = isPrimary ? info : null;
            ReadsInOrder = info["io_threads_active"] is not "1";
            Volatile.Write(ref _listedAt, at);
            return new(node, at, isPrimary, clients)
            {
                Closed = closed,
                Counts = counts,
                History = isPrimary && !isContinuous ? CommandCounts.Between(new(), info) : null,
                HasRestarted = _hasRestarted,
                IsLoading = info["loading"] is "1",
            };
        }
        catch (Exception e) when (e is IOException or TimeoutException)
        {
            Dispose();
            throw new RedisNodeException(node.Name, RedisFailure.ReasonOf(e), refused: false, e);
        }
    }

    public void Dispose()
    {
        _connection?.Dispose();
        _connection = null;
    }

    public Task<IRawConnection> ConnectAsync() => context.Deployment.OperatorPassword is { } password
        ? context.NameAsync(context.Nodes.LogInAsync(node, AclUsers.Operator, password), s_timeout)
        : context.DialNamedAsync(node, s_timeout);

    private async Task<string> AskAsync(string[] command, CancellationToken stop)
    {
        var reply = await _connection!.AskAsync(command).WaitAsync(IsPatient ? Timeout.InfiniteTimeSpan : s_timeout, context.Time, stop);
        return reply.Split('\n', 2) is [['$', ..], var text] ? text : throw new RedisNodeException(node.Name, reply, refused: true);
    }

    private async Task<string> ListByIdAsync(List<long> ids, CancellationToken stop)
    {
        var pages = new List<string>();
        foreach (var page in ids.Select(id => id.ToString(CultureInfo.InvariantCulture)).Chunk(IdsPerRequest))
            pages.Add(await AskAsync(["CLIENT", "LIST", "ID", .. page], stop));
        return string.Join('\n', pages);
    }

    /// <summary>Returns whether the ids and counters continue those of the listing before.</summary>
    private bool RecordCounters(InfoReply info)
    {
        var received = info.Number("total_connections_received") ?? 0;
        var isSameProcess = info["run_id"] == _runId;
        var isContinuous = isSameProcess && received >= _received;
        if (!isSameProcess)
        {
            _hasRestarted = _runId is not null;
            _known.Clear();
        }

        if (!isContinuous)
            (_highestId, _idOffset) = (0, 0);
        (_runId, _received) = (info["run_id"], received);
        return isContinuous;
    }

    /// <summary>Returns null if the full list costs no more. Ids only rise, so those of the new connections are a range.</summary>
    private List<long>? ChooseIds(Func<ApplicationId, bool>? isAwaited, long connections)
    {
        var newIds = Math.Max(_received + _idOffset - _highestId, 0) + IdSlack;
        var areMostGone = newIds > 4 * connections;
        if (connections <= MaxFullList || areMostGone)
            return null;
        var known = isAwaited is null ? _known.Keys : Sample(isAwaited);
        return [.. known, .. Enumerable.Range(1, (int)newIds).Select(step => _highestId + step)];
    }

    // The connections take turns. A new one may not have told its user and library yet.
    private IEnumerable<long> Sample(Func<ApplicationId, bool> isAwaited) => _known.Values
        .Where(known => isAwaited(known.Listed.Application) || (known.Listed.IsNew && known.Listed.Recent == ClientActivity.None))
        .GroupBy(known => known.Listed.Application)
        .SelectMany(same => same.OrderBy(known => known.At).ThenBy(known => known.Listed.Client.IdleSeconds).Take(MaxSamplePerApplication))
        .OrderBy(known => known.At)
        .Take(MaxSample)
        .Select(known => known.Listed.Client.Id);

    /// <param name="asked">The ids that were requested. Null for all.</param>
    private (ImmutableArray<ListedClient> Listed, ImmutableArray<long> Closed) Remember(string reply, List<long>? asked, long at)
    {
        ListedClient Compare(ConnectedClient client) => _known.TryGetValue(client.Id, out var known)
            ? new(client, known.Listed.Client) { Since = known.At }
            : new(client, earlier: null);

        ImmutableArray<ListedClient> listed = [.. ConnectedClient.ParseAll(reply).Select(Compare)];
        ImmutableArray<long> closed =
            [.. (asked ?? [.. _known.Keys]).Where(_known.ContainsKey).Except(listed.Select(each => each.Client.Id))];
        foreach (var id in closed)
            _known.Remove(id);
        foreach (var each in listed)
        {
            _known[each.Client.Id] = (each, at);
            _highestId = Math.Max(_highestId, each.Client.Id);
        }

        _idOffset = Math.Max(_idOffset, _highestId - _received);
        return (listed, closed);
    }
}
