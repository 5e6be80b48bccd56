using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Growing the volumes of a running deployment, with <c>pulumi up</c> and with <c>kubectl apply</c>.</summary>
public sealed class VolumeGrowthTests
{
    private const string AddFinalizer = """{ "metadata": { "finalizers": ["redisinfra.test/hold"] } }""";
    private const string RemoveFinalizers = """{ "metadata": { "finalizers": null } }""";

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_growth_is_refused_until_the_class_expands_and_is_finished_after_an_interruption()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var ns = data.Namespace;
        string Stack(int replicas, string size, string memory = "128Mi") => StackOf(replicas, $"size: {size}, class: {ns.Name}", memory);
        await ns.ApplyAsync($"{{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{ name: {ns.Name} }}, provisioner: redisinfra.test/local, volumeBindingMode: WaitForFirstConsumer }}");
        try
        {
            await ns.WithDiagnosticsAsync(async () =>
            {
                await data.UpAsync(Stack(1, "1Gi"));
                var client = await TestClient.StartAsync(ns);
                await client.WriteAsync(100);
                var pods = await ns.DataPodsAsync();

                (await data.UpFailsAsync(Stack(1, "2Gi"))).AssertPrints("[storage-not-expandable]");
                var standalone = Stack(1, "1Gi").Replace("replication, replicas: 1", "standalone", StringComparison.Ordinal);
                await data.AssertPreviewFailsAsync(standalone, "[scale-to-one]");
                var otherNamespace = Stack(1, "1Gi").Replace("$NAMESPACE", "elsewhere", StringComparison.Ordinal);
                await data.AssertPreviewFailsAsync(otherNamespace, "[confirmation-required]");
                await ns.KubectlAsync("patch", "storageclass", ns.Name, "--patch", """{ "allowVolumeExpansion": true }""");

                // The finalizer stops the update between deleting the StatefulSet and creating it again.
                await ns.KubectlAsync("patch", "statefulset", "data-node", "--type", "merge", "--patch", AddFinalizer);
                var update = data.StartUp(Stack(1, "2Gi"));
                async Task<JsonNode> MetadataAsync() => (await ns.GetAsync("statefulsets", "data-node"))!["metadata"]!;
                await ns.UntilAsync(
                    "the deletion",
                    async () => (await MetadataAsync())["finalizers"]!.AsArray().Count == 1 && (await MetadataAsync())["deletionTimestamp"] is not null);
                await update.Interrupt();
                Assert.NotEqual(0, (await update.Completion).ExitCode);
                await ns.KubectlAsync("patch", "statefulset", "data-node", "--type", "merge", "--patch", RemoveFinalizers);
                Assert.Empty(await ns.StatefulSetsAsync());

                (await data.UpAsync(Stack(1, "2Gi"))).AssertPrints("[volume-growth-interrupted]");
                await ns.KubectlAsync("patch", "statefulset", "data-node", "--type", "merge", "--patch", RemoveFinalizers);
                Assert.Equal(pods, await ns.DataPodsAsync());
                Assert.Null(await ns.GetAsync("configmaps", "data-node-resize"));

                // Pulumi still owns the fields of the new StatefulSet, and the new replica gets the new size.
                data.WriteStack(Stack(2, "2Gi", memory: "160Mi"));
                await data.Pulumi.Succeeds("up", "--yes");
                Assert.Equal(("2Gi", "2Gi"), (await ns.CapacityOfAsync("data-node-0"), await ns.CapacityOfAsync("data-node-2")));
                await data.Pulumi.Succeeds("up", "--yes", "--refresh");
                await data.Pulumi.Succeeds("preview", "--expect-no-changes");
                await client.AssertNoWriteLostAsync();

                data.Pulumi.Environment["KUBECONFIG"] = Path.Combine(data.Pulumi.Project.Root, "no-kubeconfig");
                (await data.UpFailsAsync(Stack(2, "4Gi", memory: "160Mi"))).AssertPrints("[guards-not-run]");
            });
        }
        finally
        {
            await ns.TryKubectlAsync("delete", "storageclass", ns.Name);
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task With_kubectl_the_volumes_grow_and_a_new_replica_gets_the_new_size()
    {
        await using var data = await TestDeployment.UpAsync(StackOf(1, "size: 1Gi"));
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var pods = await ns.DataPodsAsync();
            await data.DeployAsync(StackOf(2, "size: 2Gi"));
            await ns.UntilAsync(
                "the expansion",
                async () => await ns.CapacityOfAsync("data-node-0") == "2Gi" && await ns.CapacityOfAsync("data-node-1") == "2Gi");
            Assert.Equal("2Gi", await ns.CapacityOfAsync("data-node-2"));
            Assert.Empty(pods.Except(await ns.DataPodsAsync()));

            // A fresh clone has no earlier manifests, so the current size is known only from the cluster.
            Directory.Delete(Path.Combine(data.Project.Root, "manifests"), recursive: true);
            (await data.RenderAsync($"{StackOf(2, "size: 1Gi")}\n  redisinfra:cluster: {{ context: redisinfra-test }}")).AssertPrints("[storage-shrink]");
        });
    }

    private static string StackOf(int replicas, string storage, string memory = "128Mi") => $$"""
        config:
          redisinfra:deployments:
            data:
              topology: { kind: replication, replicas: {{replicas}} }
              platform: { kind: kubernetes, image: {{TestImage.Name}}, namespace: $NAMESPACE, storage: { {{storage}} } }
              memory: { limit: {{memory}} }
        """;
}
