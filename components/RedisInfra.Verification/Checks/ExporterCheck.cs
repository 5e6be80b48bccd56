using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that the metrics exporter can scrape every node, and has the metrics that the alerts need.</summary>
/// <remarks>
/// <para>The exporter reaches every node. It warns if an alert needs a metric that no node has.</para>
/// </remarks>
internal sealed class ExporterCheck() : Check("exporter")
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Exporter is not null, otherwise: "monitoring is off");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        using var http = ClientFor(context.Deployment);
        var pending = new PendingRestart(context.Deployment);
        var metrics = new ConcurrentBag<string>();
        var problems = await EachAsync(context.Deployment.Nodes, async node =>
        {
            if (await FindProblemAsync(http, context.Deployment, node, metrics) is not { } problem)
                return [];
            if (!pending.MayBeOutdated(node))
                return [problem];
            // A pod gets its exporter when it is created.
            pending.Add(problem);
            return [];
        });
        var summary = pending.Warning is null ? $"redis_up 1 for {Count(context.Deployment.Nodes.Length, "node")}" : "not every node has metrics yet";
        // Only some nodes have a metric such as the sentinels' quorum, so all nodes must have answered.
        var silentAlerts = problems.IsEmpty ? FindSilentAlerts(context.Deployment, metrics) : null;
        return new Finding(problems, summary) { Warning = pending.Warning ?? silentAlerts };
    }

    private static string? FindSilentAlerts(RunningDeployment deployment, IEnumerable<string> metrics)
    {
        if (deployment.AlertsByMetric?.RemoveRange(metrics) is not { IsEmpty: false } missing)
            return null;
        var alerts = missing.Values.SelectMany(names => names).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        return $"{string.Join(", ", alerts)} would miss some or all faults, because the exporter does not report "
            + $"{string.Join(", ", missing.Keys)}. Upgrade the exporter or the server, or add the alert to "
            + "`monitoring.alerts.off` [alert-without-metric]";
    }

    /// <param name="metrics">Receives the names of the node's metrics.</param>
    private static async Task<string?> FindProblemAsync(
        HttpClient http, RunningDeployment deployment, RunningNode node, ConcurrentBag<string> metrics)
    {
        var address = MetricsAddressOf(deployment, node);
        try
        {
            var lines = (await http.GetStringAsync(new Uri(address))).Split('\n');
            foreach (var line in lines)
                metrics.Add(line.Split('{', ' ')[0]);
            return lines.Any(l => l.TrimEnd() is "redis_up 1")
                ? null
                : $"{node.Name}: the exporter can't scrape this node ({address}) [scrape-failed]";
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
        {
            return $"{node.Name}: the exporter doesn't answer ({address}): {e.Message} [exporter-unreachable]";
        }
    }

    /// <summary>Returns the address that Prometheus asks for the node's metrics.</summary>
    private static string MetricsAddressOf(RunningDeployment deployment, RunningNode node)
    {
        var exporter = new Uri($"http://{deployment.Exporter}");
        if (deployment.HasExporterPerNode)
            return $"http://{new NodeAddress(node.Host, exporter.Port)}/metrics";
        var scheme = deployment.Tls ? "rediss" : "redis";
        return $"http://{deployment.Exporter}/scrape?target={scheme}://{node.Address}";
    }

    private static HttpClient ClientFor(RunningDeployment deployment)
    {
        if (deployment.Gateway is null && !RawConnectionFactory.MayReachStranger(deployment))
            return new() { Timeout = s_timeout };
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = (to, stop) => new(RawConnectionFactory.OpenAsync(
                RawConnectionFactory.HostToOpen(deployment, to.DnsEndPoint.Host), to.DnsEndPoint.Port, encryption: null, deployment.Gateway, stop)),
        };
        return new(handler) { Timeout = deployment.Gateway is null ? s_timeout : s_timeout + TunnelAdapter.ConnectAllowance };
    }
}
