# yaml-language-server: $schema=redisinfra.schema.json
# A small copy of prod on Kubernetes. The pipeline drills it, and deploys prod only with the proof of those drills.
config:
  # Prevents an accidental deployment to the current context of this machine's kubeconfig.
  pulumi:disable-default-providers: [kubernetes]
  redisinfra:cluster: { context: staging }
  redisinfra:defaults:
    platform: { kind: kubernetes, namespace: redis-staging, storage: { size: 1Gi } }
    memory: { limit: 128Mi }
    persistence: { mode: both }
    tls: { enabled: true }
    monitoring: { enabled: true }
  redisinfra:deployments:
    sessions:
      topology: { kind: sentinel, replicas: 2, sentinels: 3 }
      # The NetworkPolicy blocks every application. To admit one, uncomment the line below, with your application's existing namespace.
      # That namespace gets the Secret sessions-redis-shop for a container's `envFrom`. Give prod the same user.
      # auth: { users: { shop: { keys: ["*"], channels: ["*"], namespaces: [shop-staging] } } }
