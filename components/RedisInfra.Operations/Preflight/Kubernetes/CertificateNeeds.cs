using System.Text.Json;
using k8s;
using k8s.Models;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The guards on a certificate that comes from an existing Secret or from cert-manager.</summary>
/// <param name="Secret">The Secret that holds the certificate.</param>
internal sealed record CertificateNeeds(TlsSettings Tls, string Secret, bool IsCluster)
{
    private const string Setting = "tls.source";
    private const string Group = "cert-manager.io";

    private string? WhyClientUseIsNeeded => CertificateUsage.WhyClientUseIsNeeded(Tls, IsCluster);

    private TlsSecretKeys Keys => Tls.SecretKeys ?? new();

    /// <param name="access">Null if the cluster is not known.</param>
    public async Task<PreflightResult> CheckAsync(KubernetesAccess? access, DeploymentUpdate update)
    {
        if (access is null)
            return new();
        try
        {
            return new() { Errors = [.. await FindErrorsAsync(access, update)] };
        }
        catch (CommandException e)
        {
            var message = $"the guards cannot check that the nodes can use this certificate: {e.Message} [guards-not-run]";
            return new() { Advice = [new(Setting, message, IsWarning: true)] };
        }
    }

    /// <summary>Returns the certificate and its CAs. Null if they cannot be read, or cert-manager has yet to issue them.</summary>
    public async Task<RunningCertificates?> ReadAsync(KubernetesAccess access)
    {
        try
        {
            var secret = await FindSecretAsync(access, Secret);
            if (IsYetToBeIssued(secret) || EntryOf(secret, Keys.Certificate) is not { } certificate)
                return null;
            return await FindAuthorityAsync(access, secret) is { } authority
                ? RunningCertificates.WithoutIdentity(authority.Text) with { Certificate = certificate.Text }
                : null;
        }
        catch (CommandException)
        {
            return null;
        }
    }

    private static Task<V1Secret?> FindSecretAsync(KubernetesAccess access, string name) => access.Cluster.FindAsync(
        new("get", "secrets", access.Namespace),
        (api, stop) => api.CoreV1.ReadNamespacedSecretAsync(name, access.Namespace, cancellationToken: stop));

    private static PemFile? EntryOf(V1Secret? secret, string key, string setting = Setting) =>
        secret?.Data?.TryGetValue(key, out var content) == true ? new(setting, $"{key} in Secret {secret.Name()}", content ?? []) : null;

    private async Task<PemFile?> FindAuthorityAsync(KubernetesAccess access, V1Secret? secret) =>
        Tls.CaSecret is { } name ? EntryOf(await FindSecretAsync(access, name), Keys.Authority, "tls.caSecret") : EntryOf(secret, Keys.Authority);

    // A private ACME server that has signed before needs no proof of the names.
    private bool IsYetToBeIssued(V1Secret? secret) => Tls.Issuer == TlsIssuer.CertManager && secret?.GetAnnotation($"{Group}/issuer-name") != Tls.Source;

    private async Task<IEnumerable<SettingError>> FindErrorsAsync(KubernetesAccess access, DeploymentUpdate update)
    {
        var secret = await FindSecretAsync(access, Secret);
        if (IsYetToBeIssued(secret))
            return await UsesAcmeAsync(access) ? [AcmeRefusal()] : [];

        // A missing entry is named when the first pod does not start.
        if (EntryOf(secret, Keys.Certificate) is not { } certificate || EntryOf(secret, Keys.Key) is not { } key
            || await FindAuthorityAsync(access, secret) is not { } authority)
        {
            return [];
        }

        var inspection = new CertificateInspection(certificate, key, authority)
        {
            // The nodes check no names, so a deployment may already run without some.
            Hosts = update.Previous is { Applied.HasTlsPort: true } ? [] : update.Next.Nodes.Select(node => node.Host),
            WhyClientUseIsNeeded = WhyClientUseIsNeeded,
            IsMounted = true,
        };
        var errors = inspection.FindErrors(TimeProvider.System.GetUtcNow());

        // This update may be what makes cert-manager issue a better certificate.
        return Tls.Issuer == TlsIssuer.CertManager ? errors.Where(error => error.Code is CertificateUsage.Code || error.Path != Setting) : errors;
    }

    private async Task<bool> UsesAcmeAsync(KubernetesAccess access)
    {
        var ns = Tls.SourceKind == CertManagerIssuerKind.Issuer ? access.Namespace : null;
        var plural = ns is null ? "clusterissuers" : "issuers";
        var issuer = await access.Cluster.FindAsync(
            new("get", plural, ns) { Group = Group },
            (api, stop) => ns is null
                ? api.CustomObjects.GetClusterCustomObjectAsync(Group, "v1", plural, Tls.Source, stop)
                : api.CustomObjects.GetNamespacedCustomObjectAsync(Group, "v1", ns, plural, Tls.Source, stop));
        return JsonSerializer.SerializeToNode(issuer)?["spec"]?["acme"] is not null;
    }

    private SettingError AcmeRefusal() => new(
        Setting,
        Tls.Source,
        "is an ACME issuer, which signs only names that it can validate. The nodes' certificate needs `localhost` and names inside the cluster, "
        + "such as those in `cluster.local`. Use a CA or Vault issuer, or `tls.issuer: selfSigned`")
    { Code = "acme-issuer" };
}
