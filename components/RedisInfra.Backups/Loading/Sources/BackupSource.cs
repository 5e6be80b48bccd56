using System.Runtime.CompilerServices;

namespace RedisInfra.Backups;

/// <summary>Reads the keys in the files of a backup.</summary>
internal sealed class BackupSource(IBackupStore store, BackupManifest backup) : IKeySource
{
    private RdbReader? _reader;
    private bool _hasModuleData;
    private bool _isChecked;

    /// <summary>Counts the bytes whose checksum is computed.</summary>
    public ProgressCounter? Verified { get; init; }

    /// <summary>If set, all other keys are marked as skipped, and their values are not read.</summary>
    public KeyPattern? Pattern { get; init; }

    public string Name => backup.Path;

    public bool IsLive => false;

    public SourceFacts Facts => new(_reader?.Server, backup.Memory, IsCluster: backup.Shards[0].Slots is not null, HasModuleData: _hasModuleData)
    {
        Capacity = backup.MaxMemory ?? (backup.Memory > 0 ? backup.Memory : null),
    };

    public async IAsyncEnumerable<RdbEntry> ReadAsync(Func<DateTimeOffset> now, [EnumeratorCancellation] CancellationToken stop)
    {
        foreach (var shard in backup.Shards)
        {
            await using var file = await store.ReadAsync($"{backup.Path}/{shard.Name}", stop);
            _reader = new(file) { Selects = Pattern is null ? null : key => Pattern.Matches(key), IsChecked = _isChecked };
            foreach (var entry in _reader.Read(values: true))
            {
                stop.ThrowIfCancellationRequested();
                yield return entry;
            }

            _hasModuleData |= _reader.HasModuleData;
        }

        _isChecked = true;
    }

    /// <summary>Verifies the checksums before any value is parsed, because a damaged length could exhaust the memory.</summary>
    public async Task VerifyAsync(CancellationToken stop)
    {
        foreach (var shard in backup.Shards)
            await DownloadAsync(shard, copy: null, stop);
    }

    /// <summary>Verifies one file's checksum, and copies the file on the way.</summary>
    public async Task DownloadAsync(BackupFile shard, Stream? copy, CancellationToken stop)
    {
        var sha256 = await StoredFile.DownloadAsync(store, $"{backup.Path}/{shard.Name}", copy, Verified, stop);
        if (!string.Equals(sha256, shard.Sha256, StringComparison.Ordinal))
            throw new BackupException($"{store.Address}/{backup.Path}/{shard.Name} is damaged: its checksum does not match the manifest; use another backup [backup-damaged]");
    }
}
