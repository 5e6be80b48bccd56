using System.Collections.Immutable;

namespace RedisInfra.Backups.Tests;

/// <summary>A store whose requests can fail or hang. A write takes effect first, as if only its answer were lost.</summary>
/// <param name="gate">Gets the name of each method that is called, except for reads.</param>
internal sealed class GatedStore(IBackupStore store, Func<string, CancellationToken, Task> gate) : IBackupStore
{
    public string Address => store.Address;

    public static GatedStore Refusing(IBackupStore store, string method) =>
        new(store, (called, _) => called == method ? throw new BackupException("refused") : Task.CompletedTask);

    public async Task WriteAsync(string name, Stream content, CancellationToken stop)
    {
        await store.WriteAsync(name, content, stop);
        await gate(nameof(WriteAsync), stop);
    }

    public Task<Stream> ReadAsync(string name, CancellationToken stop) => store.ReadAsync(name, stop);

    public async Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop)
    {
        await gate(nameof(ListAsync), stop);
        return await store.ListAsync(path, stop);
    }

    public async Task DeleteAsync(string name, CancellationToken stop)
    {
        await gate(nameof(DeleteAsync), stop);
        await store.DeleteAsync(name, stop);
    }
}
