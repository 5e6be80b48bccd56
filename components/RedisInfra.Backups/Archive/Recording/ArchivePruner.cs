namespace RedisInfra.Backups;

/// <summary>Deletes what <see cref="ArchiveRetention"/> does not keep. It runs by itself, so a refused deletion delays nothing.</summary>
internal sealed class ArchivePruner(SegmentStore segments, int days, ArchiverLog log, TimeProvider time)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromHours(1);

    /// <summary>How far before the oldest backup it looks for segments whose base is gone.</summary>
    private static readonly TimeSpan s_lookBack = TimeSpan.FromDays(8);

    private readonly HashSet<DateTimeOffset> _emptyHours = [];

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            await TryAsync(() => PruneAsync(stop));
            await Task.Delay(s_interval, time, stop);
        }
    }

    public async Task PruneAsync(CancellationToken stop)
    {
        var now = time.GetUtcNow();
        var backups = await segments.ListBackupsAsync(stop);
        var retention = new ArchiveRetention(await segments.KeepCompleteAsync(backups, stop), days, now);
        var from = backups.Select(backup => backup.At).Append(now.AddDays(-days)).Min() - s_lookBack;
        _emptyHours.RemoveWhere(hour => hour.AddHours(1) < from);
        foreach (var hour in SegmentName.HoursOf(from, now).Where(hour => !retention.KeepsHour(hour) && !_emptyHours.Contains(hour)))
            await TryAsync(() => DeleteHourAsync(hour, stop));

        var catalog = new BackupCatalog(segments.Store);
        foreach (var backup in backups.Where(backup => !retention.Keeps(backup)))
            await TryAsync(() => catalog.DeleteAsync(backup, stop));
        await catalog.DeleteInterruptedAsync(segments.Stack, segments.Deployment, now - BackupRun.LongestBackup, stop);
    }

    private async Task DeleteHourAsync(DateTimeOffset hour, CancellationToken stop)
    {
        foreach (var file in await segments.ListHourAsync(hour, stop))
            await segments.Store.DeleteAsync(file, stop);
        _emptyHours.Add(hour);
    }

    private async Task TryAsync(Func<Task> delete)
    {
        try
        {
            await delete();
        }
        catch (BackupException e)
        {
            log.Warn("retention", $"old files were not deleted, and are tried again in an hour: {e.Message} [archive-not-pruned]");
        }
    }
}
