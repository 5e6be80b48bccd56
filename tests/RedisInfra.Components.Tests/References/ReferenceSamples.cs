using System.Collections.Immutable;
using RedisInfra.Components.Tests.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Valid arguments that together give every reference a plain value. Each call builds new records, so a test may change them in place.</summary>
internal static class ReferenceSamples
{
    private const string Providers = "/subscriptions/0000/resourceGroups/shared/providers";
    private const string Workspace = $"{Providers}/Microsoft.OperationalInsights/workspaces/logs";
    private const string ActionGroup = $"{Providers}/Microsoft.Insights/actionGroups/on-call";
    private const string ObjectId = "11111111-2222-3333-4444-555555555555";

    private static readonly ImmutableSortedDictionary<string, string> s_team = ImmutableSortedDictionary<string, string>.Empty.Add("team", "shop");

    public static string[] Names { get; } = ["managed", "cache", "cache-geo", "kubernetes", "kubernetes-secrets", "kubernetes-blob", "docker", "docker-joined", "aks"];

    /// <summary>Returns <see cref="RedisArgs"/> or <see cref="AksClusterArgs"/>.</summary>
    public static object Of(string name) => name switch
    {
        "managed" => Redis(AzureSamples.Clustered, Monitored(AzureSamples.WithoutPersistence), AzureSamples.Managed with
        {
            ResourceGroup = "shop",
            Tags = s_team,
            Lock = true,
            Network = new() { Subnet = AzureSamples.Subnet, DnsZone = $"{Providers}/Microsoft.Network/privateDnsZones/privatelink.redis.azure.net" },
            Access = new() { KeyVault = new() { Name = "shop-vault", ResourceGroup = "vaults" }, Entra = [new() { Name = "shop", ObjectId = ObjectId }] },
            Identities = [AzureSamples.Identity],
            Diagnostics = new() { Workspace = Workspace, StorageAccount = $"{Providers}/Microsoft.Storage/storageAccounts/archive" },
            ActionGroups = [ActionGroup],
            Geo = new() { Group = "orders", Members = [AzureSamples.OtherDatabase] },
            CustomerManagedKey = new() { KeyUrl = "https://shop.vault.azure.net/keys/redis/0123456789abcdef0123456789abcdef", Identity = AzureSamples.Identity },
        }),
        "cache" => Redis(AzureSamples.Replicated, AzureSamples.Small with { Persistence = new() { Mode = PersistenceMode.Rdb } }, Cache() with
        {
            Network = new(),
            Injection = new() { Subnet = AzureSamples.Subnet },
            Storage = AzureSamples.Cache.Storage with { },
        }),
        "cache-geo" => Redis(AzureSamples.Replicated, AzureSamples.WithoutPersistence with { }, Cache() with
        {
            Sku = "Premium_P1",
            Network = new() { PublicAccess = true },
            Geo = new() { Secondary = AzureSamples.OtherCache, Location = "northeurope", Sku = "Premium_P1" },
        }),
        "kubernetes" => Redis(
            new SentinelTopology(),
            Monitored(Backup(new() { S3 = "backups/redis", Region = "eu-central-1", Endpoint = "https://minio.example.com:9000", Credentials = "s3" })) with
            {
                Tls = new() { Enabled = true },
                Networking = new() { Allow = ["10.20.0.0/16"] },
            },
            Kubernetes() with
            {
                ImagePullSecrets = ["registry"],
                PriorityClass = "high",
                Patches = [new() { Patch = "{ metadata: { labels: { tier: cache } }, spec: { containers: [{ name: redis, env: [{ name: TZ, value: UTC }] }] } }" }],
                Labels = s_team,
                Annotations = s_team,
                Storage = new() { Class = "fast" },
                PrimaryService = new() { Enabled = true },
                Service = new()
                {
                    Type = ServiceAccess.LoadBalancer,
                    Domain = "redis.example.com",
                    Annotations = s_team,
                    GatewayImage = "registry.example.com/node:24",
                    CertificateSecret = "public",
                },
                NetworkPolicy = new() { ClientNamespaces = ["web"] },
                Sidecars = [new() { Name = "logs", Image = "docker.io/fluent/fluent-bit:4.0.1" }],
                Volumes =
                [
                    new() { Name = "one", Path = "/etc/one", ConfigMap = "fluent-bit" },
                    new() { Name = "two", Path = "/etc/two", Secret = "token" },
                    new() { Name = "three", Path = "/etc/three", Claim = "files" },
                ],
            }),
        "kubernetes-secrets" => Redis(
            new StandaloneTopology(),
            Backup(new() { Pvc = "backups" }) with
            {
                Auth = new() { ExistingSecret = "passwords" },
                Tls = new() { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "company", CaSecret = "company-ca" },
            },
            Kubernetes() with { Storage = new() { ExistingClaim = "earlier" }, ServiceAccount = "pods", BackupServiceAccount = "backups" }),
        "kubernetes-blob" => Redis(new ClusterTopology(), Backup(new() { AzureBlob = "https://shop.blob.core.windows.net/backups" }), Kubernetes()),
        "docker" => Redis(
            new ReplicationTopology(),
            new() { Tls = new() { Enabled = true }, Monitoring = new() { Enabled = true, Ui = new() { Enabled = true } } },
            new DockerPlatform { Host = "ssh://deploy@redis.invalid", Image = "valkey/valkey:9.1.0" }),
        "docker-joined" => Redis(new StandaloneTopology(), new(), new DockerPlatform { ExistingNetwork = "shop_default", Labels = { ["team"] = "shop" } }),
        _ => new AksClusterArgs
        {
            Settings = new()
            {
                ResourceGroup = "shop",
                Location = "westeurope",
                Subnet = AzureSamples.Subnet,
                AuthorizedRanges = ["203.0.113.0/24"],
                AdminGroups = [ObjectId],
                Workspace = Workspace,
                Tags = s_team,
                Prometheus = new() { Enabled = true, Workspace = $"{Providers}/Microsoft.Monitor/accounts/metrics", ActionGroups = [ActionGroup] },
            },
        },
    };

    private static RedisArgs Redis(RedisTopology topology, RedisSettings settings, RedisPlatform platform) => new() { Topology = topology, Settings = settings, Platform = platform };

    private static CachePlatform Cache() => AzureSamples.Cache with { Storage = new() };

    private static KubernetesPlatform Kubernetes() => new() { Namespace = "shop-4f2a", VerificationImage = "registry.example.com/verifier:1.0.0" };

    private static RedisSettings Monitored(RedisSettings settings) => settings with { Monitoring = new() { Enabled = true } };

    private static RedisSettings Backup(BackupTarget to) => new() { Backup = new() { To = to, Schedule = "0 3 * * *" } };
}
