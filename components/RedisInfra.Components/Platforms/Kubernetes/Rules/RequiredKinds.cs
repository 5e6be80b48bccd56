using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The custom resources of a deployment, whose definitions the preflight looks for in the cluster.</summary>
internal static class RequiredKinds
{
    private const string ScrapeSetting = "platform.scrape";
    private const string InstallOperator = "Install the Prometheus Operator, or set `platform.scrape: annotations`";
    private const string EnableAddOn = "Enable Azure's managed Prometheus on the cluster, or set `platform.scrape: annotations`";

    public static IEnumerable<CustomKind> Of(KubernetesPlatform platform, RedisSettings settings, RedisPlan plan)
    {
        if (plan.Exporter is not null && platform.Scrape != ScrapeBy.Annotations)
        {
            var scrape = WireName.Of(platform.Scrape);
            yield return new(
                platform.Scrape.ApiVersion(),
                platform.Scrape.Kind(),
                ScrapeSetting,
                scrape,
                platform.Scrape.IsAzure() ? EnableAddOn : InstallOperator);
            if (!platform.Scrape.IsAzure() && PrometheusRules.Of(platform.Watch(platform.Stack ?? "", plan, settings)).Any())
                yield return new(platform.Scrape.ApiVersion(), "PrometheusRule", ScrapeSetting, scrape, InstallOperator);
        }

        if (settings.Tls is { Enabled: true, Issuer: TlsIssuer.CertManager })
            yield return new(
                "cert-manager.io/v1",
                "Certificate",
                "tls.issuer",
                WireName.Of(settings.Tls.Issuer),
                "Install cert-manager, or choose another issuer");
    }
}
