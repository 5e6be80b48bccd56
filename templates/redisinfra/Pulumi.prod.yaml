# yaml-language-server: $schema=redisinfra.schema.json
# Production on the Kubernetes cluster of the kubeconfig's context `prod`: pulumi up --stack prod
config:
  # Prevents an accidental deployment to the current context of this machine's kubeconfig.
  pulumi:disable-default-providers: [kubernetes]
  redisinfra:environment: production
  redisinfra:cluster: { context: prod }
  redisinfra:defaults:
    # Needs Kubernetes nodes in three zones. A Redis Cluster also needs Kubernetes 1.35 or later to survive the loss of a zone.
    # `./redisinfra image --stack prod --repository REGISTRY/redis-verifier` pushes the image for backups, and replaces its placeholder.
    platform: { kind: kubernetes, namespace: redis, spread: required, zoneSpread: required, verificationImage: "your-registry.example/redis-verifier:1" }
    # Name your own container, S3 bucket or claim. The Secret holds the account's connection string in its entry `credentials`.
    backup: { schedule: "0 3 * * *", to: { azureBlob: "https://your-account.blob.core.windows.net/backups", credentials: redis-backups } }
    memory: { limit: 1Gi }
    persistence: { mode: both }
    # A killed primary that restarts within the detection time keeps its role and the writes on its disk. To replace it
    # at once instead, and give up the writes that its replicas lack, set:
    # failover: { fast: true }
    tls: { enabled: true }
    monitoring: { enabled: true }
  redisinfra:deployments:
    sessions:
      topology: { kind: sentinel, replicas: 2, sentinels: 3 }
      # The NetworkPolicy blocks every application. To admit one, uncomment the line below, with your application's existing namespace.
      # That namespace gets the Secret sessions-redis-shop for a container's `envFrom`. Give staging the same user.
      # auth: { users: { shop: { keys: ["*"], channels: ["*"], namespaces: [shop] } } }
