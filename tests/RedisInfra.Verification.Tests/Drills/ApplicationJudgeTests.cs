using System.Collections.Immutable;
using System.Net;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the verdicts on applications. The fault freezes d-0 at second 0, d-1 is promoted, and the hold expires at second 20.</summary>
public sealed class ApplicationJudgeTests
{
    private const string Writer = "cmd=set";
    private const string Subscriber = "cmd=subscribe flags=P idle=900";
    private const string Worker = "cmd=blpop flags=b idle=900";
    private const string Proxy = "cmd=info user=replication";

    private static readonly ImmutableArray<RunningNode> s_nodes = Deployments.Cluster.Nodes;
    private static readonly ImmutableArray<Shard> s_shards = [new(s_nodes[0], [s_nodes[1]]), new(s_nodes[2], [s_nodes[3]])];

    private ApplicationTracker _tracker = null!;
    private RunningDeployment _deployment = Deployments.Cluster;
    private int _lastId;

    [Theory]
    [InlineData(Writer)]
    [InlineData(Subscriber)]
    [InlineData(Worker)]
    [InlineData("cmd=json.set")]
    public void An_application_is_back_when_it_works_on_the_new_primary(string client)
    {
        Before((0, client), (0, client));
        At(6, node: 1, "cmd=hello");
        At(7, node: 1, "cmd=ping");
        At(8, node: 1, client, client);
        At(10, node: 1, Enumerable.Repeat(client, 4).ToArray());

        Assert.True(_tracker.AreAllBack);
        var result = Judge();
        Assert.Equal((ApplicationState.Back, 8000, 2), (result.State, result.BackMs, result.Connections));
    }

    [Theory]
    [InlineData(Writer, 0)]
    [InlineData(Writer, 1)]
    [InlineData(Subscriber, 0)]
    [InlineData(Worker, 0)]
    public void An_application_that_appears_only_after_the_hold_is_stuck(string client, int node)
    {
        Before((0, client));
        At(21, node, client);

        Assert.Equal(ApplicationState.Stuck, Judge().State);
    }

    [Theory]
    [InlineData(Writer, null)]
    [InlineData(Writer, "cmd=set idle=21")]
    [InlineData("cmd=set idle=60", Writer)]
    [InlineData("cmd=ping", "cmd=ping")]
    public void An_idle_or_ended_application_is_unknown(string before, string? after)
    {
        Before((0, before));
        At(21, node: 0, after is null ? [] : [after]);

        Assert.Equal(ApplicationState.Unknown, Judge().State);
    }

    [Fact]
    public void An_application_is_not_stuck_if_the_new_primary_was_never_listed()
    {
        Before((0, Writer));
        At(21, node: 1, Writer);
        var result = Assert.Single(new ApplicationJudge(_tracker, Period, new JumpingTime()).Judge());

        Assert.Equal((ApplicationState.Unknown, true), (result.State, result.Doubt == ApplicationDoubt.NotListed));
    }

