using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>
/// Deriving events from logs. The files in <c>Logs</c> are excerpts from real deployments. Each deployment was created,
/// and then saw a <c>restart</c>, a <c>failover</c>, a <c>kill -9</c> and, if it fails over by itself, a slow script.
/// Those with drills also saw a suspended primary.
/// </summary>
public sealed class EventAnalyzerTests
{
    private const string Start = "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo";
    private const string Primary = $"a 0 M {Start}";
    private const string Replica = "b 0 S Ready to accept connections";
    private const string Down = "sentinel 99 X +odown master mymaster 10.0.0.1 6379 #quorum 2/2";
    private const string Promotion = "b 100 M MASTER MODE enabled";

    [Theory]
    [InlineData("redis-8.8-sentinel", true, "Rollout Operator Crash Unresponsive Unresponsive")]
    [InlineData("valkey-9.1-cluster", true, "Rollout Operator Unresponsive")]
    [InlineData("valkey-9.1-sentinel", false, "Rollout Operator Crash Unresponsive")]
    [InlineData("redis-7.0-cluster", false, "Rollout Operator Crash")]
    [InlineData("redis-8.8-replication", false, "Rollout Rollout Operator")]
    public void A_recorded_history_has_the_causes_that_were_staged(string file, bool hasDrills, string promotions)
    {
        var lines = File.ReadLines(Repository.Path($"tests/RedisInfra.Operations.Tests/Events/Logs/{file}.txt"));

        var events = Analyze(lines.Select(line => line.Split(" | ", 2)).Select(fields => (fields[0], fields[1])));

        string CausesOf(LifecycleEventKind kind) =>
            string.Join(' ', events.Where(each => each.Kind == kind && each.Cause != EventCause.Drill).Select(each => each.Cause));
        Assert.Equal(promotions, CausesOf(LifecycleEventKind.Promoted));
        Assert.Equal("Rollout Crash", CausesOf(LifecycleEventKind.Restarted));
        Assert.Equal(hasDrills ? EventCause.Drill : EventCause.Rollout, events[0].Cause);
        Assert.Contains(events, each => each is { Kind: LifecycleEventKind.Demoted, Cause: EventCause.Rollout });
    }

    // A line is "NODE SECOND ROLE MESSAGE". The role "-" stands for a node script that logs no time.
    [Theory]
    [InlineData("a Restarted OomKill", Primary, "a 9 - the server was ended by SIGKILL [killed]", $"a 10 M {Start}")]
    [InlineData("a Restarted Crash", Primary, "a 9 M Redis 8.8.0 crashed by signal: 11", "a 9 - starting as primary", $"a 10 M {Start}")]
    [InlineData("a Restarted Rollout", Primary, "a 1 M DB loaded from disk: 0.001 seconds")]
    [InlineData("a Restarted Drill", Primary, "a 9 - starting as primary", $"a 10 M {Start}", "a 20 M redisinfra: the crash drill has ended")]
    [InlineData("a Restarted Crash", Primary, "a 1 M redisinfra: the crash drill begins", "a 9 - starting as primary", $"a 900 M {Start}")]
    [InlineData("b Promoted OomKill", Primary, "a 90 - the server was ended by SIGKILL [killed]", Replica, Down, Promotion)]
    [InlineData("b Promoted Crash", Primary, Replica, "b 99 S Error condition on socket for SYNC: Connection refused", Promotion)]
    [InlineData("b Promoted Unknown", Primary, Replica, Down, Promotion)]
    [InlineData("b Promoted Unknown", Primary, "a 110 M Background saving started", Replica, Promotion)]
    [InlineData("b Promoted Operator", Primary, Replica, "sentinel 99 X Executing user requested FAILOVER of 'mymaster'", Promotion)]
    [InlineData("", Primary, "a 8 S Connecting to MASTER", "a 9 S FAILOVER to 10.0.0.2:6379 aborted: Failover manually aborted", "a 9 M Discarding")]
    [InlineData("", Replica, "b 9 M Connection with master lost.", "b 9 M Caching the disconnected master state.", "b 9 S Connecting to MASTER")]
    [InlineData("b Promoted DiskError", Primary, "a 90 C Write error saving DB on disk: No space left on device", Replica, Down, Promotion)]
    public void The_cause_is_only_what_the_logs_show(string expected, params string[] lines)
    {
        var events = Analyze(lines.Select(line => line.Split(' ', 4)).Select(fields =>
        {
            var at = new DateTime(2027, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddSeconds(int.Parse(fields[1], CultureInfo.InvariantCulture));
            var time = at.ToString("dd MMM yyyy HH:mm:ss.fff", CultureInfo.InvariantCulture);
            return (fields[0], fields[2] == "-" ? $"{fields[0]}: {fields[3]}" : $"7:{fields[2]} {time} * {fields[3]}");
        }));

        Assert.Equal(expected, string.Join(", ", events.Select(each => $"{each.Node} {each.Kind} {each.Cause}")));
    }

    [Fact, Runs(Needs.Linux)]
    public async Task An_unreadable_log_and_a_managed_service_are_limits()
    {
        RunningNode WithLog(string name, string command) => NodeOf(name) with { Control = new() { Crash = "", Restart = "", Log = command } };
        var deployment = new RunningDeployment
        {
            Name = "cache",
            Topology = "replication",
            Platform = "own",
            Shape = new ReplicationTopology().Plan("cache", new(), new SharedHostAddressing("127.0.0.1", new ReplicationTopology(), new())).Shape,
            Nodes = [WithLog("a", "exit 1"), WithLog("b", "true")],
        };

        var ofNodes = await EventReader.ReadAsync(deployment, TimeProvider.System, CancellationToken.None);
        var ofService = await EventReader.ReadAsync(deployment with { Service = new() }, TimeProvider.System, CancellationToken.None);

        Assert.Contains(ofNodes.Limits, limit => limit.Contains("events of a", StringComparison.Ordinal));
        Assert.Single(ofService.Limits);
    }

    private static IReadOnlyList<LifecycleEvent> Analyze(IEnumerable<(string Node, string Line)> lines) => EventAnalyzer.Analyze(
        from line in lines
        group line.Line by line.Node into log
        select (NodeOf(log.Key), (IReadOnlyList<LogLine>)[.. log.Select(new LogClock(TimeZoneInfo.Utc).Read)]));

    private static RunningNode NodeOf(string name) => new()
    {
        Name = name,
        Kind = name.Contains("sentinel", StringComparison.Ordinal) ? NodeKind.Sentinel : NodeKind.Data,
        Role = NodeRole.Replica,
        Host = name,
        Port = 6379,
        Shard = name.Contains("shard", StringComparison.Ordinal) ? 0 : null,
    };
}
