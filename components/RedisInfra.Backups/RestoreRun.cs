using System.Runtime.CompilerServices;
using Amazon.Runtime;
using Azure;
using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>Restores a backup's keys to a deployment of any topology or size.</summary>
public sealed class RestoreRun(IBackupStore store, TimeProvider time)
{
    /// <param name="empties">Whether the deployment's existing keys may be deleted first.</param>
    /// <param name="report">Called periodically with the number of keys written.</param>
    /// <exception cref="BackupException">
    /// The backup is damaged or the deployment cannot accept it (checked before anything changes), or keys are missing afterwards.
    /// </exception>
    public async Task<KeyTally> RestoreAsync(BackupManifest backup, RunningDeployment deployment, bool empties, Action<long> report, CancellationToken stop)
    {
        if (backup.Keys is null)
            throw new BackupException($"{backup.Path} is from Redis {backup.Server}, whose RDB format this release can't parse; upgrade RedisInfra, or load the files into a server directly");
        var source = new KeyOrigin(backup.Path, backup.Shards.Max(s => s.Format), [.. backup.Shards.SelectMany(s => s.Databases!.Keys).Distinct()], backup.Memory);
        try
        {
            await ProveAsync(backup, stop);
            return await new Refill(deployment, time).RunAsync(source, empties, () => ReadAsync(backup, stop), report, stop);
        }
        catch (Exception e) when (e is IOException or InvalidDataException or RequestFailedException or AmazonClientException)
        {
            throw new BackupException($"{store.Address}/{backup.Path} can't be read: {e.Message.Split('\n')[0]}; run the same command again [backup-unreadable]", e);
        }
    }

    private async IAsyncEnumerable<RdbEntry> ReadAsync(BackupManifest backup, [EnumeratorCancellation] CancellationToken stop)
    {
        foreach (var shard in backup.Shards)
        {
            await using var file = await store.ReadAsync($"{backup.Path}/{shard.Name}", stop);
            foreach (var entry in new RdbReader(file).Read(values: true))
                yield return entry;
        }
    }

    /// <summary>Reads all of it once: nothing is touched for a backup that isn't one.</summary>
    private async Task ProveAsync(BackupManifest backup, CancellationToken stop)
    {
        foreach (var shard in backup.Shards)
        {
            await using var file = await store.ReadAsync($"{backup.Path}/{shard.Name}", stop);
            await using var copy = new CopyingStream(file);
            await Task.Run(() => copy.CopyTo(Stream.Null), stop);
            if (!string.Equals(copy.Sha256, shard.Sha256, StringComparison.Ordinal))
                throw new BackupException($"{store.Address}/{backup.Path}/{shard.Name} is damaged: its checksum does not match the manifest; use another backup [backup-damaged]");
        }
    }
}
