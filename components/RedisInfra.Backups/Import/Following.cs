using System.Globalization;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>
/// Copies again what was written at a source while, and after, its keys were copied, until nothing is written there any more: so its clients can
/// move without losing a write.
/// </summary>
/// <param name="begins">Called once all keys are copied: from then on the source's clients may stop.</param>
internal sealed class Following(KeyScan scan, IReadOnlyList<ChangeFeed> feeds, Action begins, TimeProvider time) : IDisposable
{
    /// <summary>Without a write for so long, the source has no clients left that write.</summary>
    private static readonly TimeSpan s_quiet = TimeSpan.FromSeconds(10);

    /// <summary>Who takes longer to answer may have clients that wait for it, too.</summary>
    private static readonly TimeSpan s_prompt = TimeSpan.FromSeconds(1);

    /// <summary>Who answers nothing for so long isn't waited for.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    private const int AtOnce = 500;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    /// <returns>The tally with what was followed, and the keys that the source has in the end: that many have to be here.</returns>
    /// <exception cref="IOException">The source doesn't say any more whether anything is written.</exception>
    public async Task<KeyTally> RunAsync(KeyWriter writer, KeyTally copied, CancellationToken stop)
    {
        begins();
        try
        {
            var followed = await FollowAsync(writer, stop);
            var there = (await scan.CountAsync()).ToList();
            var expiring = there.Sum(d => d.Expiring);
            // What had expired before it was copied may still be counted there.
            var expired = Math.Min(copied.Expired, expiring);
            return copied with { Written = there.Sum(d => d.Keys) - expired, Expiring = expiring - expired, Followed = followed };
        }
        catch (IOException e)
        {
            throw new IOException(string.Create(CultureInfo.InvariantCulture,
                $"{e.Message}: {copied.Written} keys were copied, but later writes to the source may be missing. Import again with --overwrite once the source answers [source-lost]"), e);
        }
    }

    public void Dispose()
    {
        foreach (var feed in feeds)
            feed.Dispose();
    }

    private async Task<long> FollowAsync(KeyWriter writer, CancellationToken stop)
    {
        var (followed, last, heard) = (0L, time.GetTimestamp(), time.GetTimestamp());
        while (time.GetElapsedTime(last) < s_quiet)
        {
            if ((await Task.WhenAll(feeds.Select(f => f.AnswersAsync(s_prompt, time, stop)))).All(answers => answers))
                heard = time.GetTimestamp();
            else if (time.GetElapsedTime(heard) < s_patience)
                last = time.GetTimestamp();
            else
                throw new IOException(string.Create(CultureInfo.InvariantCulture, $"hasn't answered for {s_patience.TotalSeconds} s"));
            foreach (var keys in feeds.SelectMany(f => f.Take()).Distinct().Chunk(AtOnce))
            {
                var written = await CopyAsync(writer, keys, stop);
                followed += written;
                // What expires there does so here, too: nobody wrote it.
                if (written > 0)
                    last = time.GetTimestamp();
            }

            await Task.Delay(s_pause, time, stop);
        }

        // Who reads a stream in a group changes it, and no server tells that.
        foreach (var streams in writer.Streams.Chunk(AtOnce))
            await CopyAsync(writer, streams, stop);
        return followed;
    }

    private async Task<long> CopyAsync(KeyWriter writer, RedisKey[] keys, CancellationToken stop)
    {
        var written = 0L;
        foreach (var database in await scan.DatabasesAsync())
        {
            var entries = await Task.WhenAll(keys.Select(key => scan.ReadAsync(database, key, () => writer.Now)));
            await writer.MakeRoomAsync(entries.Max(e => e.Value.Length));
            await Task.WhenAll(entries.Select(e => e.Value.Length > 0 ? writer.WriteAsync(e, stop) : writer.DeleteAsync(e.Key, database, stop)));
            written += entries.Count(e => e.Value.Length > 0);
        }

        return written;
    }
}
