namespace RedisInfra.DayTwo;

/// <summary>Scans a database for the few huge keys that a random sample misses.</summary>
internal sealed class HugeKeySearch(KeyQueries queries, SamplingPace pace, Func<bool> hasTime)
{
    // Bounds the memory of a search in a database that has many large keys.
    private const int MaxKeysPerStep = 5;

    /// <summary>Adds the large keys that it finds to the sample.</summary>
    /// <param name="hint">The keys to look for; null for large keys of any type.</param>
    /// <returns>False if the time ran out first.</returns>
    public async Task<bool> RunAsync(DatabaseSample sample, HugeKeyHint? hint)
    {
        await queries.SelectAsync(sample.Database);
        var count = pace.SearchCount(hint is null ? 1 : (double)hint.KeysOfType / sample.Keys);
        // An element takes at least one byte, so every key of a hint has this size.
        var minBytes = Math.Min(HugeKeyHint.MinElements, hint?.MinLength ?? long.MaxValue);
        var cursor = KeyQueries.EndCursor;
        var isNamed = hint?.IsNamedIn(sample.Measured) == true;
        while (!isNamed && hasTime())
        {
            (cursor, var names) = await queries.ScanAsync(cursor, count, hint?.Type);
            if (await AddLargeKeysAsync(sample, names, minBytes))
                isNamed = hint?.IsNamedIn(sample.Measured) == true;
            if (cursor is KeyQueries.EndCursor)
                return true;
        }

        return isNamed;
    }

    /// <returns>Whether one of the keys is large.</returns>
    private async Task<bool> AddLargeKeysAsync(DatabaseSample sample, byte[][] names, long minBytes)
    {
        var sizes = await queries.ReadBytesAsync(names);
        var large = sizes.Where(key => key.Bytes >= minBytes).OrderByDescending(key => key.Bytes).Take(MaxKeysPerStep);
        var keys = await queries.MeasureAsync([.. large.Select(key => key.Name)]);
        foreach (var key in keys.Concat(await queries.CountElementsAsync(keys)))
            sample.AddChosen(key);
        return keys.Count > 0;
    }
}
