using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary><c>import --follow</c> ends only when the source's clients have stopped writing.</summary>
[Collection("deployments")]
public sealed class FollowTests(TestDeployments deployments)
{
    private static readonly string[][] s_writes =
    [
        ["DEL", "key-0"],
        ["UNLINK", "key-1"],
        ["DEL", "no-such-key"],
        ["EXPIRE", "key-2", "0"],
        ["EVAL", "redis.call('DEL', 'key-3')", "0"],
        ["MOVE", "key-4", "2"],
        ["FUNCTION", "LOAD", "#!lua name=new\nredis.register_function('new', function() return 1 end)"],
        ["FUNCTION", "DELETE", "old"],
        ["XREADGROUP", "GROUP", "group", "consumer", "STREAMS", "stream", ">"],
        ["FLUSHDB"],
        ["SWAPDB", "0", "2"],
    ];

    private readonly ConcurrentQueue<string> _reports = [];

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_cut_over_is_refused_if_the_source_would_take_writes_again_by_itself()
    {
        var source = TestDeployments.AsSource(await deployments.ClusterAsync(), AclUsers.Operator);
        var import = new ImportRun(await deployments.StandaloneAsync(), TimeProvider.System) { CutsOverWhen = () => true };

        var refused = await Assert.ThrowsAsync<BackupException>(() => import.FromServerAsync(source, empties: false, _ => { }, CancellationToken.None));

        MessageAssert.Contains("RedisInfra ... [cut-over-refused]", refused.Message);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Every_kind_of_write_keeps_the_import_running_and_is_copied()
    {
        await using var from = await Data.OfAsync(await deployments.StandaloneAsync());
        await from.EmptyAsync();
        await from.WriteAsync(10);
        await from.LoadLibraryAsync("old");
        await from.Database.StreamAddAsync("stream", "field", "value");
        await from.Database.StreamCreateConsumerGroupAsync("stream", "group", "0");
        var time = new TimeSkipper();
        var (import, target) = await FollowAsync(time.Clock);

        foreach (var write in s_writes)
        {
            await from.Database.ExecuteAsync(write[0], [.. write.Skip(1)]);
            // Two of these clock jumps exceed the import's quiet period, so the import would end if it overlooked one write.
            await time.SkipAsync(TimeSpan.FromSeconds(5), import);
            Assert.False(import.IsCompleted, $"the import ended after {string.Join(' ', write)}: {import.Exception}");
        }

        while (!import.IsCompleted)
            await time.SkipAsync(TimeSpan.FromSeconds(10), import);
        Assert.Equal(1, (await import).Written);
        await using var data = await Data.OfAsync(target);
        Assert.Equal(await from.AllAsync(), await data.AllAsync());
        Assert.Equal(0, await data.Database.Multiplexer.GetServer("127.0.0.1", data.PrimaryPort).DatabaseSizeAsync(2));
        Assert.Equal(["new"], await data.LibrariesAsync());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Expiry_eviction_and_reads_do_not_keep_the_import_running()
    {
        await using var from = await Data.OfAsync(await deployments.StandaloneAsync());
        await from.EmptyAsync();
        await from.WriteAsync(10);
        // One key expires every 50 ms. There are enough keys for all steps, each of which evicts about a thousand.
        await from.Database.ExecuteAsync("EVAL", "for i = 1, 50000 do redis.call('SET', 'expiring-' .. i, i, 'PX', 50 * i) end", 0);
        var time = new TimeSkipper();
        var (import, target) = await FollowAsync(time.Clock);
        var evicted = await from.InfoAsync("evicted_keys");

        for (var step = 0; step < 25 && !import.IsCompleted; step++)
        {
            var used = await from.InfoAsync("used_memory") - await from.InfoAsync("mem_not_counted_for_evict");
            await using var eviction = await from.ConfigureAsync(("maxmemory-policy", "volatile-random"), ("maxmemory", $"{used - 100_000}"));
            await from.Database.StringGetAsync("key-0");
            await time.SkipAsync(TimeSpan.FromSeconds(3), import);
        }

        Assert.True(import.IsCompleted);
        Assert.NotEqual(evicted, await from.InfoAsync("evicted_keys"));
        Assert.True(await from.CountAsync() > 1000, "the import ended only because no keys were left to expire");
        await import;
        await using var data = await Data.OfAsync(target);
        Assert.Equal("value-0", await data.Database.StringGetAsync("key-0"));
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(AclUsers.Operator)]
    [InlineData("visitor")] // may not replicate, so keys are read one by one
    public async Task An_import_of_one_database_follows_only_that_database(string user)
    {
        await using var from = await Data.OfAsync(await deployments.StandaloneAsync());
        await from.EmptyAsync();
        await from.WriteAsync(10);
        await from.AllowAsync("visitor", "~* +@all -sync -psync");
        var mine = from.Database.Multiplexer.GetDatabase(3);
        await mine.StringSetAsync([new("kept", "1"), new("deleted", "1")]);
        var time = new TimeSkipper();
        var (import, target) = await FollowAsync(time.Clock, user, database: 3);

        foreach (var write in new string[][] { ["SET", "added", "1"], ["DEL", "deleted"], ["SET", "key-0", "mine"] })
        {
            await mine.ExecuteAsync(write[0], [.. write.Skip(1)]);
            await time.SkipAsync(TimeSpan.FromSeconds(5), import);
            Assert.False(import.IsCompleted, $"the import ended after {string.Join(' ', write)}: {import.Exception}");
        }

        for (var step = 0; step < 10 && !import.IsCompleted; step++)
        {
            await from.Database.StringIncrementAsync("theirs");
            await time.SkipAsync(TimeSpan.FromSeconds(5), import);
        }

        Assert.True(import.IsCompleted);
        Assert.Equal(3, (await import).Written);
        await using var data = await Data.OfAsync(target);
        Assert.Equal(3, await data.CountAsync());
        Assert.Equal(3, await data.Database.KeyExistsAsync(["added", "kept", "key-0"]));
        Assert.Equal("mine", await data.Database.StringGetAsync("key-0"));
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(AclUsers.Operator)]
    [ThoroughData("visitor")]
    public async Task An_idle_writer_is_named_and_keeps_the_import_running_until_it_disconnects(string user)
    {
        var standalone = await deployments.StandaloneAsync();
        await using (var from = await Data.OfAsync(standalone))
        {
            await from.EmptyAsync();
            await from.WriteAsync(1);
            await from.AllowAsync("visitor", "~* +@all -sync -psync");
        }

        var source = TestDeployments.AsSource(standalone, AclUsers.Operator);
        var time = new TimeSkipper();
        var (import, target) = await FollowAsync(time.Clock, user, leavesOut: DataParts.None);

        using (var shop = new SourceNode(source, source.Address, source.Credentials, TimeProvider.System))
        {
            await shop.AskAsync("CLIENT", "SETNAME", "shop");
            await shop.AskAsync("SET", "first", "order");
            await Eventually.TrueAsync(async () =>
            {
                await time.SkipAsync(TimeSpan.FromSeconds(5), import);
                return import.IsCompleted || _reports.Any(line => MessageAssert.Has("name=shop ... cmd=set ... [writers-connected]", line));
            });
            Assert.False(import.IsCompleted, $"{import.Exception}");
            await shop.AskAsync("SET", "second", "order");
        }

        while (!import.IsCompleted)
            await time.SkipAsync(TimeSpan.FromSeconds(10), import);
        await import;
        await using var data = await Data.OfAsync(target);
        Assert.Equal(2, await data.Database.KeyExistsAsync(["first", "second"]));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_source_that_hides_its_clients_is_refused_before_the_copy()
    {
        await using var from = await Data.OfAsync(await deployments.StandaloneAsync());
        await from.AllowAsync("visitor", "~* +@all -client|list");

        var refused = await Assert.ThrowsAsync<BackupException>(() => FollowAsync(TimeProvider.System, "visitor", leavesOut: DataParts.None));

        MessageAssert.Contains("--leave-out late-writes [writers-unknown]", refused.Message);
    }

    /// <summary>Starts an import from the standalone deployment, and returns when the initial copy is complete.</summary>
    /// <param name="leavesOut">By default, the import does not wait for the test's own connection.</param>
    private async Task<(Task<KeyTally> Import, RunningDeployment Target)> FollowAsync(
        TimeProvider time, string user = AclUsers.Operator, int? database = null, DataParts leavesOut = DataParts.LateWrites)
    {
        var (source, target) = (await deployments.StandaloneAsync(), await deployments.SentinelAsync());
        var copied = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var import = new ImportRun(target, time) { LeavesOut = leavesOut, Report = _reports.Enqueue }.FromServerAsync(
            TestDeployments.AsSource(source, user) with { Database = database }, empties: true, _ => { }, CancellationToken.None, copied.SetResult);
        await await Task.WhenAny(copied.Task, import);
        return (import, target);
    }

    /// <summary>Moves an import's stopwatch only when the test says so. The import's timers run in real time.</summary>
    private sealed class TimeSkipper
    {
        private static readonly TimeSpan s_pauseBetweenChecks = TimeSpan.FromMilliseconds(100);

        private readonly FakeTimeProvider _stopwatch = new();
        private long _pendingTicks;
        private volatile TaskCompletionSource _paused = new();

        public TimeProvider Clock => new PartlyFakeTime { Stopwatch = _stopwatch, OnTimer = SkipInPause };

        /// <summary>Lets the import check the source, moves the clock, and lets it check again.</summary>
        public async Task SkipAsync(TimeSpan span, Task import)
        {
            await WaitForCompleteCheckAsync(import);
            Interlocked.Add(ref _pendingTicks, span.Ticks);
            await WaitForPauseAsync(import);
            await WaitForCompleteCheckAsync(import);
        }

        // A skip during a check would look like a slow answer of the source, which restarts the quiet period.
        private TimeSpan SkipInPause(TimeSpan delay)
        {
            if (delay == s_pauseBetweenChecks)
            {
                _stopwatch.Advance(TimeSpan.FromTicks(Interlocked.Exchange(ref _pendingTicks, 0)));
                _paused.TrySetResult();
            }

            return delay;
        }

        private async Task WaitForCompleteCheckAsync(Task import)
        {
            for (var pauses = 0; pauses < 2; pauses++)
                await WaitForPauseAsync(import);
        }

        private async Task WaitForPauseAsync(Task import)
        {
            var paused = _paused = new(TaskCreationOptions.RunContinuationsAsynchronously);
            await Task.WhenAny(paused.Task, import);
        }
    }
}
