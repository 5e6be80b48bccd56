using System.Collections.Immutable;
using RedisInfra.Verification;
using Finding = RedisInfra.DayTwo.Finding;

namespace RedisInfra.Operations.Tests;

public sealed class FindingRulesTests
{
    private const long Mi = 1 << 20;

    private static readonly DateTimeOffset s_now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly NodeActivity s_node = new()
    {
        Name = "node-0",
        IsPrimary = true,
        DataBytes = 500 * Mi,
        Memory = 500 * Mi,
        MaxMemory = 1000 * Mi,
        Policy = "noeviction",
        FragmentedBytes = 40 * Mi,
        Connections = 900,
        MaxConnections = 10_000,
        CommandsPerSecond = 40_000,
        ConnectionsPerSecond = 150,
        BusyShare = 0.6,
        RejectedCalls = Errors("SET", 900),
    };

    private static readonly NodeActivity s_full = s_node with { Memory = 999 * Mi };

    private static readonly ClientGroup s_pool = new("node-0", "checkout", "default", "10.0.0.7", 800) { Idle = 100 };

    private static readonly SlowCommand s_slow = new(s_now, "node-0", 30, "HGETALL", "cart:1", "web at 10.0.0.7");

    private static readonly LifecycleEvent s_promotion = new(s_now, "node-1", LifecycleEventKind.Promoted, EventCause.Drill, "a line");

    private static readonly CounterPeriod s_period = new("node-0", s_now.AddSeconds(-90), s_now.AddSeconds(-60)) { Commands = 9000 };

    private static readonly QueueState s_queue = new("bull:mail:wait", "node-0", 0, "list", 600_000);

    private static readonly QueueState s_stream = new("events", "node-0", 0, "stream", 90_000);

    private static readonly Topology.RunningDeployment s_withTeam = new()
    {
        Name = "shop",
        Topology = "cluster",
        Platform = "kubernetes",
        Shape = new() { Failover = Topology.FailoverMode.Cluster, Primaries = 3, ReplicasPerPrimary = 1, Sentinels = 0 },
        Nodes = [],
        Teams = ["orders"],
    };

    // A busy store that keeps its data without TTLs, on a host that sometimes holds up a command.
    private static readonly DeploymentEvidence s_healthy = new()
    {
        Status = new() { Name = "shop", Topology = "cluster" },
        Nodes = [s_node, s_node with { Name = "node-1", DataBytes = 400 * Mi }],
        Events = [s_promotion, s_promotion with { Cause = EventCause.Rollout }],
        SlowCommands = [s_slow, s_slow with { Command = "SET", Milliseconds = 600, TakesConstantTime = true }],
        LatencyEvents = [new(s_now, "node-0", "fork", 300)],
        Clients = [s_pool],
        Denials = [new("node-0", IsLogin: true, "default", "10.0.0.9", Command: null, Count: 2), new("node-0", IsLogin: false, "default", "10.0.0.9", "config|get", 90)],
        Counters = [s_period with { Errors = Errors("NOPERM", 40).Add("NOSCRIPT", 40).Add("READONLY", 900), IsDisturbed = true }],
        Faults = [new(s_now, "node-0", LoggedFaultKind.SlowFsync, "a line")],
        HotKeys = [new("leaders", "node-0", 0.1, 0.2)],
        Keys = Profile(Prefix("order:*", 800, hasTtl: false), Prefix("user:*", 100, hasTtl: false)) with
        {
            Largest = [new("leaders", "node-0", 0, "zset", 9 * Mi, 100_000)],
        },
    };

