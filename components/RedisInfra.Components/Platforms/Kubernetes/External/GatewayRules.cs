using RedisInfra.Topology;
using static System.FormattableString;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates <c>platform.service.domain</c> and the settings that go with it.</summary>
internal static class GatewayRules
{
    private const string Domain = ExternalAccess.DomainSetting;
    private const string NeedsOther = "needs-other-setting";

    /// <summary>A host name's 253 characters, less a pod's name and a dot.</summary>
    private const int MaxDomainLength = 253 - 64;

    public static IEnumerable<SettingError> Errors(ServiceSettings service, RedisSettings settings) =>
        service.Domain is { } domain ? WithDomain(domain, service, settings) : WithoutDomain(service);

    /// <summary>No waiver applies, because the one for TLS was given for traffic inside the cluster.</summary>
    public static IEnumerable<SettingError> ProductionErrors(ServiceSettings service, RedisSettings settings)
    {
        const string Message = "production requires TLS for external clients. Set `tls.enabled: true`, or remove this setting";
        if (service.Domain is { } domain && !settings.Tls.Enabled)
            yield return ProductionRules.Error(Domain, domain, Message);
    }

    public static IEnumerable<SettingAdvice> Advise(ServiceSettings service, RedisSettings settings)
    {
        var isSupplied = settings.Tls is { Enabled: true, Issuer: TlsIssuer.ExistingSecret };
        if (isSupplied && service is { Domain: { } domain, CertificateSecret: null })
            yield return new(Domain, $"your certificate must also cover *.{domain} [external-certificate]", IsWarning: false);
    }

    /// <summary>Returns the claims on node ports, which all namespaces of a cluster share.</summary>
    public static IEnumerable<Claim> Claims(KubernetesPlatform platform, RedisPlan plan) =>
        from route in NodePortRoutes(platform, plan)
        select new Claim(ExternalAccess.PortSetting, Invariant($"node port {route.Outside.Port}"), route.Name);

    /// <summary>Returns what the guards check in the cluster. Null without a gateway.</summary>
    public static GatewayNeeds? NeedsOf(KubernetesPlatform platform, RedisPlan plan)
    {
        if (plan.External is null)
            return null;
        var ports = NodePortRoutes(platform, plan).Select(route => route.Outside.Port);
        var podService = plan.Nodes[0].Name;
        string[] primaryService = platform.Service.IsOnlyForGateway ? [$"{plan.Deployment}-primary"] : [];
        var hosts = plan.External.Addresses.Values.Select(address => address.Host);
        return new([.. ports], [podService, .. primaryService])
        {
            Certificate = platform.Service.CertificateSecret is { } secret ? new(secret, [.. hosts]) : null,
        };
    }

    private static IEnumerable<ExternalRoute> NodePortRoutes(KubernetesPlatform platform, RedisPlan plan) =>
        ExternalRoute.Of(platform, plan).Where(_ => platform.Service.Type == ServiceAccess.NodePort);

    private static IEnumerable<SettingError> WithoutDomain(ServiceSettings service)
    {
        const string Message = $"applies only with `{Domain}`; set that, or remove this setting";
        if (service.FirstPort is { } port)
            yield return new(ExternalAccess.PortSetting, Invariant($"{port}"), Message) { Code = NeedsOther };
        if (service.CertificateSecret is { } secret)
            yield return new(ExternalAccess.CertificateSetting, secret, Message) { Code = NeedsOther };
        if (service.MustBeReachable)
            yield return new("platform.service.mustBeReachable", "true", Message) { Code = NeedsOther };
    }

    private static IEnumerable<SettingError> WithDomain(string domain, ServiceSettings service, RedisSettings settings)
    {
        SettingError Refuse(string message, string code) => new(Domain, domain, message) { Code = code };

        if (!IsDomain(domain))
            yield return Refuse("must be a DNS name in lower case, with a dot and without `*.`, such as redis.example.com", "invalid-value");
        if (service.Type == ServiceAccess.ClusterIp)
            yield return Refuse("needs a way into the cluster; set `platform.service.type` to nodePort or loadBalancer", NeedsOther);
        if (settings.Networking.Allow.IsEmpty)
            yield return Refuse("needs the clients' networks in `networking.allow`, such as [10.0.0.0/8]", NeedsOther);
        if (service.CertificateSecret is { } secret && !settings.Tls.Enabled)
            yield return new(ExternalAccess.CertificateSetting, secret, "needs `tls.enabled: true`") { Code = NeedsOther };
        if (!service.PerPod)
            yield return Refuse("exposes every pod; remove this setting or `platform.service.perPod`", "conflicting-settings");
        if (service.Host is null && service.Annotations.Entries.ContainsKey(ExternalDns.AlphaHostname))
            yield return Refuse($"sets the annotation {ExternalDns.AlphaHostname} itself; remove yours", "conflicting-settings");
    }

    // Clients reject a wildcard certificate for a top-level domain.
    private static bool IsDomain(string domain)
    {
        var labels = domain.Split('.');
        var isIpAddress = labels[^1].All(char.IsAsciiDigit);
        return labels.Length > 1 && domain.Length <= MaxDomainLength && !isIpAddress && labels.All(KubernetesRules.IsLabel);
    }
}
