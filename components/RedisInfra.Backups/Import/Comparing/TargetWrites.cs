using System.IO.Hashing;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Knows from client tracking which of a deployment's keys were not written, so that they need no second reading. It takes the same memory
/// for any number of writes. If tracking is refused or lost, every key may have been written.
/// </summary>
internal sealed class TargetWrites : IDisposable
{
    private const int Buckets = 1 << 20;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_collectionInterval = TimeSpan.FromSeconds(1);

    private readonly List<ChangeFeed> _feeds = [];
    private readonly Lock _collecting = new();
    private readonly TimeProvider _time;

    /// <summary>The <see cref="Mark"/> after the last write to a name of each bucket.</summary>
    private readonly int[] _writtenAt = new int[Buckets];
    private ITimer? _collector;
    private int _anyWrittenAt;
    private volatile bool _isBlind;

    private TargetWrites(TimeProvider time) => _time = time;

    /// <summary>A number for the present moment, which grows.</summary>
    public int Mark
    {
        get
        {
            // A collection that is under way may still take a later write, and give it this mark.
            lock (_collecting)
                return field;
        }
        private set;
    }

    public static async Task<TargetWrites> WatchAsync(ComparedSides sides, CancellationToken stop)
    {
        var writes = new TargetWrites(sides.Time);
        using var timeout = new CancellationTokenSource(s_timeout, sides.Time);
        await using var onStop = stop.Register(timeout.Cancel);
        Stream? opening = null;
        try
        {
            foreach (var shard in sides.Target.Shards)
            {
                opening = await TargetReader.DialAsync(sides.Writer.Deployment, shard.Server, timeout.Token);
                writes._feeds.Add(await ChangeFeed.OpenAsync(opening, sides.Writer.Deployment.OperatorAuthArguments, timeout.Token));
            }

            writes._collector = sides.Time.CreateTimer(_ => writes.Collect(), state: null, s_collectionInterval, s_collectionInterval);
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            await (opening?.DisposeAsync() ?? ValueTask.CompletedTask);
            writes.Dispose();
            stop.ThrowIfCancellationRequested();
        }

        return writes;
    }

    /// <summary>Learns of all writes that were made before the call.</summary>
    public async Task CatchUpAsync(CancellationToken stop)
    {
        try
        {
            var hasAll = !_isBlind && !(await Task.WhenAll(_feeds.Select(feed => feed.AnswersAsync(s_timeout, _time, stop)))).Contains(false);
            if (hasAll)
                Collect();
            else
                Dispose();
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            Dispose();
        }

        stop.ThrowIfCancellationRequested();
    }

    /// <summary>Returns false if no key of that name was written between a mark and the last <see cref="CatchUpAsync"/>.</summary>
    public bool MayHaveWritten(byte[] name, int mark) => _isBlind || (_anyWrittenAt > mark && _writtenAt[BucketOf(name)] > mark);

    public void Dispose()
    {
        _isBlind = true;
        _collector?.Dispose();
        _feeds.ForEach(feed => feed.Dispose());
    }

    private static int BucketOf(byte[]? name) => (int)(XxHash3.HashToUInt64(name) % Buckets);

    private void Collect()
    {
        lock (_collecting)
        {
            var mark = ++Mark;
            try
            {
                foreach (var (names, flushed) in _feeds.Select(feed => feed.Take()))
                {
                    foreach (var name in names)
                        _writtenAt[BucketOf(name)] = mark;
                    if (flushed)
                        Array.Fill(_writtenAt, mark);
                    if (flushed || names.Count > 0)
                        _anyWrittenAt = mark;
                }
            }
            catch (IOException)
            {
                Dispose();
            }
        }
    }
}
