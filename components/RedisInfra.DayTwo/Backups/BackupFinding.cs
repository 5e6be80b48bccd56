using System.Collections.Immutable;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>The <see cref="BackupVerdict"/> as <c>status</c> shows it, with a note on what could not be read.</summary>
internal sealed record BackupFinding(DateTimeOffset? At, string? Note, ImmutableArray<string> Warnings)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(20);

    /// <summary>For a storage that has just listed its backups. A week of segments is 120,000 names.</summary>
    private static readonly TimeSpan s_archiveTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The deployment's backup settings; null if they name no location.</summary>
    public BackupSettings? Settings { get; init; }

    private bool HasStoreAnswered { get; init; }

    private ArchiveLag? Archive { get; init; }

    /// <summary>Judges the backups by their storage and their schedule. If one of the two cannot be read, the other still counts.</summary>
    /// <param name="readStore">Lists the backups, newest first. Returns null if only a pod can read them.</param>
    /// <param name="readSchedule">Null without a schedule. Returns null if the CronJob is not deployed.</param>
    public static async Task<BackupFinding> ReadAsync(
        Func<CancellationToken, Task<IReadOnlyList<BackupManifest>?>> readStore,
        Func<CancellationToken, Task<BackupSchedule?>>? readSchedule,
        TimeProvider time,
        CancellationToken stop)
    {
        var listing = TryReadAsync(readStore, s_timeout, time, stop);
        var (schedule, scheduleFailure) = readSchedule is null ? default : await TryReadAsync(readSchedule, s_timeout, time, stop);
        var (backups, storeFailure) = await listing;
        if (readSchedule is not null && schedule is null)
            scheduleFailure ??= "the backup CronJob is not deployed [no-scheduled-backup]";
        if (backups is null && schedule is null)
            return new(At: null, $"unknown: {Join(storeFailure, scheduleFailure)}", []);

        var verdict = BackupVerdict.Of(backups, schedule, time.GetUtcNow());
        var lacksReport = backups is null && schedule is { LastSuccess: not null, HasReport: false };
        var note = Join(
            NoteOn(verdict),
            schedule is { IsSuspended: true } ? "the schedule is suspended" : null,
            lacksReport ? "its Job's log is gone, so a loss of keys before it would not show" : null,
            storeFailure is null ? null : $"only the CronJob's backups count, because the storage cannot be read: {storeFailure}",
            scheduleFailure is null ? null : $"the schedule is unknown: {scheduleFailure}");
        return new(verdict.LastGoodAt, note, verdict.Problems) { HasStoreAnswered = backups is not null };
    }

    /// <summary>Adds whose backups the folder has.</summary>
    public BackupFinding With(BackupOwnership ownership)
    {
        var lacksOwner = ownership.Usable is [{ Owner: null }, ..];
        return this with
        {
            Note = Join(Note, lacksOwner ? "the newest names no owner, because an earlier release or verifier image took it" : null),
            Warnings = ownership.Sharing is { } sharing ? Warnings.Add(sharing) : Warnings,
        };
    }

    /// <summary>Adds how far the archive is behind.</summary>
    /// <param name="readArchive">Returns null if only a pod can read the archive.</param>
    public async Task<BackupFinding> WithArchiveAsync(
        Func<CancellationToken, Task<ArchiveLag?>> readArchive, TimeProvider time, CancellationToken stop)
    {
        var (archive, failure) = await TryReadAsync(readArchive, HasStoreAnswered ? s_archiveTimeout : s_timeout, time, stop);
        if (archive is null && failure is null)
            return this with { Note = Join(Note, "`backups --in-cluster` shows how far the archive in the claim reaches") };
        var problem = archive is null ? $"it is unknown how far the archive is behind: {failure} [backup-state-unknown]" : archive.Problem;
        return this with { Archive = archive, Warnings = problem is null ? Warnings : Warnings.Add(problem) };
    }

    public DeploymentStatus AddTo(DeploymentStatus status) => status with
    {
        LastBackup = At,
        BackupNote = Note,
        PlannedBackups = Settings,
        MomentsBeforeFlushes = [.. Archive?.MomentsBeforeFlushes ?? []],
        UnarchivedSeconds = Archive?.Lag is { } lag ? Math.Round(lag.TotalSeconds, 1) : null,
        RestorableSince = Archive?.Since,
        ArchiveGaps = Archive?.Since is null ? null : [.. Archive.Gaps.Select(gap => $"{MomentText.Of(gap.From)}/{MomentText.Of(gap.To)}")],
        Warnings = status.Warnings.AddRange(Warnings),
    };

    private static async Task<(T? Value, string? Failure)> TryReadAsync<T>(
        Func<CancellationToken, Task<T?>> read, TimeSpan timeout, TimeProvider time, CancellationToken stop)
        where T : class
    {
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(stop);
        try
        {
            return (await read(abandon.Token).WaitAsync(timeout, time, stop), null);
        }
        catch (Exception e) when (e is BackupException or CommandException or TimeoutException or IOException or OperationCanceledException)
        {
            // Otherwise, `status --watch` would pile up requests to a storage that does not answer.
            await abandon.CancelAsync();
            return (null, e.Message);
        }
    }

    private static string? NoteOn(BackupVerdict verdict) => verdict switch
    {
        { Loss: not null } => "newer backups lack many keys",
        { LastGoodAt: null } => "none yet",
        _ => null,
    };

    private static string? Join(params string?[] notes) => string.Join("; ", notes.OfType<string>()) is { Length: > 0 } text ? text : null;
}
