using System.Runtime.CompilerServices;

namespace RedisInfra.Backups;

/// <summary>Divides entries into batches, which bound the memory use and are large enough to keep a connection busy.</summary>
internal static class EntryBatches
{
    private const int MaxEntries = 5000;
    private const long MaxBytes = 2 * 1024 * 1024;

    /// <summary>Leaves out function libraries and the restore marker. The last batch may be empty.</summary>
    public static async IAsyncEnumerable<List<RdbEntry>> OfAsync(
        IAsyncEnumerable<RdbEntry> entries, [EnumeratorCancellation] CancellationToken stop)
    {
        var (batch, bytes) = (new List<RdbEntry>(), 0L);
        await foreach (var entry in entries.WithCancellation(stop))
        {
            if (entry.Key is null || RestoreMarker.Is(entry.Key))
                continue;
            batch.Add(entry);
            bytes += entry.Key.Length + Math.Max(entry.Value.Length, entry.Size.Bytes);
            if (batch.Count < MaxEntries && bytes <= MaxBytes)
                continue;
            yield return batch;
            (batch, bytes) = (new(batch.Count), 0);
        }

        yield return batch;
    }
}