    private static readonly Dictionary<string, (DeploymentEvidence Evidence, string Expected)> s_incidents = new(StringComparer.Ordinal)
    {
        ["a hot key"] = (
            s_healthy with { HotKeys = [new("promo:today", "node-0", 0.8, 0.7)] },
            "Warning hot-key ... promo:today"),
        ["a hot key that saturates its shard"] = (
            With(s_node with { BusyShare = 0.99, CommandsPerSecond = 200_000 }) with { HotKeys = [new("promo", "node-0", 0.9, 0.9)] },
            "Critical hot-key ... promo"),
        ["a saturated node"] = (
            With(s_node with { BusyShare = 0.95, CommandShares = ImmutableSortedDictionary<string, double>.Empty.Add("SORT", 0.9) }),
            "Warning saturated ... SORT"),
        ["nearly all connections"] = (With(s_node with { MaxConnections = 1000 }), "Warning connection-leak ... checkout"),
        ["idle connections"] = (s_healthy with { Clients = [s_pool with { Idle = 790 }] }, "Warning connection-leak ... checkout"),
        ["a node at maxclients"] = (
            WithProblem(new("node-0 is full", "maxclients")) with { Nodes = [], Clients = [s_pool with { IsFromLog = true }] },
            "Critical connection-leak ... checkout"),
        ["a slow reader"] = (
            s_healthy with { Clients = [s_pool with { BufferBytes = 30 * Mi }] }, "Warning client-buffers ... checkout ... 30Mi"),
        ["MONITOR"] = (s_healthy with { Clients = [s_pool with { Command = "MONITOR" }] }, "Warning monitor-running ... 10.0.0.7"),
        ["a connection for each request"] = (With(s_period with { Connections = 270_000 }), "Warning connection-churn ... 9,000"),
        ["a prefix without TTLs in a cache"] = (
            With(s_node with { Memory = 850 * Mi }) with { Keys = Profile(Prefix("report:*", 600, hasTtl: false), Prefix("session:*", 300, hasTtl: true)) },
            "Warning keys-without-ttl ... report:*"),
        ["a full volatile cache"] = (
            With(s_full with { Policy = "volatile-lru" }) with { Status = WithProblem(new("OOM", "writes-rejected") { Error = "OOM" }).Status },
            "Critical keys-without-ttl ... order:*"),
        ["a timestamp as the TTL"] = (
            With(s_full) with { Keys = Profile(Prefix("session:*", 900, hasTtl: true) with { LongTtl = new(900_000, 900 * Mi, 1_800_000_000) }) },
            "Critical ttl-of-years ... session:* ... 57 years"),
        ["a store that is filling up"] = (
            With(s_node with { Memory = 850 * Mi }) with { Keys = Profile(Prefix("session:*", 900, hasTtl: true)) },
            "Warning memory-running-out ... 85 %"),
        ["a huge key and its slow reads"] = (
            s_healthy with
            {
                Keys = s_healthy.Keys! with { Largest = [new("audit", "node-0", 0, "list", 80 * Mi, 2_000_000)] },
                SlowCommands = [s_slow with { Milliseconds = 900, Key = "audit" }],
            },
            "Warning huge-key ... audit ... 80Mi"),
        ["a huge key that the sample missed"] = (
            s_healthy with { Keys = s_healthy.Keys! with { Unnamed = [new("node-0", 0, "hash", 1 << 20)] } },
            "Warning huge-key ... node-0 ... hash"),
        ["repeated KEYS"] = (
            s_healthy with { SlowCommands = [.. Enumerable.Repeat(s_slow with { Command = "KEYS", Key = "*" }, 50)] },
            "Warning slow-command ... KEYS * from web"),
        ["a slow disk"] = (
            s_healthy with { LatencyEvents = [new(s_now, "node-0", "aof-write", 2500)] }, "Critical server-stall ... aof-write"),
        ["an OOM kill"] = (
            s_healthy with { Events = [s_promotion with { Cause = EventCause.OomKill }] }, "Critical failed-over ... OOM kill"),
        ["a crash hours ago"] = (
            s_healthy with { Events = [new(s_now.AddHours(-5), "node-0", LifecycleEventKind.Restarted, EventCause.Crash, "")] },
            "Past node-restarted ... node-0"),
        ["an old password"] = (
            s_healthy with { Denials = [s_healthy.Denials[0] with { Count = 400 }] }, "Critical failed-logins ... 10.0.0.9"),
        ["writes to a replica"] = (With(s_period with { Errors = Errors("READONLY", 80) }), "Critical commands-rejected ... READONLY"),
        ["errors half an hour ago"] = (
            With(s_period with { Errors = Errors("OOM", 80), To = s_now.AddMinutes(-30) }), "Past commands-rejected ... OOM"),
        ["refused connections"] = (With(s_period with { RejectedConnections = 70 }), "Critical maxclients ... 70"),
        ["an eviction storm"] = (With(s_period with { EvictedKeys = 5000, Hits = 100, Misses = 900 }), "Warning evictions ... 10 %"),
        ["a flood that skews the shards"] = (
            With(s_node with { CommandsPerSecond = 120_000, CommandRates = s_node.CommandRates.Add("CLUSTER SLOTS", 80_000) }),
            "Warning command-flood ... CLUSTER SLOTS"),
        ["a forgotten transaction"] = (s_healthy with { Clients = [s_pool with { StuckCommands = 400 }] }, "Warning open-transaction ... 10.0.0.7"),
        ["a flush"] = (With(s_period with { Flushes = 1 }), "Critical keys-flushed ... FLUSHDB ... node-0"),
        ["a connection for each request beside a busy pool"] = (
            With(s_period with { Connections = 6000, Commands = 1_200_000 }), "Warning connection-churn ... 200"),
        ["a leak beside a larger pool"] = (
            s_healthy with { Clients = [s_pool, s_pool with { Name = "mailer", Connections = 600, Idle = 590 }] },
            "Warning connection-leak ... mailer"),
        ["MONITOR beside a pool"] = (s_healthy with { Clients = [s_pool with { OtherCommands = ["MONITOR"] }] }, "Warning monitor-running"),
        ["a flood beside healthy traffic"] = (
            With(s_node with { CommandRates = Rates(("SCAN", 3000), ("GET", 37_000)) }), "Warning command-flood ... SCAN"),
        ["a failing command beside healthy traffic"] = (
            With(s_node with { FailedCalls = Errors("EVALSHA", 60), FailingCommands = ["EVALSHA"] }) with
            {
                Counters = [s_period with { Commands = 1_200_000, Errors = Errors("ERR", 60) }],
            },
            "Critical commands-rejected ... ERR"),
        ["an abandoned queue beside one with workers"] = (
            With(s_queue with { Length = 3000, IdleSeconds = 40 }) with { Nodes = [s_node with { CommandShares = Rates(("BRPOP", 0.1)) }] },
            "Warning queue-backlog ... bull:mail:wait"),
        ["a queue whose name sounds like a state"] = (With(s_queue with { Key = "queue:history" }), "Warning queue-backlog ... queue:history"),
        ["a worker that polls"] = (
            With(s_node with { CommandRates = Rates(("RPOP", 20_000), ("ZADD", 20_000)), ChangesPerSecond = 20_000 }),
            "Warning queue-polling ... RPOP ... 20,000"),
        ["a stall of seconds"] = (s_healthy with { SlowCommands = [s_slow with { Milliseconds = 2000 }] }, "Critical slow-command ... 2.0 s"),
        ["many shorter stalls"] = (
            s_healthy with { SlowCommands = [.. Enumerable.Repeat(s_slow with { Milliseconds = 400 }, 20)] }, "Critical slow-command"),
        ["a long stall half an hour ago, and a short one now"] = (
            s_healthy with { SlowCommands = [s_slow, s_slow with { Milliseconds = 9000, At = s_now.AddMinutes(-30) }] }, "Past slow-command"),
        ["a stall of a replica without clients"] = (
            s_healthy with
            {
                Nodes = [s_node, s_node with { Name = "node-2", IsPrimary = false }],
                LatencyEvents = [new(s_now, "node-2", "fork", 2500)],
            },
            "Warning server-stall ... node-2"),
        ["a small backlog beside the keys that fill a node"] = (
            With(s_full) with
            {
                Keys = Profile(Prefix("report:*", 1400, hasTtl: false)) with { Queues = [s_queue with { Bytes = 260 * Mi }] },
            },
            "Critical keys-without-ttl ... report:*"),
        ["keys that expired together"] = (
            s_healthy with { Counters = [s_period with { ExpiredKeys = 300_000, Hits = 9000 }, Observed() with { Misses = 900 }] },
            "Warning mass-expiry ... 300,000 ... 0 %"),
        ["keys that are about to expire together"] = (
            With(Observed() with { Hits = 900 }) with { Keys = s_healthy.Keys! with { ExpiryPeak = new(300_000, 120, "order:7") } },
            "Warning mass-expiry ... 300,000 ... 12:02:00"),
        ["a denied channel"] = (
            s_healthy with { Denials = [s_healthy.Denials[1] with { Command = null, Channel = "restock" }] },
            "Critical commands-rejected ... restock"),
        ["a team's user that is denied a key"] = (
            s_healthy with
            {
                Denials = Denial.Parse(
                    s_withTeam, "node-0", ["count 90 reason key object prices:1 username orders.worker age-seconds 1".Split(' ')], s_now),
            },
            "Critical commands-rejected ... user orders.worker ... prices:1"),
        ["delayed fsyncs"] = (s_healthy with { Faults = [.. s_healthy.Faults, .. s_healthy.Faults] }, "Warning slow-disk ... node-0"),
        ["scripts that fill a node"] = (With(s_full with { Scripts = 9000, ScriptBytes = 900 * Mi }), "Critical script-cache"),
        ["a backlog that fills a node"] = (
            With(s_full) with { Keys = Profile(Prefix("bull:mail:*", 900, hasTtl: false)) with { Queues = [s_queue] } },
            "Critical queue-backlog ... bull:mail:wait"),
        ["a group that never acknowledges"] = (
            With(s_stream with { Groups = [new("billing", 1, 0, 90_000) { Reads = true }] }), "Warning queue-backlog ... billing ... events"),
        ["a slow command beside an unrelated huge key"] = (
            s_healthy with
            {
                Keys = s_healthy.Keys! with { Largest = [new("audit", "node-0", 0, "list", 80 * Mi, 2_000_000)] },
                SlowCommands = [s_slow with { Milliseconds = 900, At = s_now.AddMinutes(-10) }],
            },
            "Warning slow-command ... cart:1"),
        ["one hash tag"] = (With(s_node with { DataBytes = 900 * Mi }), "Warning shard-skew ... node-0"),
        ["fragmentation"] = (With(s_node with { FragmentedBytes = 400 * Mi }), "Warning fragmentation ... 400Mi"),
        ["a problem in the status"] = (WithProblem(new("node-1 has no link", "link-down")), "Critical link-down ... node-1 has no link"),
    };

