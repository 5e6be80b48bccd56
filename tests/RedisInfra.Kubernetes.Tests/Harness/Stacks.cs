namespace RedisInfra.Kubernetes.Tests;

/// <summary>Stack files with one deployment, named <c>data</c>.</summary>
internal static class Stacks
{
    public const string Standalone = "{ kind: standalone }";
    public const string Replication = "{ kind: replication, replicas: 2 }";
    public const string Sentinel = "{ kind: sentinel, replicas: 2, sentinels: 3 }";
    public const string Cluster = "{ kind: cluster, shards: 3, replicasPerShard: 1 }";
    public const string Small = "memory: { limit: 128Mi }";
    public const string Tls = "tls: { enabled: true }";

    /// <summary>The platform setting that adds the verification Job.</summary>
    public const string VerifierImage = "verificationImage: redisinfra-test/verifier:1.0";

    /// <summary>A platform setting without any effect, because the YAML of <see cref="Of"/> needs one.</summary>
    public const string NoPlatformSettings = "alias: null";

    /// <summary>The verification settings of a test that is not about time.</summary>
    public const string Untimed = $"{{ {NoBudget.Setting} }}";

    public static int PrimariesOf(string topology) => topology == Cluster ? 3 : 1;

    /// <summary>Returns a stack file. <see cref="TestDeployment"/> replaces the <c>$NAMESPACE</c> in it.</summary>
    public static string Of(string topology, string settings = Small, string platform = NoPlatformSettings, string verification = "{}") => $$"""
        config:
          redisinfra:defaults:
            platform: { kind: kubernetes, image: {{TestImage.Name}}, namespace: $NAMESPACE, storage: { size: 1Gi }, {{platform}} }
          redisinfra:verification: {{verification}}
          redisinfra:deployments:
            data: { topology: {{topology}}, {{settings}} }
        """;
}
