using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;

namespace RedisInfra.Client;

/// <summary>Unhealthy while a shard refuses this application's writes, and degraded while any other node is down.</summary>
internal sealed class ShardHealthCheck(Func<DeploymentConnection> connect, string? keyPrefix) : IHealthCheck
{
    /// <summary>A replica that hangs must not make the check slower than the one second that Kubernetes gives a probe.</summary>
    private static readonly TimeSpan s_pingTimeout = TimeSpan.FromMilliseconds(300);

    private const int MaxKeyNumber = 1_000_000;

    private bool _mayWrite = true;

    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            var connection = connect();
            var redis = connection.Multiplexer;
            var pings = Task.WhenAll(redis.GetServers().Concat(connection.Sentinels).Select(async server => (server.EndPoint, Answers: await AnswersAsync(server))));
            await Task.WhenAll(KeysOfShards(redis).Select(key => WriteAsync(redis, key))).WaitAsync(TimeSpan.FromMilliseconds(redis.TimeoutMilliseconds), cancellationToken);
            var down = string.Join(", ", (await pings).Where(ping => !ping.Answers).Select(ping => EndPointCollection.ToString(ping.EndPoint)));
            var primaries = _mayWrite ? "Every shard accepts writes." : "A primary answers. Set HealthCheckKeyPrefix to test writes on every shard.";
            return down.Length == 0 ? HealthCheckResult.Healthy(primaries) : HealthCheckResult.Degraded($"{primaries} Down: {down}");
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return new(context.Registration.FailureStatus, $"A shard has no writable primary: {e.Message}", e);
        }
    }

    // Asking for the slots needs `allowAdmin`, so use every map that the library has read. An outdated one only adds a key.
    private IEnumerable<string> KeysOfShards(ConnectionMultiplexer redis) => redis.GetServers()
        .SelectMany(server => server.ClusterConfiguration?.Nodes ?? [])
        .Where(node => node.Slots.Count > 0)
        .Select(primary => primary.Slots.MaxBy(range => range.To - range.From))
        .Distinct()
        .Select(range => Enumerable.Range(0, MaxKeyNumber).Select(KeyOf).First(key => redis.HashSlot(key) is var slot && range.From <= slot && slot <= range.To))
        .DefaultIfEmpty(KeyOf(0));

    // Deleting an absent key changes nothing, but is routed and refused like any write, for example by a primary that is fenced.
    private async Task WriteAsync(ConnectionMultiplexer redis, string key)
    {
        try
        {
            await (_mayWrite ? redis.GetDatabase().KeyDeleteAsync(key) : (Task)redis.GetDatabase().PingAsync(CommandFlags.DemandMaster));
        }
        catch (RedisServerException e) when (keyPrefix is null && e.Message.StartsWith("NOPERM", StringComparison.Ordinal))
        {
            _mayWrite = false; // more attempts would fill the server's ACL log
        }
    }

    private string KeyOf(int number) => string.Create(CultureInfo.InvariantCulture, $"{keyPrefix}redisinfra:health:{number}");

    private static async Task<bool> AnswersAsync(IServer server)
    {
        if (!server.IsConnected)
            return false;
        Task ping = server.PingAsync().WaitAsync(s_pingTimeout);
        await ping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return ping.IsCompletedSuccessfully;
    }
}
