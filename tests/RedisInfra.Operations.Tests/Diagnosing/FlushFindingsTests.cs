using System.Collections.Immutable;
using RedisInfra.Verification;
using Finding = RedisInfra.DayTwo.Finding;

namespace RedisInfra.Operations.Tests;

/// <summary>The primary node-0 ran a flush a minute ago, and its replica node-1 repeated it.</summary>
public sealed class FlushFindingsTests
{
    private static readonly DateTimeOffset s_now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset s_flushed = s_now.AddSeconds(-70);

    private static readonly CounterPeriod s_onPrimary = new("node-0", s_now.AddSeconds(-90), s_now.AddSeconds(-60))
    {
        Flushes = 1,
        FlushesOfAll = 1,
    };

    private static readonly CounterPeriod s_onReplica = Later(s_onPrimary, seconds: 9) with { Node = "node-1" };

    private static readonly DeploymentEvidence s_evidence = new()
    {
        Status = new() { Name = "shop", Topology = "sentinel" },
        Nodes = [new() { Name = "node-0", IsPrimary = true }, new() { Name = "node-1" }],
        Counters = [s_onPrimary, s_onReplica],
    };

    [Fact]
    public void The_primary_and_its_client_are_named()
    {
        var sent = new SlowCommand(s_flushed, "node-0", 40, "FLUSHALL", Key: null, "cron at 10.0.0.7");
        var repeated = sent with { Node = "node-1", Milliseconds = 3000, Client = "replication", IsReplicated = true };

        var finding = FindingOf(s_evidence with { SlowCommands = [sent, repeated] });

        MessageAssert.Contains("Critical ... FLUSHALL from cron at 10.0.0.7 ... node-0", $"{finding.Severity} {finding.Summary}");
        Assert.DoesNotContain("node-1", finding.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void The_roles_at_the_time_of_the_flush_count()
    {
        var failover = new LifecycleEvent(s_now.AddSeconds(-9), "node-1", LifecycleEventKind.Promoted, EventCause.Rollout, "") { Replaced = "node-0" };
        var swapped = s_evidence.Nodes.Select(node => node with { IsPrimary = !node.IsPrimary });

        Assert.EndsWith("on node-0", FindingOf(s_evidence with { Nodes = [.. swapped], Events = [failover] }).Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_replica_still_shows_a_flush_if_the_log_of_the_primary_is_gone() =>
        Assert.EndsWith("the primary of node-1", FindingOf(s_evidence with { Counters = [s_onReplica] }).Summary, StringComparison.Ordinal);

    [Theory]
    [InlineData(true, "redisinfra restore --at ... --deployment shop --in-cluster")]
    [InlineData(false, "a backup from before the flush")]
    public void The_advice_fits_the_backups(bool isContinuous, string advice)
    {
        var status = s_evidence.Status with { PlannedBackups = new() { To = new() { Pvc = "backups" }, Continuous = isContinuous } };

        var finding = FindingOf(s_evidence with { Status = status });

        MessageAssert.Contains(advice, finding.Advice!);
        Assert.Equal("redisinfra backups --stack prod --deployment shop --in-cluster", finding.Next);
    }

    [Fact]
    public void The_advice_has_the_moment_that_the_archive_has_for_this_flush()
    {
        var status = s_evidence.Status with
        {
            PlannedBackups = new() { To = new() { Directory = "backups" }, Continuous = true },
            MomentsBeforeFlushes = [s_now.AddMinutes(-40), s_flushed],
        };

        MessageAssert.Contains("restore --at 2026-03-01T11:58:50.000Z", FindingOf(s_evidence with { Status = status }).Advice!);
    }

    [Fact]
    public void A_small_flush_is_a_warning_and_does_not_hide_a_large_one()
    {
        var keys = ImmutableDictionary<int, long>.Empty.Add(0, 50_000);
        var small = Later(s_onPrimary, seconds: -300) with { FlushesOfAll = 0, KeysBefore = keys.Add(5, 20) };
        var evidence = s_evidence with { Nodes = [s_evidence.Nodes[0] with { Databases = keys }], Counters = [small] };

        Assert.Equal(Severity.Warning, FindingOf(evidence).Severity);
        var emptied = s_evidence with { Counters = [small, s_onPrimary with { KeysBefore = keys }] };
        MessageAssert.Contains("FLUSHALL", FindingOf(emptied).Summary);
    }

    [Fact]
    public void The_flush_of_a_restore_is_no_finding() =>
        Assert.Empty(FindingsOf(s_evidence with { Counters = [.. CounterHistory.WithOwnFlushes(s_evidence.Counters, [s_flushed])] }));

    [Fact]
    public void A_restore_does_not_replace_the_flush_that_it_undid()
    {
        var restored = s_onPrimary.To.AddSeconds(2);
        var counters = CounterHistory.WithOwnFlushes([s_onPrimary, Later(s_onPrimary, seconds: 30)], [restored]);

        var finding = FindingOf(s_evidence with { Counters = [.. counters], LastLoad = restored });

        Assert.Equal(s_onPrimary.To, finding.LastSeen);
        Assert.DoesNotContain("--at", finding.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(50_000, "Warning")]
    [InlineData(300, "Critical")]
    public void A_flush_of_one_database_is_weighed_by_what_is_missing(long keysNow, string severity)
    {
        var noKeys = ImmutableDictionary<int, long>.Empty;
        var evidence = s_evidence with
        {
            Nodes = [s_evidence.Nodes[0] with { Databases = noKeys.Add(0, keysNow) }],
            Counters = [s_onPrimary with { FlushesOfAll = 0, KeysBefore = noKeys.Add(0, 50_000) }],
        };

        Assert.Equal(severity, FindingOf(evidence).Severity.ToString());
    }

    [Fact]
    public void A_flush_that_failed_deleted_nothing()
    {
        var totals = InfoReply.Parse("cmdstat_flushall:calls=1,usec=2,usec_per_call=2.00,rejected_calls=0,failed_calls=1");

        Assert.Equal(0, new InfoInterval(InfoReply.Parse(""), totals, TimeSpan.FromSeconds(2)).PeriodOf("node-0", s_now).Flushes);
    }

    private static CounterPeriod Later(CounterPeriod period, int seconds) =>
        period with { From = period.From.AddSeconds(seconds), To = period.To.AddSeconds(seconds) };

    private static Finding FindingOf(DeploymentEvidence evidence) => Assert.Single(FindingsOf(evidence));

    private static ImmutableArray<Finding> FindingsOf(DeploymentEvidence evidence) => DiagnosisReport.Of("prod", s_now, [evidence]).Findings;
}
