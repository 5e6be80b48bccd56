using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace RedisInfra.Backups.Tests;

/// <summary>A store that remembers each name that it has listed.</summary>
internal sealed class ListingStore(IBackupStore store) : IBackupStore
{
    public ConcurrentQueue<string> Listed { get; } = [];

    public string Address => store.Address;

    public Task WriteAsync(string name, Stream content, CancellationToken stop) => store.WriteAsync(name, content, stop);

    public Task<Stream> ReadAsync(string name, CancellationToken stop) => store.ReadAsync(name, stop);

    public async Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop)
    {
        var names = await store.ListAsync(path, stop);
        foreach (var name in names)
            Listed.Enqueue(name);
        return names;
    }

    public Task DeleteAsync(string name, CancellationToken stop) => store.DeleteAsync(name, stop);
}
