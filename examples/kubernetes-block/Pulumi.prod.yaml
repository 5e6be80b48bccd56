# yaml-language-server: $schema=../../redisinfra.schema.json
config:
  redisinfra:cluster:
    aks:
      name: cache-prod
      location: swedencentral
      azureRbac: true
      # Also limit the API server to the public addresses of your pipeline and your operators:
      # authorizedRanges: [203.0.113.0/24]
      user: { vmSize: Standard_E4ds_v5, min: 3, max: 9 }
  redisinfra:deployments:
    redis:
      # Six nodes. `shards: 6` scales to twelve, and clients keep working while the slots move.
      topology: { kind: cluster, shards: 3, replicasPerShard: 1 }
      platform:
        kind: kubernetes
        namespace: cache
        storage: { size: 32Gi, class: managed-csi-premium }
        spread: required
        scrape: serviceMonitor
      # Admits virtual machines in the same network. All other clients are pods in the Kubernetes cluster.
      networking: { allow: [10.20.0.0/16] }
      memory: { limit: 4Gi }
      auth: { existingSecret: redis-password }
      tls: { enabled: true }
      monitoring: { enabled: true }
      waivers: { backup: the applications can fill the cache again }
