name: redisinfra
description: Production-grade Redis - standalone, replication, sentinel, cluster - on every platform, verified
runtime: dotnet
main: stacks/RedisInfra.Stacks

# Each stack is configured in Pulumi.<stack>.yaml. Pulumi cannot declare structured values, so the program validates
# their keys, types and limits itself. It reports all errors together, before anything starts.
#
#   redisinfra:defaults        settings for all deployments; a deployment's own value wins
#   redisinfra:deployments     name -> settings:
#     platform:     { kind: local, directory }
#                   { kind: docker, image, exporterImage, subnet, hostPorts: false, hostAddress, loopback, host }
#                   { kind: kubernetes, namespace: redis, image, storage: { size: 8Gi, class }, … }
#                   { kind: azure-managed-redis | azure-cache, location, network: { subnet }, sku, … }   docs/how-to/azure.md
#     topology:     { kind: standalone }
#                   { kind: replication, replicas: 2 }
#                   { kind: sentinel, replicas: 2, sentinels: 3, quorum, master: mymaster }
#                   { kind: cluster, shards: 3, replicasPerShard: 1 }
#     memory:       { limit: 128Mi, maxmemory, policy: noeviction }
#     persistence:  { mode: aof, fsync: everysec }         mode: none, rdb, aof, both
#     auth:         { enabled: true, password }            password: use a `secure:` value; default: generated
#     tls:          { enabled: false, issuer: selfSigned }   docs/how-to/security.md
#     networking:   { port, sentinelPort }                 the first node's port; the other nodes use the next ports
#     failover:     { downAfter: 5s, timeout, nodeTimeout: 5s, handoverTimeout: 10s }
#     monitoring:   { enabled: false, port, prometheus: { enabled: false } }   docs/how-to/monitoring.md
#   redisinfra:cluster         { kubeconfig } or { context } or { stack, output } or { aks }    the Kubernetes cluster to deploy to
#   redisinfra:environment     development, staging or production (stricter rules); default: inferred from the stack's name
#   redisinfra:verification    { drills: [graceful, crash, restart, freeze, rebirth, partition, restore, zone], budgets, workloads }
#                              run after an update that changed something; default: none
#
# docs/reference/settings.md gives the meaning, limits and default of every setting.
