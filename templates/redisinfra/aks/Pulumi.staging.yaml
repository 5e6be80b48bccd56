# yaml-language-server: $schema=redisinfra.schema.json
# A small copy of prod on an AKS cluster of its own. The pipeline drills it, and deploys prod only with the proof of those drills.
config:
  # Prevents an accidental deployment to the current context of this machine's kubeconfig.
  pulumi:disable-default-providers: [kubernetes]
  # To use a cluster that you have, write `redisinfra:cluster: { context: staging }` before the first update.
  redisinfra:cluster:
    aks:
      name: redis-staging
      location: swedencentral
      # Azure keeps the cluster on a supported Kubernetes version, and upgrades it in the weekly window.
      upgrades: stable
      azureRbac: true
      system: { vmSize: Standard_D2ds_v5, min: 2, max: 3 }
      user: { vmSize: Standard_D2ds_v5, min: 3, max: 4 }
  redisinfra:defaults:
    platform: { kind: kubernetes, namespace: redis-staging, storage: { size: 1Gi } }
    memory: { limit: 128Mi }
    persistence: { mode: both }
    tls: { enabled: true }
    monitoring: { enabled: true }
  redisinfra:deployments:
    sessions:
      topology: { kind: sentinel, replicas: 2, sentinels: 3 }
      # The loss of a Kubernetes node then hangs no application on another one. Remove it for `standalone` or `cluster`.
      platform: { primaryService: { everyNode: true } }
      # The NetworkPolicy blocks every application. To admit one, uncomment the line below, with your application's existing namespace.
      # That namespace gets the Secret sessions-redis-shop for a container's `envFrom`. Give prod the same user.
      # auth: { users: { shop: { keys: ["*"], channels: ["*"], namespaces: [shop] } } }