    public static TheoryData<string> Incidents => [.. s_incidents.Keys];

    [Fact]
    public void A_healthy_busy_deployment_has_no_finding() => Assert.Empty(FindingsOf(s_healthy));

    [Fact]
    public void A_full_cache_that_evicts_has_no_finding() =>
        Assert.Empty(FindingsOf(With(s_full with { Policy = "allkeys-lru", EvictionsPerSecond = 500 }) with
        {
            Counters = [s_period with { EvictedKeys = 15_000, Hits = 90_000, Misses = 15_000 }],
            Keys = Profile(Prefix("task:*", 900, hasTtl: false)),
        }));

    [Fact]
    public void Queues_whose_workers_keep_up_have_no_finding()
    {
        Assert.Empty(FindingsOf(With(s_queue with { Growth = -300 }) with { HotKeys = [new(s_queue.Key, "node-0", 0.9, 0.9)] }));
        Assert.Empty(FindingsOf(With(s_stream with { Groups = [new("billing", 9, 2000, 2000) { Reads = true, Acknowledges = true }] })));
    }

    [Fact]
    public void A_key_that_the_host_held_up_once_is_not_hot() =>
        Assert.Empty(FindingsOf(With(s_node with { BusyShare = 0.05 }) with { HotKeys = [new("page:65", "node-0", 0.4, null)] }));

