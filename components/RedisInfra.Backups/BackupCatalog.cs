using System.Collections.Immutable;
using System.Text;
using System.Text.Json;

namespace RedisInfra.Backups;

/// <summary>Lists and finds the backups in a store.</summary>
/// <param name="warn">Called for each backup with a damaged manifest, and if empty backups are passed over.</param>
internal sealed class BackupCatalog(IBackupStore store, Action<string>? warn = null)
{
    /// <summary>A busy archive has a thousand bases.</summary>
    private const int ConcurrentReads = 32;

    /// <summary>Begins the name of the file that says whose an unfinished backup is.</summary>
    private const string ClaimPrefix = "owner-";

    /// <summary>The deployment that reads or deletes. See <see cref="BackupOwnership"/>.</summary>
    internal BackupOwner? Owner { get; init; }

    /// <param name="path">The prefix to list: <c>STACK/</c>, <c>STACK/DEPLOYMENT/</c>, or the path of one backup.</param>
    /// <returns>The backups, newest first.</returns>
    public Task<ImmutableArray<BackupManifest>> ListAsync(string path, CancellationToken stop) => ListAsync(path, ReadUndamagedAsync, stop);

    /// <param name="name">The backup's ID, or <c>STACK/DEPLOYMENT/ID</c> for another deployment's. Null selects the newest, preferring backups that have keys.</param>
    /// <exception cref="BackupException">No such backup exists, or none is named and the newest was taken after a large loss of keys.</exception>
    public async Task<BackupManifest> FindAsync(string stack, string deployment, string? name, CancellationToken stop)
    {
        var folder = BackupManifest.PathOf(stack, deployment);
        if (name is null)
            return await FindNewestAsync(folder, stop);
        var path = name.Contains('/', StringComparison.Ordinal) ? name : folder + name;
        var named = (await ListAsync(path, stop)).FirstOrDefault(backup => backup.Path == path) ?? throw NoBackup(path);
        if (named.Owner is not null && path.StartsWith(folder, StringComparison.Ordinal))
            new BackupOwnership([named], Owner).WarnOfOrigin(named, warn);
        return named;
    }

    /// <param name="folder">One deployment's path.</param>
    internal async Task<BackupOwnership> ReadOwnershipAsync(string folder, CancellationToken stop) => new(await ListAsync(folder, stop), Owner);

    /// <summary>Lists the backups whose manifests can be read. Any other is never pruned, because it may have the only copy of some data.</summary>
    internal Task<ImmutableArray<BackupManifest>> ListReadableAsync(string path, CancellationToken stop) => ListAsync(path, TryReadAsync, stop);

    /// <exception cref="BackupException">The deployment has no backup, or the newest manifest is damaged.</exception>
    internal async Task<BackupManifest> ReadNewestAsync(string path, CancellationToken stop)
    {
        // A listing leaves a damaged manifest out, so an older backup would pass for the newest.
        if ((await store.ListAsync(path, stop)).Where(IsManifest).Max(StringComparer.Ordinal) is { } last)
            await BackupManifest.ReadAsync(store, last, stop);
        var ownership = await ReadOwnershipAsync(path, stop);
        return ownership.Usable.FirstOrDefault()
            ?? throw (ownership.Sharing is { } sharing ? new($"{path} has no backup of this deployment: {sharing}") : NoBackup(path));
    }

    /// <summary>Marks a backup as the owner's until it has a manifest.</summary>
    internal async Task ClaimAsync(BackupManifest begun, CancellationToken stop)
    {
        if (Owner is not null)
            await store.WriteAsync($"{begun.Path}/{ClaimPrefix}{Owner.Id}", new MemoryStream(Encoding.UTF8.GetBytes($"{Owner}\n")), stop);
    }

    internal async Task DeleteClaimAsync(BackupManifest finished, CancellationToken stop)
    {
        try
        {
            if (Owner is not null)
                await store.DeleteAsync($"{finished.Path}/{ClaimPrefix}{Owner.Id}", stop);
        }
        catch (BackupException)
        {
            // Immutable storage refuses this. The file does no harm, and is deleted with the backup.
        }
    }

    /// <summary>Deletes the files of interrupted backups, which are the folders without a manifest. Another owner's stay.</summary>
    /// <param name="isAlone">Whether no other backup of the owner can be running. Otherwise recent folders stay.</param>
    internal async Task DeleteInterruptedAsync(string stack, string deployment, DateTimeOffset now, bool isAlone, CancellationToken stop)
    {
        var path = BackupManifest.PathOf(stack, deployment);
        var firstRecentId = BackupManifest.IdOf(now - BackupRun.LongestBackup);
        var folders = (await store.ListAsync(path, stop)).GroupBy(name => name[path.Length..].Split('/')[0], StringComparer.Ordinal);
        foreach (var folder in folders.Where(folder => !folder.Any(IsManifest)))
        {
            var claimant = folder.Select(ClaimantOf).FirstOrDefault(id => id is not null);
            var isOwn = claimant == Owner?.Id;
            var isOld = string.CompareOrdinal(folder.Key, firstRecentId) < 0;
            if ((isOwn && isAlone) || (isOld && (isOwn || claimant is null)))
                await DeleteAsync(folder, stop);
        }
    }

