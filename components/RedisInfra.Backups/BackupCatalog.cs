using System.Collections.Immutable;
using System.Text.Json;

namespace RedisInfra.Backups;

/// <summary>Lists and finds the backups in a store.</summary>
/// <param name="warn">Called for each backup with a damaged manifest. The other backups are still listed.</param>
public sealed class BackupCatalog(IBackupStore store, Action<string>? warn = null)
{
    /// <summary>Within it somebody misses what got lost.</summary>
    private static readonly TimeSpan s_regret = TimeSpan.FromDays(30);

    /// <param name="path">The prefix to list: <c>STACK/</c>, <c>STACK/DEPLOYMENT/</c>, or the path of one backup.</param>
    /// <returns>The backups, newest first.</returns>
    public async Task<ImmutableArray<BackupManifest>> ListAsync(string path, CancellationToken stop)
    {
        var names = (await store.ListAsync(path, stop)).Where(IsManifest);
        var found = await Task.WhenAll(names.Select(name => ReadUndamagedAsync(name, stop)));
        return [.. found.OfType<BackupManifest>().OrderByDescending(b => b.At).ThenBy(b => b.Deployment, StringComparer.Ordinal)];
    }

    /// <param name="name">The backup's ID, or <c>STACK/DEPLOYMENT/ID</c> for another deployment's. Null selects the newest, preferring backups that have keys.</param>
    /// <exception cref="BackupException">No such backup exists.</exception>
    public async Task<BackupManifest> FindAsync(string stack, string deployment, string? name, CancellationToken stop)
    {
        var path = name?.Contains('/', StringComparison.Ordinal) == true ? name : BackupManifest.PathOf(stack, deployment) + name;
        return (await ListAsync(path, stop)).Where(b => name is null || b.Path == path).OrderBy(b => b.Keys == 0).FirstOrDefault()
            ?? throw new BackupException($"{store.Address} has no backup {path}; run `redisinfra backups` to list the available backups");
    }

    /// <summary>Deletes what interrupted runs left: what lacks its manifest is no backup.</summary>
    /// <param name="before">Only what was begun before: others may be taking one just now.</param>
    internal async Task ClearAsync(string stack, string deployment, DateTimeOffset before, CancellationToken stop)
    {
        foreach (var folder in (await FoldersAsync(stack, deployment, stop)).Where(f => !f.Any(IsManifest) && string.CompareOrdinal(f.Key, BackupManifest.IdOf(before)) < 0))
            await DeleteAsync(folder, stop);
    }

    /// <summary>
    /// Deletes the backups of a deployment that the one which was just taken replaces: the oldest of those that hold keys as it does, or of those
    /// that hold none. A deployment that lost its data would else lose its backups, too; so one stays for a month that has more than twice the keys
    /// of all that are newer, or keys of a shard or a database of which none of these has any.
    /// </summary>
    internal async Task PruneAsync(BackupManifest taken, int keep, CancellationToken stop)
    {
        // Of two that are taken at once only the later may delete the other.
        var older = (await FoldersAsync(taken.Stack, taken.Deployment, stop)).Where(f => f.Any(IsManifest) && string.CompareOrdinal(f.Key, taken.Id) < 0).OrderByDescending(f => f.Key, StringComparer.Ordinal);
        var (kept, most, parts) = (1, taken.Keys ?? 0, PartsOf(taken).ToHashSet());
        foreach (var folder in older)
        {
            var backup = await ReadAnyAsync(folder.First(IsManifest), stop);
            if (backup is null || backup.Keys == 0 != (taken.Keys == 0))
                continue;
            var holds = backup.Keys ?? 0;
            var alone = holds > 2 * most || !parts.IsSupersetOf(PartsOf(backup));
            if (kept < keep || (alone && taken.At - backup.At < s_regret))
            {
                (kept, most) = (kept + 1, Math.Max(most, holds));
                parts.UnionWith(PartsOf(backup));
            }
            else
            {
                await DeleteAsync(folder, stop);
            }
        }
    }

    /// <summary>The databases of its shards that hold keys.</summary>
    private static IEnumerable<(string? Slots, int Database)> PartsOf(BackupManifest backup) =>
        from shard in backup.Shards
        from database in shard.Databases ?? ImmutableSortedDictionary<int, long>.Empty
        where database.Value > 0
        select (shard.Slots, database.Key);

    // A store that can't be read just now is another matter: an older backup would pass for the newest.
    private async Task<BackupManifest?> ReadUndamagedAsync(string manifest, CancellationToken stop)
    {
        try
        {
            return await BackupManifest.ReadAsync(store, manifest, stop);
        }
        catch (BackupException e) when (e.InnerException is JsonException)
        {
            warn?.Invoke(e.Message);
            return null;
        }
    }

    /// <summary>Null for one that can't be read, now or ever: it may hold what no other has.</summary>
    private async Task<BackupManifest?> ReadAnyAsync(string manifest, CancellationToken stop)
    {
        try
        {
            return await BackupManifest.ReadAsync(store, manifest, stop);
        }
        catch (BackupException)
        {
            return null;
        }
    }

    private async Task<IEnumerable<IGrouping<string, string>>> FoldersAsync(string stack, string deployment, CancellationToken stop)
    {
        var path = BackupManifest.PathOf(stack, deployment);
        return (await store.ListAsync(path, stop)).GroupBy(name => name[path.Length..].Split('/')[0], StringComparer.Ordinal);
    }

    // Its manifest first: from then on it is no backup, whatever happens next.
    private async Task DeleteAsync(IEnumerable<string> folder, CancellationToken stop)
    {
        foreach (var name in folder.OrderByDescending(IsManifest))
            await store.DeleteAsync(name, stop);
    }

    private static bool IsManifest(string name) => name.EndsWith($"/{BackupManifest.FileName}", StringComparison.Ordinal);
}
