using System.Collections.Concurrent;
using System.Globalization;

namespace RedisInfra.Chaos;

/// <summary>Writes to every node of a shard, whatever its role, to learn when each node is writable and which writes a replica has confirmed.</summary>
internal sealed class ShardWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(10);

    private readonly string _hashTag;
    private readonly WriteLedger _ledger;
    private readonly ConcurrentDictionary<string, long> _confirmed = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<WritablePeriod> _periods = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;
    private (string Node, TimeSpan Until) _excused;

    /// <param name="hashTag">A hash tag whose slot belongs to the shard.</param>
    public ShardWatch(IEnumerable<LocalNode> nodes, string hashTag, WriteLedger ledger)
    {
        (_hashTag, _ledger) = (hashTag, ledger);
        _running = Task.WhenAll(nodes.Select(WatchAsync));
    }

    /// <summary>The key to which the watch writes a growing number while that node is writable.</summary>
    public string KeyOf(LocalNode node) => $"{_hashTag}:watch:{node.Name}";

    /// <summary>The last number written to that node that a replica has confirmed, or 0.</summary>
    public long LastConfirmedBy(LocalNode node) => _confirmed.GetValueOrDefault(node.Name);

    /// <summary>Excuses the writes that this node has accepted so far, because it could not know of its replacement.</summary>
    public void Excuse(LocalNode node) => _excused = (node.Name, _ledger.Now);

    /// <summary>Stops writing, and returns the nodes that have accepted a write since that time.</summary>
    public async Task<IReadOnlyList<string>> WritersSinceAsync(TimeSpan time)
    {
        await StopAsync();
        return [.. JudgedPeriods().Where(period => period.To > time).Select(period => period.Node).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Stops writing, and fails if two nodes were writable at the same time.</summary>
    public async Task EnsureSingleWriterAsync()
    {
        await StopAsync();
        var overlaps =
            from one in JudgedPeriods()
            from other in JudgedPeriods()
            where one.Node != other.Node && one.From <= other.From && other.From < one.To
            select string.Create(CultureInfo.InvariantCulture, $"{one.Node} and {other.Node} both accepted writes at {other.From.TotalSeconds:0.00} s");
        if (overlaps.FirstOrDefault() is { } overlap)
            throw new ScenarioFailedException(overlap);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    private IEnumerable<WritablePeriod> JudgedPeriods() => _periods.Where(period => period.Node != _excused.Node || period.To > _excused.Until);

    private async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
    }

    private async Task WatchAsync(LocalNode node)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                using var connection = await PlainConnection.OpenAsync(node, _stop.Token);
                while (!_stop.IsCancellationRequested)
                {
                    await WriteUntilRefusedAsync(node, connection);
                    await Task.Delay(s_pause);
                }
            }
            catch (Exception e) when (e is IOException or OperationCanceledException)
            {
                // The node is down or has closed its connections, or the watch has ended.
                await Task.Delay(s_pause);
            }
        }
    }

    private async Task WriteUntilRefusedAsync(LocalNode node, PlainConnection connection)
    {
        WritablePeriod? period = null;
        try
        {
            var sentAt = _ledger.Now;
            while (await connection.AskAsync(string.Create(CultureInfo.InvariantCulture, $"SET {KeyOf(node)} {sentAt.Ticks}"), _stop.Token) is "+OK")
            {
                period = new(node.Name, period?.From ?? _ledger.Now, sentAt);
                if (await connection.AskAsync("WAIT 1 20", _stop.Token) is [':', not '0', ..])
                    _confirmed[node.Name] = sentAt.Ticks;
                await Task.Delay(s_pause);
                sentAt = _ledger.Now;
            }
        }
        finally
        {
            if (period is not null)
                _periods.Enqueue(period);
        }
    }

    /// <summary>A time in which a node accepted every write. It runs from the first reply to the last request, so that delays cannot stretch it.</summary>
    private sealed record WritablePeriod(string Node, TimeSpan From, TimeSpan To);
}
