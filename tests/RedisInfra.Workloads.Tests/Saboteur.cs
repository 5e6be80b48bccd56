using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Workloads.Tests;

/// <summary>Corrupts the workloads' data as a buggy application would, to prove that each workload notices.</summary>
internal sealed class Saboteur(IDatabase database, IServer server)
{
    /// <summary>Keeps corrupting the data until the task completes.</summary>
    public async Task DuringAsync(Task work)
    {
        while (!work.IsCompleted)
        {
            // In one batch, because a round trip for each key can outlast the run on a starved machine.
            var keys = await server.KeysAsync(pattern: "redisinfra:workload:*", pageSize: 1000).ToListAsync();
            await Task.WhenAll(keys.Select(key => SpoilAsync(key, key.ToString().Split(':'))));
            await server.ExecuteAsync("CLIENT", ["KILL", "TYPE", "pubsub"]);
        }

        await work;
    }

    // Keys have the form redisinfra:workload:RUN:KIND:…
    private Task SpoilAsync(RedisKey key, string[] parts) => parts[3..] switch
    {
        ["cacheAside", "item", _] => database.KeyDeleteAsync(key), // keeps nothing
        ["session", ..] => database.KeyDeleteAsync(key), // forgets who is logged in
        ["rateLimit", ..] => database.KeyDeleteAsync(key), // resets the limiter
        ["lock", "{lock}"] => database.KeyDeleteAsync(key), // releases another holder's lock
        ["counter", ..] => database.StringSetAsync(key, 0), // overwrites the counter with an old value
        ["leaderboard", ..] => database.SortedSetRemoveRangeByRankAsync(key, 0, 10),
        ["queue", ..] => database.StreamTrimAsync(key, 0), // drops unprocessed jobs
        ["queryCache", ['{', ..], _] => database.StringSetAsync(key, -1), // stores a stale result
        _ => Task.CompletedTask,
    };

    public static async Task<Saboteur> OfAsync(RunningDeployment deployment)
    {
        var options = ConfigurationOptions.Parse(ConnectionStrings.WithLongTimeouts(deployment.ConnectionString));
        (options.User, options.Password, options.AllowAdmin) = (AclUsers.Operator, deployment.OperatorPassword, true);
        var client = await ConnectionMultiplexer.ConnectAsync(options);
        return new(client.GetDatabase(), client.GetServers()[0]);
    }
}
