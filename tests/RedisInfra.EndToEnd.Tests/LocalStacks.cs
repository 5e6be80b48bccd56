namespace RedisInfra.EndToEnd.Tests;

/// <summary>Stack files for the local platform that many tests share.</summary>
internal static class LocalStacks
{
    /// <summary>A stack with all four topologies and monitoring. Its ports and cluster bus ports are below the ephemeral range.</summary>
    public const string FourTopologies = $$"""
        config:
          redisinfra:verification: { {{NoBudget.Setting}} }
          redisinfra:defaults:
            platform: { kind: local }
            memory: { limit: 128Mi, policy: allkeys-lru }
            failover: { downAfter: 2s, nodeTimeout: 2s }
            monitoring: { enabled: true }
          redisinfra:deployments:
            cache: { topology: { kind: standalone }, networking: { port: 12000 }, monitoring: { port: 12090 } }
            catalog:
              topology: { kind: replication, replicas: 2 }
              networking: { port: 12010 }
              monitoring: { port: 12091 }
            sessions:
              topology: { kind: sentinel, replicas: 2, sentinels: 3 }
              networking: { port: 12020, sentinelPort: 12030 }
              monitoring: { port: 12092 }
            events:
              topology: { kind: cluster, shards: 3, replicasPerShard: 1 }
              networking: { port: 12040 }
              monitoring: { port: 12093 }
        """;

    /// <summary>A stack with one standalone server, which deploys in about a second.</summary>
    public const string Standalone = """
        config:
          redisinfra:deployments:
            cache: { topology: { kind: standalone }, platform: { kind: local }, networking: { port: 12100 } }
        """;

    /// <summary>Returns a stack with one deployment, <c>cache</c>, that has short failover timeouts.</summary>
    /// <param name="topology">The topology, as YAML.</param>
    /// <param name="settings">A line of further settings.</param>
    public static string Cache(string topology, string settings, int port = 12100) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: {{topology}}
              platform: { kind: local }
              failover: { downAfter: 2s, nodeTimeout: 2s }
              networking: { port: {{port}}, sentinelPort: 12190 }
              {{settings}}
        """;
}
