using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>The Redis settings of <c>Pulumi.prod.yaml</c>, with smaller sizes and the test cluster's storage class.</summary>
[Runs(Needs.QuietMachine)]
public sealed class ProductionStackTests
{
    private const string PodMonitors = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: podmonitors.azmonitoring.coreos.com }
        spec:
          group: azmonitoring.coreos.com
          scope: Namespaced
          names: { kind: PodMonitor, plural: podmonitors }
          versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }]
        """;

    // One script for all the data could outlast the detection time.
    private const string FillBatch =
        "for i = 1, 10 do local t = {} for j = 1, 2500 do t[j] = redis.sha1hex(i .. ':' .. j) end redis.call('rpush', KEYS[1], table.concat(t)) end";

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_shipped_settings_pass_every_drill_and_a_backup_is_restored()
    {
        await using var stack = await PulumiDeployment.CreateAsync();
        // What the stack's own AKS cluster would have.
        await stack.Namespace.ApplyAsync(PodMonitors);
        await stack.Namespace.Cluster.KubectlAsync("label", "nodes", "--all", "--overwrite", "redisinfra/pool=redis");
        async Task<string> RunAsync(params string[] arguments) => ChildProcess.AssertSucceeded(await stack.RunAsync(arguments), arguments);

        await stack.Namespace.WithDiagnosticsAsync(async () =>
        {
            await stack.UpAsync(ShippedSettings());
            foreach (var (name, pods) in new[] { ("sessions", "sessions-node"), ("events", "events-shard-0") })
            {
                async Task<string> AskPrimaryAsync(params string[] command)
                {
                    var roles = await Task.WhenAll(Enumerable.Range(0, 3).Select(i => stack.Namespace.RedisCliAsync($"{pods}-{i}", "ROLE")));
                    return await stack.Namespace.RedisCliAsync($"{pods}-{Array.FindIndex(roles, role => role.StartsWith("master", StringComparison.Ordinal))}", command);
                }

                for (var batch = 0; batch < 10; batch++)
                    await AskPrimaryAsync("EVAL", FillBatch, "1", "{b}");
                // The update has run `graceful`.
                foreach (var drill in new[] { "crash", "freeze", "restart", "restore" })
                {
                    var report = JsonNode.Parse(await RunAsync("verify", "--deployment", name, "--drill", drill, "--disturb-production", "--json", "-"))!;
                    Assert.Equal("passed", (string?)report["deployments"]![name]!["drills"]![0]!["status"]);
                }

                await RunAsync("backup", "--deployment", name, "--to", "backups");
                Assert.Equal("1", await AskPrimaryAsync("DEL", "{b}"));
                await RunAsync("restore", "--deployment", name, "--from", "backups", "--overwrite", "--yes");
                Assert.Equal("100", await AskPrimaryAsync("LLEN", "{b}"));
            }
        });
    }

    private static string ShippedSettings()
    {
        var file = Repository.Read("Pulumi.prod.yaml");
        var aks = file[file.IndexOf("\n  redisinfra:cluster:", StringComparison.Ordinal)..file.IndexOf("\n  redisinfra:defaults:", StringComparison.Ordinal)];
        (string Shipped, string Tested)[] changes =
        [
            (aks, "\n  redisinfra:cluster: { context: redisinfra-test }"),
            ("namespace: redis\n", "namespace: $NAMESPACE\n"),
            ("size: 32Gi, class: managed-csi-premium", "size: 2Gi"),
            ("limit: 4Gi", "limit: 512Mi"),
        ];
        foreach (var (shipped, tested) in changes)
        {
            Assert.Contains(shipped, file, StringComparison.Ordinal);
            file = file.Replace(shipped, tested, StringComparison.Ordinal);
        }

        return file;
    }
}
