using System.Security.Cryptography;

namespace RedisInfra.Backups.Tests;

/// <summary>Every store writes a file completely or not at all, and names its location in errors.</summary>
public sealed class StoreTests
{
    private const int Large = 40 * 1024 * 1024;

    [Fact]
    public async Task The_directory_store_writes_files_atomically()
    {
        using var folder = new TemporaryBackupFolder();
        await AssertAtomicWritesAsync(folder.Store);
        Assert.Empty(folder.Files);
    }

    [Fact]
    public async Task A_write_failure_names_the_path_in_the_directory_store()
    {
        using var folder = new TemporaryBackupFolder();
        await File.WriteAllTextAsync(Path.Combine(folder.Root, "file"), "");
        var store = BackupStores.Open(new() { Directory = Path.Combine(folder.Root, "file", "backups") });
        var failed = await Assert.ThrowsAsync<BackupException>(() => store.WriteAsync("a", new MemoryStream([1]), CancellationToken.None));
        Assert.Contains(Path.Combine(folder.Root, "file", "backups", "a"), failed.Message, StringComparison.Ordinal);
    }

    [Theory, Runs(Tier.Ci)]
    [InlineData("s3", 22620)]
    [InlineData("azure", 22630)]
    public async Task Cloud_stores_write_files_atomically_and_report_wrong_credentials(string kind, int port)
    {
        using var server = await (kind == "s3" ? StorageServer.S3Async(port) : StorageServer.AzureAsync(port));
        await AssertAtomicWritesAsync(BackupStores.Open(server.Target));

        var refused = await Assert.ThrowsAsync<BackupException>(() => BackupStores.Open(server.TargetWithWrongCredentials).ListAsync("", CancellationToken.None));
        Assert.Contains(BackupStores.Open(server.Target).Address, refused.Message, StringComparison.Ordinal);
    }

    private static async Task AssertAtomicWritesAsync(IBackupStore store)
    {
        var content = RandomNumberGenerator.GetBytes(Large);
        await store.WriteAsync("stack/cache/1/shard-0.rdb", new ForwardOnlyStream(content), CancellationToken.None);
        await store.WriteAsync("stack/cache/1/manifest.json", new MemoryStream([1, 2, 3]), CancellationToken.None);
        await Assert.ThrowsAsync<BackupException>(() =>
            new BreakingStore(store, after: Large / 2).WriteAsync("stack/cache/2/shard-0.rdb", new ForwardOnlyStream(content), CancellationToken.None));

        Assert.Equal(["stack/cache/1/manifest.json", "stack/cache/1/shard-0.rdb"], (await store.ListAsync("stack/", CancellationToken.None)).Order(StringComparer.Ordinal));
        Assert.Empty(await store.ListAsync("other/", CancellationToken.None));
        await using (var read = await store.ReadAsync("stack/cache/1/shard-0.rdb", CancellationToken.None))
            Assert.Equal(SHA256.HashData(content), await SHA256.HashDataAsync(read));

        foreach (var name in await store.ListAsync("", CancellationToken.None))
            await store.DeleteAsync(name, CancellationToken.None);
        Assert.Empty(await store.ListAsync("", CancellationToken.None));
    }

    /// <summary>A stream that cannot seek, like a snapshot that a server sends.</summary>
    private sealed class ForwardOnlyStream(byte[] content) : MemoryStream(content)
    {
        public override bool CanSeek => false;
    }
}
