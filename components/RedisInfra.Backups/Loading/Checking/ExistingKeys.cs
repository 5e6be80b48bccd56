using System.Runtime.CompilerServices;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Looks up a source's keys in the deployment.</summary>
internal sealed class ExistingKeys(KeyWriter writer, TargetFacts target)
{
    /// <summary>Returns the entries, with those of existing keys marked as skipped.</summary>
    /// <param name="kept">If set, it compares the existing keys.</param>
    public async IAsyncEnumerable<RdbEntry> SkipAsync(
        IAsyncEnumerable<RdbEntry> entries, KeptKeys? kept, [EnumeratorCancellation] CancellationToken stop)
    {
        // All pieces of a key share one answer, even if a client creates the key meanwhile.
        var lookup = Task.FromResult(false);
        await foreach (var batch in EntryBatches.OfAsync(entries, stop))
        {
            var exists = await Task.WhenAll(batch.Select(entry => lookup = entry.StartsKey ? ExistsAsync(entry, stop) : lookup));
            if (kept is not null)
                await kept.CompareAsync([.. batch.Where((_, index) => exists[index])], stop);
            foreach (var (entry, isKept) in batch.Zip(exists))
                yield return isKept ? entry with { IsSkipped = true } : entry;
        }
    }

    /// <summary>Returns the entries, and deducts the keys that they will replace from the estimate.</summary>
    public async IAsyncEnumerable<RdbEntry> DeductAsync(
        IAsyncEnumerable<RdbEntry> entries, MemoryEstimate estimate, [EnumeratorCancellation] CancellationToken stop)
    {
        await foreach (var batch in EntryBatches.OfAsync(entries, stop))
        {
            var replacing = batch.FindAll(entry => entry.StartsKey && IsLoadable(entry) && !MayHaveExpired(entry));
            var sizes = await Task.WhenAll(replacing.Select(entry => writer.WithRetriesAsync(
                entry.Database, keys => keys.ExecuteAsync("MEMORY", ["USAGE", (RedisKey)entry.Key], CommandFlags.DemandMaster), stop)));
            foreach (var (entry, size) in replacing.Zip(sizes).Where(pair => !pair.Second.IsNull))
                estimate.DeductReplaced(entry, (long)size);
            foreach (var entry in batch)
                yield return entry;
        }
    }

    /// <summary>Counts the keys that are absent from the deployment although they have not expired.</summary>
    public async Task<long> CountMissingAsync(IAsyncEnumerable<RdbEntry> entries, CancellationToken stop) =>
        await SkipAsync(entries, kept: null, stop).LongCountAsync(entry => entry.EndsKey && !entry.IsSkipped && !MayHaveExpired(entry), stop);

    // A database that the deployment lacks cannot be queried. The preflight checks refuse its keys.
    private bool IsLoadable(RdbEntry entry) => !entry.IsSkipped && entry.Database < target.Databases;

    private async Task<bool> ExistsAsync(RdbEntry entry, CancellationToken stop) => IsLoadable(entry)
        && await writer.WithRetriesAsync(entry.Database, keys => keys.KeyExistsAsync(entry.Key, CommandFlags.DemandMaster), stop);

    private bool MayHaveExpired(RdbEntry entry)
    {
        var now = writer.Now.ToUnixTimeMilliseconds();
        return entry.FirstFieldExpiresAt <= now || entry.ExpiresAt <= now;
    }
}
