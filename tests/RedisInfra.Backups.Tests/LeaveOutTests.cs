namespace RedisInfra.Backups.Tests;

/// <summary>An incomplete result fails, and names exactly the parts that the user has not left out.</summary>
public sealed class LeaveOutTests
{
    [Theory]
    [InlineData(DataParts.None, "add --leave-out large-keys --leave-out changing-keys [proof-incomplete]")]
    [InlineData(DataParts.LargeKeys | DataParts.Functions, "add --leave-out changing-keys [proof-incomplete]")]
    [InlineData(DataParts.LargeKeys | DataParts.ChangingKeys, null)]
    public void Undecided_keys_fail_a_comparison_unless_their_parts_are_left_out(DataParts leavesOut, string? refusal)
    {
        var lines = new List<string>();
        var verdict = new ComparisonVerdict("cache", new(deployment: null!, TimeProvider.System) { LeavesOut = leavesOut, Warn = lines.Add, Report = lines.Add });
        verdict.AddUndecided(new(0, "catalog"), DataParts.LargeKeys, "is large");
        verdict.AddUndecided(new(0, "counter"), DataParts.ChangingKeys, "changes");

        var failure = Record.Exception(() => verdict.Conclude(keys: 10));

        MessageAssert.Contains("catalog ... counter ... [keys-not-compared]", lines[0]);
        Assert.DoesNotContain(lines, line => line.Contains("no difference", StringComparison.Ordinal));
        if (refusal is null)
            Assert.Null(failure);
        else
            MessageAssert.Contains(refusal, Assert.IsType<BackupException>(failure).Message);
    }

    [Fact]
    public void An_inexact_replay_is_restored_only_on_request()
    {
        using var replayed = new ReplayedBackup { Manifest = TestBackups.Of(DateTimeOffset.UnixEpoch, keys: 1) };
        replayed.RequireExact(DataParts.None);
        replayed.Doubts = ["3 keys were changed by HINCRBY"];
        replayed.RequireExact(DataParts.ExactReplay);

        var refused = Assert.Throws<BackupException>(() => replayed.RequireExact(DataParts.Functions));

        MessageAssert.Contains("--leave-out exact-replay [replay-inexact]", refused.Message);
    }

    [Theory]
    [InlineData(null, 2000L, true)]
    [InlineData(null, 4000L, false)]
    [InlineData(null, null, false)]
    [InlineData(2000L, null, true)]
    public void A_hash_has_expired_with_its_key_or_its_last_field(long? keyExpiresAt, long? lastFieldExpiresAt, bool hasEnded)
    {
        var value = HashField.WriteForValkey([new([1], [1], ExpiresAt: 1000), new([2], [2], lastFieldExpiresAt)]).ToPayload(80);
        var lifetime = new SourceLifetime();

        lifetime.Add(new(Database: 0, [1], keyExpiresAt, value));

        Assert.Equal(hasEnded, lifetime.HasEnded(DateTimeOffset.FromUnixTimeMilliseconds(3000)));
    }
}