    [Theory]
    [InlineData(Subscriber, "subscriber")]
    [InlineData(Worker, "worker")]
    public void One_stuck_part_makes_an_application_stuck(string part, string named)
    {
        Before((0, Writer), (0, part));
        At(8, node: 1, Writer);
        At(21, node: 0, part);

        Assert.Equal(ApplicationState.Stuck, Judge().State);
        Assert.Contains(named, Judge().Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void An_application_is_not_back_while_the_new_primary_rejects_writes()
    {
        Before((0, Writer));
        At(6, node: 1, Writer);
        var judge = new ApplicationJudge(_tracker, Period with { Writable = (0, Timestamp(9)) }, new JumpingTime());

        Assert.Equal(9000, Assert.Single(judge.Judge()).BackMs);
    }

    [Fact]
    public void A_return_that_needed_the_switchover_back_says_so()
    {
        Before((0, Writer));
        At(1, node: 1);
        _tracker.Observe(Listing(2, node: 0, isPrimary: false, [Writer]));
        At(9, node: 0, Writer);

        MessageAssert.Contains("9.0 s ... role back", Judge().Detail);
    }

    [Fact]
    public void A_return_to_the_old_primary_counts_although_no_listing_showed_it_as_a_replica()
    {
        Before((0, Writer));
        At(1, node: 1);
        _tracker.Observe(Listing(8, node: 1, isPrimary: false, []));
        At(9, node: 0, Writer);

        MessageAssert.Contains("back after 9.0 s ... role back", Judge().Detail);
    }

    [Fact]
    public void The_switchover_back_is_no_sign_of_life_of_an_instance_that_has_ended()
    {
        Before((0, $"{Writer} name=shop-1"), (0, $"{Writer} name=shop-2"));
        At(8, node: 1, $"{Writer} name=shop-1");
        _tracker.EndFault(Timestamp(20));
        _tracker.Observe(Listing(21, node: 0, isPrimary: false, []));
        _tracker.Observe(Listing(22, node: 1, isPrimary: false, [$"{Writer} name=shop-1"]));
        At(22, node: 0, $"{Writer} name=shop-1", $"{Writer} name=shop-1");

        Assert.Equal(ApplicationState.Unknown, Judge().State);
    }

    [Fact]
    public void A_command_that_a_shrunken_pool_has_abandoned_on_the_old_primary_is_no_sign_of_life()
    {
        string[] Pool(int commands) => [.. Enumerable.Range(900, 3).Select(id => $"{Writer} id={id} tot-cmds={commands}")];
        var time = new JumpingTime();
        List<ClientListing> before =
            [.. Enumerable.Range(-3, 4).Select(second => Listing(second, node: 0, isPrimary: true, Pool(second + 3)))];
        _tracker = new(new(_deployment, s_shards, before, time), s_shards, [s_nodes[0]], time);
        At(8, node: 1, Writer);
        At(21, node: 0, Pool(4));

        Assert.Equal(ApplicationState.Unknown, Judge().State);
    }

    [Fact]
    public void Errors_that_the_old_primary_has_often_given_are_usual_unless_they_come_from_its_state()
    {
        static CommandCounts Counts(int calls, int failures, string error) => CommandCounts.Between(
            new(), InfoReply.Parse($"cmdstat_evalsha:calls={calls},failed_calls={failures}\nerrorstat_{error}:count={failures}"));
        bool IsUnusual(string error)
        {
            var log = new ErrorLog(Counts(30, 0, error), TimeSpan.FromSeconds(3), history: Counts(1000, 80, error), new JumpingTime());
            log.Add(Listing(8, node: 1, isPrimary: true, []) with { Counts = Counts(100, 10, error) });
            return log.FindRuns().Any();
        }

        Assert.Equal((false, true), (IsUnusual("WRONGTYPE"), IsUnusual("NOSCRIPT")));
    }

    [Fact]
    public void A_failure_inside_a_transaction_counts_although_another_applications_command_fails_too()
    {
        string[] clients = ["cmd=exec name=orders", "cmd=hget name=shop"];
        var info = InfoReply.Parse(
            "cmdstat_exec:calls=9\ncmdstat_append:calls=9,failed_calls=9\ncmdstat_hget:calls=9,failed_calls=9\n"
            + "errorstat_WRONGTYPE:count=18\nerrorstat_NOAUTH:count=9");
        Before((0, clients[0]), (0, clients[1]));
        foreach (var second in Enumerable.Range(8, 17))
            _tracker.Observe(Listing(second, node: 1, isPrimary: true, clients) with { Counts = CommandCounts.Between(new(), info) });

        var results = new ApplicationJudge(_tracker, Period, new JumpingTime()).Judge();

        Assert.Equal(["shop PartlyBack", "orders Unknown"], results.Select(result => $"{result.Name} {result.State}"));
        MessageAssert.Contains("APPEND fails with WRONGTYPE on", results[1].Detail);
    }

    [Fact]
    public void A_client_may_come_back_through_another_proxy()
    {
        Before((0, $"{Proxy} addr=10.0.0.1:1"), (0, $"{Proxy} addr=10.0.0.2:1"), (0, $"{Writer} addr=10.0.0.1:2"));
        At(8, node: 1, $"{Writer} addr=10.0.0.2:2");

        Assert.Equal(ApplicationState.Back, Judge().State);
    }

    // The proxy runs on k1. A machine of "" stands for a pod that may not be listed.
    [Theory]
    [InlineData("k1", "from shop/web-0", "")]
    [InlineData("k1 k2", "from shop/web-*", "shop connected ... socket timeout ... everyNode ... [proxy-on-other-node]")]
    [InlineData("k1 ", "from shop/web-0, 10.0.1.1", "shop may have connected ... [proxy-on-other-node]")]
    public void An_application_behind_a_proxy_is_named_and_warned_of_another_node(string machines, string origin, string warning)
    {
        var clients = machines.Split(' ').Index().ToList();
        var time = new JumpingTime();
        var answer = string.Join('\n', clients.Select(client => $"d-0 {client.Index} 6379 10.0.1.{client.Index} 60"));
        var pods = clients.Where(client => client.Item.Length > 0).ToDictionary(
            client => IPAddress.Parse($"10.0.1.{client.Index}"), client => new ClientPod($"shop/web-{client.Index}", "shop/web-*", client.Item));
        pods[IPAddress.Parse("10.0.0.1")] = new("redis/d-proxy-a", "redis/d-proxy-*", "k1");
        var origins = new ClientOrigins(ProxyQuery.Parse("10.0.0.1", answer, time.GetUtcNow())) { Proxies = ["10.0.0.1"], Pods = pods };
        Before([(0, $"{Proxy} addr=10.0.0.1:9"), .. clients.Select(client => (0, $"{Writer} addr=10.0.0.1:{client.Index}"))]);
        At(8, node: 1, Writer, Writer);

        var report = new WitnessReport { Applications = new ApplicationJudge(_tracker, Period, time) { Origins = origins }.Judge() };

        var budget = new DrillBudget { ApplicationGap = TimeSpan.FromSeconds(10) };
        Assert.EndsWith(origin, ApplicationText.ClientOf(Assert.Single(report.Applications)), StringComparison.Ordinal);
        Assert.Equal(warning.Length == 0 ? 0 : 1, report.Warnings(budget).Count());
        Assert.All(report.Warnings(budget), text => MessageAssert.Contains(warning, text));
        Assert.Empty(report.Problems(budget));
    }

    [Fact]
    public void An_external_client_may_come_back_through_another_gateway_pod()
    {
        _deployment = _deployment with { RelayHosts = ["10.0.0.1", "10.0.0.2"] };
        Before((0, $"{Writer} addr=10.0.0.1:2"));
        At(8, node: 1, $"{Writer} addr=10.0.0.2:2");

        Assert.Equal(ApplicationState.Back, Judge().State);
    }

    [Fact]
    public void A_subscriber_may_come_back_on_another_shard_but_not_with_a_subscription_that_it_had_there()
    {
        Before((0, Subscriber), (2, $"id=900 {Subscriber}"));
        At(6, node: 1);
        At(7, node: 2, $"id=900 {Subscriber}");
        At(9, node: 3, Subscriber);

        Assert.Equal(9000, Judge().BackMs);
    }

    [Fact]
    public void Reads_on_the_promoted_replica_do_not_hide_a_stuck_writer()
    {
        Before((0, Writer), (1, "cmd=get"));
        At(8, node: 1, "cmd=get");
        At(21, node: 0, Writer);

        Assert.Equal(ApplicationState.Stuck, Judge().State);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_reader_that_keeps_its_replica_or_uses_another_shard_is_unaffected(int node)
    {
        Before((node, "id=900 cmd=get"));
        At(8, node, "id=900 cmd=get");

        Assert.Equal(ApplicationState.Unaffected, Judge().State);
    }

    [Theory]
    [InlineData("cmd=ping tot-cmds=9 idle=1", ApplicationState.Unaffected)]
    [InlineData("cmd=ping", ApplicationState.Unknown)]
    [InlineData("cmd=set idle=5", ApplicationState.Unknown)]
    public void An_application_is_unaffected_only_if_it_surely_left_the_shard_alone(string connection, ApplicationState state)
    {
        Before((0, connection), (2, Writer));

        Assert.Equal(state, Judge().State);
    }

    [Theory]
    [InlineData(22, ApplicationState.Stuck)]
    [InlineData(25, ApplicationState.Unknown)]
    public void A_return_after_a_crash_counts_as_stuck_only_if_it_follows_the_restart_at_once(int second, ApplicationState state)
    {
        Before((0, Writer));
        _tracker.EndFault(Timestamp(20));
        _tracker.Observe(Listing(21, node: 0, isPrimary: false, []) with { HasRestarted = true });
        At(second, node: 1, Writer);

        Assert.Equal(state, Judge().State);
    }

    [Fact]
    public void An_instance_that_keeps_writing_to_the_old_primary_counts_although_another_does_its_work()
    {
        Before((0, Writer));
        foreach (var second in Enumerable.Range(1, 19))
        {
            At(second, node: 1, Writer);
            _tracker.Observe(Listing(second, node: 0, isPrimary: false, [Writer]));
        }

        Assert.False(_tracker.AreAllBack);
        Assert.Equal(
            ApplicationState.PartlyBack, Assert.Single(new ApplicationJudge(_tracker, new(0, Timestamp(20)), new JumpingTime()).Judge()).State);
    }

    [Theory]
    [InlineData("ping", 2, 28, false)]
    [InlineData("ping", 2, 12, false)]
    [InlineData("ping", 2, 35, true)]
    [InlineData("cluster|shards", 1, 29, false)]
    [InlineData("cluster|shards", 2, 43, false)]
    [InlineData("cluster|shards", 3, 71, true)]
    public void The_counters_show_work_behind_a_poll(string command, int commands, int bytes, bool hidesCommands) => Assert.Equal(
        hidesCommands,
        new ListedClient(Parse($"cmd={command} tot-cmds={commands} tot-net-in={bytes}"), Parse("cmd=ping tot-cmds=0 tot-net-in=0")).HidesCommands);

    [Fact]
    public void The_deployments_own_connections_are_left_out()
    {
        Before((0, Writer), (0, "cmd=set name=redisinfra"), (0, "cmd=config|set user=operator"), (0, "cmd=replconf flags=S"), (0, Proxy));

        Assert.Equal(1, Judge().Connections);
    }

    [Theory]
    [InlineData("name=pool-17", "pool-*")]
    [InlineData("name=shop-7d9f8c6b5-x2k4p", "shop-*")]
    [InlineData("name=job:6f1c2a9e-0b3d-4c55-9a77-1e2f3a4b5c6d", "job:*")]
    [InlineData("name=web-1(SE.Redis-v2.9.1)", "")]
    [InlineData("name=checkout-queue", "checkout-queue")]
    public void Instances_of_an_application_have_one_name(string client, string name) =>
        Assert.Equal(name, ApplicationId.Of(Parse(client)).Name);

    [Theory]
    [InlineData(null, null, false, 15)]
    [InlineData(null, 40, false, 40)]
    [InlineData(null, 600, false, 120)]
    [InlineData(0, 40, false, 0)]
    [InlineData(null, 40, true, 0)]
    [InlineData(30, null, true, 30)]
    public void Production_holds_a_fault_only_if_it_asks(int? hold, int? budget, bool isProduction, int expected)
    {
        static TimeSpan? Seconds(int? count) => count is null ? null : TimeSpan.FromSeconds(count.Value);

        Assert.Equal(Seconds(expected), FaultHold.LimitOf(Seconds(hold), new() { ApplicationGap = Seconds(budget) }, isProduction));
    }

    private static FaultPeriod Period => new(0, Timestamp(25)) { ReleasedAt = Timestamp(20), HasHoldExpired = true };

    private static long Timestamp(int second) => second * TimeSpan.TicksPerSecond;

    // The first value of a field wins.
    private ConnectedClient Parse(string fields) =>
        ConnectedClient.ParseAll($"{fields} id={++_lastId} addr=10.0.0.7:1 user=shop flags=N idle=0").Single();

    private ClientListing Listing(int second, int node, bool isPrimary, IEnumerable<string> clients) =>
        new(s_nodes[node], Timestamp(second), isPrimary, [.. clients.Select(fields => new ListedClient(Parse(fields), earlier: null))]);

    private void Before(params (int Node, string Fields)[] clients)
    {
        List<ClientListing> listings =
            [.. clients.GroupBy(client => client.Node, client => client.Fields).Select(node => Listing(0, node.Key, node.Key % 2 == 0, node))];
        var time = new JumpingTime();
        _tracker = new(new(_deployment, s_shards, listings, time), s_shards, [s_nodes[0]], time);
    }

    // The old primary still calls itself the primary when it resumes.
    private void At(int second, int node, params string[] clients) => _tracker.Observe(Listing(second, node, isPrimary: node < 3, clients));

    private ApplicationResult Judge()
    {
        At(19, node: 1);
        return Assert.Single(new ApplicationJudge(_tracker, Period, new JumpingTime()).Judge());
    }
}
