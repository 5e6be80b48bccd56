using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Chooses the secrets of the pods that only move data, such as those of backups and restores. They get no password of an application.</summary>
internal sealed class BackupSecrets(TlsSettings tls)
{
    public static ImmutableArray<string> PasswordFiles { get; } = [AclUsers.Operator, AclUsers.Replication];

    public ImmutableArray<string> TlsFiles => KubernetesCertificate.ClientFilesOf(tls);

    /// <summary>Whether the verifier must read <see cref="TlsFiles"/>. Its description of the deployment has only a self-signed CA.</summary>
    public bool ReadsTlsFiles => tls.Enabled && (tls.Issuer != TlsIssuer.SelfSigned || tls.ClientCertificates == ClientCertificates.Required);

    /// <summary>Returns a description that these pods may read. Its only secret is the operator's password.</summary>
    public static RunningDeployment Redact(RunningDeployment deployment) => deployment with
    {
        Password = null,
        Users = deployment.Users?.ToImmutableSortedDictionary(
            user => user.Key, user => user.Value with { Password = null }, StringComparer.Ordinal),
        Certificates = deployment.Certificates is { } certificates ? RunningCertificates.WithoutIdentity(certificates.Authority) : null,
    };
}