    /// <summary>
    /// Deletes the owner's oldest backups beyond <paramref name="keep"/>. Empty backups and backups with keys are counted separately, so that a
    /// deployment that lost its data does not lose its backups too. For the same reason, a backup is kept for a month if every newer backup
    /// shows a <see cref="BackupLoss"/> against it.
    /// </summary>
    internal async Task PruneAsync(BackupManifest taken, int keep, CancellationToken stop)
    {
        var ownership = new BackupOwnership(await ListReadableAsync(BackupManifest.PathOf(taken.Stack, taken.Deployment), stop), Owner);
        // Only older backups are candidates, so that two concurrent backups cannot delete each other.
        var older = ownership.Usable.Where(backup => BackupClock.OrderOf(backup) < BackupClock.OrderOf(taken));
        List<BackupManifest> kept = [taken];
        List<BackupManifest> spared = [];
        foreach (var backup in older.Where(backup => !backup.IsBase && (backup.Keys == 0) == (taken.Keys == 0)))
        {
            var isRecent = taken.At - backup.At < BackupLoss.Retention;
            var isWanted = kept.Count < keep || (isRecent && BackupLoss.IsLastCopy(backup, kept));
            var isOwn = ownership.IsOwn(backup);
            if (isWanted && isOwn)
                kept.Add(backup);
            else if (isOwn)
                await DeleteAsync(backup, stop);
            else if (!isWanted)
                spared.Add(backup);
        }

        if (spared.Count > 0)
        {
            warn?.Invoke(
                $"{taken.Deployment}: {spared.Count} old backups, up to {spared[0].Id}, are from an earlier deployment or name no owner. "
                + "`backup.keep` leaves them, so delete them when you no longer need them [backup-not-pruned]");
        }
    }

    internal async Task DeleteAsync(BackupManifest backup, CancellationToken stop) =>
        await DeleteAsync(await store.ListAsync($"{backup.Path}/", stop), stop);

    private async Task<BackupManifest> FindNewestAsync(string folder, CancellationToken stop)
    {
        var ownership = await ReadOwnershipAsync(folder, stop);
        var verdict = BackupVerdict.Of(ownership.Usable);
        ownership.RequireData(verdict.LastGood, backup => $"--backup {backup.Id}");
        var good = verdict.LastGood ?? throw NoBackup(folder);
        if (verdict.Loss is { } loss && ownership.Usable.First(backup => backup.Keys != 0) != good)
            throw new BackupException($"{good.Deployment}: nothing was changed, because {loss}");
        ownership.RequireCertainty(good);
        ownership.RequireKnownPredecessor(good, $"--backup {good.Id}");
        foreach (var warning in new[] { verdict.Loss, ownership.Sharing }.OfType<string>())
            warn?.Invoke($"{good.Deployment}: {warning}");
        ownership.WarnOfOrigin(good, warn);
        return good;
    }

    private async Task<ImmutableArray<BackupManifest>> ListAsync(
        string path, Func<string, CancellationToken, Task<BackupManifest?>> read, CancellationToken stop)
    {
        var names = (await store.ListAsync(path, stop)).Where(IsManifest);
        var found = new List<BackupManifest?>();
        foreach (var batch in names.Chunk(ConcurrentReads))
            found.AddRange(await Task.WhenAll(batch.Select(name => read(name, stop))));
        return [.. BackupClock.NewestFirst(found.OfType<BackupManifest>())];
    }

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

    /// <summary>Returns null if the manifest is damaged or unreadable, or is a copy in another folder than its own.</summary>
    private async Task<BackupManifest?> TryReadAsync(string manifest, CancellationToken stop)
    {
        try
        {
            var backup = await BackupManifest.ReadAsync(store, manifest, stop);
            return manifest == $"{backup.Path}/{BackupManifest.FileName}" ? backup : null;
        }
        catch (BackupException)
        {
            return null;
        }
    }

    // The manifest is deleted first, so that an interrupted deletion does not leave a listed backup with missing files.
    private async Task DeleteAsync(IEnumerable<string> folder, CancellationToken stop)
    {
        foreach (var name in folder.OrderByDescending(IsManifest))
            await store.DeleteAsync(name, stop);
    }

    private BackupException NoBackup(string path) => new($"{store.Address} has no backup {path}; run `redisinfra backups` to list the available backups");

    private static string? ClaimantOf(string name) =>
        Path.GetFileNameWithoutExtension(name).Split(ClaimPrefix) is ["", var id] ? id : null;

    private static bool IsManifest(string name) => name.EndsWith($"/{BackupManifest.FileName}", StringComparison.Ordinal);
}
