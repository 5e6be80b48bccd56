namespace RedisInfra.Backups;

/// <summary>A deployment's data at a moment, as a backup in a temporary directory.</summary>
internal sealed class ReplayedBackup : IDisposable
{
    public string Directory { get; } = System.IO.Directory.CreateTempSubdirectory("redisinfra-replay-").FullName;

    public IBackupStore Store => new DirectoryStore(Directory);

    /// <summary>Its time is the moment that every shard has reached.</summary>
    public BackupManifest Manifest { get; set; } = null!;

    /// <summary>The backup from which the stream was replayed.</summary>
    public BackupManifest Base { get; set; } = null!;

    /// <summary>The moment of the shard that has got furthest.</summary>
    public DateTimeOffset Furthest { get; set; }

    /// <summary>The keys that the temporary server deleted, because they had expired since.</summary>
    public long Expired { get; set; }

    /// <summary>What the replay could not make exact, one message each.</summary>
    public IReadOnlyList<string> Doubts { get; set; } = [];

    /// <exception cref="BackupException">The replay is not exact, and the user has not accepted that.</exception>
    public void RequireExact(DataParts leftOut)
    {
        if (Doubts.Count == 0 || leftOut.HasFlag(DataParts.ExactReplay))
            return;
        const string Finding = "nothing was changed, because the keys in the warning may differ from what they were at that moment";
        throw new Omission(DataParts.ExactReplay, Finding, "Only a backup, without --at, has them exactly", "[replay-inexact]").Refusal(Manifest.Deployment);
    }

    public void Dispose() => System.IO.Directory.Delete(Directory, recursive: true);
}
