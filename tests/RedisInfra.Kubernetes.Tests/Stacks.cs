namespace RedisInfra.Kubernetes.Tests;

/// <summary>Stack files of one deployment, and clusters that run them.</summary>
internal static class Stacks
{
    public const string Standalone = "{ kind: standalone }";
    public const string Replication = "{ kind: replication, replicas: 2 }";
    public const string Sentinel = "{ kind: sentinel, replicas: 2, sentinels: 3 }";
    public const string Cluster = "{ kind: cluster, shards: 3, replicasPerShard: 1 }";
    public const string Small = "memory: { limit: 128Mi }";
    public const string Tls = "tls: { enabled: true }";

    /// <summary>The platform setting that adds the verification Job.</summary>
    public const string Verified = "verificationImage: redisinfra-test/verifier:1.0";

    public static int PrimariesOf(string topology) => topology == Cluster ? 3 : 1;

    public static string Of(string topology, string settings = Small, string platform = "alias: null", string verification = "{}") => $$"""
        config:
          redisinfra:defaults:
            platform: { kind: kubernetes, image: {{TestImage.Name}}, namespace: shop, storage: { size: 1Gi }, {{platform}} }
            failover: { downAfter: 3s, nodeTimeout: 2s }
          redisinfra:verification: {{verification}}
          redisinfra:deployments:
            data: { topology: {{topology}}, {{settings}} }
        """;

    /// <summary>Runs a test on a formed deployment that the class's tests share.</summary>
    /// <param name="keep">False if the test leaves the deployment unfit for other tests.</param>
    public static Task OnAsync(this SharedDeployment shared, string topology, Func<Cluster, Task> test, bool keep = true) =>
        shared.UseAsync(topology, () => UpAsync(topology), test, keep);

    /// <summary>A formed deployment.</summary>
    public static async Task<Cluster> UpAsync(string topology, string settings = Small, Func<string, string>? hostOf = null, bool ipv6 = false)
    {
        var cluster = await Tests.Cluster.CreateAsync(hostOf, ipv6);
        try
        {
            await cluster.ApplyAsync(Of(topology, settings));
            await cluster.RunJobsAsync();
            await cluster.UntilReadyAsync();
            await cluster.UntilFormedAsync();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }
}
