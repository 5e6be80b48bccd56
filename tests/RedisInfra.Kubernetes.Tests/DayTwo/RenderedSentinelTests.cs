using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>The day-two commands on a deployment that was made with <c>render</c> and <c>kubectl apply</c>.</summary>
public sealed class RenderedSentinelTests
{
    private const string Fill = "for i = 1, 500 do redis.call('SET', 'key:' .. i, i) end";

    // No Secret's key can have this user's name.
    private const string Auth = """auth: { anonymousDiscovery: true, users: { "Shop@example.org": { keys: ["shop:*"] } } }""";

    private static readonly string s_stack = Stacks.Of(
        Stacks.Sentinel,
        $"{Stacks.Small}, {Stacks.Tls}, {Auth}, backup: {{ to: {{ directory: backups }} }}",
        "zoneSpread: required",
        Stacks.Untimed);

    [Fact, Runs(Tier.Ci, Needs.Cluster)]
    public async Task An_operator_with_a_fresh_clone_and_the_documented_roles_runs_every_command()
    {
        await using var data = await TestDeployment.UpAsync(s_stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, s_stack);
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            var primary = Assert.Single(await clone.PrimariesAsync());
            await Only_the_stacks_own_deployment_is_used(data, clone);
            Assert.Contains("Ready to accept connections", await clone.RunAsync("connect", "logs", "--node", primary, "--lines", "500"));
            Assert.Matches(@"(?m)^data-node-1 +\| \d\d \w{3} \d{4} [\d:.]+ data-node-1: starting as", await clone.RunAsync("connect", "logs", "data", "--lines", "500"));
            await clone.CommitAsync();
            await clone.RunAsync("drift", "verify", "--proof", "proof.json");
            var proof = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(clone.Root, "proof.json")))!;
            Assert.True((bool)proof["proof"]!["report"]!["passed"]!);
            await A_backup_is_restored_and_counted_from_outside_the_cluster(data, clone, primary);
            await Drift_lists_changes_in_the_cluster_but_not_those_of_the_stack_file(data, clone, primary);
            await Render_keeps_the_secrets_of_the_cluster(data, clone);
            await Restart_respects_a_colleagues_lease_and_loses_no_write(data, clone, primary);
            await Rotate_works_without_the_state_that_generated_the_passwords(data, clone);
            await The_loss_of_a_zone_is_checked_and_drilled(clone);
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task All_pods_are_restarted_and_the_ca_is_rotated_from_a_fresh_clone()
    {
        await using var data = await TestDeployment.UpAsync(s_stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, s_stack);
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            async Task<string[]> CaBundleAsync() => ((string)(await clone.OutputsAsync())["certificateAuthority"]!).Split("-----BEGIN")[1..];
            var first = await CaBundleAsync();
            Assert.Contains("[ca-bundle-changed]", await clone.RunAsync("rotate", "rotate", "--certificates"));
            var prepared = await CaBundleAsync();
            Assert.Equal(first[0], prepared[0]);

            var (client, before) = (await data.StartClientAsync(), await PodIdsAsync(data));
            Assert.Equal(0, (await client.WriteWhileAsync(() => clone.RunAsync("restart", "restart"))).Lost);
            Assert.Empty(before.Intersect(await PodIdsAsync(data), StringComparer.Ordinal));

            await clone.RunAsync("rotate", "rotate", "--certificates");
            var rotated = await CaBundleAsync();
            Assert.Equal((prepared[1], first[0]), (rotated[0], rotated[2]));
            await clone.RunAsync("connect", "verify");
            await client.AssertNoWriteLostAsync();
        });
    }

    private static async Task Only_the_stacks_own_deployment_is_used(TestDeployment data, FreshClone clone)
    {
        await using var other = await FreshClone.CreateAsync(data.Namespace, s_stack, stack: "other");
        await other.AssertExitsAsync("restart", ["restart", "--context", FreshClone.Context], 1, "[owned-by-other-stack]");

        // An earlier release did not mark its deployments.
        await data.Namespace.KubectlAsync("annotate", "configmap", "data-form", "redisinfra.io/owner-");
        await clone.AssertExitsAsync("restart", ["restart"], 1, "[cluster-unconfirmed]", FreshClone.Context);
        await clone.AssertExitsAsync("connect", ["restart", "--context", FreshClone.Context], 1, "[cluster-forbidden]", "leases");
        await data.Namespace.KubectlAsync("annotate", "configmap", "data-form", "redisinfra.io/owner=redisinfra/test");
    }

    private static async Task A_backup_is_restored_and_counted_from_outside_the_cluster(TestDeployment data, FreshClone clone, string primary)
    {
        await clone.RedisAsync("EVAL", Fill, "0");
        Assert.Contains("500 keys", await clone.RunAsync("backup", "backup"));
        Assert.Single(JsonNode.Parse(await clone.RunAsync("connect", "backups", "--json"))!["backups"]!.AsArray());

        await data.Namespace.RedisCliAsync(primary, "FLUSHALL");
        Assert.Contains("500 keys", await clone.RunAsync("backup", "restore", "--deployment", "data"));
        Assert.Equal(("500", "77"), (await data.Namespace.RedisCliAsync(primary, "DBSIZE"), await data.Namespace.RedisCliAsync(primary, "GET", "key:77")));

        await data.Namespace.RedisCliAsync(primary, "SET", "key:77", "changed");
        var file = Directory.GetFiles(Path.Combine(clone.Root, "backups"), "*.rdb*", SearchOption.AllDirectories).Single();
        await clone.RunAsync("backup", "import", "--deployment", "data", "--from", file, "--overwrite", "--yes");
        Assert.Equal("77", await data.Namespace.RedisCliAsync(primary, "GET", "key:77"));
    }

    private static async Task Drift_lists_changes_in_the_cluster_but_not_those_of_the_stack_file(TestDeployment data, FreshClone clone, string primary)
    {
        var deployed = clone.StackFile;
        clone.StackFile = deployed.Replace("128Mi", "256Mi", StringComparison.Ordinal);
        await clone.AssertExitsAsync("drift", ["drift"], 1, "[changes-not-applied]", "[drift-incomplete]");
        await clone.AssertExitsAsync("drift", ["drift", "--leave-out", "resources"], 0, "[changes-not-applied]");
        await clone.AssertExitsAsync("drift", ["verify", "--proof", "proof.json"], 1, "[changes-not-applied]");
        clone.StackFile = deployed;

        await data.Namespace.RedisCliAsync(primary, "CONFIG", "SET", "timeout", "77");
        await data.Namespace.KubectlAsync("patch", "pdb", "data-data", "--type", "merge", "--patch", """{ "spec": { "maxUnavailable": 2 } }""");
        await data.Namespace.KubectlAsync("delete", "service", "data-replicas");
        await clone.AssertExitsAsync(
            "drift",
            ["drift"],
            3,
            "timeout planned \"0\", found \"77\"",
            "spec.maxUnavailable is 2, planned 1, by kubectl-patch",
            "Service data-replicas: does not exist");

        await data.Namespace.RedisCliAsync(primary, "CONFIG", "SET", "timeout", "0");
        await data.Namespace.Cluster.KubectlAsync("apply", "--filename", Path.Combine(data.Project.Root, "manifests"));
        await clone.RunAsync("drift", "drift");
    }

    private static async Task Render_keeps_the_secrets_of_the_cluster(TestDeployment data, FreshClone clone)
    {
        await clone.RunAsync("connect", "render", "--with-secrets", "--out", "manifests");
        Assert.Equal(3, SecretsIn(clone.Root).Count);
        Assert.Equal(SecretsIn(data.Project.Root), SecretsIn(clone.Root));
    }

    private static async Task Restart_respects_a_colleagues_lease_and_loses_no_write(TestDeployment data, FreshClone clone, string primary)
    {
        var client = await data.StartClientAsync();
        Assert.Equal(client.Password, (string?)(await clone.OutputsAsync())["environment"]!["REDIS_PASSWORD"]);
        Task HoldLeaseAsync(string year) => data.Namespace.ApplyAsync($$"""
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: { name: data-operations }
            spec: { holderIdentity: a-colleague, renewTime: "{{year}}-01-01T00:00:00.000000Z" }
            """);
        await HoldLeaseAsync("2999");
        await clone.AssertExitsAsync("restart", ["restart"], 1, "[stack-locked]", "a-colleague");

        await HoldLeaseAsync("2001");
        var writes = await client.WriteWhileAsync(() => clone.RunAsync("restart", "restart", "--node", primary));

        Assert.Empty(await data.Namespace.KubectlAsync("get", "leases", "--output", "name"));
        Assert.Equal(0, writes.Lost);
        Assert.NotEqual(primary, Assert.Single(await clone.PrimariesAsync()));
    }

    private static async Task Rotate_works_without_the_state_that_generated_the_passwords(TestDeployment data, FreshClone clone)
    {
        var before = (string)(await clone.OutputsAsync())["password"]!;
        await clone.RunAsync("rotate", "rotate");
        var after = (string)(await clone.OutputsAsync())["password"]!;

        Assert.NotEqual(before, after);
        foreach (var password in new[] { before, after })
            Assert.Equal("OK", await data.Namespace.RedisCliAsync("data-node-1", "AUTH", "default", password));
        await clone.RunAsync("connect", "verify");

        // The first directory's stack file and state are now both outdated.
        var outdated = await RenderFromClusterAsync(data, s_stack);
        Assert.True(outdated.ExitCode == 2 && outdated.Error.Contains("[rotation-behind]", StringComparison.Ordinal), outdated.ToString());
        Assert.Equal(0, (await RenderFromClusterAsync(data, clone.StackFile)).ExitCode);
        Assert.Contains(SecretsIn(data.Project.Root), secret => secret.Contains(after, StringComparison.Ordinal));
    }

    // Rendering gives the cluster only seconds to answer, which a busy machine can miss. It then warns, and goes on without the cluster.
    private static async Task<ProcessResult> RenderFromClusterAsync(TestDeployment data, string stack)
    {
        ProcessResult? result = null;
        await Eventually.TrueAsync(async () =>
        {
            result = await data.RenderAsync(stack, "--with-secrets");
            return !result.ToString().Contains("did not answer", StringComparison.Ordinal);
        });
        return result!;
    }

    private static async Task The_loss_of_a_zone_is_checked_and_drilled(FreshClone clone)
    {
        await clone.AssertExitsAsync("connect", ["status"], 0, "zone-1: data-node-", "zone-2: data-node-", "zone-3: data-node-");
        var report = await clone.VerifyAsync("repair", "--drill", "zone");
        foreach (var part in new[] { "any one of 3 zones", "was silent (data-node-", "3 sentinels allowed discovery" })
            Assert.Contains(part, report, StringComparison.Ordinal);
    }

    private static List<string> SecretsIn(string project) =>
        [.. Directory.GetFiles(Path.Combine(project, "manifests"), "*-secret-*").Order(StringComparer.Ordinal).Select(File.ReadAllText)];

    private static async Task<string[]> PodIdsAsync(TestDeployment data) =>
        [.. (await data.Namespace.ListAsync("pods", Deployments.AllPods)).Select(pod => pod.Uid())];
}
