using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the problems that <c>status</c> reports, and their causes.</summary>
public sealed class StatusTests
{
    private const string Overflow = "1:M 01 Jan 2026 00:00:00.000 # Client id=9 addr=127.0.0.1:4000 laddr=127.0.0.1:7000 flags=S resp=2 closed for overcoming of output buffer limits.";

    private static readonly RunningDeployment s_cluster = Deployments.Cluster with { Nodes = [.. Deployments.Cluster.Nodes.Select((n, i) => n with { Shard = i / 2 })] };

    [Fact]
    public async Task Healthy_deployments_have_no_problems()
    {
        foreach (var deployment in new[] { s_cluster, Deployments.Sentinel, Deployments.Replication })
            Assert.Empty((await ReadAsync(deployment, Healthy())).Problems);
    }

    [Fact]
    public async Task A_replica_that_waits_for_a_later_primary_names_it()
    {
        var primary = Deployments.Replication.Nodes[0].Address;
        var orphan = $"role:slave\r\nmaster_host:{primary.Host}\r\nmaster_port:{primary.Port}\r\nmaster_link_status:down\r\n";
        var nodes = WithTitle(Healthy(), "d-1", "outdated=1767225600").Answer("d-1 INFO", orphan);
        static bool IsWait(string problem) => MessageAssert.Has("d-1 ... d-0 ... 2026-01-01 00:00:00 ... [awaiting-later-primary]", problem);

        Assert.DoesNotContain((await ReadAsync(Deployments.Replication, nodes)).Problems, IsWait);
        Assert.Contains((await ReadAsync(Deployments.Replication, nodes.Refuse("d-0 INFO", "LOADING"))).Problems, IsWait);
    }

    [Theory]
    [InlineData("1767225600", "2026-01-01 00:00:00 ... 2026-01-01 00:01:00")]
    [InlineData("0", "2026-01-01 00:01:00")]
    public async Task Lost_writes_are_named_with_their_copy(string since, string period)
    {
        var nodes = WithTitle(Healthy(), "d-1", $"lost-writes={since},1767225660,damaged-20260101T000500Z");
        var status = await ReadAsync(Deployments.Replication, nodes);

        Assert.Empty(status.Problems);
        MessageAssert.Contains($"d-1 ... {period} ... damaged-20260101T000500Z ... [writes-replaced]", Assert.Single(status.Warnings));
    }

    [Fact]
    public async Task A_cluster_that_is_down_is_reported_once_for_all_nodes() => MessageAssert.Contains(
        "d-0, d-1, d-2, d-3 ... fail ... [cluster-down]", await ProblemAsync(s_cluster, Healthy().Answer("* CLUSTER INFO", "cluster_state:fail\r\n")));

    [Theory]
    [InlineData("0-8191 [5->-ccc]", "d-0 ... [slot-open]")]
    [InlineData("1-8191", "d-0 ... 16383 ... [slots-uncovered]")]
    public async Task An_open_or_unassigned_slot_fails_status_and_the_cluster_check(string slots, string expected)
    {
        var nodes = Healthy().Answer("d-0 CLUSTER NODES", Deployments.ClusterNodesSeenBy(0).Replace("0-8191", slots, StringComparison.Ordinal));
        MessageAssert.Contains(expected, await ProblemAsync(s_cluster, nodes));
        MessageAssert.Contains(expected, (await new ClusterCheck().RunOnceAsync(Deployments.Context(s_cluster, nodes))).Detail);
    }

    [Fact]
    public async Task A_sentinel_without_a_quorum_is_quoted() => MessageAssert.Contains(
        "s-1 ... NOQUORUM 1 usable ... [no-quorum]", await ProblemAsync(Deployments.Sentinel, Healthy().Refuse("s-1 SENTINEL CKQUORUM mymaster", "NOQUORUM 1 usable Sentinels")));

