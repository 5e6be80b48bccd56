using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Finds a node's long queues, and reads each several times to see whether it moves. It reads no job.</summary>
internal sealed class QueueReader(string node, KeyQueries queries, TimeProvider time)
{
    /// <summary>The length from which a queue is of interest.</summary>
    public const long MinLength = 1000;

    private const int MaxQueues = 8;
    private const int MaxFamilies = 5;
    private const int Pauses = 7;
    private const int MinGrowingSteps = 3;

    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(0.1);

    // Bull and BullMQ keep each job in a hash, beside these keys.
    private static readonly string[] s_siblings = ["wait", "paused", "prioritized", "delayed", "completed", "failed"];

    /// <summary>Guesses queues from the sampled jobs, because a sample seldom has the one list among its many jobs.</summary>
    public static IEnumerable<string> GuessNames(DatabaseSample sample) => sample.Measured
        .Where(key => key.Type is "hash")
        .Select(key => Encoding.UTF8.GetString(key.Name))
        .CountBy(name => name[..(name.LastIndexOf(':') + 1)], StringComparer.Ordinal)
        .OrderByDescending(family => family.Value)
        .Take(MaxFamilies)
        .SelectMany(family => s_siblings.Select(sibling => family.Key + sibling));

    public async Task<List<QueueState>> ReadAsync(IEnumerable<DatabaseSample> samples, CancellationToken stop)
    {
        var candidates = samples
            .SelectMany(sample => sample.Measured.Where(MayBeQueue), (sample, key) => (sample.Database, Key: key))
            .OrderByDescending(each => each.Key.Bytes)
            .Take(MaxQueues);
        var found = new List<(MeasuredKey Key, QueueState State)>();
        foreach (var (database, key) in candidates)
        {
            if (await ReadAsync(database, key) is { Length: >= MinLength } state)
                found.Add((key, state));
        }

        var lengths = await WatchLengthsAsync(found, stop);
        var queues = new List<QueueState>();
        foreach (var ((key, before), history) in found.Zip(lengths))
        {
            var now = await ReadAsync(before.Database, key);
            var groups = now.Groups.Select(group => group.Since(before.Groups.FirstOrDefault(each => each.Name == group.Name)));
            queues.Add(now with
            {
                Growth = now.Length - before.Length,
                GrowsSteadily = GrowsSteadily([before.Length, .. history, now.Length]),
                IdleSeconds = before.IdleSeconds,
                Groups = [.. groups],
            });
        }

        return queues;
    }

    private static bool GrowsSteadily(List<long> lengths)
    {
        var steps = lengths.Zip(lengths.Skip(1), (before, after) => after - before).ToList();
        return steps.TrueForAll(step => step >= 0) && steps.Count(step => step > 0) >= MinGrowingSteps;
    }

    // An element takes at least one byte.
    private static bool MayBeQueue(MeasuredKey key) => key.Bytes >= MinLength && !KeyPrefix.IsOurs(key.Name)
        && (key.Type is "list" or "stream" || (key.Type is "zset" && KeyPurpose.IsOfQueue(Encoding.UTF8.GetString(key.Name))));

    /// <summary>Returns each queue's lengths after some pauses. A slow connection gets fewer readings.</summary>
    private async Task<List<List<long>>> WatchLengthsAsync(List<(MeasuredKey Key, QueueState State)> queues, CancellationToken stop)
    {
        var lengths = queues.ConvertAll(_ => new List<long>());
        var began = time.GetTimestamp();
        for (var pause = 0; pause < Pauses && queues.Count > 0 && time.GetElapsedTime(began) < Pauses * s_pause; pause++)
        {
            await Task.Delay(s_pause, time, stop);
            foreach (var ((key, state), history) in queues.Zip(lengths))
            {
                await queries.SelectAsync(state.Database);
                history.Add(await queries.ReadLengthAsync(key));
            }
        }

        return lengths;
    }

    private async Task<QueueState> ReadAsync(int database, MeasuredKey key)
    {
        await queries.SelectAsync(database);

        // Before Redis 7.2, reading the length counts as a use.
        var idleSeconds = await queries.ReadIdleSecondsAsync(key.Name);
        return new(PrintableText.Of(key.Name), node, database, key.Type, await queries.ReadLengthAsync(key))
        {
            Bytes = key.Bytes,
            IdleSeconds = idleSeconds,
            Groups = key.Type is "stream" ? [.. await queries.ReadGroupsAsync(key.Name)] : [],
        };
    }
}
