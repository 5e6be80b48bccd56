# yaml-language-server: $schema=../../redisinfra.schema.json
# The Sentinel profile. Clients find the primary by asking the sentinels on ports 26379 to 26381.
config:
  redisinfra:defaults:
    platform: { kind: local }
    memory: { limit: 512Mi }
    persistence: { mode: both }
    failover: { downAfter: 2s }
  redisinfra:deployments:
    jobs:
      topology: { kind: sentinel, replicas: 2, sentinels: 3 }
      networking: { port: 6379, sentinelPort: 26379 }
  redisinfra:verification:
    drills: [graceful]
    workloads:
      queue: { lost: 0 }
      queryCache: {}
