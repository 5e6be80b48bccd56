using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Each check passes on a healthy deployment, and names the node when it finds the problem that it looks for.</summary>
public sealed class CheckTests
{
    public static TheoryData<string> Topologies => ["sentinel", "cluster", "replication", "standalone"];

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Every_check_that_applies_passes_on_a_healthy_deployment(string topology)
    {
        var deployment = new[] { Deployments.Sentinel, Deployments.Cluster, Deployments.Replication, Deployments.Standalone }
            .Single(d => string.Equals(d.Topology, topology, StringComparison.Ordinal));

        // The read-write check is tested on real servers.
        foreach (var check in CheckList.All.Where(c => c is not ReadWriteCheck && c.ApplicabilityTo(deployment).Applies))
        {
            var nodes = Deployments.Healthy();
            if (deployment.Shape.ReplicasPerPrimary == 0)
                nodes.Answer("d-0 INFO replication", RecordedReplies.Info("lone-primary"));
            var finding = await check.RunOnceAsync(Deployments.Context(deployment, nodes));
            Assert.True(finding.IsHealthy, $"{check.Name}: {finding.Detail}");
            Assert.NotEmpty(finding.Detail);
        }
    }

    [Fact]
    public async Task A_replica_may_receive_the_test_key_late_but_must_receive_it()
    {
        using var client = new FakeClient();
        var (asked, late) = (0, 10);
        var nodes = Deployments.Healthy().Answer("d-1 GET", () => ++asked > late ? client.Keys.Values.Single() : "");
        var context = Deployments.Context(Deployments.Replication, nodes, client) with { Time = new JumpingTime() };
        Assert.True((await new ReadWriteCheck().RunOnceAsync(context)).IsHealthy);

        late = int.MaxValue;
        MessageAssert.Verify("d-1 ... [not-replicated]", (await new ReadWriteCheck().RunOnceAsync(context)).Detail);
    }

    [Fact]
    public async Task The_ping_check_names_every_unreachable_node() => MessageAssert.Verify(
        "d-0: can't be reached; s-2: can't be reached",
        await ProblemAsync(new PingCheck(), Deployments.Sentinel, n => n.Lose("d-0").Lose("s-2")));

    [Fact]
    public async Task A_node_that_answers_a_ping_with_something_else_is_named() => MessageAssert.Verify(
        "d-1 ... PANG",
        await ProblemAsync(new PingCheck(), Deployments.Sentinel, n => n.Answer("d-1 PING", "PANG")));

    [Fact]
    public async Task Two_primaries_where_one_is_planned_fail_the_roles_check() => MessageAssert.Verify(
        "2 ... d-0, d-1 ... 1 ... [primary-count]",
        await ProblemAsync(new RolesCheck(), Deployments.Sentinel, n => n.Answer("d-1 INFO replication", Deployments.PrimaryInfo)));

    [Fact]
    public async Task No_primary_fails_the_roles_check() => MessageAssert.Verify(
        "0 ... 1 ... [primary-count]",
        await ProblemAsync(new RolesCheck(), Deployments.Sentinel, n => n.Answer("d-0 INFO replication", Deployments.ReplicaInfo)));