    [Fact]
    public async Task A_node_that_hovers_at_maxmemory_is_reported_although_a_small_write_passes()
    {
        const string Full = "used_memory:995\r\nmaxmemory:1000\r\nmaxmemory_policy:noeviction\r\nerrorstat_OOM:count=7\r\n";
        var nodes = Healthy().Answer("d-0 INFO", Deployments.PrimaryInfo + Full).Answer("d-0 INFO memory errorstats keyspace", Full);
        var status = await ReadAsync(Deployments.Standalone, nodes);
        MessageAssert.Contains("d-0 ... 995 ... 1000 ... 7 ... [writes-rejected]", Assert.Single(status.Problems));
        Assert.Equal(status.Problems[0], Assert.Single(status.ServiceProblems));
        var finding = await new ReadWriteCheck().RunOnceAsync(Deployments.Context(Deployments.Standalone, nodes));
        Assert.Equal((true, status.Problems[0]), (finding.IsHealthy, finding.Warning));
    }

    [Theory]
    [InlineData("volatile-lru", 0, true)]
    [InlineData("volatile-lru", 90, false)]
    [InlineData("allkeys-lru", 0, false)]
    public async Task A_full_cache_that_has_rejected_writes_is_reported_while_it_has_nothing_to_evict(string policy, int withTtl, bool isReported)
    {
        var full = $"used_memory:995 maxmemory:1000 maxmemory_policy:{policy} errorstat_OOM:count=7 db0:keys=100,expires={withTtl} ";
        var nodes = Healthy().Answer("d-0 INFO", Deployments.PrimaryInfo + full.Replace(" ", "\r\n", StringComparison.Ordinal));
        var problems = (await ReadAsync(Deployments.Standalone, nodes)).Problems;
        Assert.Equal(isReported, problems.Any(problem => MessageAssert.Has($"d-0 ... {policy} ... TTL ... [writes-rejected]", problem)));
    }

