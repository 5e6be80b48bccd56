using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Finds a node's long queues, and reads each twice to see whether it moves. It reads no job.</summary>
internal sealed class QueueReader(string node, KeyQueries queries, TimeProvider time)
{
    /// <summary>The length from which a queue is of interest.</summary>
    public const long MinLength = 1000;

    private const int MaxQueues = 8;
    private const int MaxFamilies = 5;

    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(0.7);

    // Bull and BullMQ keep each job in a hash, beside these keys.
    private static readonly string[] s_siblings = ["wait", "paused", "prioritized", "completed", "failed"];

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

        if (found.Count > 0)
            await Task.Delay(s_pause, time, stop);
        var queues = new List<QueueState>();
        foreach (var (key, before) in found)
        {
            var now = await ReadAsync(before.Database, key);
            var groups = now.Groups.Select(group => group.Since(before.Groups.FirstOrDefault(each => each.Name == group.Name)));
            queues.Add(now with { Growth = now.Length - before.Length, Groups = [.. groups] });
        }

        return queues;
    }

    // An element takes at least one byte.
    private static bool MayBeQueue(MeasuredKey key) => key.Bytes >= MinLength && !KeyPrefix.IsOurs(key.Name)
        && (key.Type is "list" or "stream" || (key.Type is "zset" && KeyPurpose.IsOfQueue(Encoding.UTF8.GetString(key.Name))));

    private async Task<QueueState> ReadAsync(int database, MeasuredKey key)
    {
        await queries.SelectAsync(database);
        return new(PrintableText.Of(key.Name), node, database, key.Type, await queries.ReadLengthAsync(key))
        {
            Bytes = key.Bytes,
            Groups = key.Type is "stream" ? [.. await queries.ReadGroupsAsync(key.Name)] : [],
        };
    }
}
