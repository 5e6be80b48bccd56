using System.Text.Json.Nodes;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Kubernetes.Tests;

/// <summary><c>pulumi up</c> checks and drills a deployment with only a kubeconfig.</summary>
public sealed class TunnelVerificationTests
{
    private static readonly string[] s_replicated = ["cluster", "replication", "sentinel"];

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task All_four_topologies_pass_without_a_verifier_image_and_a_crash_drill_reports_numbers()
    {
        await using var stack = await PulumiDeployment.CreateAsync();
        await stack.Namespace.WithDiagnosticsAsync(async () =>
        {
            var update = await stack.UpAsync(AllTopologies);

            var outputs = await stack.Pulumi.Outputs();
            Assert.Matches(@"^\d+ checks passed$", (string)outputs["verification"]!);
            Assert.Contains("[tunnel-timings]", update.Output);
            AssertMeasured(outputs, "crash", s_replicated);
            var cluster = KubernetesCluster.FromFile(stack.Namespace.Cluster.Kubeconfig, context: null);
            var listed = await KubernetesAccess.ListAsync(cluster, stack.Namespace.Name);
            Assert.Equal(s_replicated.Append("standalone"), listed.AsEnumerable());
            foreach (var (_, target) in outputs["targets"]!.AsObject())
                await AssertDescribedByTheClusterAsync(cluster, RunningDeployment.FromJson((string)target!));

            // A crash kills the server inside its pod, and does not delete the pod.
            var pods = await stack.Namespace.ListAsync("pods");
            var exits = pods.Select(pod => (int?)pod["status"]?["containerStatuses"]?[0]?["lastState"]?["terminated"]?["exitCode"]);
            Assert.Equal(s_replicated.Length, exits.Count(code => code == 137));
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_outputs_work_after_a_drill_and_a_primary_Service_without_proxies_fails_the_check()
    {
        await using var stack = await PulumiDeployment.CreateAsync();
        await stack.Namespace.Cluster.LoadImageAsync(ProxiedDeployment.Image);
        await stack.Namespace.WithDiagnosticsAsync(async () =>
        {
            await stack.UpAsync($$"""
                config:
                  redisinfra:defaults:
                    platform: { kind: kubernetes, image: {{TestImage.Name}}, namespace: $NAMESPACE, storage: { size: 1Gi } }
                    tls: { enabled: true }
                    auth: { users: { shop: { keys: ["shop:*"] } } }
                  redisinfra:verification: { drills: [graceful], {{NoBudget.Setting}} }
                  redisinfra:deployments:
                    fixed: { topology: { kind: replication, replicas: 1 } }
                    data: { topology: { kind: sentinel, replicas: 1 }, platform: { {{ProxiedDeployment.ProxySetting}} } }
                """);
            Assert.Equal("OK", await stack.Namespace.RedisCliAsync("fixed-node-0", "SET", "order", "paid"));
            string[] verify = ["verify", "--deployment", "data", "--json", "-"];
            MessageAssert.Contains("2 users connected to data-primary. ... 2 wrote", (await stack.RunAsync(verify)).Output);

            await stack.Namespace.KubectlAsync("scale", "deployment/data-proxy", "--replicas", "0");
            await stack.Namespace.UntilAsync("no proxy", async () => await stack.Namespace.ListAsync("pods", ProxiedDeployment.ProxyPods) is []);
            var broken = await stack.RunAsync(verify);
            Assert.Equal(1, broken.ExitCode);
            MessageAssert.Contains("the primary Service ... [unreachable]", broken.Output);
        });
    }

    private static string AllTopologies => $$"""
        config:
          redisinfra:defaults:
            platform: { kind: kubernetes, image: {{TestImage.Name}}, namespace: $NAMESPACE, storage: { size: 1Gi } }
            memory: { limit: 128Mi }
          redisinfra:verification:
            drills: [crash]
            {{NoBudget.Setting}}
          redisinfra:deployments:
            standalone:
              topology: { kind: standalone }
              monitoring: { enabled: true }
              auth: { users: { shop: { keys: ["shop:*"], channels: [news], commands: [read, +del] } } }
            replication: { topology: { kind: replication, replicas: 1 }, auth: { enabled: false } }
            sentinel: { topology: { kind: sentinel, replicas: 1, sentinels: 3 }, tls: { enabled: true } }
            cluster: { topology: { kind: cluster, shards: 3, replicasPerShard: 1 } }
        """;

    private static void AssertMeasured(JsonNode outputs, string drill, params string[] deployments)
    {
        var lines = outputs["verifiedDrills"]!.AsArray().Select(line => (string)line!).ToList();
        foreach (var name in deployments)
        {
            var result = Assert.Single(lines, line => line.StartsWith($"{name} {drill}: ", StringComparison.Ordinal));
            Assert.Matches(@"passed.*write gap \d.*port-forward", result);
        }
    }

    private static async Task AssertDescribedByTheClusterAsync(KubernetesCluster cluster, RunningDeployment target)
    {
        var access = KubernetesAccess.Of(cluster, target);
        var (attached, described) = (await access.AttachAsync(target), (await access.DescribeAsync())!);
        static string Comparable(RunningDeployment running) =>
            (running with { Stack = null, IsProduction = null, Budgets = new(), Users = null, Certificates = null }).ToJson();

        Assert.Equal(Comparable(attached), Comparable(described));
        Assert.Equal(target.Users?.Values.Select(user => user.Password), described.Users?.Values.Select(user => user.Password));
        var checks = await new Verification.Verifier(TimeProvider.System).CheckAsync(described, CancellationToken.None);
        Assert.DoesNotContain(checks, check => check.Status == VerificationStatus.Failed);
        var record = (await access.ReadRecordAsync())!;
        Assert.Equal(("test", target.Topology, target.Shape.Primaries), (record.Owner.Stack, record.Applied.Topology, record.Keys!.Shards.Count));
        Assert.Empty(record.DisturbedNodes);
    }
}
