using System.Collections.Immutable;

namespace RedisInfra.Backups;

/// <summary>
/// Sorts the backups in one deployment's folder by whose they are. A deployment deletes only its own. It also restores
/// those of the deployments that it has replaced, and those that name no owner. Any other backup is foreign.
/// </summary>
/// <remarks>
/// A backup that names no owner counts as the deployment's own if they have had the same replication ID. Otherwise a restore warns, and stops if the
/// deployment has an older backup of its own. In a project named <c>redisinfra</c>, a restore takes a predecessor's backup only if the stack has recorded
/// a loss of keys, and not in a Job.
/// </remarks>
internal sealed class BackupOwnership
{
    public const string SharedCode = "[backup-folder-shared]";

    private const string ForeignCode = "[backup-of-other-deployment]";

    private readonly BackupOwner? _owner;
    private readonly Dictionary<string, BackupOwner> _ownerByHistory = new(StringComparer.Ordinal);

    /// <param name="stored">Newest first.</param>
    /// <param name="owner">Null for a caller that names no owner. It reads all backups, and owns those that name none.</param>
    /// <param name="ownHistories">Replication IDs that the deployment has had, beyond those in its backups.</param>
    public BackupOwnership(IReadOnlyList<BackupManifest> stored, BackupOwner? owner, IEnumerable<string>? ownHistories = null)
    {
        _owner = owner;
        if (owner is null)
        {
            Usable = [.. stored];
            return;
        }

        foreach (var history in ownHistories ?? [])
            _ownerByHistory[history] = owner;
        foreach (var backup in stored.Where(backup => backup.Owner is not null))
        {
            foreach (var history in HistoriesOf(backup))
                _ownerByHistory.TryAdd(history, backup.Owner!);
        }

        var accepted = FindPredecessors(stored, owner).Append(owner.Id).ToHashSet(StringComparer.Ordinal);
        bool IsForeign(BackupManifest backup) => OwnerOf(backup) is { } known && !accepted.Contains(known.Id);

        Usable = [.. stored.Where(backup => !IsForeign(backup))];
        Foreign = [.. stored.Where(IsForeign)];
    }

    /// <summary>The backups that a restore chooses from, newest first.</summary>
    public ImmutableArray<BackupManifest> Usable { get; }

    public ImmutableArray<BackupManifest> Foreign { get; } = [];

    public IEnumerable<BackupManifest> Own => Usable.Where(IsOwn);

    /// <summary>Says who else writes to the folder; null if nothing there is foreign.</summary>
    public string? Sharing => Foreign.IsEmpty
        ? null
        : $"its backup folder also has backups of {string.Join(" and ", NewestOfEachForeign().Select(OwnerOf))}. "
            + $"They are neither restored nor deleted. Give each project its own `backup.to` {SharedCode}";

    public bool IsOwn(BackupManifest backup) => OwnerOf(backup)?.Id == _owner?.Id;

    public bool IsOwnHistory(string history) => _ownerByHistory.GetValueOrDefault(history)?.Id == _owner?.Id;

    /// <summary>Warns if a backup that is about to be restored is not known to be the deployment's own.</summary>
    public void WarnOfOrigin(BackupManifest chosen, Action<string>? warn)
    {
        if (_owner is null || IsOwn(chosen))
            return;
        var origin = OwnerOf(chosen) is { } other
            ? $"is from the deployment {other}, and this one is {_owner}"
            : "names no owner, because an earlier release took it. If projects share this folder, check whose it is";
        warn?.Invoke($"{chosen.Deployment}: the backup {chosen.Id} {origin} {ForeignCode}");
    }

