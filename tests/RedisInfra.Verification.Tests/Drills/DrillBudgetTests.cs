using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the default drill budgets, their overrides, and how exceeded budgets are reported.</summary>
public sealed class DrillBudgetTests
{
    [Theory]
    [InlineData("sentinel", DrillKind.Graceful, 3.0, 0L)]
    [InlineData("replication", DrillKind.Graceful, 5.0, 0L)]
    [InlineData("cluster", DrillKind.Graceful, 2.0, 0L)]
    [InlineData("sentinel", DrillKind.Crash, 8.0, null)]
    [InlineData("replication", DrillKind.Crash, 8.0, null)]
    [InlineData("cluster", DrillKind.Crash, 10.5, null)]
    [InlineData("sentinel", DrillKind.Restart, 43.0, 0L)]
    [InlineData("sentinel", DrillKind.Freeze, 18.0, null)]
    [InlineData("cluster", DrillKind.Freeze, 20.5, null)]
    [InlineData("cluster", DrillKind.Rebirth, 45.5, 0L)]
    public void Default_budgets_depend_on_the_topology_and_the_drill(string topology, DrillKind kind, double? gapSeconds, long? lost) => Assert.Equal(
        new DrillBudget { WriteGap = gapSeconds is { } gap ? TimeSpan.FromSeconds(gap) : null, AcknowledgedLost = lost },
        new DrillBudgets().Of(kind).OrDefault(Of(topology), kind));

    [Theory]
    [InlineData(5, true)]
    [InlineData(2, false)]
    public void A_partition_may_have_two_primaries_only_if_the_election_is_faster_than_the_fence(int seconds, bool isLimited)
    {
        var deployment = Deployments.Sentinel with { Shape = Deployments.Sentinel.Shape with { Detection = TimeSpan.FromSeconds(seconds) } };
        Assert.Equal(
            new DrillBudget { WriteGap = TimeSpan.FromSeconds(seconds + 13), TwoPrimaries = isLimited ? TimeSpan.Zero : null },
            new DrillBudget().OrDefault(deployment, DrillKind.Partition));
    }

    [Fact]
    public void A_partition_may_have_two_primaries_if_the_fence_is_off()
    {
        var shape = Deployments.Sentinel.Shape with { Detection = TimeSpan.FromSeconds(5), IsUnfenced = true };
        Assert.Null(new DrillBudget().OrDefault(Deployments.Sentinel with { Shape = shape }, DrillKind.Partition).TwoPrimaries);
    }

    [Theory]
    [InlineData(DrillKind.Graceful)]
    [InlineData(DrillKind.Crash)]
    [InlineData(DrillKind.Restart)]
    [InlineData(DrillKind.Freeze)]
    [InlineData(DrillKind.Rebirth)]
    [InlineData(DrillKind.Partition)]
    public void A_budget_for_one_drill_does_not_apply_to_other_drills(DrillKind kind)
    {
        var budget = new DrillBudget { WriteGap = TimeSpan.FromSeconds(1), AcknowledgedLost = 7, TwoPrimaries = TimeSpan.FromSeconds(2) };
        var budgets = new DrillBudgets { Own = { [kind] = budget } };
        Assert.Equal(budget, budgets.Of(kind).OrDefault(Deployments.Sentinel, kind));
        Assert.All(Enum.GetValues<DrillKind>().Where(k => k != kind), other =>
            Assert.NotEqual(budget, budgets.Of(other).OrDefault(Deployments.Sentinel, other)));
    }

    [Fact]
    public void The_shared_budget_applies_where_a_drill_has_no_limit_of_its_own()
    {
        var budgets = new DrillBudgets
        {
            All = new DrillBudget { WriteGap = TimeSpan.FromSeconds(5), StaleReads = 3 },
            Own = { [DrillKind.Crash] = new DrillBudget { WriteGap = TimeSpan.FromSeconds(9) } },
        };
        Assert.Equal(new DrillBudget { WriteGap = TimeSpan.FromSeconds(9), StaleReads = 3 }, budgets.Of(DrillKind.Crash));
        Assert.Equal(new DrillBudget { WriteGap = TimeSpan.FromSeconds(5), StaleReads = 3 }, budgets.Of(DrillKind.Freeze));
    }

    [Fact]
    public void Every_drill_has_a_default_write_gap() => Assert.All(
        from deployment in new[] { Deployments.Standalone, Deployments.Replication, Deployments.Sentinel, Deployments.Cluster }
        from variant in new[] { deployment.Controlled("true", "true"), deployment.WithAutomaticRestarts() }
        from script in DrillDefinition.All.OfType<DrillScript>()
        select script.DefaultBudget(variant with { IsFastFailoverOff = true }),
        budget => Assert.NotNull(budget.WriteGap));

