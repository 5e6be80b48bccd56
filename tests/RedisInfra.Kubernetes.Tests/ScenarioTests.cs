namespace RedisInfra.Kubernetes.Tests;

public sealed class ScenarioTests
{
    private const string Deleting = "verificationImage: redisinfra-test/verifier:1.0, drillPods: true";

    private const string Numbers = "write gap [1-9][0-9]* ms, [0-9]+ of [1-9][0-9]* acknowledged writes lost";

    [ClusterFact(Effort.Thorough)]
    public async Task A_lost_primary_whose_name_nobody_can_look_up_is_replaced()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        var primary = await client.PrimaryAsync();
        await cluster.Pods.Single(p => primary.StartsWith(p.Name + ".", StringComparison.Ordinal)).LoseAsync();
        await Eventually.HoldsAsync(
            TimeSpan.FromSeconds(20),
            async () => await client.PrimaryAsync() is var now && now != primary && await client.AskAsync(now, "SET", "after", "1") == "OK",
            async () => await client.PrimaryAsync());
        await client.HasAllAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task A_sentinel_and_the_primary_lost_together_leave_a_quorum_that_fails_over()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var client = new Client(cluster);
        var primary = await client.PrimaryAsync();
        await Task.WhenAll(
            cluster.Pods.Single(p => primary.StartsWith(p.Name + ".", StringComparison.Ordinal)).LoseAsync(),
            cluster["data-sentinel-2"].LoseAsync());
        await Eventually.HoldsAsync(
            TimeSpan.FromSeconds(20),
            async () => await client.PrimaryAsync() is var now && now != primary && await client.AskAsync(now, "SET", "after", "1") == "OK",
            async () => await client.PrimaryAsync());
    }

    [ClusterTheory]
    [InlineData(Stacks.Sentinel)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Cluster)]
    public async Task A_rollout_loses_no_write_and_hands_over_once_for_each_primary(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        var client = new Client(cluster);
        var before = await cluster.FailoversAsync();
        Assert.InRange(await client.WriteWhileAsync(() => Task.WhenAll(
            cluster.Manifests.Of("StatefulSet").Select(s => cluster.RollAsync(Manifests.NameOf(s))))), 20, int.MaxValue);
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
        if (topology != Stacks.Replication)
            Assert.Equal(Stacks.PrimariesOf(topology), await cluster.FailoversAsync() - before);
    }

    [ClusterTheory]
    [InlineData("tls: { enabled: true }")]
    [InlineData("auth: { enabled: false }")]
    [InlineData("networking: { port: 6380 }")]
    public async Task What_parts_old_pods_from_new_ones_comes_with_all_at_once_and_meanwhile_the_old_ones_serve(string settings)
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        await new Client(cluster).WriteAsync(1, 20);

        // As the StatefulSets' controller, which goes no further either.
        await Assert.ThrowsAsync<OperationCanceledException>(() => cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, settings), async pod =>
        {
            await Eventually.HoldsAsync(TimeSpan.FromSeconds(30), () => WaitsAsync(pod), () => Task.FromResult(pod.Name));
            throw new OperationCanceledException();
        }));
        foreach (var pod in cluster.Pods)
            Assert.Equal((pod.Name, true), (pod.Name, await WaitsAsync(pod) || await pod.IsReadyAsync()));

        await Task.WhenAll(cluster.Manifests.Of("StatefulSet").Select(set => cluster.DeleteAsync(Manifests.NameOf(set))));
        await cluster.Observer!.LoseAsync(); // it knows the former way alone
        await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, settings));
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        Assert.Contains("20", (await cluster["data-node-0"].OperatorAsync("DBSIZE")).Split('\n'));
    }

    private static async Task<bool> WaitsAsync(Pod pod) =>
        (await Docker.TryAsync("logs", pod.Container)).Output.Contains("has the port, encryption or authentication of before", StringComparison.Ordinal);

    [ClusterTheory]
    [InlineData(Stacks.Cluster)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    public async Task A_crashed_primary_comes_back_and_nothing_is_lost(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        await cluster[topology == Stacks.Cluster ? "data-shard-0-0" : "data-node-0"].CrashAsync();
        await cluster.UntilReadyAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }

    [ClusterFact]
    public async Task What_redis_takes_while_it_runs_is_applied_without_a_restart()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var addresses = cluster.Pods.Select(p => p.Ip).ToList();
        await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, "memory: { policy: allkeys-lru, limit: 128Mi }, persistence: { fsync: always }, failover: { downAfter: 4s }"));
        await cluster.RunJobsAsync();
        Assert.Equal(addresses, cluster.Pods.Select(p => p.Ip));
        foreach (var pod in cluster.PodsOf("data-node"))
        {
            Assert.Contains("allkeys-lru", await pod.OperatorAsync("CONFIG", "GET", "maxmemory-policy"));
            Assert.Contains("always", await pod.OperatorAsync("CONFIG", "GET", "appendfsync"));
        }

        foreach (var pod in cluster.PodsOf("data-sentinel"))
            Assert.Contains("down-after-milliseconds\n4000", await pod.OperatorAsync("SENTINEL", "MASTER", "mymaster"));
    }

    [ClusterFact]
    public async Task Passwords_are_changed_while_pods_and_clients_go_on_and_the_former_ends_with_the_next_change()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var addresses = cluster.Pods.Select(p => p.Ip).ToList();
        var client = new Client(cluster);
        await client.WriteWhileAsync(async () =>
        {
            await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, "memory: { limit: 128Mi }, auth: { rotation: 1 }"));
            await cluster.RunJobsAsync();
        });
        await client.HasAllAsync();
        var second = new Client(cluster);
        Assert.NotEqual(client.Password, second.Password);

        await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, "memory: { limit: 128Mi }, auth: { rotation: 2 }"));
        await cluster.RunJobsAsync();
        var primary = await second.PrimaryAsync();
        Assert.Equal("PONG", await second.AskAsync(primary, "PING"));
        Assert.Contains("NOAUTH", await client.AskAsync(primary, "PING"), StringComparison.Ordinal);
        Assert.Equal(addresses, cluster.Pods.Select(p => p.Ip));

        // Whoever has to log in again can.
        var leader = cluster.Pods.Single(p => p.Name == primary.Split('.')[0]);
        await leader.OperatorAsync("CLIENT", "KILL", "TYPE", "replica");
        await Eventually.HoldsAsync(
            TimeSpan.FromSeconds(30), async () => (await leader.OperatorAsync("INFO", "replication")).Contains("connected_slaves:2", StringComparison.Ordinal),
            () => leader.OperatorAsync("INFO", "replication"));
        await cluster.UntilFormedAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task A_cluster_grows_by_a_shard_and_gives_it_up_again_once_it_is_drained()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Cluster);
        var client = new Client(cluster);
        await client.WriteAsync(1, 50);
        await cluster.ApplyAsync(Stacks.Of("{ kind: cluster, shards: 4, replicasPerShard: 1 }"));
        await cluster.UntilReadyAsync();
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();

        await cluster.ApplyAsync(Stacks.Of("{ kind: cluster, shards: 3, replicasPerShard: 1 }", platform: "drainingShards: 1"));
        await cluster.RunJobsAsync();
        await cluster.ApplyAsync(Stacks.Of("{ kind: cluster, shards: 3, replicasPerShard: 1 }"));
        await cluster.DeleteAsync("data-shard-3");
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }

    [ClusterTheory]
    [InlineData(Stacks.Sentinel)]
    [ThoroughData(Stacks.Replication)]
    [ThoroughData(Stacks.Cluster)]
    public async Task A_deployment_is_checked_and_drilled_from_inside(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        await cluster.ApplyAsync(Stacks.Of(topology, platform: "verificationImage: redisinfra-test/verifier:1.0, drillHandover: true"));
        var said = await cluster.RunJobsAsync();
        Assert.Contains("data: roles: passed", said, StringComparison.Ordinal);
        Assert.Matches("data: graceful: passed: .* took over from .*, 0 of [1-9][0-9]* acknowledged writes lost", said);
        await cluster.UntilFormedAsync();
    }

    [ClusterFact]
    public async Task Backups_are_taken_and_restored_from_inside()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Cluster, tls: true);
        await cluster.ApplyAsync(Stacks.Of(
            Stacks.Cluster, "tls: { enabled: true }, backup: { to: { pvc: backups }, schedule: '0 3 * * *' }", "verificationImage: redisinfra-test/verifier:1.0"));
        var client = new Client(cluster);
        await client.WriteAsync(1, 50);
        Assert.Contains("data: 50 keys backed up: /backups/", await cluster.RunBackupAsync(), StringComparison.Ordinal);
        foreach (var pod in cluster.Pods)
            await pod.OperatorAsync("FLUSHALL");

        Assert.Contains("data: 50 keys restored of ", await cluster.RunBackupAsync("restore"), StringComparison.Ordinal);
        await client.HasAllAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task A_drill_that_costs_more_than_its_budget_fails_the_Job()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        await cluster.ApplyAsync(Stacks.Of(
            Stacks.Sentinel, platform: "verificationImage: redisinfra-test/verifier:1.0", verification: "{ drills: [graceful], budgets: { graceful: { serverGap: 1ms } } }"));
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(cluster.RunJobsAsync);
        Assert.Matches("data: graceful: failed: .*no node acknowledged a write for [0-9]+ ms, the budget is 1 ms", failure.Message);
    }

    [ClusterTheory]
    [InlineData(Stacks.Replication)]
    [ThoroughData(Stacks.Sentinel)]
    public async Task A_primary_that_is_back_before_anybody_notices_leads_on_and_so_do_all_after_a_restart(string topology)
    {
        const string Patient = "memory: { limit: 128Mi }, failover: { downAfter: 60s }";
        await using var cluster = await Stacks.UpAsync(topology);
        await cluster.ApplyAsync(Stacks.Of(topology, Patient));
        await cluster.RunJobsAsync();
        await cluster.ServeAsync();
        await cluster.ApplyAsync(Stacks.Of(topology, Patient, Deleting, "{ drills: [crash, restart, freeze] }"));
        var said = await cluster.RunJobsAsync();
        Assert.Matches($"data: crash: passed: data-node-0 .*\\[no-failover\\].*; {Numbers}", said);
        Assert.Matches($"data: restart: passed: every node was killed and started again, .*; {Numbers}", said);
        Assert.Contains("data: freeze: notapplicable: the platform can't stop a node's process", said, StringComparison.Ordinal);
        Assert.Equal(cluster.Pods.Select(p => p.Name).Order(StringComparer.Ordinal), cluster.Api!.Deleted.Skip(1).Order(StringComparer.Ordinal));
        await cluster.UntilFormedAsync();
    }

    [ClusterTheory(Effort.Thorough)]
    [InlineData(Stacks.Sentinel)]
    [InlineData(Stacks.Cluster)]
    public async Task A_primary_whose_pod_comes_back_late_is_replaced_and_the_drill_has_numbers(string topology)
    {
        await using var cluster = await Stacks.UpAsync(topology);
        var before = await cluster.FailoversAsync();
        await cluster.ServeAsync(slowness: () => Eventually.HoldsAsync(
            TimeSpan.FromSeconds(60), async () => await cluster.FailoversAsync() > before, () => Task.FromResult("nobody took over")));
        await cluster.ApplyAsync(Stacks.Of(topology, platform: Deleting, verification: "{ drills: [crash] }"));
        Assert.Matches($"data: crash: passed: data-.* took over from data-.*, whole again after .*; {Numbers}", await cluster.RunJobsAsync());
        Assert.Single(cluster.Api!.Deleted);
        await cluster.UntilFormedAsync();
    }

    [ClusterFact(Effort.Thorough)]
    public async Task No_host_keeps_the_majority_of_a_clusters_primaries()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Cluster, pod => pod.EndsWith("-0", StringComparison.Ordinal) ? "one" : $"other-of-{pod}");
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        var leading = new List<string>();
        await Eventually.HoldsAsync(
            TimeSpan.FromSeconds(180),
            async () =>
            {
                leading.Clear();
                foreach (var pod in cluster.Pods)
                {
                    if ((await pod.OperatorAsync("INFO", "replication")).Contains("role:master", StringComparison.Ordinal))
                        leading.Add(cluster.HostOf(pod.Name));
                }

                return leading.Count == 3 && leading.Count(h => h == "one") <= 1;
            },
            () => Task.FromResult($"primaries are on {string.Join(", ", leading)}"));
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }

    [ClusterFact]
    public async Task Replicas_come_and_go_in_place()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        await cluster.ApplyAsync(Stacks.Of("{ kind: sentinel, replicas: 3, sentinels: 3 }"));
        await cluster.UntilReadyAsync();
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await cluster.ApplyAsync(Stacks.Of("{ kind: sentinel, replicas: 1, sentinels: 3 }"));
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
    }

    [ClusterFact]
    public async Task A_busy_server_stays_alive_and_a_loading_one_is_not_ready()
    {
        await using var cluster = await Stacks.UpAsync("{ kind: standalone }");
        var pod = cluster["data-node-0"];
        await pod.OperatorAsync("CONFIG", "SET", "busy-reply-threshold", "100");
        var busy = pod.OperatorAsync("EVAL", "local t = redis.call('TIME')[1] + 5 while redis.call('TIME')[1] + 0 < t do end", "0");
        await Eventually.HoldsAsync(TimeSpan.FromSeconds(5), async () => !await pod.IsReadyAsync(), () => Task.FromResult("never busy"));
        Assert.True(await pod.IsAliveAsync());
        await busy;
        await cluster.UntilReadyAsync(pod);
    }
}
