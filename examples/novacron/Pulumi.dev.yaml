# yaml-language-server: $schema=../../redisinfra.schema.json
# The Sentinel profile as containers, with TLS, monitoring and a web UI for browsing keys.
config:
  redisinfra:defaults:
    platform: { kind: docker }
    memory: { limit: 512Mi }
    persistence: { mode: both }
    tls: { enabled: true }
    failover: { downAfter: 2s }
    monitoring:
      enabled: true
      prometheus: { enabled: true }
      ui: { enabled: true }
      alerts:
        thresholds: { RedisHitRateLow: 85, RedisCommandsSlow: 100, RedisErrors: 1, RedisMemoryFull: 90, RedisConnectionsRejected: 5 }
  redisinfra:deployments:
    jobs: { topology: { kind: sentinel, replicas: 2, sentinels: 3 } }
  redisinfra:verification:
    drills: [graceful]
    workloads:
      queue: {}
      queryCache: {}
