# yaml-language-server: $schema=../../redisinfra.schema.json
# The cluster profile: three primaries and three replicas, on ports 7001 to 7006.
config:
  redisinfra:defaults:
    platform: { kind: local }
    memory: { limit: 1Gi }
    persistence: { mode: both }
    failover: { nodeTimeout: 2s }
  redisinfra:deployments:
    jobs:
      topology: { kind: cluster, shards: 3, replicasPerShard: 1, portsPerShard: 2 }
      networking: { port: 7001 }
  redisinfra:verification:
    workloads:
      queue: { lost: 0 }
      counter: { throughput: 10000, latency: 5ms }
