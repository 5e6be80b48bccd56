namespace RedisInfra.Backups;

/// <summary>Decides which bases and which hours of an archive a restore still needs.</summary>
internal sealed class ArchiveRetention
{
    /// <summary>Allows for the clocks of the archiver and of the machine that took a backup.</summary>
    private static readonly TimeSpan s_margin = TimeSpan.FromMinutes(10);

    private readonly List<(DateTimeOffset From, DateTimeOffset To)> _kept = [];

    /// <param name="backups">The deployment's backups, newest first.</param>
    /// <param name="days">How far back a restore must reach.</param>
    public ArchiveRetention(IReadOnlyList<BackupManifest> backups, int days, DateTimeOffset now)
    {
        var horizon = now.AddDays(-days);
        var earlier = backups.Where(backup => ArchiveRange.FirstMomentOf(backup) <= horizon).ToList();
        // `backup.keep` can delete any other backup at any time.
        var oldestNeeded = earlier.Find(backup => backup.IsBase) ?? earlier.FirstOrDefault();
        _kept.Add((oldestNeeded?.At ?? horizon, DateTimeOffset.MaxValue));

        // The stream that leads to a loss of keys stays longer, so that an empty source never expires a good chain.
        var lastWithKeys = backups.FirstOrDefault(backup => backup.Keys != 0);
        foreach (var (index, backup) in backups.Index().Skip(1))
        {
            var isRecent = now - backup.At < BackupLoss.Retention;
            if (backup == lastWithKeys || (isRecent && BackupLoss.IsLastCopy(backup, backups.Take(index))))
                _kept.Add((backup.At, backups[index - 1].At));
        }
    }

    public bool Keeps(BackupManifest backup) =>
        !backup.IsBase || _kept.Exists(period => period.From <= backup.At && backup.At <= period.To);

    public bool KeepsHour(DateTimeOffset hour) =>
        _kept.Exists(period => hour.AddHours(1) + s_margin > period.From && hour - s_margin < period.To);
}
