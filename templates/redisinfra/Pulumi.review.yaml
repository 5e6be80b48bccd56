# yaml-language-server: $schema=redisinfra.schema.json
# A temporary stack that .github/workflows/redis.yml deploys, verifies and destroys for each pull request.
# It runs on the same machine as dev, so it uses other ports.
config:
  redisinfra:defaults:
    platform: { kind: local }
    memory: { limit: 128Mi }
  redisinfra:deployments:
    sessions:
      topology: { kind: sentinel, replicas: 1, sentinels: 3 }
      networking: { port: 6479, sentinelPort: 26479 }
  redisinfra:verification:
    drills: [graceful, crash]
