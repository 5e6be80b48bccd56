using RedisInfra.Backups;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>The sampler, the hot key reader and the backup reader get their facts from a real server.</summary>
[Runs(Needs.Redis)]
public sealed class KeyReaderTests(KeyServer server) : IClassFixture<KeyServer>
{
    private const string HugeHash = "for i = 1, 70000 do redis.call('HSET', 'report:all', 'field' .. i, 'value') end";

    private const string MixedKeys = """
        for i = 1, 300 do redis.call('SET', 'session:' .. i, 'value', 'EX', 9999) end
        for i = 1, 600 do redis.call('SADD', 'tags:\255\r\n', 'member' .. i) end
        redis.call('SET', 'redisinfra:check:1', 'marker')
        redis.call('SELECT', 3)
        for i = 1, 200 do redis.call('SET', 'user:' .. i .. ':cart', 'value') end
        """;

    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(5);

    [Fact]
    public async Task A_small_full_node_is_measured_completely_and_no_key_counts_as_used()
    {
        const string Frequency = @"return redis.call('OBJECT', 'FREQ', 'tags:\255\r\n') + redis.call('OBJECT', 'FREQ', 'session:1')";
        await server.ResetAsync();
        await server.RunAsync("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "lfu-log-factor", "0");
        await server.EvalAsync(MixedKeys);
        var frequency = await server.EvalAsync(Frequency);

        AssertHasMixedKeys(await SampleAsync(SamplingTime()));
        Assert.Equal(frequency, await server.EvalAsync(Frequency));

        await server.RunAsync("CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", "1");
        AssertHasMixedKeys(await SampleAsync(SamplingTime()));
    }

    [Fact]
    public async Task Huge_keys_among_many_are_named_or_reported_as_missing()
    {
        await server.ResetAsync();
        await server.RunAsync("DEBUG", "POPULATE", "100000", "item");
        await server.EvalAsync(HugeHash);
        await server.RunAsync("SETRANGE", "item:huge", "20000000", "x");
        // The writes would make the node look busy, and a busy primary is searched only on evidence.
        await server.RunAsync("CONFIG", "RESETSTAT");

        var profile = await SampleAsync(SamplingTime());
        var hurried = await SampleAsync(SamplingTime(step: TimeSpan.FromSeconds(1)), "report:all", "absent");

        Assert.Equal(["item:huge", "report:all"], profile.Largest.Take(2).Select(key => key.Key));
        Assert.Equal(100_002, profile.Keys);
        Assert.InRange(profile.Measured, 1, 25_000);
        Assert.InRange(profile.Prefixes[0].Bytes - profile.Largest[0].Bytes, 100_000 * 20, 100_000 * 100);
        Assert.Contains(hurried.Largest, key => key.Key is "report:all");
        Assert.True(hurried.Largest[0].Key is "item:huge" || hurried.Limits.Any(limit => limit.Contains("--from", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_refused_login_is_a_limit()
    {
        await server.ResetAsync();
        await server.RunAsync("SET", "key", "value");
        using var nodes = new RedisNodes(server.Deployment with { OperatorPassword = "wrong" }, TimeProvider.System);

        var profile = await KeySampler.ReadAsync(server.Deployment, nodes, await server.ReadAsync(), [], SamplingTime(), CancellationToken.None);

        Assert.Contains("WRONGPASS", Assert.Single(profile.Limits), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shard_without_an_answer_is_a_limit()
    {
        var profile = await KeySampler.ReadAsync(server.Deployment, server.Nodes, [], [], SamplingTime(), CancellationToken.None);

        Assert.Contains("cache-0", Assert.Single(profile.Limits), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_hot_key_is_named_and_only_our_own_session_is_removed()
    {
        await server.ResetAsync();
        var readings = await server.ReadAsync();
        var time = new WatchedTime();

        var reading = HotKeyReader.ReadAsync(server.Nodes, readings, s_window, time, CancellationToken.None);
        if (ServerVersion.Of(readings[0].Info!) is { IsValkey: true } or { Number.Major: < 8 })
        {
            Assert.Single((await reading).Limits);
            return;
        }

        Assert.NotSame(reading, await Task.WhenAny(reading, time.WaitBegan.Task));
        var second = await HotKeyReader.ReadAsync(server.Nodes, readings, s_window, time, CancellationToken.None);
        await server.RunAsync("SET", "hot\tkey", new string('x', 10_000));
        await server.RunAsync("SET", "cold", "x");
        time.Advance(s_window);
        var (keys, limits) = await reading;

        var hot = keys.MaxBy(key => key.NetworkShare)!;
        Assert.Equal((@"hot\x09key", "hot\tkey", "cache-0"), (hot.Key, hot.RawName, hot.Node));
        Assert.InRange(hot.NetworkShare!.Value, 0.9, 1);
        Assert.Empty(limits);
        Assert.Single(second.Limits);
        Assert.True((await server.Nodes.ReplyAsync(readings[0].Node, "HOTKEYS", "GET")).IsNull);
    }

    [Fact]
    public async Task A_backup_gives_exact_sizes_and_damage_is_a_limit()
    {
        await server.ResetAsync();
        await server.EvalAsync(MixedKeys);
        var directory = Directory.CreateTempSubdirectory("redisinfra-backups-");
        try
        {
            var store = BackupStores.Open(new() { Directory = directory.FullName });
            var backup = await new BackupRun("prod", store, TimeProvider.System).TakeAsync(server.Deployment, keep: null, CancellationToken.None);

            var profile = await BackupKeyReader.ReadAsync(store, backup, CancellationToken.None);
            await File.AppendAllTextAsync(Path.Combine(directory.FullName, backup.Path, backup.Shards[0].Name), "damage");
            var damaged = await BackupKeyReader.ReadAsync(store, backup, CancellationToken.None);

            AssertHasMixedKeys(profile);
            var members = Enumerable.Range(1, 600).Sum(i => $"member{i}".Length);
            Assert.Equal((backup.Path, 8L + members, 600L), (profile.Source, profile.Largest[0].Bytes, profile.Largest[0].Elements));
            Assert.Contains("[backup-damaged]", damaged.Limits[^1], StringComparison.Ordinal);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private static void AssertHasMixedKeys(KeyProfile profile)
    {
        Assert.Equal((501, 501, 201), (profile.Keys, profile.Measured, profile.KeysWithoutTtl));
        Assert.Equal((@"tags:\xff\x0d\x0a", "set"), (profile.Largest[0].Key, profile.Largest[0].Type));
        Assert.Equal(
            [("tags:*", 1, 1), ("user:*:cart", 200, 200), ("session:*", 300L, 0L)],
            profile.Prefixes.OrderBy(prefix => prefix.Keys).Select(prefix => (prefix.Prefix, prefix.Keys, prefix.KeysWithoutTtl)));
    }

    private async Task<KeyProfile> SampleAsync(TimeProvider time, params string[] suspects) =>
        await KeySampler.ReadAsync(server.Deployment, server.Nodes, await server.ReadAsync(), suspects, time, CancellationToken.None);

    /// <summary>
    /// Returns a clock that advances by one step whenever it is read, so that a slow machine changes no result. A pause
    /// ends at once, and a timeout never.
    /// </summary>
    private static PartlyFakeTime SamplingTime(TimeSpan step = default) => new()
    {
        Stopwatch = new FakeTimeProvider { AutoAdvanceAmount = step },
        OnTimer = delay => delay > TimeSpan.FromSeconds(1) ? Timeout.InfiniteTimeSpan : TimeSpan.Zero,
    };

    private sealed class WatchedTime : FakeTimeProvider
    {
        public TaskCompletionSource WaitBegan { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            WaitBegan.TrySetResult();
            return timer;
        }
    }
}
