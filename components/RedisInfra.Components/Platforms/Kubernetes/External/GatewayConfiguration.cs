using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The files of the gateway: its scripts, and the settings that gateway.cjs reads.</summary>
internal sealed class GatewayConfiguration(
    RedisPlan plan,
    RedisSettings settings,
    KubernetesPlatform platform,
    KubernetesNames names,
    ImmutableArray<ExternalRoute> routes)
{
    public const string FileName = "settings.json";

    // For the runtime, and for two TLS sessions with full buffers. bench/gateway.sh checks that the pod then fits.
    private const int ReservedBytes = 128 * 1024 * 1024;
    private const int BytesPerConnection = 256 * 1024;

    public static MemorySize DefaultMemory { get; } = MemorySize.Mebibytes(256);

    public int HealthPort => ExternalRoute.FirstPortOf(platform) - 1;

    /// <summary>The content of the gateway's ConfigMap.</summary>
    public ImmutableSortedDictionary<string, string> Files => ProxyPods.ScriptsOf(ExternalGateway.Component).Add(FileName, ToJson());

    // Further clients are refused. Otherwise the pod would be killed for its memory, with all of its connections.
    private long MaxConnections => ((platform.Resources.Proxy.Memory ?? DefaultMemory).Bytes - ReservedBytes) / BytesPerConnection;

    private string ToJson()
    {
        var tls = new
        {
            Directory = Pods.PasswordsPath,
            MinVersion = settings.Tls.MinimumVersion == TlsVersion.Tls13 ? "TLSv1.3" : "TLSv1.2",
            ClientCertificates = WireName.Of(settings.Tls.ClientCertificates),
            settings.Tls.Ciphers,
            settings.Tls.CipherSuites,
        };
        var all = new
        {
            Routes = routes.Select(route => new
            {
                route.Inside,
                route.Outside,
                Service = names.ServiceHost(route.Service),
                IsSentinel = route.Kind == NodeKind.Sentinel,
            }),
            IsCluster = plan.Shape.Failover == FailoverMode.Cluster,
            Allow = settings.Networking.Allow.Select(network => IPNetwork.Parse(network).ToString()),
            MaxConnections,
            HealthPort,
            Tls = settings.Tls.Enabled ? tls : null,
        };
        return JsonSerializer.Serialize(all, JsonSerializerOptions.Web);
    }
}
