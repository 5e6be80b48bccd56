using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>Restores a backup's keys to a deployment of any topology or size.</summary>
internal sealed class RestoreRun(IBackupStore store, TimeProvider time)
{
    /// <summary>Whether to convert values whose RDB version the deployment cannot read, as between Redis 8 and Valkey 9. Default: such data is refused.</summary>
    public bool Converts { get; init; }

    /// <summary>Called if data is left out, if kept keys differ from the backup, or if a primary ends up full.</summary>
    public Action<string>? Warn { get; init; }

    /// <summary>Receives a line with the current phase and how far it has come, a few times a second and on any thread.</summary>
    public Action<string>? Progress { get; init; }

    /// <summary>Restores only the keys that match this pattern, as in <c>SCAN MATCH</c>. All other keys and the function libraries stay as they are.</summary>
    public string? Match { get; init; }

    /// <summary>What the restore may leave out. Default: a backup that cannot be loaded completely is refused.</summary>
    public DataParts LeavesOut { get; init; }

    /// <param name="empties">Whether the deployment's existing keys and function libraries may be deleted first. With <see cref="Match"/>, whether existing keys are replaced.</param>
    /// <param name="report">Called periodically with the number of keys written.</param>
    /// <exception cref="BackupException">
    /// The backup is damaged or the deployment cannot accept it (checked before anything changes), or keys are missing afterwards.
    /// </exception>
    public async Task<KeyTally> RestoreAsync(BackupManifest backup, RunningDeployment deployment, bool empties, Action<long> report, CancellationToken stop)
    {
        var verified = new ProgressCounter(Progress, bytes => $"verified {bytes / 1e6:#,0.0} of {backup.Bytes / 1e6:#,0.0} MB", time);
        var source = new BackupSource(store, backup) { Verified = verified, Pattern = Match is null ? null : new(Match) };
        var part = Match is null ? null : new MatchingSource(source, empties);
        try
        {
            await source.VerifyAsync(stop);
            var loader = new KeyLoader(deployment, (IKeySource?)part ?? source, empties, Converts, time)
            {
                LeavesOut = LeavesOut,
                Warn = Warn,
                Progress = Progress,
                Merges = part is not null,
            };
            var tally = await loader.RunAsync(report, stop);
            return part is null ? tally : tally with { Kept = part.Keys - tally.Written - tally.Expired };
        }
        catch (Exception e) when (store.IsReadFailure(e))
        {
            throw new BackupException($"{store.Address}/{backup.Path} can't be read: {e.Message.Split('\n')[0]}; run the same command again [backup-unreadable]", e);
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{store.Address}/{backup.Path} can't be parsed: {e.Message}; use another backup, or load the files into a server directly [backup-unreadable]", e);
        }
    }
}
