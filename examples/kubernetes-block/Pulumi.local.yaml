# yaml-language-server: $schema=../../redisinfra.schema.json
# The production topology on this machine, so that you can try it without Kubernetes.
config:
  redisinfra:deployments:
    redis:
      topology: { kind: cluster, shards: 3, replicasPerShard: 1 }
      platform: { kind: local }
      tls: { enabled: true }
