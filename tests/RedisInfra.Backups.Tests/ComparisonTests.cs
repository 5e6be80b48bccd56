using StackExchange.Redis;

namespace RedisInfra.Backups.Tests;

/// <summary>A comparison calls equal values equal, and different values different, however each server has built them.</summary>
[Collection("deployments")]
public sealed partial class ComparisonTests(TestDeployments deployments)
{
    private static readonly string s_long = new('x', 200);

    /// <summary>For each key: the commands that build it, and a command that changes it. <c>KEY</c> stands for its name.</summary>
    private static readonly (string Key, string[] Build, string Change)[] s_values =
    [
        ("text", [$"SET KEY {s_long}"], "APPEND KEY y"),
        ("list", ["RPUSH KEY a b"], "LMOVE KEY KEY LEFT RIGHT"),
        ("set", ["SADD KEY 1 2", "SADD KEY 70000"], "SADD KEY 02"),
        ("sorted", ["ZADD KEY -0 a inf b", "ZADD KEY 0.1 c"], "ZADD KEY 0.10000000000000002 c"),
        ("hash", ["HSET KEY a 1", "HSET KEY b 2"], "HSET KEY a 2 b 1"),
        ("distinct", ["PFADD KEY a b", "PFADD KEY c d"], "PFADD KEY e"),
        ("stream", ["XADD KEY 1-1 a 1"], "XGROUP CREATE KEY group 0"),
        ("fields", ["HSETEX KEY EX 1000 FIELDS 1 a 1", "HSET KEY b 2"], "HEXPIRE KEY 2000 FIELDS 1 a"),
        ("persisted", ["HSETEX KEY EX 1000 FIELDS 1 a 1"], "HPERSIST KEY FIELDS 1 a"),
        ("array", [$"ARSET KEY 100000 {s_long}", "ARMSET KEY 0 a 1 12 2 1.5"], "ARSET KEY 2 2.5"),
        ("ring", ["ARINSERT KEY a b"], "ARSEEK KEY 7"),
        ("vectors", [.. Vectors("")], "VADD KEY VALUES 3 2 4 6 e1"),
        ("exact", [.. Vectors("NOQUANT")], "VADD KEY VALUES 3 9 9 9 e1 NOQUANT"),
        ("binary", [.. Vectors("BIN")], "VREM KEY e1"),
        ("labelled", [.. Vectors("SETATTR {}")], "VSETATTR KEY e1 [1]"),
    ];

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Every_type_is_compared_by_its_contents()
    {
        await using var from = await EmptyAsync(await deployments.StandaloneAsync());
        await using var to = await EmptyAsync(await deployments.SentinelAsync());
        await using var otherEncodings = await to.ConfigureAsync(
            ("rdbcompression", "no"), ("hll-sparse-max-bytes", "0"), ("hash-max-listpack-entries", "0"),
            ("zset-max-listpack-entries", "0"), ("set-max-intset-entries", "0"), ("list-max-listpack-size", "1"));
        var built = new List<(string Key, string Change)>();
        foreach (var (key, build, change) in s_values)
        {
            var isSupported = !(await from.Database.ExecuteAsync("COMMAND", "INFO", build[0].Split(' ')[0]))[0].IsNull;
            if (!isSupported)
                continue;
            await Task.WhenAll(RunAsync(from, key, build), RunAsync(to, key, build.Reverse()));
            built.Add((key, change));
        }

        await to.Database.HyperLogLogLengthAsync("distinct"); // caches the count in the value
        Assert.Equal(built.Count, await CompareStrictlyAsync());

        await Task.WhenAll(built.Select(value => RunAsync(to, value.Key, [value.Change])));
        var refused = await Assert.ThrowsAsync<BackupException>(CompareStrictlyAsync);
        Assert.All(built, value => MessageAssert.Contains($"\"{value.Key}\" ... [data-differs]", refused.Message));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_match_does_not_count_while_writes_still_reach_the_key()
    {
        await using var from = await EmptyAsync(await deployments.StandaloneAsync());
        await using var to = await EmptyAsync(await deployments.SentinelAsync());
        await Task.WhenAll(from.Database.StringSetAsync("counter", 1), to.Database.StringSetAsync("counter", 1));

        // The deployment is one too high and one write behind, so both sides are equal when they are first read.
        var import = new ImportRun(await deployments.SentinelAsync(), InPlaceOfWaits(() => to.Database.StringIncrement("counter")));
        var source = TestDeployments.AsSource(await deployments.StandaloneAsync(), "operator");

        var refused = await Assert.ThrowsAsync<BackupException>(() => import.CompareAsync(source, CancellationToken.None));
        MessageAssert.Contains("counter ... [data-differs]", refused.Message);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_strict_comparison_fails_on_a_key_that_keeps_changing()
    {
        await using var from = await EmptyAsync(await deployments.StandaloneAsync());
        await using var to = await EmptyAsync(await deployments.SentinelAsync());
        await Task.WhenAll(from.Database.StringSetAsync("counter", 1), to.Database.StringSetAsync("counter", 1_000_000));
        var time = InPlaceOfWaits(() => Array.ForEach([from, to], data => data.Database.StringIncrement("counter")));
        var import = new ImportRun(await deployments.SentinelAsync(), time);
        var source = TestDeployments.AsSource(await deployments.StandaloneAsync(), "operator");

        var refused = await Assert.ThrowsAsync<BackupException>(() => import.CompareAsync(source, CancellationToken.None));
        MessageAssert.Contains("[proof-incomplete]", refused.Message);
    }

    [Theory]
    [InlineData("ReJSON-RL", 3, "ReJSON-RL", 3, "has another value")]
    [InlineData("ReJSON-RL", 4, "ReJSON-RL", 4, KeyDifference.Undecodable)]
    [InlineData("ReJSON-RL", 2, "ReJSON-RL", 3, KeyDifference.Undecodable)]
    [InlineData("TopK-TYPE", 0, "TopK-TYPE", 0, KeyDifference.Undecodable)]
    [InlineData("ReJSON-RL", 3, "TopK-TYPE", 0, "has another type")]
    public void A_modules_values_differ_only_if_the_type_has_one_form(string left, int leftVersion, string right, int rightVersion, string expected) =>
        Assert.Equal(expected, KeyDifference.Between(new(ModuleValue(left, leftVersion, "1"u8)), new(ModuleValue(right, rightVersion, "2"u8)), now: 0, tolerance: 0));

    private static RdbEntry ModuleValue(string type, int version, ReadOnlySpan<byte> text)
    {
        const string Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        var id = (type.Aggregate(0L, (bits, letter) => (bits * 64) + Alphabet.IndexOf(letter, StringComparison.Ordinal)) << 10) + version;
        var value = new RdbOutput().Byte(RdbType.Module).Byte(0x81).Int64(System.Buffers.Binary.BinaryPrimitives.ReverseEndianness(id));
        return new(Database: 0, [.. "key"u8], ExpiresAt: null, value.Length(5).Text(text).Length(0).ToPayload(RdbFormat.Oldest));
    }

    private static IEnumerable<string> Vectors(string options) =>
        Enumerable.Range(1, 50).Select(i => $"VADD KEY VALUES 3 {i} {2 * (i % 7)} {3 * (i % 5)} e{i} {options}".TrimEnd());

    private static async Task<Data> EmptyAsync(Topology.RunningDeployment deployment)
    {
        var data = await Data.OfAsync(deployment);
        await data.EmptyAsync();
        return data;
    }

    private static Task<RedisResult[]> RunAsync(Data data, string key, IEnumerable<string> commands) => Task.WhenAll(commands
        .Select(command => command.Replace("KEY", key, StringComparison.Ordinal).Split(' '))
        .Select(words => data.Database.ExecuteAsync(words[0], [.. words.Skip(1)], CommandFlags.DemandMaster)));

    private async Task<long> CompareStrictlyAsync() => await new ImportRun(await deployments.SentinelAsync(), InPlaceOfWaits(() => { }))
        .CompareAsync(TestDeployments.AsSource(await deployments.StandaloneAsync(), "operator"), CancellationToken.None);

    /// <summary>Returns a clock that stands still. It runs an action in place of each wait between a comparison's readings.</summary>
    private static PartlyFakeTime InPlaceOfWaits(Action onWait) => new()
    {
        Stopwatch = new FakeTimeProvider(),
        OnTimer = delay =>
        {
            var isBetweenReadings = delay == TimeSpan.FromMilliseconds(625);
            if (!isBetweenReadings)
                return delay;
            onWait();
            return TimeSpan.Zero;
        },
    };
}
