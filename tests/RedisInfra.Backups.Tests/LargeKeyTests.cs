using System.Security.Cryptography;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Backups.Tests;

/// <summary>A large value is read and written in pieces, and arrives whole or not at all.</summary>
[Collection("deployments")]
public sealed class LargeKeyTests(TestDeployments deployments) : IDisposable
{
    private const string Fill = """
        for i = 1, 12000 do
          local text = i .. string.rep('x', 100)
          redis.call('RPUSH', 'list', text, -i)
          redis.call('SADD', 'a{tagged}set', text, i)
          redis.call('HSET', 'ha}sh', i, text)
          redis.call('ZADD', '', i / 3, text)
          redis.call('XADD', 'stream', math.floor(i / 7) + 1 .. '-' .. i % 7, 'field' .. i % 2, text)
          redis.call('SETRANGE', 'packed', i * 400, text)
        end
        redis.call('ZADD', '', '-inf', 'lowest', '1e300', 'high')
        redis.call('EXPIRE', 'list', 3600)
        redis.call('XGROUP', 'CREATE', 'stream', 'group', 0)
        redis.call('XREADGROUP', 'GROUP', 'group', 'consumer', 'COUNT', 5, 'STREAMS', 'stream', '>')
        redis.call('XDEL', 'stream', '1-2', '1715-2')
        -- Only some servers have these.
        redis.pcall('HEXPIRE', 'ha}sh', 3600, 'FIELDS', 2, 1, 12000)
        redis.pcall('XNACK', 'stream', 'group', 'FAIL', 'IDS', 1, '1-3')
        redis.pcall('XADD', 'stream', 'IDMP', 'producer', 'message', '*', 'field', 'value')
        """;

    private const int KeyCount = 7;

