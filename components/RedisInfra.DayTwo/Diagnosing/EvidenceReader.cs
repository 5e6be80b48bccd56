using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Collects the evidence of one deployment. What cannot be read becomes a limit, and stops nothing else.</summary>
/// <remarks>
/// It reads the last 5,000 lines of each log. A process that was stopped for less than three seconds may go unseen, and the counters' times are exact
/// only to 30 s. RedisInfra's own commands and users are left out, and so is what happens around a drill, a restart or a change of role. Queues are
/// recognized by their names, and on Redis 7.0 with LRU or LFU eviction they are not read. The sampled lookups count as keyspace hits, but do not change
/// the order of eviction.
/// </remarks>
internal sealed class EvidenceReader(RunningDeployment deployment, TimeProvider time) : IDisposable
{
    private const int MaxSuspects = 50;

    private static readonly TimeSpan s_observation = TimeSpan.FromSeconds(2);

    // The monitor loop of a full server logs its clients once a minute.
    private static readonly TimeSpan s_loggedClientsAge = TimeSpan.FromSeconds(75);

    private readonly RedisNodes _nodes = new(deployment, time);
    private readonly ConcurrentQueue<string> _limits = new();

    /// <summary>The sizes of the keys in a backup, which replace the sample.</summary>
    public KeyProfile? ExactKeys { get; init; }

    /// <param name="status">The deployment's status, which is read meanwhile.</param>
    public async Task<DeploymentEvidence> ReadAsync(Task<DeploymentStatus> status, CancellationToken stop)
    {
        var history = EventReader.ReadAsync(deployment, time, stop);
        var queried = await FindNodesAsync();
        var first = await ReadInfoAsync(queried.DataNodes);
        var beganAt = time.GetUtcNow();
        var began = time.GetTimestamp();
        var answering = first.Where(reading => reading.Info is not null).ToList();
        var hotKeys = HotKeyReader.ReadAsync(_nodes, answering, s_observation, time, stop);
        await Task.Delay(s_observation, time, stop);
        var second = await ReadInfoAsync(answering.Select(reading => reading.Node));
        var elapsed = time.GetElapsedTime(began);
        var intervals = IntervalsOf(answering, second, elapsed);
        var hot = await hotKeys;

        // These come after the observation, so that they do not count as the application's work.
        var nodes = second.Where(reading => reading.Info is not null).Select(reading => reading.Node).ToList();
        var slowLogs = FromEachAsync(nodes, "the slow log", node => SlowLogReader.ReadAsync(_nodes, queried, node));
        var stalls = FromEachAsync(nodes, "the latency monitor", node => LatencyReader.ReadAsync(_nodes, node));
        var clients = FromEachAsync(nodes, "the clients", node => ReadClientsAsync(node, stop));
        var sentinels = queried.Nodes.Where(node => node.Kind == NodeKind.Sentinel);
        var denials = FromEachAsync([.. nodes, .. sentinels], "the failed logins", ReadDenialsAsync);
        var silent = queried.DataNodes.Except(nodes).ToList();
        var slowLog = await slowLogs;
        var keys = ExactKeys ?? await SampleAsync(queried, second, hot.Keys, slowLog, stop);
        var events = await history;
        var traces = new ClientTraces
        {
            Replies = await clients,
            Logged = [.. silent.SelectMany(node => LoggedClientsOf(node, events, beganAt))],
            SlowCommands = [.. StallSelection.OfCommands(slowLog, events)],
            Denials = await denials,
            Faults = [.. events.FaultsUntil(beganAt)],
        };
        var origins = await new ClientOriginReader(queried, time).ReadAsync(traces.Listed, [.. traces.Connections], stop);
        ImmutableArray<SlowCommand> slowCommands = [.. traces.SlowCommands.Select(command => command.With(origins))];
        var latencyEvents = StallSelection.OfEvents(await stalls, slowLog, events);
        var changes = SlowCommandBlame.Apply(deployment, events.Events, slowCommands);
        var observed = intervals.Select(each => each.Interval.PeriodOf(each.Node.Name, beganAt + elapsed) with { IsObserved = true });
        var periods = first
            .SelectMany(reading => CounterHistory.Of(reading.Node.Name, events.LogOf(reading.Node.Name), reading.Info, beganAt))
            .Concat(observed)
            .Select(period => period with { IsDisturbed = events.IsDisturbed(period.From, period.To) });
        foreach (var limit in GatewayFindings.LimitsOf(await status))
            _limits.Enqueue(limit);
        return new()
        {
            Status = await status,
            Nodes = [.. intervals.Select(each => each.Interval.ActivityOf(each.Node))],
            Counters = [.. CounterHistory.WithOwnFlushes(periods, events.TimesOf(LogNote.LoadFlushed))],
            Faults = [.. traces.Faults.Select(fault => fault.With(origins))],
            Events = LostPrimaryBlame.Apply(deployment, changes, events, (await status).CodedProblems),
            SlowCommands = [.. slowCommands.OrderByDescending(command => command.Milliseconds)],
            LatencyEvents = [.. latencyEvents.OrderByDescending(stall => stall.Milliseconds)],
            Clients = [.. traces.GroupBy(origins).OrderByDescending(group => group.Connections)],
            Denials = [.. traces.Denials.Select(denial => denial.With(origins))],
            HotKeys = hot.Keys,
            Keys = keys,
            Shards = queried.DataNodes.ToImmutableDictionary(node => node.Name, node => node.Shard, StringComparer.Ordinal),
            LastLoad = events.TimesOf(LogNote.LoadStarted) is [.., var last] ? last : null,
            Limits = [.. silent.Select(LimitOfSilent), .. _limits.Order(StringComparer.Ordinal), .. events.Limits, .. hot.Limits],
        };
    }

