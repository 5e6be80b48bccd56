using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>TLS for client connections and connections between nodes. By default, TLS closes the plain-text port.</summary>
public sealed record TlsSettings
{
    private readonly StatedFlag _enabled;

    /// <summary>Whether connections are encrypted. Off by default. Production requires either TLS or a reason in <see cref="Because"/>.</summary>
    public bool Enabled { get => _enabled.Value; init => _enabled = new(value, IsStated: true); }

    /// <summary>Whether <see cref="Enabled"/> was set to false, and is not merely unset.</summary>
    internal bool IsTurnedOff => _enabled is { IsStated: true, Value: false };

    /// <summary>
    /// Whether the plain-text port stays open beside <see cref="Port"/>. To turn TLS on without an outage, deploy <c>allow</c>, <c>prefer</c> and
    /// <c>require</c> in turn. Default: <c>require</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TlsMode Mode { get; init; }

    /// <summary>
    /// The TLS port of the first data node. The other nodes' and the sentinels' TLS ports are at the same distance from their plain-text ports. Keep it
    /// after the move to TLS. Default: TLS takes the place of plain text on <c>networking.port</c>.
    /// </summary>
    /// <example>6479</example>
    [Between(SettingsRules.MinPort, SettingsRules.MaxPort, Because = SettingsRules.PortRangeReason)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int? Port { get; init; }

    internal bool KeepsBothPorts => Enabled && Mode != TlsMode.Require;

    /// <summary>Whether the ports that the nodes announce, and that the outputs name, use TLS.</summary>
    internal bool IsAnnounced => Enabled && Mode != TlsMode.Allow;

    /// <summary>Documents why a production deployment runs without TLS. Default: none.</summary>
    /// <example>only test data</example>
    public string? Because { get; init; }

    /// <summary>Where certificates come from. Default: the deployment's self-signed CA.</summary>
    public TlsIssuer Issuer { get; init; } = TlsIssuer.SelfSigned;

    /// <summary>
    /// For <see cref="TlsIssuer.ExistingSecret"/>, the Secret with <c>tls.crt</c>, <c>tls.key</c> and <c>ca.crt</c>. For
    /// <see cref="TlsIssuer.CertManager"/>, the ClusterIssuer or Issuer that signs the certificates. Not allowed with other issuers.
    /// </summary>
    /// <example>redis-tls</example>
    [Reference]
    public SettingsText? Source { get; init; }

    /// <summary>For <see cref="TlsIssuer.CertManager"/>, the kind of <see cref="Source"/>. Default <c>ClusterIssuer</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public CertManagerIssuerKind SourceKind { get; init; }

    /// <summary>
    /// For <see cref="TlsIssuer.ExistingSecret"/> and <see cref="TlsIssuer.CertManager"/>, a separate Secret that holds the CA's certificate. Default: the
    /// CA is in the certificate's Secret.
    /// </summary>
    /// <example>company-ca</example>
    [Reference]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsText? CaSecret { get; init; }

    /// <summary>The key names in the Secrets of <see cref="Source"/> and <see cref="CaSecret"/>. Default: those that cert-manager writes.</summary>
    /// <example>{ "certificate": "cert.pem", "key": "key.pem", "authority": "ca.pem" }</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TlsSecretKeys? SecretKeys { get; init; }

    /// <summary>For <see cref="TlsIssuer.Files"/>, the paths of the PEM files. Not allowed with other issuers.</summary>
    /// <remarks>
    /// <para>
    /// They work on <c>local</c> and Docker. The one certificate must cover every node's host, including loopback addresses. The files are validated before
    /// anything starts.
    /// </para>
    /// </remarks>
    /// <example>{ "certificate": "tls/tls.crt", "key": "tls/tls.key", "authority": "tls/ca.crt" }</example>
    public TlsFiles? Files { get; init; }

    /// <summary>The minimum TLS version. Default: 1.2.</summary>
    public TlsVersion MinimumVersion { get; init; } = TlsVersion.Tls12;

    /// <summary>The ciphers for TLS 1.2, in OpenSSL's format. Default: OpenSSL's defaults.</summary>
    /// <example>ECDHE-RSA-AES256-GCM-SHA384</example>
    public string? Ciphers { get; init; }

    /// <summary>The cipher suites for TLS 1.3, in OpenSSL's format. Default: OpenSSL's defaults.</summary>
    /// <example>TLS_AES_256_GCM_SHA384</example>
    public string? CipherSuites { get; init; }

    /// <summary>
    /// The certificate rotation counter. Raise it by one to replace the self-signed CA and all certificates, but only after the previous rotation has
    /// been applied. Default: 0.
    /// </summary>
    [Between(0, SettingsRules.MaxRotation, Because = SettingsRules.RotationRangeReason)]
    public int Rotation { get; init; }

    /// <summary>Whether clients must present a certificate (mutual TLS). Default: <c>none</c>.</summary>
    public ClientCertificates ClientCertificates { get; init; } = ClientCertificates.None;
}
