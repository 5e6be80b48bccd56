name: novacron
description: A scheduler's job queue, on Sentinel or on a cluster
runtime: dotnet
main: ../../stacks/RedisInfra.Stacks
