using FsCheck;
using FsCheck.Fluent;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the write gap that is computed from a drill's write log.</summary>
public sealed class WriteLogTests
{
    private readonly JumpingTime _time = new();

    [Fact]
    public void The_gap_is_the_longest_time_between_two_acknowledgements_around_the_fault()
    {
        var log = Log((10, true), (10, true), (0, false), (300, false), (200, true), (5, true));
        Assert.Equal(500, Gap(log, from: 25, to: 525));
    }

    [Fact]
    public void The_gap_begins_with_the_last_acknowledgement_before_the_fault()
    {
        var log = Log((10, true), (100, true));
        Assert.Equal(100, Gap(log, from: 90, to: 110));
    }

    [Fact]
    public void A_gap_that_was_over_before_the_fault_does_not_count()
    {
        var log = Log((10, true), (900, true), (10, true), (20, true));
        Assert.Equal(20, Gap(log, from: 912, to: 940));
    }

    [Fact]
    public void A_gap_that_did_not_end_counts_to_the_end()
    {
        var log = Log((10, true), (5, false), (5, false));
        Assert.Equal(990, Gap(log, from: 15, to: 1000));
    }

    [Fact]
    public void Acknowledgements_after_the_end_do_not_count()
    {
        var log = Log((10, true), (10, true), (5000, true));
        Assert.Equal(10, Gap(log, from: 15, to: 25));
    }

    [Fact]
    public void Without_any_acknowledgement_the_gap_is_everything_from_the_fault_on() =>
        Assert.Equal(85, Gap(Log((10, false), (20, false)), from: 15, to: 100));

    [Fact]
    public void The_gap_equals_the_longest_pause_between_acknowledgements() =>
        Prop.ForAll(Gen.Choose(1, 50).ListOf(10).ToArbitrary(), pauses =>
        {
            var log = Log([.. pauses.Select(p => (p, true))]);
            var total = pauses.Sum();
            var begin = (int)_time.GetElapsedTime(0).TotalMilliseconds - total;
            return Gap(log, begin, begin + total) == pauses.Max();
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void WroteSince_is_true_only_after_a_later_acknowledgement()
    {
        var log = Log((10, true), (10, false));
        Assert.True(log.WroteSince(At(9)));
        Assert.False(log.WroteSince(At(10)));
        Assert.False(new WriteLog("key", _time).WroteSince(0));
    }

    [Theory]
    [InlineData(0, 900, 20_000)] // too short to be a stall
    [InlineData(2000, 4000, 16_000)]
    [InlineData(2000, 16_000, 1000)]
    [InlineData(20_000, 60_000, 20_000)] // after the gap
    public void A_stall_explains_only_its_part_of_a_gap_and_a_reconnection(int from, int to, double unexplained)
    {
        var stalls = new PathStalls([At(from), At(to)], _time);
        Assert.Equal(unexplained, Gaps.Longest([At(20_000)], 0, At(20_010), _time, stalls).TotalMilliseconds);
    }

    private static long At(int milliseconds) => milliseconds * TimeSpan.TicksPerMillisecond;

    private double Gap(WriteLog log, int from, int to) => Gaps.Longest(log.Acknowledgements, At(from), At(to), _time).TotalMilliseconds;

    private WriteLog Log(params (int After, bool Acknowledged)[] writes)
    {
        var log = new WriteLog("key", _time);
        foreach (var (after, acknowledged) in writes)
        {
            _time.Advance(TimeSpan.FromMilliseconds(after));
            log.Add(offset: 0, acknowledged ? WriteOutcome.Acknowledged : WriteOutcome.Failed, began: 0);
        }

        return log;
    }
}
