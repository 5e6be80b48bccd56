namespace RedisInfra.PulumiEngine.Tests;

/// <summary>How a preview describes a change. The guard tests expect the same words from Pulumi.</summary>
[Runs(Needs.Isolation)]
public sealed class ChangeImpactTests
{
    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task The_embedded_engine_predicts_each_change_of_a_sentinel_deployment()
    {
        const string Data = "cache-node-2, cache-node-1, cache-node-0";
        const string All = $"{Data}, cache-sentinel-0, cache-sentinel-1, cache-sentinel-2";
        await using var stack = await EngineStack.Init(EngineStack.Embedded, Stack());
        await stack.Deploy(Stack());

        await stack.AssertImpacts(
            new(Stack()),
            new(Stack("redis: { databases: 32 }"), "redis.databases: default → 32", $"nodes: {Data} restart one at a time", "clients: see 1 switchover"),
            new(Stack("auth: { rotation: 1 }"), "auth.rotation: default → 1", $"nodes: {All} are updated without a restart", "clients: are not affected"),
            new(Stack("tls: { enabled: true }"), "tls.enabled: default → true", $"nodes: {All} restart one at a time", "clients: wait while nodes restart, because no replica can take over"),
            new(Stack(replicas: 3), "topology.replicas: 2 → 3", $"nodes: cache-node-3 is new; {All} are updated without a restart", "clients: are not affected"),
            new(Stack(replicas: 1), "topology.replicas: 2 → 1", $"nodes: {All["cache-node-2, ".Length..]} are updated without a restart; cache-node-2 is removed",
                "clients: are not affected", "data: is kept on the remaining nodes"));

        await LocalCache.Kill(stack.Project, "cache-node-2");
        await stack.AssertImpacts(new ImpactCase(
            Stack("redis: { databases: 32 }"),
            "redis.databases: default → 32",
            "nodes: cache-node-2 does not answer, and is started if it is down; cache-node-1, cache-node-0 restart one at a time",
            "clients: see 1 switchover"));
    }

    private static string Stack(string setting = "", int replicas = 2) => LocalStacks.Cache($"{{ kind: sentinel, replicas: {replicas} }}", setting);
}
