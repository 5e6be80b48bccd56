# yaml-language-server: $schema=../../redisinfra.schema.json
config:
  redisinfra:deployments:
    nodes:
      topology: { kind: standalone }
      platform: { kind: local }
      # Every value can be fetched again, so the cache evicts the least recently used keys and writes nothing to disk.
      memory: { limit: 128Mi, policy: allkeys-lru }
      persistence: { mode: none }
  redisinfra:verification:
    workloads:
      cacheAside: { hitRate: 80, speedup: 20 }
