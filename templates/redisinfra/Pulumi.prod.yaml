# yaml-language-server: $schema=redisinfra.schema.json
# Runs Redis as Docker containers: ./redisinfra up --stack prod
# For Kubernetes, set `platform: { kind: kubernetes }`, name the cluster in `redisinfra:cluster`, and deploy with `pulumi up`.
config:
  redisinfra:environment: production
  redisinfra:defaults:
    platform: { kind: docker }
    memory: { limit: 1Gi }
    persistence: { mode: both }
    tls: { enabled: true }
    monitoring: { enabled: true }
  redisinfra:deployments:
    sessions: { topology: { kind: sentinel, replicas: 2, sentinels: 3 } }
