namespace RedisInfra.Kubernetes.Tests;

/// <summary>Removing shards from a Redis Cluster with <c>pulumi up</c>, including updates that are interrupted while slots move.</summary>
public sealed class ShardRemovalTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task No_slot_is_dropped_by_an_interrupted_a_reverted_or_a_repeated_removal()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(Stack(5));
            var client = await TestClient.StartAsync(ns);
            await client.WriteAsync(1000);

            await InterruptMoveAsync(data, Stack(3));
            await data.Pulumi.Fails("destroy", "--yes", "--skip-preview");
            Assert.Equal(5, (await ns.StatefulSetsAsync()).Length);
            await data.UpAsync(Stack(5));
            await client.AssertNoWriteLostAsync();
            Assert.InRange(await ns.SlotsOfShardAsync(4), 3000, 3500);

            await InterruptMoveAsync(data, Stack(3));
            var update = await data.UpAsync(Stack(3));
            // The Job of the interrupted update may have moved every slot already.
            var hasKeptShards = (await ns.StatefulSetsAsync()).Length == 5;
            if (hasKeptShards)
            {
                update.AssertPrints("[shard-draining]");
                update = await data.UpAsync(Stack(3));
            }

            update.AssertPrints("[shard-deleted]");
            Assert.Equal(3, (await ns.StatefulSetsAsync()).Length);
            await client.AssertNoWriteLostAsync();

            await data.UpAsync(Stack(4));
            Assert.InRange(await ns.SlotsOfShardAsync(3), 3800, 4400);
            await client.AssertNoWriteLostAsync();

            // Each shard then holds 10Mi more, and three shards of 16Mi have no room for the fourth.
            await Task.WhenAll(Enumerable.Range(0, 4).Select(shard => FillAsync(ns, shard)));
            await data.AssertPreviewFailsAsync(Stack(3), "[shards-too-small]");
        });
    }

    private static string Stack(int shards) =>
        Stacks.Of($"{{ kind: cluster, shards: {shards}, replicasPerShard: 0 }}", "memory: { limit: 128Mi, maxmemory: 16Mi }, failover: { nodeTimeout: 15s }");

    /// <summary>Presses Ctrl-C once the form Job has begun to move slots. The Job keeps running.</summary>
    private static async Task InterruptMoveAsync(PulumiDeployment data, string stack)
    {
        var ns = data.Namespace;
        var before = await ns.SlotsOfShardAsync(0);
        var update = data.StartUp(stack);
        await ns.UntilAsync("a slot to move", async () => await ns.SlotsOfShardAsync(0) != before || update.Completion.IsCompleted);
        await update.Interrupt();
        Assert.NotEqual(0, (await update.Completion).ExitCode);
    }

    // A key is accepted only by the shard that owns its slot.
    private static async Task FillAsync(TestNamespace ns, int shard)
    {
        var key = 0;
        await ns.UntilAsync(
            $"a key of shard {shard}",
            async () => await ns.RedisCliAsync($"data-shard-{shard}-0", "SETRANGE", $"filler-{key++}", "10485759", "x") == "10485760");
    }
}
