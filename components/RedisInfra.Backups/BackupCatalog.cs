using System.Collections.Immutable;
using System.Text.Json;

namespace RedisInfra.Backups;

/// <summary>Lists and finds the backups in a store.</summary>
/// <param name="warn">Called for each backup with a damaged manifest, and if empty backups are passed over.</param>
public sealed class BackupCatalog(IBackupStore store, Action<string>? warn = null)
{
    private const int LargeLossFactor = 2;

    /// <summary>How long a backup is kept beyond the retention count if it has data that the newer backups lack.</summary>
    private static readonly TimeSpan s_dataLossRetention = TimeSpan.FromDays(30);

    /// <param name="path">The prefix to list: <c>STACK/</c>, <c>STACK/DEPLOYMENT/</c>, or the path of one backup.</param>
    /// <returns>The backups, newest first.</returns>
    public async Task<ImmutableArray<BackupManifest>> ListAsync(string path, CancellationToken stop)
    {
        var names = (await store.ListAsync(path, stop)).Where(IsManifest);
        var found = await Task.WhenAll(names.Select(name => ReadUndamagedAsync(name, stop)));
        return [.. found.OfType<BackupManifest>().OrderByDescending(b => b.At).ThenBy(b => b.Deployment, StringComparer.Ordinal)];
    }

    /// <param name="name">The backup's ID, or <c>STACK/DEPLOYMENT/ID</c> for another deployment's. Null selects the newest, preferring backups that have keys.</param>
    /// <exception cref="BackupException">No such backup exists, or none is named and the newest was taken after a large loss of keys.</exception>
    public async Task<BackupManifest> FindAsync(string stack, string deployment, string? name, CancellationToken stop)
    {
        var path = name?.Contains('/', StringComparison.Ordinal) == true ? name : BackupManifest.PathOf(stack, deployment) + name;
        var candidates = (await ListAsync(path, stop)).Where(b => name is null || b.Path == path).ToList();
        var good = LastGoodOf(candidates) ?? throw NoBackup(path);
        if (candidates.Find(b => b.Keys != 0) is { } newest && newest != good)
        {
            // An earlier fall in the key count may have been intended, so the backup before the latest one is offered too.
            var before = candidates.First(older => older.At <= newest.At && HasLostData(newest, older));
            var earlier = before == good ? "" : $"--backup {good.Id} for the last one before an earlier loss ({good.Keys} keys), ";
            throw new BackupException(
                $"{deployment}: the backup {newest.Id} has {newest.Keys} keys, and lacks most keys or a whole shard or database of an earlier one. Nothing was changed. "
                + $"Pass --backup {before.Id} for the last backup before that loss ({before.Keys} keys), {earlier}or --backup {newest.Id} if the loss was intended [backup-after-loss]");
        }

        if (good != candidates[0])
            warn?.Invoke($"{deployment}: using the backup {good.Id}, because all newer ones are empty [backup-after-loss]");
        return good;
    }

    /// <summary>Returns the newest backup that was not taken after a large loss of keys. A loss stops counting after a month.</summary>
    /// <param name="backups">One deployment's backups, newest first.</param>
    internal static BackupManifest? LastGoodOf(IReadOnlyList<BackupManifest> backups)
    {
        var withKeys = backups.Where(b => b.Keys != 0).ToList();
        if (withKeys.Count == 0)
            return backups.Count == 0 ? null : backups[0];
        // One more is included, because a loss shows only against the backup before it.
        var recent = withKeys.Take(withKeys.Count(b => withKeys[0].At - b.At < s_dataLossRetention) + 1).ToList();
        return recent.Where((backup, index) => !recent.Skip(index + 1).Any(older => HasLostData(backup, older))).First();
    }

    /// <exception cref="BackupException">The deployment has no backup, or the newest manifest is damaged.</exception>
    internal async Task<BackupManifest> ReadNewestAsync(string path, CancellationToken stop) =>
        await BackupManifest.ReadAsync(store, (await store.ListAsync(path, stop)).Where(IsManifest).Max(StringComparer.Ordinal) ?? throw NoBackup(path), stop);

    /// <summary>Deletes the files of interrupted backups, which are the folders without a manifest.</summary>
    /// <param name="before">Only backups that began before this time are deleted, because later ones may still be running.</param>
    internal async Task DeleteInterruptedAsync(string stack, string deployment, DateTimeOffset before, CancellationToken stop)
    {
        var firstIdToKeep = BackupManifest.IdOf(before);
        foreach (var folder in await FoldersAsync(stack, deployment, stop))
        {
            if (!folder.Any(IsManifest) && string.CompareOrdinal(folder.Key, firstIdToKeep) < 0)
                await DeleteAsync(folder, stop);
        }
    }

