namespace RedisInfra.Backups.Tests;

/// <summary>A temporary directory that serves as a test's backup store.</summary>
public sealed class TemporaryBackupFolder : IDisposable
{
    public string Root { get; } = Directory.CreateTempSubdirectory("redisinfra-backups-").FullName;

    internal IBackupStore Store => BackupStores.Open(new() { Directory = Root });

    public IEnumerable<string> Files => Directory.EnumerateFiles(Root, "*", SearchOption.AllDirectories).Where(file => Path.GetFileName(file) != ".gitignore");

    /// <summary>Writes a file to import, and returns its path.</summary>
    public string Write(byte[] content)
    {
        var path = Path.Combine(Root, "dump.rdb");
        File.WriteAllBytes(path, content);
        return path;
    }

    public void Dispose() => Directory.Delete(Root, recursive: true);
}