    [Theory]
    [InlineData("noeviction", "memory.policy", true)]
    [InlineData("volatile-lru", "TTL", true)]
    [InlineData("allkeys-lru", "memory.policy", false)]
    public async Task The_remedy_for_OOM_depends_on_the_live_policy(string policy, string remedy, bool isAdvised)
    {
        var nodes = Healthy()
            .Answer("d-0 INFO", $"{Deployments.PrimaryInfo}maxmemory_policy:{policy}\r\n")
            .Refuse($"d-0 EVAL {WriteHealth.Probe} 0", "OOM command not allowed");
        Assert.Equal(isAdvised, (await ProblemAsync(Deployments.Standalone, nodes)).Contains(remedy, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("replica", "master_last_io_seconds_ago:9", "d-0 ... d-1 ... [primary-silent]")]
    [InlineData("replica", "master_last_io_seconds_ago:40", "redisinfra failover ... [no-primary]")]
    [InlineData("orphan", "", "redisinfra failover ... [no-primary]")]
    public async Task A_silent_primary_is_lost_only_if_its_replica_does_not_hear_it_either(string replica, string fields, string expected) =>
        MessageAssert.Contains(
            expected,
            await PrimaryProblemAsync(Deployments.Replication, Healthy().Lose("d-0").Answer("d-1 INFO", RecordedReplies.Info(replica, fields))));

    [Theory]
    [InlineData("master", "d-0 ... s-0, s-1, s-2 ... [primary-silent]")]
    [InlineData("master,disconnected", "[no-primary]")]
    [InlineData("s_down,master", "[no-primary]")]
    public async Task A_silent_primary_is_lost_only_if_the_sentinels_do_not_reach_it_either(string flags, string expected)
    {
        var view = RecordedReplies.Pairs("sentinel-master", ("flags", flags));
        var nodes = Healthy().Lose("d-0").Lose("d-1").Answer("* SENTINEL MASTER mymaster", view);
        MessageAssert.Contains(expected, await PrimaryProblemAsync(Deployments.Sentinel, nodes));
    }

    [Theory]
    [InlineData("127.0.0.1:7000@17000 master - 0 1 1 connected", "d-0 ... d-2 ... [primary-silent]")]
    [InlineData("10.0.0.9:7000@17000,127.0.0.1 master - 0 1 1 connected", "d-0 ... d-2 ... [primary-silent]")]
    [InlineData("127.0.0.1:7000@17000 master - 0 1 1 disconnected", "[no-primary]")]
    [InlineData("127.0.0.1:7000@17000 master,fail? - 0 1 1 connected", "[no-primary]")]
    public async Task A_silent_primary_is_lost_only_if_the_cluster_does_not_reach_it_either(string line, string expected)
    {
        var nodes = Healthy().Lose("d-0").Lose("d-1").Lose("d-3").Answer("d-2 CLUSTER NODES", $"aaa {line} 0-8191");
        MessageAssert.Contains(expected, await PrimaryProblemAsync(s_cluster, nodes));
    }

    [Fact]
    public async Task Without_a_witness_the_role_of_a_node_that_refuses_or_closes_connections_is_unknown()
    {
        var refusing = Healthy()
            .Answer("d-0 INFO", new RedisNodeException("d-0", "can't be reached", refused: false))
            .Answer("d-0 stranger PING", "-BUSY Redis is busy running a script")
            .Answer("d-1 INFO", RecordedReplies.Info("orphan"));
        MessageAssert.Contains("d-0 ... [role-unknown]", await PrimaryProblemAsync(Deployments.Replication, refusing));

        var closing = Healthy().Answer("d-0", new RedisNodeException("d-0", "can't be reached", refused: false, new IOException("closed")));
        MessageAssert.Contains("[role-unknown]", await PrimaryProblemAsync(Deployments.Standalone, closing));
        MessageAssert.Contains("[no-primary]", await PrimaryProblemAsync(Deployments.Standalone, Healthy().Lose("d-0")));
    }

    [Fact]
    public async Task Replicas_count_towards_the_connection_limit() => MessageAssert.Contains(
        "d-0 ... 10 ... [maxclients]",
        await ProblemAsync(Deployments.Standalone, Healthy().Answer("d-0 INFO", RecordedReplies.Info("lone-primary", "connected_slaves:2 connected_clients:8 maxclients:10"))));

    [Fact]
    public async Task A_loading_node_is_quoted() => MessageAssert.Contains(
        "d-0 ... LOADING Redis is loading ... [loading]",
        await ProblemAsync(
            Deployments.Standalone with { OperatorPassword = null },
            Healthy().Answer("d-0 INFO", RecordedReplies.Info("lone-primary", "loading:1")).Answer("d-0 stranger PING", "-LOADING Redis is loading the dataset in memory")));

    [Fact, Runs(Needs.Linux)] // its doubles are shell commands
    public async Task A_broken_link_is_explained_from_the_log_of_the_primary_by_status_and_by_the_check()
    {
        static RunningNode WithLog(RunningNode node) => node with
        {
            Control = new() { Crash = "", Restart = "", Log = node.Role == NodeRole.Primary ? $"echo '{Overflow}' >&2" : ":" },
        };
        var deployment = Deployments.Replication with { Nodes = [.. Deployments.Replication.Nodes.Select(WithLog)] };
        var nodes = Healthy().Answer("d-1 INFO", RecordedReplies.Info("orphan"));
        const string Cause = "d-0 ... memory.replicaBuffer ... [replica-buffer-overflow]";

        MessageAssert.Contains($"d-1 ... [link-down] ... {Cause}", string.Join("; ", (await ReadAsync(deployment, nodes)).Problems));
        var explained = await Diagnosis.ExplainAsync(Deployments.Context(deployment, nodes), [new("replication", VerificationStatus.Failed, "down")]);
        MessageAssert.Contains($"down; {Cause}", explained[0].Detail);
    }

    [Fact]
    public async Task Without_logs_a_broken_link_is_explained_by_the_number_of_full_syncs()
    {
        var nodes = Healthy().Answer("d-0 INFO", $"{Deployments.PrimaryInfo}sync_full:35\r\n").Answer("d-1 INFO", RecordedReplies.Info("orphan"));
        MessageAssert.Contains("d-0 ... 35 ... memory.replicaBuffer ... [resync-loop]", (await ReadAsync(Deployments.Replication, nodes)).Problems[^1]);
    }

    [Theory]
    [InlineData("# Unable to AUTH to MASTER: -WRONGPASS", "d-1: ... [disk-full]")]
    [InlineData("* MASTER <-> REPLICA sync: Finished with success", "d-0 ... [resync-loop]")]
    public async Task Repeated_syncs_are_explained_by_a_full_volume_until_a_write_succeeds(string laterLine, string expected)
    {
        var gateway = new LogTunnel("d-1", $"# Write error or short write writing to the DB dump file: No space left on device\n{laterLine}\n");
        var nodes = Healthy().Answer("d-0 INFO", $"{Deployments.PrimaryInfo}sync_full:35\r\n").Answer("d-1 INFO", RecordedReplies.Info("orphan"));
        var problems = (await ReadAsync(Deployments.Replication with { Gateway = gateway }, nodes)).Problems;
        MessageAssert.Contains(expected, Assert.Single(problems, problem => !problem.Contains("[link-down]", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("20480", "d-1: ... 20Mi ... [disk-full]")]
    [InlineData("90000", "d-0 ... [resync-loop]")]
    public async Task Repeated_syncs_are_explained_by_a_volume_without_room_for_the_data(string freeKibibytes, string expected)
    {
        var df = $"Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 163840 143360 {freeKibibytes} 88% /data\n";
        var deployment = Deployments.Replication with
        {
            Gateway = new LogTunnel("d-1", ""),
            Nodes = [.. Deployments.Replication.Nodes.Select(node => node with { Control = new() { Crash = "", Restart = "", FreeSpace = df } })],
        };
        var nodes = Healthy().Answer("d-0 INFO", RecordedReplies.Info("lone-primary", "sync_full:35 used_memory:50000000")).Answer("d-1 INFO", RecordedReplies.Info("orphan"));
        var problems = (await ReadAsync(deployment, nodes)).Problems;
        MessageAssert.Contains(expected, Assert.Single(problems, problem => !problem.Contains("[link-down]", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("7:M * Ready to accept connections\n", false)]
    public async Task A_waiting_pod_gives_its_own_reason_until_its_server_has_started(string laterLines, bool isWaiting)
    {
        var failure = new RedisNodeException("d-0", "can't be reached", refused: false, new TunnelException("connection refused"));
        var deployment = Deployments.Standalone with { OperatorPassword = null, Gateway = new LogTunnel("d-0", $"d-0: go back [data-too-new]\n{laterLines}") };
        var problem = (await ReadAsync(deployment, Healthy().Answer("d-0", failure))).Problems[0];
        Assert.Equal(isWaiting, problem.Contains("[data-too-new]", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_node_that_the_gateway_cannot_reach_is_not_said_to_be_at_maxclients()
    {
        var failure = new RedisNodeException("d-0", "can't be reached", refused: false, new TunnelException("pod d-0 has no host"));
        var problem = (await ReadAsync(Deployments.Standalone with { OperatorPassword = null }, Healthy().Answer("d-0", failure))).Problems[0];
        MessageAssert.Contains("pod d-0 has no host ... [no-answer]", problem);
        Assert.DoesNotContain("maxclients", problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_password_file_that_ends_in_a_newline_is_trimmed_and_reported_without_blocking_a_restart()
    {
        Assert.Empty((await ReadAsync(Deployments.Replication.WithPasswordFile("default", "secret"), Healthy())).Problems);

        var deployment = Deployments.Replication.WithPasswordFile("default", "secret\n");
        var status = await ReadAsync(deployment, Healthy());
        Assert.Equal("secret", deployment.Password);
        MessageAssert.Contains("default ... [password-newline]", Assert.Single(status.Problems));
        Assert.Equal(status.Problems[0], Assert.Single(status.ServiceProblems));
    }

    internal static FakeNodes Healthy() => Deployments.Healthy()
        .Answer("* INFO", Deployments.ReplicaInfo).Answer("d-0 INFO", Deployments.PrimaryInfo).Answer("d-2 INFO", Deployments.PrimaryInfo)
        .Answer($"* EVAL {WriteHealth.Probe} 0", "1");

    private static FakeNodes WithTitle(FakeNodes nodes, string node, string note) =>
        nodes.Answer($"{node} CONFIG GET proc-title-template", new[] { "proc-title-template", $"{{title}} {note} on host-1" });

    private static Task<DeploymentStatus> ReadAsync(RunningDeployment deployment, FakeNodes nodes) =>
        DeploymentStatusReader.ReadAsync(Deployments.Context(deployment, nodes));

    private static async Task<string> PrimaryProblemAsync(RunningDeployment deployment, FakeNodes nodes)
    {
        string[] codes = ["[no-primary]", "[primary-silent]", "[role-unknown]"];
        var problems = (await ReadAsync(deployment, nodes)).Problems;
        return Assert.Single(problems, problem => codes.Any(code => problem.EndsWith(code, StringComparison.Ordinal)));
    }

    private static async Task<string> ProblemAsync(RunningDeployment deployment, FakeNodes nodes) =>
        Assert.Single((await ReadAsync(deployment, nodes)).Problems);
}