    /// <summary>
    /// Deletes the oldest backups beyond <paramref name="keep"/>. Empty backups and backups with keys are counted separately, so that a deployment
    /// that lost its data does not lose its backups too. For the same reason, a backup is kept for a month if it has more than twice the keys of
    /// every newer backup, or has keys in a shard or database that is empty in all newer backups.
    /// </summary>
    internal async Task PruneAsync(BackupManifest taken, int keep, CancellationToken stop)
    {
        // Only older backups are candidates, so that two concurrent backups cannot delete each other.
        var older = (await FoldersAsync(taken.Stack, taken.Deployment, stop))
            .Where(folder => folder.Any(IsManifest) && string.CompareOrdinal(folder.Key, taken.Id) < 0)
            .OrderByDescending(folder => folder.Key, StringComparer.Ordinal);
        var kept = 1;
        var mostKeys = taken.Keys ?? 0;
        var keptDatabases = NonEmptyDatabasesOf(taken).ToHashSet();
        foreach (var folder in older)
        {
            var backup = await TryReadAsync(folder.First(IsManifest), stop);
            if (backup is null)
                continue;
            var isEmpty = backup.Keys == 0;
            if (isEmpty != (taken.Keys == 0))
                continue;
            var keyCount = backup.Keys ?? 0;
            var hasUniqueData = keyCount > LargeLossFactor * mostKeys || !keptDatabases.IsSupersetOf(NonEmptyDatabasesOf(backup));
            if (kept < keep || (hasUniqueData && taken.At - backup.At < s_dataLossRetention))
            {
                kept++;
                mostKeys = Math.Max(mostKeys, keyCount);
                keptDatabases.UnionWith(NonEmptyDatabasesOf(backup));
            }
            else
            {
                await DeleteAsync(folder, stop);
            }
        }
    }

    private static bool HasLostData(BackupManifest backup, BackupManifest older)
    {
        if (backup.Keys is null)
            return false;
        var remaining = NonEmptyDatabasesOf(backup).ToList();
        // After resharding, a shard has no counterpart, so only its database is looked for.
        bool Remains((string? Slots, int Database) part) =>
            backup.Shards.Any(shard => shard.Slots == part.Slots) ? remaining.Contains(part) : remaining.Exists(other => other.Database == part.Database);

        return older.Keys > LargeLossFactor * backup.Keys || !NonEmptyDatabasesOf(older).All(Remains);
    }

    /// <summary>Lists the databases that have keys, each with the hash slots of its shard.</summary>
    private static IEnumerable<(string? Slots, int Database)> NonEmptyDatabasesOf(BackupManifest backup) =>
        from shard in backup.Shards
        from database in shard.Databases ?? ImmutableSortedDictionary<int, long>.Empty
        where database.Value > 0
        select (shard.Slots, database.Key);

    // Skips only a damaged manifest. A read failure is thrown, because otherwise an older backup would be mistaken for the newest.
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

    /// <summary>Returns null if the manifest is damaged or unreadable. Such a backup is never pruned, because it may have the only copy of some data.</summary>
    private async Task<BackupManifest?> TryReadAsync(string manifest, CancellationToken stop)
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

    /// <summary>Groups the names of a deployment's files by backup ID.</summary>
    private async Task<IEnumerable<IGrouping<string, string>>> FoldersAsync(string stack, string deployment, CancellationToken stop)
    {
        var path = BackupManifest.PathOf(stack, deployment);
        return (await store.ListAsync(path, stop)).GroupBy(name => name[path.Length..].Split('/')[0], StringComparer.Ordinal);
    }

    // The manifest is deleted first, so that an interrupted deletion does not leave a listed backup with missing files.
    private async Task DeleteAsync(IEnumerable<string> folder, CancellationToken stop)
    {
        foreach (var name in folder.OrderByDescending(IsManifest))
            await store.DeleteAsync(name, stop);
    }

    private BackupException NoBackup(string path) => new($"{store.Address} has no backup {path}; run `redisinfra backups` to list the available backups");

    private static bool IsManifest(string name) => name.EndsWith($"/{BackupManifest.FileName}", StringComparison.Ordinal);
}
