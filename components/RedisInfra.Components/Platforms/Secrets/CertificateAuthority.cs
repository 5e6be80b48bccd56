using System.Net;
using Pulumi;
using Pulumi.Tls;
using Pulumi.Tls.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A deployment's self-signed CA. An update renews the certificates that it issued if they expire within three months.</summary>
internal sealed class CertificateAuthority
{
    private const int Year = 365 * 24; // hours

    /// <summary>The CA's validity. It is long because every client must be given a renewed CA certificate.</summary>
    private const int CaValidityHours = 10 * Year;

    private const int CertificateValidityHours = 2 * Year;

    private readonly PlatformRequest _request;
    private readonly string _suffix;
    private readonly PrivateKey _key;
    private readonly SelfSignedCert _certificate;

    /// <param name="request">The deployment.</param>
    /// <param name="generation">The number of CAs that the deployment had before this one.</param>
    public CertificateAuthority(PlatformRequest request, int generation)
    {
        _request = request;
        _suffix = Generations.SuffixOf(generation);
        _key = Key("authority");
        _certificate = new SelfSignedCert(ResourceName("authority"), new SelfSignedCertArgs
        {
            PrivateKeyPem = _key.PrivateKeyPem,
            Subject = new SelfSignedCertSubjectArgs { CommonName = $"{request.Name} authority" },
            IsCaCertificate = true,
            SetSubjectKeyId = true,
            AllowedUses = { "cert_signing", "crl_signing" },
            ValidityPeriodHours = CaValidityHours,
            EarlyRenewalHours = Year,
        }, request.Child());
    }

    /// <summary>The CA's own certificate, as PEM.</summary>
    public Output<string> Certificate => _certificate.CertPem;

    /// <summary>Issues a certificate for these hosts that is valid for both server and client use. Secret.</summary>
    /// <param name="name">The certificate's common name, which is also part of its resources' names.</param>
    /// <param name="hosts">DNS names and IP addresses.</param>
    /// <param name="trusted">The PEM certificates of all CAs that the certificate's owner trusts.</param>
    public Output<CertifiedKey> Issue(string name, IReadOnlyCollection<string> hosts, Output<string> trusted)
    {
        var key = Key(name);
        var request = new CertRequest(ResourceName(name), new CertRequestArgs
        {
            PrivateKeyPem = key.PrivateKeyPem,
            Subject = new CertRequestSubjectArgs { CommonName = name },
            DnsNames = [.. hosts.Where(h => !IPAddress.TryParse(h, out _))],
            IpAddresses = [.. hosts.Where(h => IPAddress.TryParse(h, out _))],
        }, _request.Child());
        var certificate = new LocallySignedCert(ResourceName(name), new LocallySignedCertArgs
        {
            CertRequestPem = request.CertRequestPem,
            CaPrivateKeyPem = _key.PrivateKeyPem,
            CaCertPem = _certificate.CertPem,
            // Nodes connect to each other, so they also need client_auth.
            AllowedUses = { "digital_signature", "key_agreement", "server_auth", "client_auth" },
            ValidityPeriodHours = CertificateValidityHours,
            EarlyRenewalHours = (int)RunningCertificates.RenewalWindow.TotalHours,
        }, _request.Child());
        return Output.CreateSecret(Output.Tuple(trusted, certificate.CertPem.UnknownIfLeftOut(_request.Engine), key.PrivateKeyPem)
            .Apply(t => new CertifiedKey(t.Item1, t.Item2, t.Item3)));
    }

    // A node's name already begins with the deployment's name.
    private string ResourceName(string name) =>
        (name.StartsWith($"{_request.Name}-", StringComparison.Ordinal) ? name : $"{_request.Name}-{name}") + _suffix;

    private PrivateKey Key(string name) => new(
        ResourceName(name), new PrivateKeyArgs { Algorithm = "ECDSA", EcdsaCurve = "P256" }, _request.Child());
}