    private readonly TemporaryBackupFolder _folder = new();
    private readonly List<string> _warnings = [];

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Every_data_type_is_split_and_arrives_unchanged()
    {
        var (source, target) = (await deployments.StandaloneAsync(), await deployments.ClusterAsync());
        await using var before = await FillAsync(source);
        await using var after = await Data.OfAsync(target);
        var expected = await ReadAsync(before.Database);
        var backup = await TakeAsync(source);
        await using (var file = await _folder.Store.ReadAsync($"{backup.Path}/shard-0.rdb", CancellationToken.None))
            Assert.All(new RdbReader(file).Read(values: true), entry => Assert.InRange(entry.Size.Bytes, 0, 600_000));

        Assert.Equal(new KeyTally(KeyCount, Expiring: 1), await RestoreAsync(backup, target, overwrites: true));
        Assert.Equal(expected, await ReadAsync(after.Database));
        Assert.Equal(await before.Database.KeyExpireTimeAsync("list"), await after.Database.KeyExpireTimeAsync("list"));

        await before.AllowAsync("visitor", "~* +@all -sync -psync");
        await new ImportRun(target, TimeProvider.System)
            .FromServerAsync(TestDeployments.AsSource(source, "visitor"), empties: true, _ => { }, CancellationToken.None);
        Assert.Equal(expected, await ReadAsync(after.Database));
        Assert.Equal(KeyCount, await after.CountAsync());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_comparison_ignores_how_values_are_encoded()
    {
        var (source, target) = (await deployments.StandaloneAsync(), await deployments.ClusterAsync());
        await using var before = await FillAsync(source);
        await before.WriteEveryKindAsync();
        await using var after = await Data.OfAsync(target);
        await using var expanded = await after.ConfigureAsync(("hash-max-listpack-entries", "0"), ("zset-max-listpack-entries", "0"));
        var import = new ImportRun(target, TimeProvider.System) { Warn = _warnings.Add };
        var from = TestDeployments.AsSource(source, "operator");

        var tally = await import.FromServerAsync(from, empties: true, _ => { }, CancellationToken.None);

        Assert.Equal(tally.Written, await import.CompareAsync(from, CancellationToken.None));
        Assert.Empty(_warnings);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Pieces_that_are_sent_again_are_not_added_twice()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await FillAsync(deployment);
        var expected = await ReadAsync(data.Database);
        var backup = await TakeAsync(deployment);

        foreach (var key in new[] { "list", "stream" })
        {
            var entries = await new BackupSource(_folder.Store, backup) { Pattern = new(key) }
                .ReadAsync(TimeProvider.System.GetUtcNow, CancellationToken.None).Where(entry => !entry.IsSkipped).ToListAsync();
            var streams = new StreamStates();
            entries.ForEach(streams.Add);
            await using var writer = await KeyWriter.ConnectAsync(deployment, TimeProvider.System);
            using var failing = new BulkSender(deployment with { Nodes = [] }, data.Database.Multiplexer, TimeProvider.System);
            byte[] staging = [.. "staging"u8];
            var write = new LargeKeyWrite(entries[0], staging, writer, failing);

            await write.BeginAsync(streams, CancellationToken.None);
            foreach (var piece in entries)
            {
                // The first command ran before the connection broke.
                await PieceCommands.For(piece, staging, offset: 0).Commands[0].ExecuteAsync(data.Database);
                await write.AddAsync(piece, CancellationToken.None);
            }

            await write.CommitAsync(replaces: true, CancellationToken.None);
        }

        Assert.Equal(expected, await ReadAsync(data.Database));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_partial_restore_lists_exactly_the_kept_keys_that_differ()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await FillAsync(deployment);
        await data.WriteEveryKindAsync();
        var backup = await TakeAsync(deployment);
        await data.Database.ScriptEvaluateAsync("""
            redis.call('SET', '300', 1)
            redis.call('SET', 'hash:small', 'another type')
            redis.call('LSET', 'list', 9000, 'changed')
            redis.call('SADD', 'numbers:small', 1)
            redis.call('ZADD', 'sorted:large', 1, '0-')
            redis.call('SETRANGE', 'plain', 1000, 'changed')
            redis.call('DEL', 'expires')
            """);
        string[] changed = ["300", "hash:small", "list", "numbers:small", "sorted:large", "plain"];

        var tally = await RestoreAsync(backup, deployment, match: "*");

        Assert.Equal((1L, backup.Keys!.Value - 1, changed.LongLength), (tally.Written, tally.Kept, tally.Differing));
        Assert.All(changed, key => MessageAssert.Contains($"\"{key}\" ... [kept-keys-differ]", Assert.Single(_warnings)));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task An_interrupted_value_stays_hidden_and_its_part_is_deleted_by_the_next_run()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await FillAsync(deployment);
        var backup = await TakeAsync(deployment);
        await data.EmptyAsync();

        await Assert.ThrowsAsync<InvalidOperationException>(
            () => RestoreAsync(backup, deployment, match: "plain", afterBatch: () => IfStaged(data, _ => throw new InvalidOperationException())));
        Assert.True(await data.Database.StringSetAsync("plain", "newer", when: When.NotExists));
        await RestoreAsync(backup, deployment, match: "plain");

        Assert.Equal(1, await data.CountAsync());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_value_that_lost_a_piece_fails_the_restore()
    {
        var deployment = await deployments.StandaloneAsync();
        await using var data = await FillAsync(deployment);
        var backup = await TakeAsync(deployment);
        await data.EmptyAsync();
        void LosePieces() => IfStaged(data, key => data.Database.StringSet(key, new byte[data.Database.StringLength(key)]));

        var lost = await Assert.ThrowsAsync<BackupException>(() => RestoreAsync(backup, deployment, match: "plain", afterBatch: LosePieces));

        MessageAssert.Contains("\"plain\" ... [keys-missing]", lost.Message);
        Assert.False(await data.Database.KeyExistsAsync("plain"));
        await data.EmptyAsync();
    }

    public void Dispose() => _folder.Dispose();

    private static void IfStaged(Data data, Action<RedisKey> act)
    {
        foreach (var key in (RedisKey[])data.Database.Execute("KEYS", $"{StagingKey.Prefix}*")!)
            act(key);
    }

    private static async Task<Data> FillAsync(RunningDeployment deployment)
    {
        var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        await data.Database.ExecuteAsync("EVAL", Fill, 0);
        await data.Database.StringSetAsync("plain", RandomNumberGenerator.GetBytes(4_300_000));
        return data;
    }

    /// <summary>Has the server describe each value, so that the comparison shares no code with the restore.</summary>
    private static async Task<string?[]> ReadAsync(IDatabase keys)
    {
        async Task<string?> EvaluateAsync(string key, string script) => (string?)await keys.ExecuteAsync(
            "EVAL", $"local function ask(name, ...) return redis.pcall(name, KEYS[1], ...) end {script}", 1, (RedisKey)key);
        Task<string?> DigestAsync(string key, string value) => EvaluateAsync(key, $"return redis.sha1hex(cjson.encode({value}))");

        return
        [
            await DigestAsync("list", "ask('LRANGE', 0, -1)"),
            await DigestAsync("a{tagged}set", "ask('SORT', 'ALPHA')"),
            await DigestAsync("", "ask('ZRANGE', 0, -1, 'WITHSCORES')"),
            await DigestAsync("stream", "ask('XRANGE', '-', '+')"),
            await DigestAsync("ha}sh", "{ask('HLEN'), ask('HPEXPIRETIME', 'FIELDS', 3, 1, 2, 12000)}"),
            await EvaluateAsync("ha}sh", "local all = {} for i = 1, 12000 do all[i] = ask('HGET', i) end return redis.sha1hex(table.concat(all))"),
            await EvaluateAsync("packed", "return redis.sha1hex(ask('GET'))"),
            await EvaluateAsync("plain", "return redis.sha1hex(ask('GET'))"),
            // Skip the first six items. They include the size of the stream's radix tree, which a restore may change.
            await EvaluateAsync("stream", "return cjson.encode({unpack(redis.call('XINFO', 'STREAM', KEYS[1], 'FULL'), 7)})"),
        ];
    }

    private Task<BackupManifest> TakeAsync(RunningDeployment deployment) =>
        new BackupRun("test", _folder.Store, TimeProvider.System).TakeAsync(deployment, keep: null, CancellationToken.None);

    private Task<KeyTally> RestoreAsync(
        BackupManifest backup, RunningDeployment target, bool overwrites = false, string? match = null, Action? afterBatch = null) =>
        new RestoreRun(_folder.Store, TimeProvider.System) { Match = match, Warn = _warnings.Add }
            .RestoreAsync(backup, target, overwrites, _ => afterBatch?.Invoke(), CancellationToken.None);
}
