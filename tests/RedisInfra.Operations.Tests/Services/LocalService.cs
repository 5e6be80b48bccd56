using System.Collections.Immutable;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Backups;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Operations.Tests;

/// <summary>
/// Real Redis servers on loopback that look like an Azure service: TLS only, one endpoint, and without the commands that the service disables.
/// A cluster announces IP addresses, which its certificate does not name.
/// </summary>
internal sealed class LocalService : IAsyncDisposable
{
    public const string Key = "access-key";

    // Learn, azure/azure-cache-for-redis/cache-configure. The service runs Redis 6, which has no FUNCTION.
    private const string DisabledOnCache = "ACL BGREWRITEAOF BGSAVE CONFIG DEBUG MIGRATE PSYNC REPLICAOF REPLCONF SAVE SHUTDOWN SLAVEOF SYNC";

    // Learn, azure/redis/best-practices-client-libraries, and the Redis Enterprise compatibility tables that it refers to. ACL and CONFIG work only in part there.
    private const string DisabledOnManaged = DisabledOnCache + " FAILOVER LASTSAVE LATENCY MODULE MOVE RESTORE-ASKING ROLE SWAPDB";

    private const string ReadOnlyCluster = "-cluster +cluster|info +cluster|nodes +cluster|slots";

    private readonly string _directory = Directory.CreateTempSubdirectory("redisinfra-service-").FullName;
    private readonly List<Process> _servers = [];
    private readonly ServiceKind _kind;

    private LocalService(ServiceKind kind) => _kind = kind;

    /// <summary>The deployment as the stack's outputs describe it, with the test's CA in place of a public one.</summary>
    public RunningDeployment Deployment { get; private set; } = null!;

    public ConnectionMultiplexer Client => Connection!.Multiplexer;

    private DeploymentConnection? Connection { get; set; }

    public IDatabase Keys => Client.GetDatabase();

    public ImportSource AsSource => new() { Address = Deployment.Nodes[0].Address, Tls = true, Password = Key, Authority = Deployment.Certificates!.Authority };

    private bool IsCache => _kind is ServiceKind.Cache or ServiceKind.ClusteredCache;

    private bool IsCluster => _kind is ServiceKind.ClusteredCache or ServiceKind.ClusteredManaged;

    /// <summary>Set <c>REDIS_6_SERVER</c> to the path of a Redis 6 server, to imitate Azure Cache for Redis with its real version.</summary>
    private static string? Redis6 => Environment.GetEnvironmentVariable("REDIS_6_SERVER");

    /// <param name="directives">More lines of configuration.</param>
    public static async Task<LocalService> StartAsync(ServiceKind kind, params string[] directives)
    {
        var service = new LocalService(kind);
        try
        {
            await service.StartAsync(directives);
            return service;
        }
        catch
        {
            await service.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        Connection?.Dispose();
        foreach (var server in _servers)
        {
            server.Kill();
            await server.WaitForExitAsync();
            server.Dispose();
        }

        Directory.Delete(_directory, recursive: true);
    }

    private async Task StartAsync(string[] directives)
    {
        var ports = IsCluster ? new[] { FreePort(), FreePort() } : [FreePort()];
        Deployment = RunningDeployment.FromJson(new RunningDeployment
        {
            Name = "cache",
            Topology = IsCluster ? "cluster" : "standalone",
            Platform = IsCache ? "azure-cache" : "azure-managed-redis",
            Shape = new() { Failover = FailoverMode.None, Primaries = ports.Length, ReplicasPerPrimary = 0, Slots = IsCluster ? 16384 : 0 },
            Nodes = [new() { Name = "service", Kind = NodeKind.Data, Role = NodeRole.Primary, Host = "localhost", Port = ports[0] }],
            Password = Key,
            Tls = true,
            Certificates = await WriteCertificateAsync(),
            Service = new()
            {
                Show = """echo '{"sku.name": "Small", "provisioningState": "Succeeded"}'""",
                Expected = ImmutableSortedDictionary<string, string>.Empty.Add("provisioningState", "Succeeded"),
                Databases = IsCache ? 16 : null,
            },
        }.ToJson());
        foreach (var port in ports)
            await StartServerAsync(port, ports, directives);

        using var nodes = new RedisNodes(Deployment, TimeProvider.System);
        foreach (var port in ports)
            await Eventually.TrueAsync(() => ServesAsync(nodes, Deployment.Nodes[0] with { Name = $"{port}", Port = port }));
        Connection = await ApplicationClient.OpenAsync(Deployment);
    }

    private async Task<bool> ServesAsync(RedisNodes nodes, RunningNode node)
    {
        try
        {
            return IsCluster
                ? (await nodes.TextAsync(node, Login.Application, "CLUSTER", "INFO")).Contains("cluster_state:ok", StringComparison.Ordinal)
                : await nodes.TextAsync(node, Login.Application, "PING") is "PONG";
        }
        catch (RedisNodeException)
        {
            return false;
        }
    }

    private async Task StartServerAsync(int port, int[] ports, string[] directives)
    {
        var disabled = IsCache ? DisabledOnCache + (Redis6 is null ? " FUNCTION" : "") : DisabledOnManaged;
        List<string> lines =
        [
            "bind 127.0.0.1 -::1", "port 0", $"tls-port {port}", "tls-auth-clients no", "tls-cluster yes", "save \"\"", $"logfile {port}.log",
            $"tls-cert-file {_directory}/tls.crt", $"tls-key-file {_directory}/tls.key", $"tls-ca-cert-file {_directory}/tls.crt",
            $"databases {(IsCache ? 16 : 1)}",
            $"user default on >{Key} ~* &* +@all {(IsCluster ? ReadOnlyCluster : "-cluster")}",
            .. disabled.Split(' ').Select(command => $"rename-command {command} \"\""),
            .. directives,
        ];
        if (IsCluster)
        {
            // The layout is written in advance, because the commands that form a cluster are disabled.
            lines.AddRange(["cluster-enabled yes", $"cluster-config-file {port}.nodes"]);
            await File.WriteAllLinesAsync(Path.Combine(_directory, $"{port}.nodes"), ports.Select((each, i) =>
                $"{each:D40} 127.0.0.1:{each}@{each + 10000} {(each == port ? "myself," : "")}master - 0 0 {i + 1} connected {i * 8192}-{(i * 8192) + 8191}"));
        }

        await File.WriteAllLinesAsync(Path.Combine(_directory, $"{port}.conf"), lines);
        _servers.Add(ChildProcess.Start([IsCache && Redis6 is { } path ? path : "redis-server", $"{port}.conf"], directory: _directory));
    }

    private async Task<RunningCertificates> WriteCertificateAsync()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (request, names) = (new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256), new SubjectAlternativeNameBuilder());
        names.AddDnsName("localhost");
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        var (certificatePem, keyPem) = (certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
        await File.WriteAllTextAsync(Path.Combine(_directory, "tls.crt"), certificatePem);
        await File.WriteAllTextAsync(Path.Combine(_directory, "tls.key"), keyPem);
        return new() { Authority = certificatePem, Certificate = certificatePem, Key = keyPem };
    }

    // A cluster's bus uses the port 10000 higher, which must exist too.
    private static int FreePort()
    {
        while (true)
        {
            using var listener = new TcpListener(IPAddress.Loopback, 0);
            listener.Start();
            if (((IPEndPoint)listener.LocalEndpoint).Port is < 55000 and var port)
                return port;
        }
    }
}
