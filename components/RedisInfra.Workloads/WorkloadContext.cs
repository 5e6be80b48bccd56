using System.Collections.Concurrent;
using RedisInfra.Client;
using StackExchange.Redis;

namespace RedisInfra.Workloads;

/// <summary>The client, key names, meter and clock that one workload uses.</summary>
/// <param name="Connection">A connection like an application's.</param>
/// <param name="Prefix">The prefix of the workload's keys and channels, which is unique to this run.</param>
internal sealed record WorkloadContext(DeploymentConnection Connection, string Prefix, Meter Meter, TimeProvider Time)
{
    private readonly ConcurrentDictionary<string, string> _names = new(StringComparer.Ordinal);

    public IConnectionMultiplexer Client => Connection.Multiplexer;

    /// <summary>Returns the prefixed name of a key, and registers the key for cleanup.</summary>
    public string Name(string name) => _names.GetOrAdd(name, (_, prefix) => $"{prefix}:{name}", Prefix);

    /// <summary>Deletes all registered keys.</summary>
    public Task CleanAsync() => Task.WhenAll(_names.Values.Select(name => Client.GetDatabase().KeyDeleteAsync(name)));
}
