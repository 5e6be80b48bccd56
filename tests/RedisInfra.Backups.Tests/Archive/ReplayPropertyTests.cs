using System.Globalization;
using System.Text.Json;

namespace RedisInfra.Backups.Tests;

/// <summary>Random commands with short TTLs are restored after those TTLs. The model is the server that ran them on time.</summary>
[Collection("deployments")]
[Runs(Tier.Ci, Needs.Redis)]
public sealed class ReplayPropertyTests(TestDeployments deployments)
{
    private const int ShortTtlMs = 50;

    // A script's clock stands still, so a slow machine gets the same history. An older server rejects the commands that it lacks.
    private const string RunAll = "for _, command in ipairs(cjson.decode(ARGV[1])) do redis.pcall(unpack(command)) end";

    private const string Describe = """
        local lines = {}
        local function add(...) lines[#lines + 1] = cjson.encode({...}) end
        for _, key in ipairs(redis.call('KEYS', '*')) do
          local kind, expiry = redis.call('TYPE', key).ok, redis.call('PEXPIRETIME', key)
          if kind == 'hash' then
            for _, field in ipairs(redis.call('HKEYS', key)) do
              add(key, expiry, field, redis.call('HGET', key, field), redis.pcall('HPEXPIRETIME', key, 'FIELDS', 1, field)[1])
            end
          elseif kind == 'stream' then add(key, expiry, redis.call('XRANGE', key, '-', '+'), redis.pcall('XPENDING', key, 'group'))
          elseif kind == 'string' then add(key, expiry, redis.sha1hex(redis.call('GET', key)))
          elseif kind == 'list' then add(key, expiry, redis.call('LRANGE', key, 0, -1))
          elseif kind == 'set' then add(key, expiry, redis.call('SORT', key, 'ALPHA'))
          elseif kind == 'zset' then add(key, expiry, redis.call('ZRANGE', key, 0, -1, 'WITHSCORES'))
          else add(key, expiry, redis.call('ARGETRANGE', key, 0, 9)) end
        end
        return lines
        """;

    private static readonly string[] s_types = ["text", "hash", "list", "set", "zset", "stream", "log", "geo", "array"];

    // `#` stands for a number below 10, and `%` for one below 3.
    private static readonly string[] s_commands =
    [
        "SET text# # PX ttl", "SET text# # KEEPTTL", "SET text# # NX", "SET text# # XX", "INCRBY text# #", "INCRBYFLOAT text# 0.5",
        "APPEND text# #", "GETEX text# PX ttl", "GETEX text# PERSIST", "SETBIT text# # 1", "MSETEX 2 text# # text# # PX ttl",
        "INCREX text# BYINT # PX ttl",
        "HSET hash# f% #", "HSET hash# long value", "HSETNX hash# f% #", "HINCRBY hash# f% #", "HINCRBYFLOAT hash# f% 1", "HDEL hash# f%",
        "HPEXPIRE hash# ttl FIELDS 2 f% f%", "HPEXPIRE hash# ttl GT FIELDS 1 f%", "HPEXPIRE hash# ttl NX FIELDS 1 f%",
        "HPERSIST hash# FIELDS 1 f%", "HGETEX hash# PERSIST FIELDS 1 f%", "HGETEX hash# PX ttl FIELDS 1 f%", "HGETDEL hash# FIELDS 1 f%",
        "HSETEX hash# PX ttl FIELDS 1 f% #", "HSETEX hash# FXX KEEPTTL FIELDS 1 f% #", "HSETEX hash# FNX PX ttl FIELDS 1 f% #",
        "RPUSH list# # #", "LPOP list#", "LMOVE list# list# LEFT RIGHT", "SORT set# GET hash*->f% STORE list#",
        "SADD set# # #", "SPOP set#", "SUNIONSTORE set# set# set#", "ZINCRBY zset# # m#", "ZPOPMIN zset#", "ZUNIONSTORE zset# 2 zset# set#",
        "XADD stream# MAXLEN ~ 5 * f #", "XGROUP CREATE stream# group 0", "XREADGROUP GROUP group c% COUNT 1 STREAMS stream# >",
        "XAUTOCLAIM stream# group c% 0 0 COUNT 1", "PFADD log# #", "GEOADD geo# # # m#", "ARSET array# # #",
        "PEXPIRE any# ttl", "PEXPIRE any# ttl GT", "PERSIST any#", "RENAME any# any#", "COPY any# any# REPLACE", "DEL any#",
    ];

    [Fact]
    public Task Each_restored_moment_equals_the_model() => CheckAsync(seed: 1, rounds: 3);

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public Task Longer_histories_equal_the_model(int seed) => CheckAsync(seed, rounds: 10);

    private static string[] NextCommand(Random random)
    {
        var template = s_commands[random.Next(s_commands.Length)]
            .Replace("any", s_types[random.Next(s_types.Length)], StringComparison.Ordinal)
            .Replace("ttl", (random.Next(3) > 0 ? ShortTtlMs : 36_000_000).ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("value", new string('x', 100), StringComparison.Ordinal);
        return string.Concat(template.Select(c => c is '#' or '%' ? (char)('0' + random.Next(c == '#' ? 10 : 3)) : c)).Split(' ');
    }

    private static async Task<string> DescribeAsync(Data data) =>
        string.Join('\n', ((string[])(await data.Database.ScriptEvaluateAsync(Describe))!).Order(StringComparer.Ordinal));

    private async Task CheckAsync(int seed, int rounds)
    {
        var (random, time) = (new Random(seed), TimeProvider.System);
        var deployment = await deployments.StandaloneAsync();
        await using var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        using var archive = new TestArchive();
        await archive.StartAsync(deployment);
        var model = new List<(DateTimeOffset Moment, string Data)>();
        for (var round = 0; round < rounds; round++)
        {
            var commands = Enumerable.Range(0, random.Next(1000, 3000)).Select(_ => NextCommand(random));
            await data.Database.ScriptEvaluateAsync(RunAll, values: [JsonSerializer.Serialize(commands)]);
            var reached = await archive.UntilArchivedAsync(time.GetUtcNow().AddMilliseconds(2 * ShortTtlMs));
            var quiet = Math.Min(1000, (time.GetUtcNow() - reached).TotalMilliseconds) / 2;
            model.Add((reached.AddMilliseconds(Math.Floor(quiet * random.NextDouble())), await DescribeAsync(data)));
        }

        await archive.StopAsync();
        foreach (var (moment, expected) in model)
        {
            using var replayed = await archive.ReplayAsync(deployment, new(moment));
            await new RestoreRun(replayed.Store, time).RestoreAsync(replayed.Manifest, deployment, empties: true, _ => { }, CancellationToken.None);
            Assert.NotEmpty(expected);
            Assert.Equal(expected, await DescribeAsync(data));
        }

        Assert.DoesNotContain(archive.Log, line => line.Contains("[replay-inexact]", StringComparison.Ordinal));
    }
}
