# The verifier, which runs checks, drills and backups inside a cluster. `redisinfra image` pushes it without Docker.
# If your images must come from a Dockerfile, build this one in the repository's root:
# docker build -f components/RedisInfra.Verification/Dockerfile -t REGISTRY/redis-verifier:VERSION .
ARG DOTNET=11.0
FROM mcr.microsoft.com/dotnet/sdk:$DOTNET AS build
WORKDIR /source
COPY .editorconfig global.json Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY build build
COPY offline offline
COPY components/RedisInfra.Topology components/RedisInfra.Topology
COPY components/RedisInfra.Client components/RedisInfra.Client
COPY components/RedisInfra.Verification components/RedisInfra.Verification
COPY components/RedisInfra.Backups components/RedisInfra.Backups
COPY components/RedisInfra.Workloads components/RedisInfra.Workloads
COPY components/RedisInfra.Operations components/RedisInfra.Operations
COPY components/RedisInfra.DayTwo components/RedisInfra.DayTwo
COPY components/RedisInfra.Verifier components/RedisInfra.Verifier
# The verifier only compiles against Pulumi, so the stand-in will do, whatever the feed has.
RUN dotnet publish components/RedisInfra.Verifier -c Release -o /app -p:PulumiPackages=offline -p:RunAnalyzers=false

FROM mcr.microsoft.com/dotnet/runtime:$DOTNET
# The graceful drill runs the node script, which needs redis-cli.
RUN apt-get update && apt-get install -y --no-install-recommends redis-tools && rm -rf /var/lib/apt/lists/*
# Nothing is written outside /tmp, so the root file system may be read-only.
ENV DOTNET_EnableDiagnostics=0
COPY --from=build /app /app
USER 999:999
ENTRYPOINT ["dotnet", "/app/redis-verifier.dll"]
