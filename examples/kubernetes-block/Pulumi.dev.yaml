# yaml-language-server: $schema=../../redisinfra.schema.json
config:
  redisinfra:cluster: { context: dev }
  redisinfra:deployments:
    redis:
      topology: { kind: standalone }
      # The alias lets applications keep their existing host name, redis-master.cache.svc.cluster.local.
      platform: { kind: kubernetes, namespace: cache, alias: redis-master, protect: false }
      auth: { existingSecret: redis-password }
