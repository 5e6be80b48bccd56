using System.Collections.Immutable;
using System.Text.Json;

namespace RedisInfra.Backups;

/// <summary>Lists and finds the backups in a store.</summary>
/// <param name="warn">Called for each backup with a damaged manifest, and if empty backups are passed over.</param>
public sealed class BackupCatalog(IBackupStore store, Action<string>? warn = null)
{
    /// <summary>A busy archive has a thousand bases.</summary>
    private const int ConcurrentReads = 32;

    /// <param name="path">The prefix to list: <c>STACK/</c>, <c>STACK/DEPLOYMENT/</c>, or the path of one backup.</param>
    /// <returns>The backups, newest first.</returns>
    public async Task<ImmutableArray<BackupManifest>> ListAsync(string path, CancellationToken stop)
    {
        var names = (await store.ListAsync(path, stop)).Where(IsManifest);
        var found = new List<BackupManifest?>();
        foreach (var batch in names.Chunk(ConcurrentReads))
            found.AddRange(await Task.WhenAll(batch.Select(name => ReadUndamagedAsync(name, stop))));
        return [.. found.OfType<BackupManifest>().OrderByDescending(b => b.At).ThenBy(b => b.Deployment, StringComparer.Ordinal)];
    }

    /// <param name="name">The backup's ID, or <c>STACK/DEPLOYMENT/ID</c> for another deployment's. Null selects the newest, preferring backups that have keys.</param>
    /// <exception cref="BackupException">No such backup exists, or none is named and the newest was taken after a large loss of keys.</exception>
    public async Task<BackupManifest> FindAsync(string stack, string deployment, string? name, CancellationToken stop)
    {
        var path = name?.Contains('/', StringComparison.Ordinal) == true ? name : BackupManifest.PathOf(stack, deployment) + name;
        var candidates = (await ListAsync(path, stop)).Where(b => name is null || b.Path == path).ToList();
        var verdict = BackupVerdict.Of(candidates);
        var good = verdict.LastGood ?? throw NoBackup(path);
        if (verdict.Loss is not { } loss)
            return good;
        if (candidates.Find(backup => backup.Keys != 0) != good)
            throw new BackupException($"{deployment}: nothing was changed, because {loss}");
        warn?.Invoke($"{deployment}: {loss}");
        return good;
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
    /// that lost its data does not lose its backups too. For the same reason, a backup is kept for a month if every newer backup
    /// shows a <see cref="BackupLoss"/> against it.
    /// </summary>
    internal async Task PruneAsync(BackupManifest taken, int keep, CancellationToken stop)
    {
        // Only older backups are candidates, so that two concurrent backups cannot delete each other.
        var older = (await FoldersAsync(taken.Stack, taken.Deployment, stop))
            .Where(folder => folder.Any(IsManifest) && string.CompareOrdinal(folder.Key, taken.Id) < 0)
            .OrderByDescending(folder => folder.Key, StringComparer.Ordinal);
        List<BackupManifest> kept = [taken];
        foreach (var folder in older)
        {
            var backup = await TryReadAsync(folder.First(IsManifest), stop);
            if (backup is null)
                continue;
            var isEmpty = backup.Keys == 0;
            if (isEmpty != (taken.Keys == 0) || backup.IsBase)
                continue;
            var isRecent = taken.At - backup.At < BackupLoss.Retention;
            if (kept.Count < keep || (isRecent && BackupLoss.IsLastCopy(backup, kept)))
                kept.Add(backup);
            else
                await DeleteAsync(folder, stop);
        }
    }

    internal async Task DeleteAsync(BackupManifest backup, CancellationToken stop) =>
        await DeleteAsync(await store.ListAsync($"{backup.Path}/", stop), stop);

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
