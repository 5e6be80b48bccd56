using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>Keys are grouped as a person would group them, and a sample is extrapolated without its rare keys.</summary>
public sealed class KeyProfileTests
{
    [Theory]
    [InlineData("session:8f14e45fceea167a", "session:*")]
    [InlineData("session:qWeRtYuIoPaSdFgHjK", "session:*")]
    [InlineData("user:17:cart", "user:*:cart")]
    [InlineData("user:ann@example.com:recentlyViewedItems", "user:*:recentlyViewedItems")]
    [InlineData("bull:mail:4711", "bull:mail:*")]
    [InlineData("cache:v2:123:456", "cache:v2:*")]
    [InlineData("{user:17}:cart", "{*}:cart")]
    [InlineData("spring:session:sessions:expires:token:more", "spring:session:sessions:expires:*")]
    [InlineData("sess_9a8b7c", "sess_*")]
    [InlineData("user123", "user*")]
    [InlineData("page:\u001b[2J", "page:*")]
    [InlineData("größe:1", "größe:*")]
    [InlineData("550e8400-e29b-41d4-a716-446655440000", "(other keys)")]
    [InlineData("leaderboard", "(other keys)")]
    [InlineData("", "(other keys)")]
    public void A_prefix_has_no_id(string name, string expected) =>
        Assert.Equal(expected, KeyPrefix.Of(Encoding.UTF8.GetBytes(name)).ToString());

    [Theory]
    [InlineData(3)]
    [InlineData(11_000)]
    public void Ids_that_look_like_words_are_folded(int users)
    {
        var names = Enumerable.Range(0, users).Select(i => $"user:{WordOf(i)}:cart").Concat(["bull:mail:1", "bull:mail:wait"]);

        var profile = ProfileOf(names.Select(name => (Key(name), 1.0)));

        Assert.Equal([("user:*:cart", users), ("bull:mail:*", 2L)], profile.Prefixes.Select(prefix => (prefix.Prefix, prefix.Keys)));
    }

    [Fact]
    public void Our_own_keys_are_left_out() => Assert.Equal(0, ProfileOf([(Key("redisinfra:drill:{t1}:x"), 1.0)]).Keys);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_rare_huge_key_counts_once(bool isInSample)
    {
        var sample = SampleOfAMillion(_ => 100);
        var huge = Key("session:huge", 50_000_000);
        if (isInSample)
            sample.AddRandom(huge);
        sample.AddChosen(huge);

        var profile = ProfileOf(sample.Weigh());

        Assert.Equal((1_000_000, 149_999_900), (profile.Keys, Assert.Single(profile.Prefixes).Bytes));
        Assert.Equal("session:huge", profile.Largest[0].Key);
    }

    [Fact]
    public void Large_keys_that_are_common_are_extrapolated_and_a_suspect_among_them_adds_nothing()
    {
        var sample = SampleOfAMillion(i => i % 100 == 0 ? 200_000 : 0);
        sample.AddChosen(Key("session:suspect", 300_000));

        var profile = ProfileOf(sample.Weigh());

        Assert.Equal((10_000 * 200_000L, "session:suspect"), (profile.BytesWithoutTtl, profile.Largest[0].Key));
    }

    [Fact]
    public void A_histogram_hints_only_at_huge_keys()
    {
        var info = InfoReply.Parse("db0_distrib_strings_sizes:0=1,8=990,512K=1\r\ndb0_distrib_hashes_items:4=7,64K=2,1M=1\r\n");

        Assert.Equal([new(Database: 0, "hash", MinLength: 1 << 20, Count: 1, KeysOfType: 10)], HugeKeyHint.In(info, database: 0));
    }

    [Fact]
    public void A_shard_is_sampled_on_a_linked_replica_and_else_on_its_primary()
    {
        NodeReading[] shard =
        [
            Reading("unlinked", "role:slave\nmaster_link_status:down"),
            Reading("loading", "role:slave\nloading:1"),
            Reading("primary", "role:master"),
            Reading("linked", "role:slave\nmaster_link_status:up"),
        ];

        Assert.Equal(["linked", "primary", "unlinked"], KeySampler.Candidates(shard).Select(reading => reading.Node.Name));
    }

    // The slots are replies to CLUSTER KEYSLOT.
    [Theory]
    [InlineData("123456789", 12739)]
    [InlineData("a{foo}b{bar}", 12182)]
    [InlineData("foo{}{bar}", 8363)]
    public void A_key_has_the_slot_that_the_server_computes(string key, int slot) =>
        Assert.Equal(slot, HashSlot.Of(Encoding.UTF8.GetBytes(key)));

    private static NodeReading Reading(string name, string info) => new(
        new() { Name = name, Kind = Topology.NodeKind.Data, Role = Topology.NodeRole.Primary, Host = "127.0.0.1", Port = 1 },
        InfoReply.Parse(info),
        Failure: null);

    [Fact]
    public void Keys_that_expire_together_are_found_among_those_that_do_not()
    {
        var profile = new KeyProfileBuilder();
        for (var i = 0; i < 1000; i++)
        {
            profile.Add(Key($"session:{i}") with { TtlMilliseconds = 60_000L * (i + 9) }, "node-0", database: 0, weight: 10);
            profile.Add(Key($"product:{i}") with { TtlMilliseconds = 124_500 + i }, "node-0", database: 0, weight: 10);
        }

        var peak = profile.Build([]).ExpiryPeak!;

        Assert.Equal((10_000, 120), (peak.Keys, peak.InSeconds));
        Assert.StartsWith("product:", peak.Example, StringComparison.Ordinal);
    }

    private static MeasuredKey Key(string name, long bytes = 100) => new(Encoding.UTF8.GetBytes(name), "string", bytes, HasTtl: false);

    private static string WordOf(int number) => string.Concat($"{number}".Select(digit => (char)(digit - '0' + 'k')));

    private static DatabaseSample SampleOfAMillion(Func<int, long> bytesOf)
    {
        var sample = new DatabaseSample(database: 0, keys: 1_000_000);
        for (var i = 0; i < 1000; i++)
            sample.AddRandom(Key($"session:{i}", bytesOf(i)));
        return sample;
    }

    [Fact]
    public void Keys_with_a_TTL_of_years_are_counted_and_are_no_peak_of_expiries()
    {
        MeasuredKey Key(string name, long seconds) => new(Encoding.UTF8.GetBytes(name), "string", 100, HasTtl: true) { TtlMilliseconds = seconds * 1000 };

        var profile = ProfileOf([(Key("a:1", 1_800_000_000), 10), (Key("a:2", 86_400_000), 10), (Key("a:3", 366 * 86_400), 1)]);

        Assert.Equal(new LongTtl(20, 2000, 1_800_000_000), Assert.Single(profile.Prefixes).LongTtl);
        Assert.Equal(1, profile.ExpiryPeak!.Keys);
    }

    private static KeyProfile ProfileOf(IEnumerable<(MeasuredKey Key, double Weight)> keys)
    {
        var profile = new KeyProfileBuilder();
        foreach (var (key, weight) in keys)
            profile.Add(key, "node", database: 0, weight);
        return profile.Build([]);
    }
}
