using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>A drill stays owed until it has passed, and is not repeated afterwards.</summary>
public sealed class DrillScheduleTests
{
    private static readonly DrillKind[] s_both = [DrillKind.Graceful, DrillKind.Crash];
    private static readonly VerificationReport s_unreached = new();
    private static readonly VerificationReport s_passed = ReportWith(VerificationStatus.Passed);

    [Fact]
    public void Only_the_postponed_drill_runs_later_and_only_once()
    {
        var first = After(last: null);
        first.Postpone(DrillKind.Crash);
        Assert.Equal(DrillKind.Graceful, Assert.Single(first.Due));
        var owed = first.HistoryAfter(s_passed, "graceful");

        var second = After(owed);
        Assert.Equal(DrillKind.Crash, Assert.Single(second.Due));
        Assert.Equal(owed, second.HistoryAfter(s_unreached));

        var done = second.HistoryAfter(s_passed, "crash");
        Assert.Equal<string>(["graceful", "crash"], done.Results);
        Assert.Empty(After(done).Due);
        Assert.Equal(s_both, After(owed, "changed").Due);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_change_whose_verification_failed_or_did_not_reach_it_owes_all_drills(bool isReached)
    {
        var drilled = After(last: null).HistoryAfter(s_passed, "graceful");
        var owed = After(drilled, "changed").HistoryAfter(isReached ? ReportWith(VerificationStatus.Failed) : s_unreached);

        Assert.Empty(owed.Results);
        Assert.Equal(s_both, After(owed, "changed").Due);
        Assert.NotNull(After(owed, "changed").Unchanged);
    }

    [Fact]
    public void Skipped_drills_run_in_the_next_update_but_skipping_an_unchanged_deployment_owes_nothing()
    {
        var skipping = After(last: null, skips: true);
        Assert.Empty(skipping.Due);

        var next = After(skipping.HistoryAfter(s_passed));
        Assert.Equal(s_both, next.Due);
        Assert.True(next.ChangesHistory);

        var later = After(After(next.HistoryAfter(s_passed), skips: true).HistoryAfter(s_passed));
        Assert.Empty(later.Due);
        Assert.False(later.ChangesHistory);
    }

    [Fact]
    public void A_released_history_is_read_and_written_unchanged()
    {
        const string Released = """{"revision":"same","owesAll":false,"postponed":["crash"],"results":["graceful"]}""";
        var history = DrillHistory.FromJson(Released)!;

        Assert.Equal(DrillKind.Crash, Assert.Single(After(history).Due));
        Assert.Equal(Released, history.ToJson());
    }

    private static DrillSchedule After(DrillHistory? last, string revision = "same", bool skips = false) =>
        new("cache", revision, last, new([.. s_both])) { Skips = skips };

    private static VerificationReport ReportWith(VerificationStatus status)
    {
        var report = new DeploymentReport { Drills = [new() { Name = "graceful", Status = status, Detail = "ran" }] };
        return s_unreached with { Deployments = s_unreached.Deployments.Add("cache", report) };
    }
}