    [Fact]
    public void A_dead_node_is_one_finding()
    {
        var status = s_healthy.Status with
        {
            Nodes = [new() { Name = "node-0" }, new() { Name = "node-1", Role = Topology.NodeRole.Primary }],
            CodedProblems = [new("silent", "no-answer", "node-0"), new("crashed", "server-crashed", "node-0"), new("sees it fail", "node-flagged", "node-1")],
        };
        var promotion = s_promotion with { Cause = EventCause.Crash, Replaced = "node-0" };

        Assert.Equal("server-crashed", Assert.Single(FindingsOf(s_healthy with { Status = status, Events = [promotion] })).Code);
    }

    [Fact]
    public void The_only_key_of_an_idle_node_is_not_hot()
    {
        var idle = s_node with { CommandsPerSecond = 20, ConnectionsPerSecond = 0, BusyShare = 0.01 };

        Assert.Empty(FindingsOf(s_healthy with { Nodes = [idle], HotKeys = [new("lock", "node-0", 1, 1)] }));
    }

    [Fact]
    public void What_costs_a_nearly_idle_node_little_is_a_note()
    {
        var idle = s_node with { CommandsPerSecond = 4000, BusyShare = 0.05, CommandRates = Rates(("PING", 2000)) };
        var other = idle with { Name = "node-1", CommandsPerSecond = 500, CommandRates = Rates() };

        var report = DiagnosisReport.Of("prod", s_now, [s_healthy with { Nodes = [idle, other], HotKeys = [new("limit", "node-0", 0.5, 0.5)] }]);

        Assert.Empty(report.Findings);
        Assert.Contains(report.Notes, note => note.Code is "hot-key");
    }

