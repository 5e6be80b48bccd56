using System.Collections.Immutable;
using System.Net;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// The wildcard certificate that all pods of a deployment share. A StatefulSet cannot give each pod its own, and a wildcard for the headless Services does not
/// change when pods are added or removed.
/// </summary>
internal static class KubernetesCertificate
{
    /// <summary>The certificate's key among the deployment's certificates.</summary>
    public const string Name = "nodes";

    /// <summary>The keys of the Secret: the two of the type <c>kubernetes.io/tls</c>, and <c>ca.crt</c> as cert-manager writes it.</summary>
    public static ImmutableArray<string> Keys { get; } = ["tls.crt", "tls.key", "ca.crt"];

    // The Services of every topology are listed, so that a change of topology needs no new certificate.
    private static readonly ImmutableArray<string> s_services = ["primary", "replicas", "seed", "sentinel"];

    /// <summary>Returns the files that a pod needs as a client. If the nodes require a client certificate, it shows theirs.</summary>
    public static ImmutableArray<string> ClientFilesOf(TlsSettings tls) => tls.ClientCertificates == ClientCertificates.Required ? Keys : ["ca.crt"];

    /// <summary>Returns all DNS names of the pods and Services, including the Services' short names.</summary>
    public static ImmutableArray<string> HostsOf(KubernetesNames names, KubernetesPlatform platform) =>
    [
        $"*.{names.ServiceHost(names.Nodes)}",
        $"*.{names.ServiceHost(names.Sentinels)}",
        .. from service in s_services.Select(names.With).Concat(ServiceAliases.Of(platform).Select(alias => alias.Name))
           from name in new[] { names.ServiceHost(service), $"{service}.{names.Namespace}.svc", $"{service}.{names.Namespace}", service }
           select name,
        .. platform.Service.Host is { } host ? [host] : Array.Empty<string>(),
        .. platform.Service.Domain is { } domain ? [$"*.{domain}"] : Array.Empty<string>(),
        "localhost",
        "127.0.0.1",
    ];

    /// <summary>Returns what the guards check. Null if the deployment issues its own certificate, or has none.</summary>
    public static CertificateNeeds? NeedsOf(RedisSettings settings, RedisPlan plan, KubernetesNames names) =>
        settings.Tls is { Enabled: true, Issuer: TlsIssuer.ExistingSecret or TlsIssuer.CertManager }
            ? new(settings.Tls, new SecretSources(settings, names).CertificateSecret, IsCluster: plan.Shape.Slots > 0)
            : null;

    /// <summary>Registers the Secret, or the cert-manager Certificate that fills it. Registers nothing for an existing Secret.</summary>
    public static IEnumerable<Resource> Register(
        PlatformRequest request, Credentials credentials, KubernetesNames names, Metadata metadata, ImmutableArray<string> hosts)
    {
        switch (request.Settings.Tls)
        {
            case { Enabled: true, Issuer: TlsIssuer.SelfSigned, Rotation: var rotation }:
                yield return new Secret($"{request.Name}-certificate", new SecretArgs
                {
                    Metadata = metadata.Of(names.Certificate, "certificate", SecretLayout.Annotate([new(SecretLayout.Authority, rotation)])),
                    Type = "kubernetes.io/tls",
                    StringData = Output.CreateSecret(credentials.Secrets.Apply(s => FilesOf(s.Certificates[Name]))),
                }, request.Child());
                break;
            case { Enabled: true, Issuer: TlsIssuer.CertManager, Source: { } issuer, SourceKind: var kind }:
                yield return new ManagedCertificate($"{request.Name}-certificate", new ManagedCertificateArgs
                {
                    Metadata = metadata.Of(names.Certificate, "certificate"),
                    Spec = new ManagedCertificateSpecArgs
                    {
                        SecretName = names.Certificate,
                        IssuerRef = new InputMap<string> { { "kind", WireName.Of(kind) }, { "name", issuer } },
                        DnsNames = [.. hosts.Where(h => !IPAddress.TryParse(h, out _))],
                        IpAddresses = [.. hosts.Where(h => IPAddress.TryParse(h, out _))],
                    },
                }, request.Child());
                break;
            default:
                break;
        }
    }

    private static ImmutableDictionary<string, string> FilesOf(CertifiedKey key) => ImmutableDictionary<string, string>.Empty
        .Add(Keys[0], key.Certificate).Add(Keys[1], key.Key).Add(Keys[2], key.Authority);
}
