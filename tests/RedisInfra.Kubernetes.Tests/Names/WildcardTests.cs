namespace RedisInfra.Kubernetes.Tests;

/// <summary>A deployment with every kind of pod, in a network whose search domain answers every name.</summary>
public sealed class WildcardTests
{
    private const int GatewayPort = 30350;

    private const string Settings = $$"""
        {{Stacks.Small}}, monitoring: { enabled: true }, networking: { allow: [198.18.0.0/15] },
              backup: { schedule: '0 3 * * *', continuous: true, to: { pvc: backups } }
        """;

    [Fact, Runs(Tier.Ci, Needs.Cluster)]
    public async Task No_pod_connects_to_a_stranger_through_a_deployment_a_failover_and_a_backup()
    {
        await using var data = await TestDeployment.CreateAsync();
        var ns = data.Namespace;
        var stranger = await Stranger.StartAsync(ns);
        await data.CreateClaimAsync("backups");
        await data.ApplyAsync(StackWith(stranger));
        await ns.UntilRolledOutAsync();
        await stranger.AssertNoVisitorAsync();
        MessageAssert.Contains($"protection: passed ... {Stranger.Domain} ... [wildcard-dns]", await data.UntilJobsSucceedAsync());
        await ns.UntilAsync(() => PingAsync(ns, $"data-gateway:{GatewayPort}"), reply => reply.Contains("NOAUTH", StringComparison.Ordinal));

        // The pod's name has no record until it is released.
        var (primary, replica) = await IsPrimaryAsync(ns, "data-node-0") ? ("data-node-0", "data-node-1") : ("data-node-1", "data-node-0");
        await ns.HoldBackAsync(primary);
        await ns.LoseAsync(primary);
        await ns.UntilAsync("the failover", () => IsPrimaryAsync(ns, replica));
        await ns.KubectlAsync("create", "job", "backup", "--from", "cronjob/data-backup");
        var backup = await ns.UntilJobEndsAsync("backup");
        await ns.ReleaseAsync(primary);

        await stranger.AssertNoVisitorAsync();
        Assert.True(backup.Succeeded, backup.Log);

        // Without the protection, the same pod does reach the stranger.
        await ns.ExecAsync(replica, "env", "-u", "LOCALDOMAIN", "redis-cli", "-h", $"gone.data-nodes.{ns.Name}.svc.cluster.local", "PING");
        await ns.UntilAsync("a visitor", async () => (await stranger.VisitorsAsync()).Count > 0, seconds: 30);
    }

    private static string StackWith(Stranger stranger) => Stacks.Of(
        "{ kind: sentinel, replicas: 1, sentinels: 3 }",
        Settings,
        $"{Stacks.VerifierImage}, {stranger.Patches}, primaryService: {{ enabled: true }}, "
        + $"service: {{ type: nodePort, domain: redis.example.test, firstPort: {GatewayPort} }}",
        Stacks.Untimed);

    private static async Task<bool> IsPrimaryAsync(TestNamespace ns, string pod) =>
        (await ns.RedisCliAsync(pod, "ROLE")).StartsWith("master", StringComparison.Ordinal);

    private static async Task<string> PingAsync(TestNamespace ns, string address) =>
        $"{await ns.ExecAsync("data-node-0", "env", "-u", "LOCALDOMAIN", "redis-cli", "-u", $"redis://{address}", "PING")}";
}
