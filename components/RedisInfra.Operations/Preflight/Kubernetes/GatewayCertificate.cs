using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The guard on the Secret with the gateway's own certificate.</summary>
/// <param name="Hosts">The external names that it must cover.</param>
internal sealed record GatewayCertificate(string Secret, ImmutableArray<string> Hosts)
{
    private const string Code = "external-certificate";

    public async Task<PreflightResult> CheckAsync(KubernetesAccess access)
    {
        try
        {
            return Check(await access.Objects.ReadSecretAsync(Secret), TimeProvider.System.GetUtcNow());
        }
        catch (CommandException e)
        {
            return Warn($"the guards cannot check the Secret {Secret}: {e.Message} [guards-not-run]");
        }
    }

    /// <param name="entries">Null if the Secret does not exist.</param>
    public PreflightResult Check(IReadOnlyDictionary<string, string>? entries, DateTimeOffset now)
    {
        // The same update, or cert-manager, may have yet to create it.
        if (entries is null)
            return Warn($"the Secret {Secret} does not exist yet, and new pods of the gateway wait for it [{Code}]");
        if (!entries.TryGetValue("tls.crt", out var pem) || !entries.TryGetValue("tls.key", out var key))
            return Refuse("must have the keys tls.crt and tls.key, as `kubectl create secret tls` writes them");

        var (certificateFile, keyFile) = (new PemFile("", "tls.crt", Encoding.UTF8.GetBytes(pem)), new PemFile("", "tls.key", Encoding.UTF8.GetBytes(key)));
        if ((certificateFile.ValidateCertificates() ?? keyFile.ValidateKey()) is { } fault)
            return Refuse($"its {fault.Found} {fault.Message}");

        try
        {
            using var certificate = X509Certificate2.CreateFromPem(certificateFile.Text, keyFile.Text);
            if (Hosts.FirstOrDefault(host => !certificate.MatchesHostname(host, allowCommonName: false)) is { } uncovered)
                return Refuse($"its certificate does not cover {uncovered}. Get one for *.{uncovered.Split('.', 2)[1]}");

            // An error would also stop the updates that have nothing to do with it.
            return RunningCertificates.EndOf(certificateFile.Text) < now
                ? Warn($"the certificate in {Secret}, or a CA in its chain, has expired, so external clients refuse it. Renew it [{Code}]")
                : new();
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return Refuse("its tls.key is not the private key of the first certificate in tls.crt");
        }
    }

    private static PreflightResult Warn(string message) =>
        new() { Advice = [new(ExternalAccess.CertificateSetting, message, IsWarning: true)] };

    private PreflightResult Refuse(string message) =>
        new() { Errors = [new(ExternalAccess.CertificateSetting, Secret, message) { Code = Code }] };
}