    [Fact]
    public async Task The_roles_check_accepts_a_primary_other_than_the_planned_one()
    {
        var nodes = Deployments.Healthy()
            .Answer("d-0 INFO replication", Deployments.ReplicaInfo).Answer("d-1 INFO replication", Deployments.PrimaryInfo);
        var finding = await new RolesCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, nodes));
        MessageAssert.Verify("d-1 ... 1", finding.Detail);
        Assert.True(finding.IsHealthy);
    }

    [Theory]
    [InlineData("orphan", "")]
    [InlineData("replica", "master_sync_in_progress:1")]
    public async Task A_replica_without_a_working_link_fails_the_replication_check(string reply, string changes) => MessageAssert.Verify(
        "d-1 ... [link-down]",
        await ProblemAsync(new ReplicationCheck(), Deployments.Sentinel, n => n.Answer("d-1 INFO replication", RecordedReplies.Info(reply, changes))));

    [Theory]
    [InlineData("lone-primary", "", "d-0 ... 0 ... 1 ... [replica-count]")]
    [InlineData("primary", "state=wait_bgsave", "d-0 ... 127.0.0.1:7001 ... wait_bgsave ... [replica-not-online]")]
    [InlineData("primary", "offset=0 lag=30 master_repl_offset:100", "d-0 ... 127.0.0.1:7001 ... 100 ... 30 ... [replica-lagging]")]
    public async Task A_missing_or_lagging_replica_fails_the_replication_check(string reply, string changes, string problem) => MessageAssert.Verify(
        problem, await ProblemAsync(new ReplicationCheck(), Deployments.Sentinel, n => n.Answer("d-0 INFO replication", RecordedReplies.Info(reply, changes))));

    [Theory]
    [InlineData(1, true)]
    [InlineData(4, true)]
    [InlineData(7, false)]
    public async Task A_busy_replica_is_judged_by_its_delay(int secondsBehind, bool passes)
    {
        const long BytesPerSecond = 50_000_000;
        var time = new JumpingTime();
        string ReplicationNow()
        {
            var written = (100 + (long)time.GetElapsedTime(0).TotalSeconds) * BytesPerSecond;
            var acknowledged = written - (secondsBehind * BytesPerSecond);
            return RecordedReplies.Info("primary", $"offset={acknowledged} master_repl_offset:{written}");
        }

        var nodes = Deployments.Healthy().Answer("d-0 INFO replication", new Func<string>(ReplicationNow));
        var finding = await new ReplicationCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, nodes) with { Time = time });
        Assert.Equal(passes, finding.IsHealthy);
        Assert.Equal(!passes, MessageAssert.Has("d-0 ... 127.0.0.1:7001 ... [replica-lagging]", finding.Detail));
    }

    [Theory]
    [InlineData("", "d-0 ... min-replicas-to-write ... [writes-unprotected]")]
    [InlineData("min_slaves_good_slaves:2\r\n", "2")]
    public async Task With_two_replicas_a_primary_must_refuse_writes_without_one(string protection, string detail)
    {
        var three = Deployments.Sentinel with { Shape = Deployments.Sentinel.Shape with { ReplicasPerPrimary = 2, LeastReplicas = 1 } };
        three = three with { Nodes = three.Nodes.Add(three.Nodes[1] with { Name = "d-3", Port = 7002 }) };
        var replicas = string.Concat(Enumerable.Range(1, 2).Select(i => $"slave{i - 1}:ip=127.0.0.1,port=700{i},state=online,offset=100,lag=0\r\n"));
        var nodes = Deployments.Healthy().Answer("d-0 INFO replication", $"role:master\r\n{protection}{replicas}master_repl_offset:100\r\n");
        var finding = await new ReplicationCheck().RunOnceAsync(Deployments.Context(three, nodes));
        Assert.Equal(protection.Length > 0, finding.IsHealthy);
        MessageAssert.Verify(detail, finding.Detail);
    }

    [Theory]
    [InlineData("num-other-sentinels", "1", "s-1 ... 2")]
    [InlineData("quorum", "3", "s-1 ... quorum ... 3 ... 2")]
    [InlineData("flags", "master,s_down", "s-1 ... master,s_down")]
    public async Task A_sentinel_whose_state_differs_from_the_plan_fails_the_sentinel_check(string field, string value, string problem)
    {
        var state = Deployments.SentinelMaster.ToArray();
        state[Array.IndexOf(state, field) + 1] = value;
        MessageAssert.Verify(
            problem,
            await ProblemAsync(new SentinelCheck(), Deployments.Sentinel, n => n.Answer("s-1 SENTINEL MASTER mymaster", state)));
    }

    [Theory]
    [InlineData("master,disconnected", "errorstat_OOM:count=3", true)]
    [InlineData("master,disconnected", "errorstat_NOPERM:count=3", false)]
    [InlineData("s_down,master,disconnected", "errorstat_OOM:count=3", false)]
    public async Task Only_a_full_store_excuses_a_disconnected_sentinel(string flags, string errors, bool healthy)
    {
        var state = Deployments.SentinelMaster.ToArray();
        state[Array.IndexOf(state, "flags") + 1] = flags;
        var nodes = Deployments.Healthy().Answer("s-1 SENTINEL MASTER mymaster", state).Answer("d-0 INFO errorstats", errors);
        var finding = await new SentinelCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, nodes));
        Assert.Equal(healthy, finding.IsHealthy);
    }

    [Fact]
    public async Task Sentinels_that_name_different_primaries_fail_the_sentinel_check() => MessageAssert.Verify(
        "s-1 ... 127.0.0.1:7000 ... 127.0.0.1:7001 ... [sentinels-disagree]",
        await ProblemAsync(
            new SentinelCheck(), Deployments.Sentinel,
            n => n.Answer("s-1 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", new[] { "127.0.0.1", "7001" })));

    [Theory]
    [InlineData("7001", "d-1 ... [wrong-primary]")]
    [InlineData("9999", "127.0.0.1:9999 ... [wrong-primary]")]
    public async Task Sentinels_that_name_a_replica_or_an_unknown_node_fail_the_sentinel_check(string port, string problem) => MessageAssert.Verify(
        problem,
        await ProblemAsync(
            new SentinelCheck(), Deployments.Sentinel,
            n => n.Answer("* SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", new[] { "127.0.0.1", port })));

    [Fact]
    public async Task A_sentinel_that_monitors_no_primary_fails_the_sentinel_check() => MessageAssert.Verify(
        "s-0 ... mymaster ... [primary-unknown]",
        await ProblemAsync(
            new SentinelCheck(), Deployments.Sentinel,
            n => n.Answer("s-0 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", Array.Empty<string>())));

    [Fact]
    public async Task A_replica_that_a_sentinel_flags_as_down_fails_the_sentinel_check() => MessageAssert.Verify(
        "s-2 ... 127.0.0.1:7001 ... s_down,slave,disconnected",
        await ProblemAsync(
            new SentinelCheck(), Deployments.Sentinel,
            n => n.Answer("s-2 SENTINEL REPLICAS mymaster", new[] { new[] { "name", "127.0.0.1:7001", "flags", "s_down,slave,disconnected" } })));

    [Fact]
    public async Task Sentinels_without_a_quorum_fail_the_sentinel_check() => MessageAssert.Contains(
        "s-0: NOQUORUM 1 usable Sentinels ... [no-quorum]",
        await ProblemAsync(
            new SentinelCheck(), Deployments.Sentinel,
            n => n.Refuse("s-0 SENTINEL CKQUORUM mymaster", "NOQUORUM 1 usable Sentinels")));

    [Fact]
    public async Task A_cluster_that_is_down_fails_the_cluster_check() => MessageAssert.Verify(
        "d-2 ... cluster_state ... fail",
        await ProblemAsync(new ClusterCheck(), Deployments.Cluster, n => n.Answer("d-2 CLUSTER INFO", "cluster_state:fail\r\n")));

    [Fact]
    public async Task A_node_with_a_different_cluster_layout_fails_the_cluster_check()
    {
        var view = Deployments.ClusterNodesSeenBy(0)
            .Replace("slave ccc", "fail?,slave ccc", StringComparison.Ordinal).Replace("0-8191", "0-8190", StringComparison.Ordinal);
        MessageAssert.Verify(
            "127.0.0.1:7003 ... fail?,slave ... [node-flagged] ... 16383 ... 16384 ... [slots-uncovered] ... d-0 ... [cluster-views-differ]",
            await ProblemAsync(new ClusterCheck(), Deployments.Cluster, n => n.Answer("d-0 CLUSTER NODES", view)));
    }

    [Fact]
    public async Task Primaries_with_different_function_libraries_fail_the_cluster_check()
    {
        static string[] Library(string name, string code) => ["library_name", name, "engine", "LUA", "functions", "", "library_code", code];
        var problem = await ProblemAsync(new ClusterCheck(), Deployments.Cluster, n => n
            .Answer("d-0 FUNCTION LIST WITHCODE", new[] { Library("same", "1"), Library("changed", "1"), Library("extra", "1") })
            .Answer("d-2 FUNCTION LIST WITHCODE", new[] { Library("changed", "2"), Library("same", "1") }));
        MessageAssert.Contains("changed ... d-2 ... d-0 ... [functions-differ] ... extra ... d-2 ... d-0 ... [functions-differ]", problem);
        Assert.DoesNotContain("same", problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_primary_without_its_replica_fails_the_cluster_check()
    {
        var problem = await ProblemAsync(new ClusterCheck(), Deployments.Cluster, n =>
        {
            foreach (var node in Deployments.Cluster.Nodes)
                n.Answer($"{node.Name} CLUSTER NODES", "aaa 127.0.0.1:7000@17000 master - 0 1 1 connected 0-16383");
        });
        MessageAssert.Verify(
            "d-3 ... [node-count] ... [primary-count] ... 127.0.0.1:7000 ... [replica-count]",
            problem);
    }

    [Fact]
    public async Task A_node_without_a_password_fails_the_password_check() => MessageAssert.Verify(
        "s-0 ... +PONG ... [no-password-required]",
        await ProblemAsync(new PasswordCheck(), Deployments.Sentinel, n => n.Answer("s-0 stranger PING", "+PONG")));

    [Fact]
    public void A_placeholder_in_a_Secret_is_found()
    {
        Assert.Empty(PasswordFiles.FindPlaceholders(Deployments.Sentinel));
        MessageAssert.Contains(
            "user default ... [secret-placeholder]",
            Assert.Single(PasswordFiles.FindPlaceholders(Deployments.Sentinel.WithPasswordFile("default", "${REDIS_PASSWORD}\n"))));
    }

    [Fact]
    public async Task A_node_that_accepts_any_password_fails_the_password_check() => MessageAssert.Verify(
        "d-1 ... +OK ... [wrong-password-accepted]",
        await ProblemAsync(
            new PasswordCheck(), Deployments.Sentinel, n => n.Answer("d-1 stranger AUTH operator redisinfra-wrong-password", "+OK")));

    [Fact]
    public async Task A_default_user_with_admin_commands_fails_the_password_check() => MessageAssert.Verify(
        "d-1 ... CONFIG SET ... SHUTDOWN",
        await ProblemAsync(new PasswordCheck(), Deployments.Sentinel, n => n
            .Answer("d-1 ACL DRYRUN default CONFIG SET redisinfra-probe 1", "OK")
            .Answer("d-1 ACL DRYRUN default SHUTDOWN redisinfra-probe", "OK")));

    [Fact]
    public async Task Every_directive_that_differs_from_the_plan_is_reported_with_its_node_and_values() => MessageAssert.Verify(
        "d-0: maxmemory ... \"1024\" ... \"0\" ... d-1: appendonly ... \"yes\"",
        await ProblemAsync(new ConfigurationCheck(), Deployments.Sentinel, n => n
            .Answer("d-0 CONFIG GET appendonly maxmemory save", new[] { "maxmemory", "0", "save", "", "appendonly", "yes" })
            .Answer("d-1 CONFIG GET appendonly maxmemory save", new[] { "maxmemory", "1024", "save", "" })));

    [Fact]
    public async Task A_server_in_another_directory_is_not_the_planned_node()
    {
        var planned = Deployments.Standalone with { Nodes = [Deployments.Standalone.Nodes[0] with { Data = "/nodes/store/d-0/data" }] };

        var problem = await ProblemAsync(new ConfigurationCheck(), planned, n => n.Answer("d-0 CONFIG GET dir", new[] { "dir", "/nodes/cache/d-0/data" }));

        MessageAssert.Contains("d-0 ... 127.0.0.1:7000 ... /nodes/cache/d-0/data ... /nodes/store/d-0/data ... [wrong-server]", problem);
    }

    [Theory, Runs(Needs.Linux)] // its doubles are shell commands
    [InlineData("printf 'run_id:first\\r\\n'", true)]
    [InlineData("echo Cannot connect to the Docker daemon", true)]
    [InlineData("printf 'run_id:second\\r\\n'", false)]
    [InlineData("echo container d-0 is not running", false)]
    public async Task With_auth_off_the_server_must_be_the_one_in_the_container(string inContainer, bool isPlanned)
    {
        var control = new NodeControl { Crash = "", Restart = "", Partition = new() { Means = "", Cut = "", Join = "", Aside = inContainer } };
        var node = Deployments.Standalone.Nodes[0] with { Data = "volume d-0-data", Control = control };
        var context = Deployments.Context(Deployments.Standalone with { OperatorPassword = null, Nodes = [node] }, Deployments.Healthy());

        var problem = await NodeIdentity.FindProblemAsync(context, node);

        Assert.Equal(isPlanned, problem is null);
    }

    [Theory]
    [InlineData("loading:1\r\naof_enabled:1\r\n", "d-0 ... [loading]")]
    [InlineData("loading:0\r\naof_enabled:0\r\n", "d-0 ... [aof-differs]")]
    [InlineData("loading:0\r\naof_enabled:1\r\nrdb_last_bgsave_status:err\r\n", "d-0 ... rdb_last_bgsave_status ... err")]
    [InlineData("loading:0\r\naof_enabled:1\r\naof_last_write_status:err\r\n", "d-0 ... aof_last_write_status ... err")]
    public async Task A_loading_node_or_wrong_AOF_mode_or_failed_save_fails_the_persistence_check(string info, string problem) => MessageAssert.Verify(
        problem, await ProblemAsync(new PersistenceCheck(), Deployments.Sentinel, n => n.Answer("d-0 INFO persistence", info)));

    [Fact]
    public async Task An_unplanned_snapshot_schedule_fails_the_persistence_check() => MessageAssert.Verify(
        "d-1 ... 900 1 ... [save-differs]",
        await ProblemAsync(
            new PersistenceCheck(), Deployments.Sentinel, n => n.Answer("d-1 CONFIG GET save", new[] { "save", "900 1" })));

    [Fact]
    public async Task Quarantined_files_cause_a_warning_while_they_exist()
    {
        var data = Directory.CreateTempSubdirectory("redisinfra-data-");
        var node = Deployments.Sentinel.Nodes.First(n => n.Kind == NodeKind.Data);
        var deployment = Deployments.Sentinel with { Nodes = Deployments.Sentinel.Nodes.Replace(node, node with { Data = data.FullName }) };
        async Task<Finding> RunCheckAsync() => await new PersistenceCheck().RunOnceAsync(Deployments.Context(deployment, Deployments.Healthy()));
        Assert.Null((await RunCheckAsync()).Warning);

        var quarantine = data.CreateSubdirectory("damaged-20260102T030405Z");
        var finding = await RunCheckAsync();
        Assert.True(finding.IsHealthy, finding.Detail);
        Assert.Contains(quarantine.FullName, finding.Warning);
        data.Delete(recursive: true);
    }

    [Fact]
    public async Task Quarantined_files_on_another_machine_are_detected_from_the_process_title()
    {
        var finding = await new PersistenceCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, Deployments.Healthy()
            .Answer("d-1 CONFIG GET proc-title-template", new[] { "proc-title-template", "{title} {config-file} beside damaged files on host-1" })));
        Assert.True(finding.IsHealthy, finding.Detail);
        MessageAssert.Verify("d-1 ... damaged-*", finding.Warning);
    }

    [Fact]
    public async Task An_unreachable_node_fails_the_persistence_check_without_a_quarantine_warning()
    {
        var finding = await new PersistenceCheck().RunOnceAsync(Deployments.Context(Deployments.Sentinel, Deployments.Healthy().Lose("d-1")));
        Assert.Equal("d-1: can't be reached", Assert.Single(finding.Problems));
        Assert.Null(finding.Warning);
    }

    [Fact]
    public async Task An_unfinished_restore_fails_the_read_write_check()
    {
        var client = new FakeClient { Keys = { [UnfinishedLoad.Key] = "prod/cache/1" } };
        var finding = await new ReadWriteCheck().RunOnceAsync(Deployments.Context(Deployments.Standalone, Deployments.Healthy(), client));
        MessageAssert.Contains("prod/cache/1 ... [restore-unfinished]", Assert.Single(finding.Problems));
    }

    [Fact]
    public async Task A_failed_write_fails_the_read_write_check()
    {
        var client = new FakeClient { OnSet = _ => Task.FromException(new TimeoutException("nobody answers")) };
        var finding = await new ReadWriteCheck().RunOnceAsync(Deployments.Context(Deployments.Standalone, Deployments.Healthy(), client));
        MessageAssert.Verify("[write-failed]", finding.Detail);
        Assert.False(finding.IsHealthy);
    }

    [Fact]
    public async Task A_key_that_cannot_be_read_back_fails_the_read_write_check()
    {
        var client = new FakeClient { Loses = _ => true };
        var finding = await new ReadWriteCheck().RunOnceAsync(Deployments.Context(Deployments.Standalone, Deployments.Healthy(), client));
        MessageAssert.Verify("d-0 ... [read-failed]", finding.Detail);
    }

    [Fact]
    public async Task The_key_that_was_written_to_check_is_deleted()
    {
        var client = new FakeClient();
        var finding = await new ReadWriteCheck().RunOnceAsync(Deployments.Context(Deployments.Standalone, Deployments.Healthy(), client));
        Assert.True(finding.IsHealthy, finding.Detail);
        MessageAssert.Verify("1", finding.Detail);
        Assert.Empty(client.Keys);
    }

    [Theory]
    [InlineData("replication")]
    [InlineData("sentinels")]
    [InlineData("cluster")]
    [InlineData("password")]
    [InlineData("configuration")]
    [InlineData("persistence")]
    [InlineData("exporter")]
    public void A_check_that_does_not_apply_gives_the_reason(string name)
    {
        var node = Deployments.Standalone.Nodes[0];
        var bare = Deployments.Standalone with { Password = null, Nodes = [node with { Configuration = node.Configuration.Clear() }] };
        var applicability = CheckList.All.Single(c => string.Equals(c.Name, name, StringComparison.Ordinal)).ApplicabilityTo(bare);
        Assert.False(applicability.Applies);
        Snapshot.HasMessage($"{name}: {applicability.Reason}");
    }

    private static async Task<string> ProblemAsync(Check check, RunningDeployment deployment, Action<FakeNodes> injectFault)
    {
        var nodes = Deployments.Healthy();
        injectFault(nodes);
        var finding = await check.RunOnceAsync(Deployments.Context(deployment, nodes));
        Assert.False(finding.IsHealthy, finding.Detail);
        return finding.Detail;
    }
}
