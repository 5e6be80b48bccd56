# yaml-language-server: $schema=redisinfra.schema.json
# Four topologies as containers on this machine's Docker daemon: ./redisinfra up --stack dev
config:
  redisinfra:defaults:
    platform: { kind: docker }
    # When memory is full, writes fail instead of evicting keys. A missing key in development therefore points to a bug.
    memory: { limit: 256Mi, policy: noeviction }
    persistence: { mode: both }
    auth: { enabled: true }
    # Docker on a laptop can stall for longer than plain processes do. Raise these timeouts if that causes failovers.
    failover: { downAfter: 2s, nodeTimeout: 1500ms }
    monitoring: { enabled: true }
  redisinfra:deployments:
    cache:
      topology: { kind: standalone }
      memory: { policy: allkeys-lru }
      persistence: { mode: none }
    catalog: { topology: { kind: replication, replicas: 2 } }
    sessions: { topology: { kind: sentinel, replicas: 2, sentinels: 3 } }
    events: { topology: { kind: cluster, shards: 3, replicasPerShard: 1 } }
  redisinfra:verification:
    drills: [graceful, crash, restart]