    /// <summary>Refuses a predecessor's backup if only the project's name speaks for it, and many projects have that name.</summary>
    /// <param name="option">The option that chooses this backup, or its archive.</param>
    public void RequireKnownPredecessor(BackupManifest chosen, string option)
    {
        var mayBeNewProject = _owner is { HasCommonName: true, HasLostKeys: false };
        if (!mayBeNewProject || IsOwn(chosen) || OwnerOf(chosen) is not { } other)
            return;
        throw new BackupException(
            $"{chosen.Deployment}: nothing was changed, because the backup {chosen.Id} is from an earlier deployment, {other}. Many projects "
            + $"have that name, so it may be another team's. If it is yours, pass {option} {ForeignCode}");
    }

    /// <summary>Refuses to restore nothing while a foreign backup has keys, because the user may want that one.</summary>
    /// <param name="chosen">Null if nothing is usable.</param>
    /// <param name="optionFor">Returns the option that chooses a foreign backup, or its archive.</param>
    public void RequireData(BackupManifest? chosen, Func<BackupManifest, string> optionFor)
    {
        var offered = NewestOfEachForeign().Where(backup => chosen is null || backup.Keys != 0).ToList();
        if (offered.Count == 0 || chosen is { Keys: not 0 })
            return;
        var choices = offered.Select(backup => $"{optionFor(backup)} for that of {OwnerOf(backup)}");
        throw new BackupException(
            $"{offered[0].Deployment}: nothing was changed, because the backup folder has only other deployments' data. "
            + $"Pass {string.Join(", or ", choices)} {ForeignCode}");
    }

    /// <summary>Refuses to prefer a backup of unknown origin to one that is known to be the deployment's own.</summary>
    public void RequireCertainty(BackupManifest chosen)
    {
        var olderOwn = Usable.SkipWhile(backup => backup != chosen).FirstOrDefault(backup => IsOwn(backup) && backup.Keys != 0);
        if (_owner is null || OwnerOf(chosen) is not null || olderOwn is null)
            return;
        throw new BackupException(
            $"{chosen.Deployment}: nothing was changed, because the newest backup names no owner, and may be another "
            + $"project's. Pass --backup {olderOwn.Id} for this deployment's own, or --backup {chosen.Id} {ForeignCode}");
    }

    /// <summary>An earlier release named no owner. Its backup belongs to the deployment that had the same replication ID.</summary>
    public BackupOwner? OwnerOf(BackupManifest backup) =>
        backup.Owner ?? HistoriesOf(backup).Select(_ownerByHistory.GetValueOrDefault).FirstOrDefault(owner => owner is not null);

    private static IEnumerable<string> HistoriesOf(BackupManifest backup) =>
        backup.Shards.Select(shard => shard.Position?.History).OfType<string>();

    private IEnumerable<BackupManifest> NewestOfEachForeign() => Foreign
        .GroupBy(backup => OwnerOf(backup)!.Id, StringComparer.Ordinal)
        .Select(backups => BackupLoss.LastGoodOf([.. backups])!);

    /// <summary>
    /// Returns the IDs of the deployments that the same stack file created earlier, as before a lost site. Each took its
    /// last backup before the next began. If two existed at the same time, at least one of them is a stranger.
    /// </summary>
    private static IEnumerable<string> FindPredecessors(IReadOnlyList<BackupManifest> stored, BackupOwner owner)
    {
        static DateTimeOffset? StartOf(IEnumerable<BackupManifest> backups) =>
            backups.SelectMany(backup => new[] { backup.At, backup.Owner!.Since }).Min();

        var start = new[] { owner.Since, StartOf(stored.Where(backup => backup.Owner?.Id == owner.Id)) }.Min();
        var similar = stored
            .Where(backup => backup.Owner is { } other && other.Id != owner.Id && other.Resembles(owner))
            .GroupBy(backup => backup.Owner!.Id, StringComparer.Ordinal)
            .Select(backups => (Id: backups.Key, Start: StartOf(backups), End: backups.Max(backup => backup.At)))
            .ToList();
        return
            from each in similar
            where each.End < start
            where !similar.Exists(other => other.Id != each.Id && other.Start <= each.End && each.Start <= other.End)
            select each.Id;
    }
}
