namespace RedisInfra.Kubernetes.Tests;

/// <summary>The documented changes, made with the real Pulumi engine in a stack that has the production rules.</summary>
public sealed class ProductionChangeTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Volumes_grow_a_shard_is_removed_and_the_stack_is_destroyed()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(Stack(shards: 4, "storage: { size: 1Gi }"));
            var client = await TestClient.StartAsync(ns);
            await client.WriteAsync(500);
            var pods = await ns.DataPodsAsync();

            // Delete the deployment record to imitate an earlier release, which wrote none.
            await ns.KubectlAsync("delete", "configmap", "data-record");
            await data.AssertPreviewFailsAsync(
                Stack(shards: 4, "storage: { size: 512Mi, class: other }, clusterDomain: k8s.example.com, scrape: podMonitor"),
                "[storage-shrink]", "[storage-class-change]", "[cluster-domain-change]", "[crd-missing]");

            var writes = await client.WriteWhileAsync(async () =>
            {
                var update = await data.UpAsync(Stack(shards: 3, "storage: { size: 2Gi }"));
                update.AssertPrints("[volumes-grow]", "[shard-draining]");
            });
            Assert.Equal(0, writes.Lost);
            Assert.Equal(pods, await ns.DataPodsAsync());
            Assert.Equal(("2Gi", "2Gi"), (await ns.CapacityOfAsync("data-shard-2-1"), await ns.TemplateSizeOfAsync("data-shard-2")));
            // If RedisInfra still managed a field, Pulumi's next server-side apply would conflict with it.
            var managedFields = (await ns.GetAsync("statefulsets", "data-shard-2"))!["metadata"]!["managedFields"]!.AsArray();
            Assert.DoesNotContain("redisinfra", managedFields.Select(fields => (string?)fields!["manager"]));
            (await data.Pulumi.Fails("destroy", "--preview-only")).AssertPrints("protect");

            var unprotect = await data.UpAsync(Stack(shards: 3, "storage: { size: 2Gi }, protect: false", "{ data: unprotect }"));
            unprotect.AssertPrints("[shard-deleted]", "[unprotected]");
            Assert.Equal(["data-shard-0", "data-shard-1", "data-shard-2"], await ns.StatefulSetsAsync());
            await client.AssertNoWriteLostAsync();

            await data.Pulumi.Destroy();
            Assert.Empty(await ns.StatefulSetsAsync());
            Assert.Empty(await ns.DataPodsAsync());
            Assert.Equal(8, (await ns.ListAsync("persistentvolumeclaims")).Count);
        });
    }

    private static string Stack(int shards, string platform, string confirm = "{}") => $$"""
        config:
          redisinfra:environment: production
          redisinfra:confirm: {{confirm}}
          redisinfra:deployments:
            data:
              topology: { kind: cluster, shards: {{shards}}, replicasPerShard: 1 }
              platform: { kind: kubernetes, image: {{TestImage.Name}}, namespace: $NAMESPACE, {{platform}} }
              memory: { limit: 128Mi }
              tls: { enabled: false, because: this test is about other settings }
              monitoring: { enabled: true }
              waivers: { backup: this test is about other settings }
        """;
}
