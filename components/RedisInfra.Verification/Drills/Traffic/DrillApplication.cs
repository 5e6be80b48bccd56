using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Simulates an application during a drill. Each of its two StackExchange.Redis clients writes, reads and subscribes on every shard. The
/// clients connect through RedisInfra.Client, so they measure what a user of that package would see.
/// </summary>
internal sealed class DrillApplication : IAsyncDisposable
{
    private readonly ImmutableArray<IApplicationClient> _clients;
    private readonly TimeProvider _time;
    private readonly ImmutableArray<(Shard Shard, WriteLoop Writes, ReadLoop Reads)> _loops;
    private readonly ImmutableArray<MessageLoop> _messages;
    private readonly BackgroundTasks _running;

    private DrillApplication(
        RunningDeployment deployment,
        ImmutableArray<IApplicationClient> clients,
        IEnumerable<Shard> shards,
        ImmutableArray<Shard> targets,
        TimeProvider time)
    {
        (_clients, _time) = (clients, time);
        Run = Guid.NewGuid().ToString("N", CultureInfo.InvariantCulture)[..8];
        _loops =
        [
            .. from shard in shards
               from index in Enumerable.Range(0, clients.Length)
               let key = $"redisinfra:drill:{{{SlotTag.For(shard, clients[index], index)}}}:{Run}:client-{index}"
               let writes = new WriteLoop(clients[index], key, time)
               select (shard, writes, new ReadLoop(clients[index], writes.Log, time)),
        ];
        _messages = [.. _loops.Select(l => l.Shard).Distinct().SelectMany(MessageLoopsOf)];

        var observing = Pace.ForObserving(deployment, Pace.Pause);
        var tasks = new List<Func<CancellationToken, Task>>();
        foreach (var (shard, writes, reads) in _loops)
        {
            tasks.Add(stop => writes.RunAsync(targets.Contains(shard) ? Pace.Pause : observing, stop));
            tasks.Add(stop => reads.RunAsync(observing, stop));
        }

        foreach (var messages in _messages)
            tasks.Add(stop => messages.RunAsync(Pace.ForObserving(deployment, MessageLoop.Pause), stop));
        _running = new(tasks);
    }

    /// <summary>The unique ID that is part of every key of this drill.</summary>
    public string Run { get; }

    /// <param name="targets">The shards that may lose their primary.</param>
    public static async Task<DrillApplication> StartAsync(
        VerificationContext context, IEnumerable<Shard> shards, ImmutableArray<Shard> targets, TimeProvider time) =>
        new(context.Deployment, [await context.ConnectAsync(), await context.ConnectAsync()], shards, targets, time);

    /// <summary>Returns a hash tag that maps keys to the shard.</summary>
    public string TagOf(Shard shard) => SlotTag.For(shard, _clients[0]);

    /// <summary>Returns whether every write loop has had a write acknowledged since the timestamp.</summary>
    public bool WroteSince(long timestamp) => _loops.All(l => l.Writes.Log.WroteSince(timestamp));

    /// <summary>Returns the longest time that any of the shard's write loops went without an acknowledged write.</summary>
    public TimeSpan WriteGapOf(Shard shard, long from, long to, PathStalls? except = null) =>
        LoopsOf(shard).Max(l => Gaps.Longest(l.Writes.Log.Acknowledgements, from, to, _time, except));

    /// <summary>Returns the longest time that any of the shard's read loops went without a reply.</summary>
    public TimeSpan ReadGapOf(Shard shard, long from, long to, PathStalls? except = null) =>
        LoopsOf(shard).Max(l => Gaps.Longest(l.Reads.Snapshot().Where(r => r.Answered).Select(r => r.Ended), from, to, _time, except));

    /// <summary>Returns whether every subscriber that ever received a message has received one since the timestamp.</summary>
    public bool ReceivedSince(long timestamp) => _messages.All(loop => loop.Snapshot() is not [.., var last] || last > timestamp);

    /// <summary>Returns the longest time that any subscriber went without a message. Null if one had received none before.</summary>
    public TimeSpan? MessageGap(long from, long to)
    {
        var received = _messages.Select(loop => loop.Snapshot()).ToList();
        var workedBefore = received.TrueForAll(times => times is [var first, ..] && first <= from);
        return workedBefore ? received.Max(times => Gaps.Longest(times, from, to, _time)) : null;
    }

    public IReadOnlyList<Write> WritesOf(Shard shard) => [.. LoopsOf(shard).SelectMany(l => l.Writes.Log.Snapshot())];

    public IReadOnlyList<Read> Reads => [.. _loops.SelectMany(l => l.Reads.Snapshot())];

    /// <summary>Describes the shard's failed writes since the timestamp, as a count per cause. Empty if none failed.</summary>
    public string FailuresOf(Shard shard, long since = long.MinValue) => string.Join(", ", WritesOf(shard)
        .Where(w => w.Failure is not null && w.Ended > since)
        .CountBy(w => w.Failure!, StringComparer.Ordinal)
        .Select(f => string.Create(CultureInfo.InvariantCulture, $"{f.Value} {f.Key}")));

    public Task StopAsync() => _running.StopAsync();

    /// <summary>Makes the client rediscover the primaries before it reads the keys back.</summary>
    public Task RefreshAsync() => _clients[0].RefreshAsync();

    /// <summary>Reads every key back from the primaries, and deletes it. The application must have stopped.</summary>
    /// <param name="excused">Writes that may be lost although they were acknowledged.</param>
    public Task<WriteTally> TallyAsync(Func<Write, bool> excused) => TallyAsync(_loops.SelectMany(l => l.Writes.Log.Snapshot()), excused);

    /// <summary>Reads back and deletes the keys of the given writes, such as those of a probe.</summary>
    public Task<WriteTally> TallyAsync(IEnumerable<Write> writes, Func<Write, bool> excused) =>
        WriteTally.CountAsync(_clients[0], writes, excused, _time);

    public async ValueTask DisposeAsync()
    {
        await _running.DisposeAsync();
        foreach (var client in _clients)
            client.Dispose();
    }

    private MessageLoop[] MessageLoopsOf(Shard shard)
    {
        var channel = $"redisinfra:drill:{{{TagOf(shard)}}}:{Run}";
        return [new(_clients[0], _clients[1], channel, _time), new(_clients[1], _clients[0], channel, _time)];
    }

    private IEnumerable<(Shard Shard, WriteLoop Writes, ReadLoop Reads)> LoopsOf(Shard shard) => _loops.Where(l => l.Shard == shard);
}
