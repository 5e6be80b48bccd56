namespace RedisInfra.Backups;

/// <summary>Reads whole files from a store.</summary>
internal static class StoredFile
{
    /// <summary>Reads a file to its end, and returns its SHA-256 checksum.</summary>
    /// <param name="copy">Receives the file's bytes, unless it is null.</param>
    public static async Task<string> DownloadAsync(
        IBackupStore store, string name, Stream? copy, ProgressCounter? counter, CancellationToken stop)
    {
        try
        {
            await using var file = await store.ReadAsync(name, stop);
            await using var reading = new CopyingStream(file, copy) { Counter = counter };
            await reading.CopyToAsync(Stream.Null, stop);
            return reading.Sha256;
        }
        catch (Exception e) when (store.IsReadFailure(e))
        {
            var reason = e.Message.Split('\n')[0];
            throw new BackupException($"{store.Address}/{name} can't be read: {reason}; run the same command again [backup-unreadable]", e);
        }
    }
}
