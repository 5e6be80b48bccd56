using System.Collections.Concurrent;

namespace RedisInfra.Verification.Tests;

/// <summary>An application client that stores its keys in a dictionary.</summary>
internal sealed class FakeClient : IApplicationClient
{
    private int _refreshes;

    public ConcurrentDictionary<string, string> Keys { get; } = new(StringComparer.Ordinal);

    /// <summary>Runs before each write, and can delay it or make it fail.</summary>
    public Func<string, Task>? OnSet { get; init; }

    /// <summary>Whether the server forgets a write that it acknowledged, given as KEY or KEY:OFFSET.</summary>
    public Func<string, bool> Loses { get; init; } = _ => false;

    public Func<string, int> Slot { get; init; } = key => key.Length;

    public int Refreshes => Volatile.Read(ref _refreshes);

    public async Task SetAsync(string key, string value, TimeSpan expiry)
    {
        if (OnSet is not null)
            await OnSet(key);
        if (!Loses(key))
            Keys[key] = value;
    }

    public async Task SetRangeAsync(string key, int offset, string value)
    {
        if (OnSet is not null)
            await OnSet(key);
        string Overwrite(string old) => old.PadRight(offset + value.Length, '\0').Remove(offset, value.Length).Insert(offset, value);
        if (!Loses($"{key}:{offset}"))
            Keys.AddOrUpdate(key, _ => Overwrite(""), (_, old) => Overwrite(old));
    }

    public Task<string?> GetRangeAsync(string key, int first, int last) =>
        Task.FromResult<string?>(Keys.TryGetValue(key, out var value) && last < value.Length ? value[first..(last + 1)] : "");

    public Task ExpireAsync(string key, TimeSpan expiry) => Task.CompletedTask;

    public Task EvaluateAsync(string script, string key, params string[] arguments) =>
        throw new NotSupportedException("scripts are tested on real servers");

    public Task<string?> GetAsync(string key) => Task.FromResult(Keys.GetValueOrDefault(key));

    public Task DeleteAsync(string key)
    {
        Keys.TryRemove(key, out _);
        return Task.CompletedTask;
    }

    // Messages are tested on real servers. This client receives none.
    public Task SubscribeAsync(string channel, Action<string?> receive) => Task.CompletedTask;

    public Task PublishAsync(string channel, string message) => Task.CompletedTask;

    public int SlotOf(string key) => Slot(key);

    public Task RefreshAsync()
    {
        Interlocked.Increment(ref _refreshes);
        return Task.CompletedTask;
    }

    public void Dispose()
    {
        // Nothing is open.
    }
}