    [Theory]
    [InlineData(0, 0, 20, 33)]
    [InlineData(20, 1, 2, 36)] // the kubelet's back-off
    [InlineData(0, 15, 20, 48)] // a check of large files
    [InlineData(0, 25, 1, 15)] // a delay that the data does not explain
    public void A_restart_extends_only_the_default_write_gap(int platform, int preparation, int load, int limit)
    {
        var deployment = Deployments.Sentinel with { IsFastFailoverOff = true };
        var restart = new RestartTimes(platform * Second, preparation * Second, load * Second);
        Assert.Equal(limit * Second, new DrillBudget().OrDefault(deployment, DrillKind.Crash, restart).WriteGap);
        Assert.Equal(Second, new DrillBudget { WriteGap = Second }.OrDefault(deployment, DrillKind.Crash, restart).WriteGap);
    }

    [Theory]
    [InlineData("sentinel", true, 7, true)]
    [InlineData("sentinel", true, 5, false)]
    [InlineData("sentinel", false, 60, false)]
    [InlineData("cluster", true, 9, true)]
    [InlineData("replication", true, 60, false)]
    public void The_fast_failover_is_advised_if_a_load_outlasts_an_election(string topology, bool isOff, int load, bool isAdvised)
    {
        var advice = new RestartTimes(default, default, load * Second).AdviseOn(Of(topology) with { IsFastFailoverOff = isOff });
        Assert.Equal(isAdvised, MessageAssert.Has("failover.fast ... [slow-load]", advice ?? ""));
    }

    [Fact]
    public void Without_the_fast_failover_a_crash_may_need_a_second_election_or_a_restart()
    {
        var deployment = Deployments.Sentinel with { IsFastFailoverOff = true };
        Assert.Equal(TimeSpan.FromSeconds(13), new DrillBudget().OrDefault(deployment, DrillKind.Crash).WriteGap);
        Assert.Equal(TimeSpan.FromSeconds(18), new DrillBudget().OrDefault(deployment.WithAutomaticRestarts(), DrillKind.Crash).WriteGap);
    }

    [Fact]
    public void The_budgets_of_the_deployment_apply_unless_the_verifier_has_its_own()
    {
        var withOwnBudget = Deployments.Sentinel with { Budgets = new() { All = new() { WriteGap = TimeSpan.FromMinutes(1) } } };
        Assert.Equal(TimeSpan.FromMinutes(1), new Verifier(TimeProvider.System).BudgetOf(withOwnBudget, DrillKind.Crash).WriteGap);
        Assert.Equal(TimeSpan.FromSeconds(8), new Verifier(TimeProvider.System, new DrillBudgets()).BudgetOf(withOwnBudget, DrillKind.Crash).WriteGap);
    }

    [Fact]
    public void Each_exceeded_budget_is_reported()
    {
        var budget = new DrillBudget
        {
            WriteGap = Second,
            ServerGap = Second,
            ReadGap = Second,
            Redundancy = Second,
            TwoPrimaries = Second,
            AcknowledgedLost = 1,
            StaleReads = 1,
        };
        var within = new DrillResult
        {
            Name = "crash",
            Status = VerificationStatus.Passed,
            Detail = "",
            WriteGapMs = 1000,
            ServerGapMs = 1000,
            ReadGapMs = 1000,
            RedundancyMs = 1000,
            TwoPrimariesMs = 1000,
            StaleReads = 1,
        };
        Assert.Empty(budget.ExceededBy(within, durableLost: 1));
        string[] facts =
            ["1001 ... 1000", "1002 ... 1000", "1003 ... 1000", "1004 ... 1000", "1005 ... 1000", "2 ... 1 ... [writes-lost]", "3 ... 1 ... [stale-reads]"];
        var beyond = within with { WriteGapMs = 1001, ServerGapMs = 1002, ReadGapMs = 1003, RedundancyMs = 1004, TwoPrimariesMs = 1005, StaleReads = 3 };
        var exceeded = budget.ExceededBy(beyond, durableLost: 2).ToList();
        Assert.Equal(facts.Length, exceeded.Count);
        Assert.All(facts.Zip(exceeded), pair => MessageAssert.Verify(pair.First, pair.Second));
    }

    [Fact]
    public void Only_the_total_budget_limits_the_writes_that_an_isolated_client_lost()
    {
        var result = new DrillResult { Name = "partition", Status = VerificationStatus.Passed, Detail = "", AcknowledgedLost = 0, TotalLost = 762 };
        Assert.Empty(new DrillBudget { AcknowledgedLost = 0 }.ExceededBy(result, durableLost: 0));
        Assert.Empty(new DrillBudget { TotalLost = 762 }.ExceededBy(result, durableLost: 0));
        Assert.Empty(new DrillBudget { TotalLost = 0 }.ExceededBy(result, durableLost: null));
        MessageAssert.Verify("762 ... 761 ... [writes-lost]", Assert.Single(new DrillBudget { TotalLost = 761 }.ExceededBy(result, durableLost: 0)));
    }

    private static TimeSpan Second => TimeSpan.FromSeconds(1);

    private static RunningDeployment Of(string topology) => new[] { Deployments.Sentinel, Deployments.Replication, Deployments.Cluster }
        .Single(d => string.Equals(d.Topology, topology, StringComparison.Ordinal));
}
