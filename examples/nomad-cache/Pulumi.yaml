name: nomad-cache
description: A cache for node lists from a slow orchestrator API
runtime: dotnet
main: ../../stacks/RedisInfra.Stacks
