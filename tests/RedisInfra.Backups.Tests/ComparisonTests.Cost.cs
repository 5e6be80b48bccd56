using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>What a comparison costs the servers: commands for each key, and memory for large keys.</summary>
public sealed partial class ComparisonTests
{
    /// <summary>Far below the size of a key, because the server frees about as much again after the keys were written.</summary>
    private const int FreeBytes = 1_000_000;

    /// <summary>For each key: what is done for each of its 2,500 elements of 1.5 kB, what is done afterwards, and a command that changes it.</summary>
    private static readonly (string Key, string Add, string[] Finish, string Change)[] s_largeValues =
    [
        ("text", "'APPEND', KEYS[1], x", [], "SETRANGE KEY 2000000 y"),
        ("longer", "'APPEND', KEYS[1], x", [], "APPEND KEY y"),
        ("expiring", "'APPEND', KEYS[1], x", ["EXPIRE KEY 1000"], "PERSIST KEY"),
        ("missing", "'APPEND', KEYS[1], x", [], "DEL KEY"),
        ("list", "'RPUSH', KEYS[1], x", [], "LSET KEY 2400 y"),
        ("set", "'SADD', KEYS[1], i .. x", [], "SADD KEY extra"),
        ("sorted", "'ZADD', KEYS[1], i / 7, i .. x", ["ZADD KEY inf top"], "ZADD KEY 1 top"),
        ("hash", "'HSET', KEYS[1], i, x", [], "HSET KEY 1234 y"),
        ("fields", "'HSET', KEYS[1], i, x", ["HEXPIRE KEY 1000 FIELDS 1 7"], "HEXPIRE KEY 2000 FIELDS 1 7"),
        ("stream", "'XADD', KEYS[1], i .. '-0', 'f', x", [], "XDEL KEY 2400-0"),
        ("pending", "'XADD', KEYS[1], i .. '-0', 'f', x", ["XGROUP CREATE KEY g 0", "XREADGROUP GROUP g a COUNT 50 STREAMS KEY >"], "XCLAIM KEY g b 0 40-0"),
    ];

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Keys_that_a_full_source_has_no_room_to_send_are_compared_in_parts()
    {
        await using var from = await EmptyAsync(await deployments.StandaloneAsync());
        await using var to = await EmptyAsync(await deployments.SentinelAsync());
        var hasFieldTtls = !(await from.Database.ExecuteAsync("COMMAND", "INFO", "HEXPIRE"))[0].IsNull;
        var values = Array.FindAll(s_largeValues, value => hasFieldTtls || value.Key != "fields");
        foreach (var (key, add, finish, _) in values)
        {
            var fill = $"local x = string.rep('x', 1500) for i = 1, 2500 do redis.call({add}) end";
            await Task.WhenAll(from.Database.ScriptEvaluateAsync(fill, [key]), to.Database.ScriptEvaluateAsync(fill, [key]));
            await Task.WhenAll(RunAsync(from, key, finish), RunAsync(to, key, finish));
        }

        var used = await from.InfoAsync("used_memory") - await from.InfoAsync("mem_not_counted_for_evict");
        await using var limit = await from.ConfigureAsync(("maxmemory-policy", "allkeys-lru"), ("maxmemory", $"{used + FreeBytes}"));
        Assert.Equal(values.Length, await CompareStrictlyAsync());

        // The server may since have freed an earlier test's buffers, and then has room for a whole key. Far above its limit, it never has.
        await using var lowerLimit = await from.ConfigureAsync(("maxmemory-policy", "noeviction"), ("maxmemory", $"{values.Length * FreeBytes}"));
        await from.ResetStatisticsAsync();
        await Task.WhenAll(values.Select(value => RunAsync(to, value.Key, [value.Change])));
        var refused = await Assert.ThrowsAsync<BackupException>(CompareStrictlyAsync);

        Assert.All(values, value => MessageAssert.Contains($"\"{value.Key}\" ... [data-differs]", refused.Message));
        Assert.Equal(values.Length, await from.CountAsync());
        Assert.Equal(0, await CallsAsync(from, "dump"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Each_key_is_read_once_and_only_the_deployments_own_keys_are_looked_up()
    {
        const int Keys = 1000;
        await using var from = await EmptyAsync(await deployments.StandaloneAsync());
        await using var to = await EmptyAsync(await deployments.SentinelAsync());
        await Task.WhenAll(from.WriteAsync(Keys), to.WriteAsync(Keys), from.ResetStatisticsAsync(), to.ResetStatisticsAsync());

        Assert.Equal(Keys, await CompareStrictlyAsync());
        Assert.Equal((Keys, Keys, 0), (await CallsAsync(from, "dump"), await CallsAsync(to, "dump"), await CallsAsync(from, "exists")));

        await to.Database.KeyMoveAsync("key-1", database: 2);
        var refused = await Assert.ThrowsAsync<BackupException>(CompareStrictlyAsync);
        MessageAssert.Contains("2 keys differ ... [data-differs]", refused.Message);
        MessageAssert.Contains($"\"key-1\" {KeyDifference.Missing}", refused.Message);
        MessageAssert.Contains($"\"key-1\" in database 2 {KeyDifference.Extra}", refused.Message);
        Assert.Equal(1, await CallsAsync(from, "exists"));
    }

    [Theory]
    [InlineData(RdbType.Text)]
    [InlineData(RdbType.Set)]
    [InlineData(RdbType.ValkeyHashWithTtls)]
    public void A_long_reply_is_compared_without_being_held(byte type)
    {
        using var spool = new ReplySpool();
        KeyReading Receive(IEnumerable<int> numbers, int version, long lastExpiry = long.MaxValue / 2)
        {
            const int Count = 5000;
            var elements = numbers.Select(number => System.Text.Encoding.ASCII.GetBytes($"{number,1000}")).ToList();
            var value = type == RdbType.Text ? new RdbOutput().Byte(type).Text([.. elements.SelectMany(element => element)]) : new RdbOutput().Byte(type).Length(Count);
            foreach (var element in type == RdbType.Text ? [] : elements)
            {
                value.Text(element);
                if (type == RdbType.ValkeyHashWithTtls)
                    value.Text("value"u8).Int64(element.AsSpan().EndsWith("4999"u8) ? lastExpiry : -1);
            }

            var payload = value.ToPayload(version);
            var reader = new Client.RespReader { Divert = spool.Divert };
            ReadOnlySpan<byte> reply = [(byte)'$', .. Digits.Of(payload.Length), .. "\r\n"u8, .. payload, .. "\r\n"u8];
            Assert.True(reader.TryRead(ref reply, out var dump));
            return KeyReading.Of(new(0, "key"), expiresAt: null, Assert.IsType<SpooledBytes>(dump));
        }

        const int Valkey = 80;
        var numbers = Enumerable.Range(0, 5000);
        var original = Receive(numbers, Valkey);
        string? Difference(KeyReading other) => KeyDifference.Between(original, other, now: 0, tolerance: 0);

        Assert.Null(Difference(type == RdbType.Text ? Receive(numbers, RdbFormat.Oldest) : Receive(numbers.Reverse(), Valkey)));
        Assert.Equal(KeyDifference.OtherValue, Difference(Receive(numbers.Select(number => number == 2500 ? -1 : number), Valkey)));
        if (type == RdbType.ValkeyHashWithTtls)
            Assert.Equal(KeyDifference.OtherFieldExpiry, Difference(Receive(numbers, Valkey, lastExpiry: long.MaxValue / 4)));
    }

    private static async Task<long> CallsAsync(Data data, string command)
    {
        var statistics = await KeyScan.InfoAsync(data.Database.Multiplexer.GetServer("127.0.0.1", data.PrimaryPort), "commandstats");
        return InfoReply.ParseNested(statistics[$"cmdstat_{command}"]).Number("calls") ?? 0;
    }
}
