using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Beside an import, a comparison decides even the keys that never stop changing.</summary>
[Collection("deployments")]
public sealed class BusyComparisonTests(TestDeployments deployments)
{
    /// <summary>Changes a counter, and a queue and a hash that are larger than the source's free memory.</summary>
    private const string Write = """
        local n = redis.call('INCR', 'counter')
        redis.call('RPUSH', 'queue', n .. string.rep('x', 1000))
        redis.call('LPOP', 'queue')
        redis.call('HINCRBY', 'hash', 'count', 1)
        """;

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Keys_that_keep_changing_are_proved_equal_or_different() =>
        await CompareUnderWritesAsync(AclUsers.Operator, await deployments.ClusterAsync(), Write, async (to, compare) =>
        {
            await Task.WhenAll(to.Database.StringIncrementAsync("counter"), to.Database.HashIncrementAsync("hash", "count"));

            var refused = await Assert.ThrowsAsync<BackupException>(compare);
            MessageAssert.Contains("2 keys differ ... [data-differs]", refused.Message);
        });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Keys_that_keep_changing_are_proved_equal_with_client_tracking() =>
        await CompareUnderWritesAsync("visitor", await deployments.SentinelAsync(), "redis.call('INCR', 'counter')", async (to, compare) =>
        {
            await to.Database.HashSetAsync("hash", "1", "planted");

            var refused = await Assert.ThrowsAsync<BackupException>(compare);
            MessageAssert.Contains("1 keys differ ... hash ... [data-differs]", refused.Message);
        });

    /// <summary>Proves the keys equal while a script runs again and again, and then lets the caller make them differ.</summary>
    private async Task CompareUnderWritesAsync(string user, RunningDeployment target, string script, Func<Data, Func<Task>, Task> next)
    {
        await using var from = await Data.OfAsync(await deployments.StandaloneAsync());
        await using var to = await Data.OfAsync(target);
        await from.EmptyAsync();
        await from.AllowAsync("visitor", "~* +@all -sync -psync");
        await from.Database.ScriptEvaluateAsync("""
            redis.call('SET', 'counter', 0)
            for i = 1, 6000 do
              redis.call('RPUSH', 'queue', -i .. string.rep('x', 1000))
              redis.call('HSET', 'hash', i, string.rep('x', 1000))
            end
            """);
        var used = await from.InfoAsync("used_memory") - await from.InfoAsync("mem_not_counted_for_evict");
        // The replication backlog must not use up the free memory.
        await using var limit = await from.ConfigureAsync(("repl-backlog-size", "100kb"), ("maxmemory", $"{used + 4_000_000}"));
        var source = TestDeployments.AsSource(await deployments.StandaloneAsync(), user);
        var warnings = new ConcurrentQueue<string>();
        Task<long> CompareAsync() => new ImportRun(target, TimeProvider.System) { Warn = warnings.Enqueue }.CompareAsync(source, CancellationToken.None);

        using var stop = new CancellationTokenSource();
        var copied = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var import = new ImportRun(target, TimeProvider.System).FromServerAsync(source, empties: true, _ => { }, stop.Token, copied.SetResult);
        await await Task.WhenAny(copied.Task, import);
        var writer = WriteAsync(from, script, stop.Token);
        try
        {
            Assert.Equal(3, await CompareAsync());
            Assert.False(warnings.Any(warning => warning.Contains("[keys-not-compared]", StringComparison.Ordinal)), string.Join('\n', warnings));
            await next(to, CompareAsync);
            Assert.False(writer.IsCompleted || import.IsCompleted, $"{writer.Exception ?? import.Exception}");
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(writer, import).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            await to.EmptyAsync();
        }
    }

    private static async Task WriteAsync(Data data, string script, CancellationToken stop)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        while (await pace.WaitForNextTickAsync(stop))
            await data.Database.ScriptEvaluateAsync(script);
    }
}