    [Fact]
    public void An_earlier_error_is_not_blamed_on_a_command_that_fails_now()
    {
        var node = s_node with { FailedCalls = Errors("EVALSHA", 60), Errors = Errors("NOSCRIPT", 60) };

        var finding = Assert.Single(FindingsOf(With(node) with { Counters = [s_period with { Errors = Errors("WRONGTYPE", 400) }] }));

        Assert.DoesNotContain(finding.Evidence, line => line.Contains("EVALSHA", StringComparison.Ordinal));
    }

    [Fact]
    public void A_pool_that_fills_is_no_churn() => Assert.Empty(FindingsOf(With(Observed() with { Connections = 800, KeptConnections = 790 })));

    [Theory]
    [InlineData(20_000, 20_000)]
    [InlineData(200, 40_000)] // each push has a hundred jobs
    [InlineData(0, 20_000)] // the workers drain a backlog
    public void Workers_that_get_jobs_do_not_poll(int pushes, int changes) => Assert.Empty(FindingsOf(
        With(s_node with { CommandRates = Rates(("RPOP", 20_000), ("LPUSH", pushes)), ChangesPerSecond = changes })));

    [Theory]
    [InlineData("schedule", 0, true)]
    [InlineData("schedule", 3000, false)]
    [InlineData("leaderboard", 0, false)]
    public void A_read_is_a_poll_only_on_a_queue_that_does_not_move(string key, int removals, bool isPoll)
    {
        var node = s_node with { CommandRates = Rates(("ZRANGEBYSCORE", 3000), ("ZREM", removals)), ChangesPerSecond = removals };

        var findings = FindingsOf(With(node) with { HotKeys = [new(key, "node-0", 0.1, 0.1)] });

        Assert.Equal(isPoll, findings.Any(finding => finding.Code is "queue-polling"));
    }

    [Fact]
    public void Keys_that_expire_as_fast_as_they_are_written_have_no_finding()
    {
        var now = Observed() with { ExpiredKeys = 20_000, Hits = 9000, Misses = 20_000, KeysBefore = Database(100_000) };
        var evidence = With(s_node with { Keys = 100_000, CommandRates = Rates(("SET", 10_000)) }) with
        {
            Counters = [s_period with { ExpiredKeys = 300_000, Misses = 300_000 }, now],
            Keys = s_healthy.Keys! with { ExpiryPeak = new(100_000, 0, "order:7") },
        };

        Assert.Empty(FindingsOf(evidence));
    }

