using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;
using static RedisInfra.Components.Kubernetes.HaproxyText;
using static RedisInfra.Components.Kubernetes.ProxyPods;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The files of the primary Service's proxy: <c>haproxy.cfg</c>, and the scripts that it loads.</summary>
internal sealed class ProxyConfiguration(RedisPlan plan, RedisSettings settings, KubernetesNames names)
{
    /// <summary>Unlike the readiness probe's path, it also answers while there is no primary.</summary>
    public const string LivePath = "/live";

    private const string DefaultMaxClients = "10000";

    // Time for one lost SYN. A replaced primary keeps its clients until the last attempt to connect to it has ended.
    private const string ConnectMilliseconds = "1500";

    // A response rule runs as soon as the connection to the node is open, which is when its source port is known.
    private const string RememberClient = "tcp-response content lua.remember_client";

    /// <summary>The port of the probes. It must differ from the clients' ports.</summary>
    public int HealthPort => Enumerable.Range(8404, 3).Except(ClientPorts.Select(port => port.Number)).First();

    public ImmutableArray<NamedPort> ClientPorts => NamedPort.ForClients(plan.DataNodes.First());

    /// <summary>Whether the proxy needs the nodes' certificate and key, and not only their CA.</summary>
    public bool ShowsCertificate => settings.Tls.ClientCertificates == ClientCertificates.Required;

    /// <summary>The content of the proxy's ConfigMap.</summary>
    public ImmutableSortedDictionary<string, string> Files => ScriptsOf(PrimaryProxy.Component).Add("haproxy.cfg", string.Join('\n', Sections()));

    private IEnumerable<string> Sections() =>
    [
        Section("global", Global()),
        .. SharedSections,
        Section("frontend clients",
        [
            .. ClientPorts.Select(port => Bind(port.Number)),
            $"maxconn {MaxClients}",
            // A client that connects during a switchover waits briefly for the new primary. Without one, its connection is closed.
            "tcp-request inspect-delay 300ms",
            "tcp-request content accept if { lua.primary -m len 1: }",
            "tcp-request content reject if WAIT_END",
            "use_backend %[lua.route]",
        ]),
        Section("frontend health",
        [
            Bind(HealthPort),
            "mode http",
            "timeout client 10s",
            $"monitor-uri {LivePath}",
            $"http-request use-service lua.ready if {{ path {ReadyPath} }}",
            $"http-request use-service lua.clients if {{ path {ProxyQuery.Path} }}",
        ]),
        .. plan.DataNodes.Select(node => Section(
            $"backend {node.Name}",
            ["retries 0", $"timeout connect {ConnectMilliseconds}", "tcp-response content lua.connected", RememberClient, ServerForClients(node)])),
        .. plan.Nodes.Select(
            node => Section(
                $"listen poll-{node.Name}",
                [$"bind unix@{RunPath}/{node.Name}", "retries 0", "option abortonclose", RememberClient, Server(node) + PollingTls(node)])),
    ];

    private IEnumerable<string> Global()
    {
        // Use one thread, so that no client is routed to the old primary between choosing a new primary and closing the old one's connections.
        yield return "nbthread 1";
        // Reserve 100 connections for polls and probes, so that they still work when the clients reach their limit.
        yield return string.Create(CultureInfo.InvariantCulture, $"maxconn {MaxClients + 100}");
        yield return "no strict-limits";
        yield return $"setenv DATA_NODES \"{string.Join(' ', plan.DataNodes.Select(n => n.Name))}\"";
        if (plan.Sentinels.Any())
        {
            yield return $"setenv SENTINELS \"{string.Join(' ', plan.Sentinels.Select(n => n.Name))}\"";
        }

        // Use the sentinels' down-after time, so that a partitioned proxy stops routing to the primary by the time the sentinels start a failover.
        yield return string.Create(CultureInfo.InvariantCulture, $"setenv SILENCE_MS {(long)settings.Failover.DownAfter.TotalMilliseconds}");
        yield return $"setenv CONNECT_MS {ConnectMilliseconds}";
        if (settings.Auth.Enabled)
        {
            yield return $"setenv REDIS_USER {AclUsers.Replication}";
            yield return $"setenv PASSWORD_FILE {Pods.PasswordsPath}/{AclUsers.Replication}";
        }

        yield return string.Create(CultureInfo.InvariantCulture, $"setenv POLL_NAME {ConnectedClient.ProxyPrefix}{HealthPort}");
        yield return $"lua-load {ConfigurationPath}/follow-primary.lua";
        yield return $"lua-load {ConfigurationPath}/name-clients.lua";
    }

    private long MaxClients
    {
        get
        {
            var configured = plan.DataNodes.First().Directives.Where(d => d.Name == "maxclients").Select(d => d.Value).FirstOrDefault();
            return long.Parse(configured ?? DefaultMaxClients, CultureInfo.InvariantCulture);
        }
    }

    private string Server(NodePlan node) => $"server {node.Name} {node.Address with { Host = HostOf(node) }}";

    // Without a port, HAProxy uses the one that the client connected to.
    private string ServerForClients(NodePlan node) => node.BothPorts is null ? Server(node) : $"server {node.Name} {HostOf(node)}";

    private string HostOf(NodePlan node) => names.ServiceHost(KubernetesNames.DirectService(node.Name));

    // Only the polls use the proxy's TLS. A client's TLS session passes through to Redis.
    private string PollingTls(NodePlan node)
    {
        if (!settings.Tls.IsAnnounced)
        {
            return "";
        }

        var certificate = ShowsCertificate ? $" crt {RunPath}/certificate.pem" : "";
        return $" ssl verify required verifyhost {node.Address.Host} ca-file {RunPath}/authorities.crt{certificate}";
    }
}
