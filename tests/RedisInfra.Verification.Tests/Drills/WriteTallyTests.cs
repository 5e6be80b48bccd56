namespace RedisInfra.Verification.Tests;

/// <summary>Tests the count of lost writes after a drill.</summary>
public sealed class WriteTallyTests
{
    [Fact]
    public async Task The_tally_counts_lost_acknowledged_writes_and_applied_unacknowledged_writes()
    {
        using var client = new FakeClient();
        foreach (var key in new[] { "kept", "surprise" })
            client.Keys[key] = Write.Mark;
        client.Keys["overwritten"] = "something else";

        var tally = await WriteTally.CountAsync(
            client,
            [
                Of("kept", WriteOutcome.Acknowledged), Of("lost", WriteOutcome.Acknowledged), Of("overwritten", WriteOutcome.Acknowledged),
                Of("surprise", WriteOutcome.TimedOut), Of("refused", WriteOutcome.Failed),
            ],
            _ => false,
            TimeProvider.System);

        Assert.Equal(new WriteTally(Acknowledged: 3, AcknowledgedLost: 2, Unacknowledged: 2, UnacknowledgedFound: 1) { DurableLost = 2 }, tally);
    }

    [Fact]
    public async Task An_excused_write_counts_as_lost_but_not_as_a_durability_violation()
    {
        using var client = new FakeClient();

        var tally = await WriteTally.CountAsync(
            client,
            [Of("young", WriteOutcome.Acknowledged), Of("old", WriteOutcome.Acknowledged)],
            write => write.Key == "young",
            TimeProvider.System);

        Assert.Equal(2, tally.AcknowledgedLost);
        Assert.Equal(1, tally.DurableLost);
    }

    [Fact]
    public async Task The_tally_deletes_all_keys_of_the_drill()
    {
        using var client = new FakeClient();
        var keys = Enumerable.Range(0, 1000).Select(i => $"k{i}").ToArray();
        foreach (var key in keys)
            client.Keys[key] = Write.Mark;

        var tally = await WriteTally.CountAsync(client, keys.Select(k => Of(k, WriteOutcome.Acknowledged)), _ => false, TimeProvider.System);

        Assert.Equal(1000, tally.Acknowledged);
        Assert.Empty(client.Keys);
    }

    [Fact]
    public async Task Later_writes_to_a_key_hide_no_loss()
    {
        using var client = new FakeClient();
        client.Keys["key"] = "xx\0\0x";
        var writes = Enumerable.Range(0, 6).Select(offset => Of("key", WriteOutcome.Acknowledged) with { Offset = offset });

        var tally = await WriteTally.CountAsync(client, writes, _ => false, TimeProvider.System);

        Assert.Equal((6, 3), (tally.Acknowledged, tally.AcknowledgedLost));
    }

    private static Write Of(string key, WriteOutcome outcome) => new(key, Offset: 0, outcome, Began: 0, Ended: 0, Failure: null);
}