    public void Dispose() => _nodes.Dispose();

    private static string LimitOfSilent(RunningNode node) =>
        $"{node.Name} does not answer, so its load, slow commands and latency events are unknown";

    private static List<(RunningNode Node, InfoInterval Interval)> IntervalsOf(
        List<NodeReading> first, NodeReading[] second, TimeSpan elapsed) =>
    [
        .. from pair in first.Zip(second)
           where pair.Second.Info is not null
           select (pair.Second.Node, new InfoInterval(pair.First.Info!, pair.Second.Info!, elapsed)),
    ];

    private async Task<RunningDeployment> FindNodesAsync()
    {
        if (!deployment.ReachableFromHere && deployment.Service is null)
            return deployment with { Nodes = [] }; // the status says so
        if (deployment.Service is null)
            return deployment;
        try
        {
            return await new Verifier(time).FindPrimariesAsync(deployment, _nodes);
        }
        catch (RedisNodeException e)
        {
            _limits.Enqueue($"the endpoint cannot be queried: {e.Reason}");
            return deployment with { Nodes = [] };
        }
    }

    private Task<NodeReading[]> ReadInfoAsync(IEnumerable<RunningNode> nodes) => NodeReading.OfAsync(_nodes, nodes, "all");

    private async Task<ImmutableArray<ClientReply>> ReadClientsAsync(RunningNode node, CancellationToken stop)
    {
        Task<string> ListAsync() => _nodes.TextAsync(node, Login.Operator, "CLIENT", "LIST");

        var first = await ListAsync();
        if (!ClientList.HasLongTransaction(first))
            return [new(node.Name, first)];
        await Task.Delay(s_observation, time, stop);
        return [new(node.Name, await ListAsync(), first)];
    }

    private async Task<ImmutableArray<Denial>> ReadDenialsAsync(RunningNode node) =>
        Denial.Parse(deployment, node.Name, await _nodes.TableAsync(node, Login.Operator, "ACL", "LOG", "128"), time.GetUtcNow());

    private static ImmutableArray<ClientGroup> LoggedClientsOf(RunningNode node, EventHistory history, DateTimeOffset now) =>
        history.LogOf(node.Name)
            .Where(entry => now - entry.At <= s_loggedClientsAge)
            .Select(entry => ClientList.ParseLogged(node.Name, entry.Message))
            .LastOrDefault(groups => !groups.IsEmpty, []);

    private async Task<KeyProfile?> SampleAsync(
        RunningDeployment queried,
        NodeReading[] readings,
        ImmutableArray<HotKey> hotKeys,
        ImmutableArray<SlowCommand> slowCommands,
        CancellationToken stop)
    {
        if (Array.TrueForAll(readings, reading => reading.Info is null))
            return null;
        var slowKeys = slowCommands.OrderByDescending(command => command.Milliseconds).Select(command => command.Key);
        var suspects = hotKeys.Select(key => key.RawName).Concat(slowKeys).OfType<string>().Distinct(StringComparer.Ordinal);
        return await KeySampler.ReadAsync(queried, _nodes, readings, [.. suspects.Take(MaxSuspects)], time, stop);
    }

    /// <param name="subject">What is read, for the limit that names a node's failure.</param>
    private async Task<ImmutableArray<T>> FromEachAsync<T>(
        List<RunningNode> nodes, string subject, Func<RunningNode, Task<ImmutableArray<T>>> read)
    {
        var results = await Task.WhenAll(nodes.Select(ReadOrNoteAsync));
        return [.. results.SelectMany(items => items)];

        async Task<ImmutableArray<T>> ReadOrNoteAsync(RunningNode node)
        {
            try
            {
                return await read(node);
            }
            catch (RedisNodeException e)
            {
                _limits.Enqueue($"cannot read {subject} of {node.Name}: {PrintableText.Of(e.Reason)}");
                return [];
            }
        }
    }
}
