# yaml-language-server: $schema=redisinfra.schema.json
# Production on a new AKS cluster. Run `pulumi up --stack prod`, then `./redisinfra image --stack prod`, then `pulumi up` again.
# RedisInfra's docs/tutorials/production-on-azure.md lists the quota and the roles that you need.
config:
  # Prevents an accidental deployment to the current context of this machine's kubeconfig.
  pulumi:disable-default-providers: [kubernetes]
  redisinfra:environment: production
  redisinfra:cluster:
    aks:
      name: redis-prod
      location: swedencentral
      # Azure keeps the cluster on a supported Kubernetes version, and upgrades it in the weekly window.
      upgrades: stable
      # Everyone signs in with Entra. `az aks install-cli` installs kubelogin for that.
      azureRbac: true
      # Daily backups, in a locked storage account outside the cluster's region. The account cannot move later.
      backups: { enabled: true, location: northeurope, lock: true }
      # The alerts send no notifications until you add `actionGroups`.
      prometheus: { enabled: true }
  redisinfra:defaults:
    platform:
      kind: kubernetes
      namespace: redis
      spread: required
      zoneSpread: required
      storage: { size: 16Gi, class: managed-csi-premium }
      networkPolicy: { clientNamespaces: [shop] }
      scrape: azurePodMonitor
    memory: { limit: 1Gi }
    persistence: { mode: both }
    tls: { enabled: true }
    monitoring: { enabled: true }
  redisinfra:deployments:
    sessions:
      topology: { kind: sentinel, replicas: 2, sentinels: 3 }
      # The loss of a Kubernetes node then hangs no application on another one. Remove it for `standalone` or `cluster`.
      platform: { primaryService: { everyNode: true } }
      # The NetworkPolicy admits only `clientNamespaces`. Once the cluster has your application's namespace, uncomment the line below.
      # That namespace is admitted, and gets the Secret sessions-redis-shop for a container's `envFrom`. Give staging the same user.
      # auth: { users: { shop: { keys: ["*"], channels: ["*"], namespaces: [shop] } } }
  redisinfra:verification: { drills: [graceful] }
