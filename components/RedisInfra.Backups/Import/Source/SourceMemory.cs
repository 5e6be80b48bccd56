using System.Globalization;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>
/// Tracks how much a source's primaries can buffer for a reader. Unread replies count towards <c>maxmemory</c>, so they
/// make a full server evict keys or refuse writes.
/// </summary>
internal sealed class SourceMemory(TimeProvider time)
{
    /// <summary>Each connection has a reply buffer of this size anyway.</summary>
    private const long ReplyBufferBytes = 16 * 1024;

    private static readonly TimeSpan s_maxAge = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, InfoReply> _lastByProcess = new(StringComparer.Ordinal);
    private InfoReply[] _limited = [];
    private long? _readAt;
    private long _refusedWrites;

    /// <summary>The keys that the primaries have evicted since the first reading.</summary>
    public long EvictedKeys { get; private set; }

    public bool IsLimited => _limited.Length > 0;

    /// <summary>The bytes of replies that may be outstanding. Most of the free memory is left to the source's clients.</summary>
    public long Window => Math.Max(ReplyBufferBytes, Least(info => Math.Max(FreeOf(info) / 4, LimitOf(info) / 10_000)));

    /// <summary>The size of the largest value that is worth reading only to compare it. No value can be read in parts.</summary>
    public long LargestValue => Least(info => Math.Max(FreeOf(info), LimitOf(info) / 100));

    public Task RefreshIfDueAsync(IEnumerable<IServer> primaries)
    {
        var isFresh = _readAt is { } at && time.GetElapsedTime(at) < s_maxAge;
        return isFresh ? Task.CompletedTask : RefreshAsync(primaries);
    }

    /// <exception cref="IOException">A primary did not answer.</exception>
    public async Task RefreshAsync(IEnumerable<IServer> primaries)
    {
        var infos = await KeyScan.AskSourceAsync(() => Task.WhenAll(primaries.Select(primary => KeyScan.InfoAsync(primary))));
        foreach (var (primary, info) in primaries.Zip(infos))
        {
            var process = $"{primary.EndPoint} {info["run_id"]}";
            var last = _lastByProcess.GetValueOrDefault(process, info);
            EvictedKeys += Math.Max(0, EvictionsOf(info) - EvictionsOf(last));
            _refusedWrites += Math.Max(0, RefusalsOf(info) - RefusalsOf(last));
            _lastByProcess[process] = info;
        }

        _limited = Array.FindAll(infos, info => LimitOf(info) > 0);
        _readAt = time.GetTimestamp();
    }

    /// <summary>Returns a warning if a primary hides what the limits on reading depend on. Otherwise null.</summary>
    public string? DescribeHiddenLimit()
    {
        var isHidden = _lastByProcess.Values.Any(info => info.Number("maxmemory") is null);
        return isHidden
            ? "hides its memory limit, so reading is not slowed down to fit it. Watch the source's evictions [source-memory]"
            : null;
    }

    /// <summary>Returns a warning if a primary has no room for the backlog that its first replica creates. Otherwise null.</summary>
    public string? DescribeBacklog()
    {
        var backlogs =
            from info in _limited
            let backlog = info.Number("repl_backlog_size") ?? 0
            where info["repl_backlog_active"] is "0" && backlog > FreeOf(info)
            select backlog;
        if (!backlogs.Any())
            return null;
        var bytes = backlogs.Max().ToString("#,0", CultureInfo.InvariantCulture);
        return $"is full, and sending a snapshot gives it a replication backlog of up to {bytes} bytes. "
            + "Raise its maxmemory by that much, or it makes room by evicting keys or refusing writes [source-memory]";
    }

    /// <summary>Returns a warning if the source has evicted keys or refused writes since the first reading. Otherwise null.</summary>
    public string? DescribeLosses()
    {
        if (EvictedKeys == 0 && _refusedWrites == 0)
            return null;
        var losses = string.Create(
            CultureInfo.InvariantCulture, $"evicted {EvictedKeys:#,0} keys and refused {_refusedWrites:#,0} writes");
        return $"{losses} for lack of memory while it was read. The counts include those that its own clients caused. "
            + "Raise its maxmemory for the move [source-memory]";
    }

    private static long LimitOf(InfoReply info) => info.Number("maxmemory") ?? 0;

    private static long FreeOf(InfoReply info) =>
        LimitOf(info) - (info.Number("used_memory") ?? 0) + (info.Number("mem_not_counted_for_evict") ?? 0);

    private static long EvictionsOf(InfoReply info) => info.Number("evicted_keys") ?? 0;

    private static long RefusalsOf(InfoReply info) => InfoReply.ParseNested(info["errorstat_OOM"]).Number("count") ?? 0;

    private long Least(Func<InfoReply, long> bytes) => IsLimited ? _limited.Min(bytes) : long.MaxValue;
}
