# yaml-language-server: $schema=redisinfra.schema.json
# Production on AKS. Every primary has replicas in other zones, data is on zone-redundant premium disks, and each pod has an exporter.
# This stack creates the AKS cluster, with a node pool for Redis across three zones. To use the `kubeconfig` output
# of another stack instead, set `redisinfra:cluster: { stack: ORGANIZATION/PROJECT/STACK }`.
# The cluster needs quota for at least 18 vCPUs, and destroying it deletes all data. Read docs/how-to/aks.md first.
config:
  # Prevents an accidental deployment to the current context of this machine's kubeconfig.
  pulumi:disable-default-providers: [kubernetes, docker]
  redisinfra:environment: production
  redisinfra:cluster:
    aks:
      name: redis-prod
      location: swedencentral
      # Everyone signs in with Entra. The identity that deploys must be allowed to assign roles, and needs kubelogin: `az aks install-cli`.
      azureRbac: true
      # To also limit the API server to the public addresses of your pipeline and your operators, in place of this placeholder:
      # authorizedRanges: [203.0.113.0/24]
      # By default Azure installs only patches. To have it keep the cluster on a supported Kubernetes version:
      # upgrades: stable
      user: { vmSize: Standard_E4ds_v5, min: 3, max: 9 }
      # Azure's managed Prometheus stores the metrics and evaluates the alerts. To be notified, add `actionGroups`.
      prometheus: { enabled: true }
      # To have the stack create the storage and the registry for backups, remove `verificationImage` and `backup` below, and set:
      # backups: { enabled: true }
      tags: { environment: production }
  redisinfra:defaults:
    platform:
      kind: kubernetes
      namespace: redis
      storage: { size: 32Gi, class: managed-csi-premium }
      cpu: { request: 500m }
      spread: required
      # Set this before the first deployment. Later, a pod could stay pending, unless its disk is zone-redundant as on AKS:
      # zoneSpread: required
      nodeSelector: { redisinfra/pool: redis }
      networkPolicy: { clientNamespaces: [shop] }
      scrape: azurePodMonitor
      # A placeholder. `./redisinfra image --stack prod --repository REGISTRY/redis-verifier` pushes the image and replaces it.
      verificationImage: your-registry.example/redis-verifier:1
    # Name your own container. The Secret holds the account's connection string in its entry `credentials`.
    backup: { schedule: "0 3 * * *", to: { azureBlob: "https://your-account.blob.core.windows.net/backups", credentials: redis-backups } }
    memory: { limit: 4Gi }
    tls: { enabled: true }
    persistence: { mode: both }
    # A killed primary that restarts within the detection time keeps its role and the writes on its disk. To replace it
    # at once instead, and give up the writes that its replicas lack, set:
    # failover: { fast: true }
    monitoring: { enabled: true }
  redisinfra:deployments:
    sessions: { topology: { kind: sentinel, replicas: 2, sentinels: 3 } }
    events: { topology: { kind: cluster, shards: 3, replicasPerShard: 2 } }
  redisinfra:verification:
    drills: [graceful]
