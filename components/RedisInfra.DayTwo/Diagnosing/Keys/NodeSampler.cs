using System.Globalization;
using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Measures a shard's keys on one of its nodes: the suspects, a random sample, and then the huge keys.</summary>
/// <param name="isExpiringMany">Whether many of the shard's keys have expired and are not yet deleted.</param>
internal sealed class NodeSampler(NodeReading reading, bool isExpiringMany, TimeProvider time)
{
    private const int SampleSize = 20_000;
    private const int MinSampleOfDatabase = 500;
    private const int MaxSuspects = 100;
    private const int BusyOperationsPerSecond = 200;
    private const int RoundTripProbes = 3;

    // The sample explains the node's memory if it falls short by less than both of these.
    private const long MinUnexplainedBytes = 8 * 1024 * 1024;
    private const double MinUnexplainedShare = 0.1;

    private const string UseBackup = "`redisinfra diagnose --from LOCATION` reads every key of a backup";

    private static readonly TimeSpan s_longRoundTrip = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_sampleTime = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan s_queueSearchTime = TimeSpan.FromSeconds(0.7);
    private static readonly TimeSpan s_totalTime = TimeSpan.FromSeconds(4);

    private readonly InfoReply _info = reading.Info!;
    private readonly long _began = time.GetTimestamp();
    private readonly List<string> _limits = [];
    private SamplingPace _pace = SamplingPace.Gentle;

    public string Node => reading.Node.Name;

    /// <summary>One sample for each database that has keys, the smallest first. They keep what was measured before a failure.</summary>
    public IReadOnlyList<DatabaseSample> Samples { get; } = [.. DatabasesOf(reading.Info!).OrderBy(sample => sample.Keys)];

    public IEnumerable<string> Limits => _limits.Concat(
        Unnamed.Select(key => $"{key.Sentence} in database {key.Database}, whose name was not found in time; {UseBackup}."));

    public List<QueueState> Queues { get; } = [];

    public List<UnnamedKey> Unnamed { get; } = [];

    private bool IsCluster => _info["redis_mode"] is "cluster" || _info["server_mode"] is "cluster";

    private bool IsBusy => !reading.IsReplica && _info.Number("instantaneous_ops_per_sec") >= BusyOperationsPerSecond;

    private TimeSpan Elapsed => time.GetElapsedTime(_began);

    public async Task RunAsync(KeyQueries queries, string[] credentials, IReadOnlyList<string> suspects, CancellationToken stop)
    {
        await queries.LogInAsync(credentials, isClusterReplica: IsCluster && reading.IsReplica);
        _pace = await ChoosePaceAsync(queries);
        await SampleAsync(queries, await SelectOwnAsync(queries, suspects), stop);
        if (!queries.CanMeasureBytes)
        {
            _limits.Add($"The sizes of keys are unknown, because the server refuses MEMORY USAGE; {UseBackup}.");
            return;
        }

        await CountElementsAsync(queries);
        var search = new HugeKeySearch(queries, _pace, hasTime: () => Elapsed < s_totalTime);
        var partial = Samples.Where(sample => !sample.IsComplete).ToList();
        await SearchQueuesAsync(queries, partial);
        if (await SearchHintedAsync(search, partial))
            await SearchUnhintedAsync(search, partial);
        var evictsByUse = _info["maxmemory_policy"].Contains("-l", StringComparison.Ordinal); // LRU or LFU
        if (queries.CanCountElements || !evictsByUse)
            Queues.AddRange(await new QueueReader(Node, queries, time).ReadAsync(Samples, stop));
    }

    // A queue is in trouble long before it is a huge key.
    private async Task SearchQueuesAsync(KeyQueries queries, List<DatabaseSample> samples)
    {
        var deadline = Elapsed + s_queueSearchTime;
        var search = new HugeKeySearch(queries, _pace, hasTime: () => Elapsed < deadline);
        foreach (var sample in samples.TakeWhile(_ => Elapsed < deadline))
        {
            await queries.SelectAsync(sample.Database);
            foreach (var key in await queries.MeasureAsync(await SelectOwnAsync(queries, [.. QueueReader.GuessNames(sample)])))
                sample.AddChosen(key);
            foreach (var hint in QueueHintsOf(sample))
            {
                if (!await search.RunAsync(sample, hint))
                    _limits.Add($"A backlog may be missing, because the time ran out in the search for long {hint.Type}s.");
            }
        }
    }

    private IEnumerable<HugeKeyHint> QueueHintsOf(DatabaseSample sample)
    {
        // No histogram has streams, so only the commands show that there are any.
        if (_info["cmdstat_xadd"] is not "")
        {
            var streams = sample.Keys * sample.Measured.Count(key => key.Type is "stream") / Math.Max(1, sample.Size);
            yield return new(sample.Database, "stream", QueueReader.MinLength, Count: long.MaxValue, streams);
        }

        foreach (var lists in HugeKeyHint.In(_info, sample.Database, QueueReader.MinLength).Where(hint => hint.Type is "list"))
            yield return lists;
    }