    [Theory]
    [InlineData("bull:mail:delayed", "have not run yet")]
    [InlineData("bull:history:delayed", "have not run yet")]
    [InlineData("rq:scheduled:logs", "have not run yet")]
    [InlineData("{hangfire}:schedule", "have not run yet")]
    [InlineData("huey.schedule.shop", "have not run yet")]
    [InlineData("dramatiq:default.DQ", "have not run yet")]
    [InlineData("bq:history:delayed", "have not run yet")]
    [InlineData("schedule", "have not run yet")]
    [InlineData("bull:mail:failed", "retry")]
    [InlineData("bull:retry:completed", "removeOnComplete")]
    public void The_advice_for_jobs_that_fill_a_node_depends_on_their_state(string key, string advice)
    {
        var jobs = s_queue with { Key = key, Type = "zset", Bytes = 900 * Mi };

        var finding = Assert.Single(FindingsOf(With(s_full) with { Keys = Profile() with { Queues = [jobs] } }));

        Assert.Contains(advice, finding.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Incidents))]
    public void The_first_finding_names_the_culprit(string incident)
    {
        var (evidence, expected) = s_incidents[incident];

        var first = FindingsOf(evidence)[0];

        MessageAssert.Contains(expected, $"{first.Severity} {first.Code} {first.Summary}");
        Assert.NotEmpty(first.Evidence);
        Assert.StartsWith("redisinfra ", first.Next, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cart:7", "MEMORY USAGE cart:7")]
    [InlineData("$(reboot)", "explain hot-key")]
    [InlineData("a {b}", "MEMORY USAGE \"a {b}\"")]
    public void A_suggested_command_has_a_key_only_if_every_shell_leaves_it_alone(string key, string end)
    {
        var finding = Assert.Single(FindingsOf(s_healthy with { HotKeys = [new(key, "node-0", 1, 1)] }));

        Assert.EndsWith(end, finding.Next, StringComparison.Ordinal);
    }

    private static ImmutableArray<Finding> FindingsOf(DeploymentEvidence evidence) =>
        DiagnosisReport.Of("prod", s_now, [evidence]).Findings;

    private static DeploymentEvidence With(NodeActivity first) => s_healthy with { Nodes = s_healthy.Nodes.SetItem(0, first) };

    private static DeploymentEvidence With(CounterPeriod period) => s_healthy with { Counters = [period] };

    private static DeploymentEvidence With(QueueState queue) => s_healthy with { Keys = s_healthy.Keys! with { Queues = [queue] } };

    private static DeploymentEvidence WithProblem(StatusProblem problem) =>
        s_healthy with { Status = new DeploymentStatus { Name = "shop", Topology = "cluster", CodedProblems = [problem] } };

    private static ImmutableSortedDictionary<string, long> Errors(string word, long count) =>
        ImmutableSortedDictionary<string, long>.Empty.Add(word, count);

    private static CounterPeriod Observed() => new("node-0", s_now.AddSeconds(-2), s_now) { IsObserved = true };

    private static ImmutableDictionary<int, long> Database(long keys) => ImmutableDictionary<int, long>.Empty.Add(0, keys);

    private static ImmutableSortedDictionary<string, double> Rates(params (string Command, double Rate)[] rates) =>
        rates.ToImmutableSortedDictionary(each => each.Command, each => each.Rate, StringComparer.Ordinal);

    private static PrefixUsage Prefix(string prefix, long mebibytes, bool hasTtl)
    {
        var (keys, bytes) = (mebibytes * 1000, mebibytes * Mi);
        return hasTtl ? new(prefix, keys, bytes, 0, 0) : new(prefix, keys, bytes, keys, bytes);
    }

    private static KeyProfile Profile(params ImmutableArray<PrefixUsage> prefixes) => new()
    {
        Keys = prefixes.Sum(prefix => prefix.Keys),
        Bytes = prefixes.Sum(prefix => prefix.Bytes),
        KeysWithoutTtl = prefixes.Sum(prefix => prefix.KeysWithoutTtl),
        BytesWithoutTtl = prefixes.Sum(prefix => prefix.BytesWithoutTtl),
        Prefixes = prefixes,
    };
}
