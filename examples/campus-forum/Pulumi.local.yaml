# yaml-language-server: $schema=../../redisinfra.schema.json
config:
  redisinfra:deployments:
    forum:
      topology: { kind: standalone }
      platform: { kind: local }
      memory: { limit: 800Mi, maxmemory: 512Mi, policy: allkeys-lru }
      persistence: { mode: rdb }
      redis: { databases: 3 }
      # Any user can SELECT any database, so key patterns are what separates the environments.
      auth:
        users:
          production: { keys: ["production:*"] }
          development: { keys: ["development:*"] }
          testing: { keys: ["testing:*"] }
  redisinfra:verification:
    workloads:
      cacheAside: { hitRate: 80, latency: 100ms }