    private static IEnumerable<DatabaseSample> DatabasesOf(InfoReply info)
    {
        foreach (var field in info.Names)
        {
            if (field is ['d', 'b', .. var digits]
                && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var database)
                && InfoReply.ParseNested(info[field]).Number("keys") is > 0 and var keys)
            {
                yield return new(database, keys);
            }
        }
    }

    // A long round trip, as through a port-forward, leaves the node enough time between large batches.
    private async Task<SamplingPace> ChoosePaceAsync(KeyQueries queries)
    {
        if (!IsBusy)
            return SamplingPace.Fast;

        // One slow reply may only be a stall.
        for (var probe = 0; probe < RoundTripProbes; probe++)
        {
            var before = Elapsed;
            await queries.ScanAsync(KeyQueries.EndCursor, count: 1);
            if (Elapsed - before < s_longRoundTrip)
                return SamplingPace.Gentle;
        }

        return SamplingPace.Fast;
    }

    private async Task<byte[][]> SelectOwnAsync(KeyQueries queries, IReadOnlyList<string> suspects)
    {
        byte[][] names = [.. suspects.Distinct(StringComparer.Ordinal).Take(MaxSuspects).Select(Encoding.UTF8.GetBytes)];
        if (!IsCluster || names.Length == 0)
            return names;
        var slots = await queries.ReadSlotsAsync();
        return [.. names.Where(name => slots.Any(range => range.Contains(HashSlot.Of(name))))];
    }

    private async Task SampleAsync(KeyQueries queries, byte[][] suspects, CancellationToken stop)
    {
        // A cluster node scans slot by slot, so a part of a scan would miss or exaggerate the keys of one hash tag.
        // RANDOMKEY, however, blocks the node until it finds a key that has not expired.
        var sampler = new RandomSampler(queries, _pace, prefersRandomKey: IsCluster && !isExpiringMany, time);
        var allKeys = Samples.Sum(sample => sample.Keys);
        foreach (var (index, sample) in Samples.Index())
        {
            if (index > 0 && Elapsed >= s_totalTime)
            {
                _limits.Add($"The keys of {Samples.Count - index} databases on {Node} are left out, because the time ran out; {UseBackup}.");
                return;
            }

            var size = Math.Max(MinSampleOfDatabase, SampleSize * sample.Keys / allKeys);
            var deadline = Elapsed + ((s_sampleTime - Elapsed) / (Samples.Count - index));
            await sampler.RunAsync(sample, size, hasTime: () => Elapsed < deadline, stop);
            foreach (var key in await queries.MeasureAsync(suspects))
                sample.AddChosen(key);
        }
    }

    private async Task CountElementsAsync(KeyQueries queries)
    {
        var largest = Samples
            .SelectMany(sample => sample.Measured, (sample, key) => (Sample: sample, Key: key))
            .OrderByDescending(each => each.Key.Bytes)
            .Take(KeyProfileBuilder.LargestKeys)
            .Where(each => KeyQueries.HasElements(each.Key))
            .ToLookup(each => each.Sample, each => each.Key);
        if (largest.Count > 0 && !queries.CanCountElements)
        {
            _limits.Add("Elements are not counted, because the server lacks CLIENT NO-TOUCH, and counting would change the order of eviction.");
            return;
        }

        foreach (var keys in largest)
        {
            await queries.SelectAsync(keys.Key.Database);
            foreach (var key in await queries.CountElementsAsync(keys))
                keys.Key.AddChosen(key);
        }
    }

    /// <returns>False if a key that exists was not found in time.</returns>
    private async Task<bool> SearchHintedAsync(HugeKeySearch search, List<DatabaseSample> samples)
    {
        var hasFoundAll = true;
        var hints = samples.SelectMany(sample => HugeKeyHint.In(_info, sample.Database), (sample, hint) => (Sample: sample, Hint: hint));
        // The search for a rare type is the fastest.
        foreach (var (sample, hint) in hints.OrderBy(each => each.Hint.KeysOfType))
        {
            var hasEnded = await search.RunAsync(sample, hint);
            if (hasEnded || sample.Measured.Any(hint.Matches))
                continue;
            Unnamed.Add(new(Node, hint.Database, hint.Type, hint.MinLength));
            hasFoundAll = false;
        }

        return hasFoundAll;
    }

    private async Task SearchUnhintedAsync(HugeKeySearch search, List<DatabaseSample> samples)
    {
        // Histograms cover neither streams nor a collection with a few huge elements, which only the memory reveals.
        var isSuspected = HasUnexplainedMemory();
        if (samples.Count == 0 || (HugeKeyHint.AreReportedIn(_info) && !isSuspected))
            return;

        // A busy primary is searched only for a reason.
        var hasSeenAll = isSuspected || !IsBusy;
        foreach (var sample in samples)
            hasSeenAll = hasSeenAll && await search.RunAsync(sample, hint: null);
        if (hasSeenAll)
            return;
        _limits.Add(HasUnexplainedMemory()
            ? $"{Node} may have a huge key, because the measured keys do not explain its memory; {UseBackup}."
            : $"A rare large key may be missing, because only a part of the keys was measured; {UseBackup}.");
    }

    // MEMORY USAGE includes a part of what INFO counts as overhead, so this errs toward no.
    private bool HasUnexplainedMemory()
    {
        var explained = Samples.SelectMany(sample => sample.Weigh()).Sum(each => each.Weight * each.Key.Bytes);
        var unexplained = _info.Number("used_memory_dataset") - explained;
        return unexplained > Math.Max(MinUnexplainedBytes, MinUnexplainedShare * explained);
    }
}
