namespace RedisInfra.DayTwo;

/// <summary>Measures all keys of a small database, or a random part of a large one.</summary>
/// <param name="prefersRandomKey">Whether a part of a scan would not be a random sample.</param>
internal sealed class RandomSampler(KeyQueries queries, SamplingPace pace, bool prefersRandomKey, TimeProvider time)
{
    /// <param name="size">The number of keys to measure. One batch is measured even if there is no time.</param>
    public async Task RunAsync(DatabaseSample sample, long size, Func<bool> hasTime, CancellationToken stop)
    {
        await queries.SelectAsync(sample.Database);
        var fits = sample.Keys <= size;
        // A small database gets some room, because it may have grown since it was counted.
        var remaining = fits ? 2 * size : size;
        var cursor = KeyQueries.EndCursor;
        while (true)
        {
            byte[][] names;
            if (prefersRandomKey && !fits)
            {
                names = await queries.PickRandomAsync(pace.Batch);
            }
            else
            {
                (cursor, names) = await queries.ScanAsync(cursor, pace.Batch);
                sample.IsComplete = cursor is KeyQueries.EndCursor;
            }

            foreach (var key in await queries.MeasureAsync(names))
                sample.AddRandom(key);
            remaining -= Math.Max(1, names.Length);
            if (sample.IsComplete || remaining <= 0 || !hasTime())
                return;
            await Task.Delay(pace.Pause, time, stop);
        }
    }
}
