using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Validates the certificate files in <c>tls.files</c>, so that errors are reported before a server fails to start.</summary>
internal static class CertificateRules
{
    private const UnixFileMode GroupAndOtherAccess = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    /// <param name="hosts">The host names and IP addresses at which the nodes are reached.</param>
    public static IEnumerable<SettingError> Validate(TlsSettings tls, IEnumerable<string> hosts, TimeProvider time) =>
        Validate(tls, hosts, isCluster: false, time);

    internal static IEnumerable<SettingError> Validate(TlsSettings tls, IEnumerable<string> hosts, bool isCluster, TimeProvider time)
    {
        if (tls is not { Enabled: true, Issuer: TlsIssuer.Files, Files: { } files })
        {
            return [];
        }

        var errors = new List<SettingError>();
        var (authority, certificate, key) = (Read("authority", files.Authority), Read("certificate", files.Certificate), Read("key", files.Key));
        if (key is not null && !OperatingSystem.IsWindows() && (File.GetUnixFileMode(files.Key) & GroupAndOtherAccess) != UnixFileMode.None)
            errors.Add(key.Error($"is accessible to users other than its owner; run `chmod 600 {ShellWord.ForMessage(files.Key)}`", "key-file-permissions"));
        if (authority is null || certificate is null || key is null)
            return [.. errors, .. new[] { authority?.ValidateCertificates(), certificate?.ValidateCertificates(), key?.ValidateKey() }.OfType<SettingError>()];

        var inspection = new CertificateInspection(certificate, key, authority)
        {
            Hosts = hosts,
            WhyClientUseIsNeeded = CertificateUsage.WhyClientUseIsNeeded(tls, isCluster),
        };
        return [.. inspection.FindErrors(time.GetUtcNow()), .. errors];

        PemFile? Read(string setting, string file)
        {
            try
            {
                return new($"tls.files.{setting}", file, SmallFile.ReadBytes(file, SmallFile.MaxSecretBytes));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
            {
                errors.Add(new($"tls.files.{setting}", file, $"cannot be read: {e.Message}") { Code = "file-unreadable" });
                return null;
            }
        }
    }
}
