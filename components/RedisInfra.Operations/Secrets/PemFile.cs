using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A file, or an entry of a Secret, that should hold PEM certificates or a PEM key. It can say what it holds instead.</summary>
/// <param name="setting">The path of the setting that names it.</param>
/// <param name="name">The file's path, or the Secret and its key.</param>
internal sealed partial class PemFile(string setting, string name, byte[] content)
{
    private const string Certificate = "CERTIFICATE";
    private const string Key = "PRIVATE KEY";

    public string Name => name;

    /// <summary>The text, without what Windows editors and <c>cat</c> leave in it and PEM readers trip over.</summary>
    public string Text { get; } = Clean(content);

    private List<string> Labels => [.. BeginLine().Matches(Text).Select(match => match.Groups["label"].Value)];

    /// <summary>Returns a file's <see cref="Text"/>.</summary>
    public static string ReadText(string path) => Clean(SmallFile.ReadBytes(path, SmallFile.MaxSecretBytes));

    public SettingError Error(string message, string code) => new(setting, name, message) { Code = code };

    /// <summary>Returns why this is no list of certificates, or null.</summary>
    public SettingError? ValidateCertificates()
    {
        var count = Labels.Count(label => label == Certificate);
        if (count == 0)
            return Error($"holds no PEM certificate. {DescribeInstead(isKey: false)}", "not-a-certificate");
        return CertificateChain.Parse(Text).Count == count
            ? null
            : Error("has a damaged or incomplete certificate. Copy each one whole, from its BEGIN line to its END line", "not-a-certificate");
    }

    /// <summary>Returns why this is no private key that the nodes and the checks can use, or null.</summary>
    public SettingError? ValidateKey()
    {
        if (Labels.Contains($"ENCRYPTED {Key}") || Text.Contains("Proc-Type: 4,ENCRYPTED", StringComparison.Ordinal))
            return Error("is encrypted, and the nodes have no passphrase. Decrypt it with `openssl pkey -in FILE -out NEW`", "key-encrypted");
        if (!Labels.Exists(label => label is Key or $"RSA {Key}" or $"EC {Key}"))
            return Error($"holds no PEM private key. {DescribeInstead(isKey: true)}", "not-a-key");
        using var rsa = RSA.Create();
        using var curve = ECDsa.Create();
        return CanImport(rsa) || CanImport(curve)
            ? null
            : Error("is damaged, or is neither an RSA nor an ECDSA key. Check it with `openssl pkey -in FILE -noout -text_pub`", "not-a-key");
    }

    /// <summary>Returns an error if a reader of the raw bytes, as in a pod, would not see <see cref="Text"/>.</summary>
    public SettingError? ValidateEncoding()
    {
        var raw = Encoding.UTF8.GetString(content);
        if (raw == Text)
            return null;
        var fault = raw.Contains("----------BEGIN", StringComparison.Ordinal)
            ? "has an END line and a BEGIN line without a line break between them. Add one"
            : "has a byte order mark, or is UTF-16. Save it as ASCII";
        return Error(fault, "pem-encoding");
    }

    private static string Clean(byte[] content)
    {
        using var reader = new StreamReader(new MemoryStream(content), Encoding.UTF8, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd()
            .Replace("\uFEFF", "", StringComparison.Ordinal)
            .Replace("----------BEGIN", "-----\n-----BEGIN", StringComparison.Ordinal);
    }

    private bool CanImport(AsymmetricAlgorithm algorithm)
    {
        try
        {
            // ImportFromPem refuses a text that also has a public key.
            algorithm.ImportFromPem(KeyBlock().Match(Text).Value);
            return true;
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return false;
        }
    }

    private string DescribeInstead(bool isKey)
    {
        if (string.IsNullOrWhiteSpace(Text))
            return "It is empty";
        if (Labels.Count > 0)
        {
            var remedy = Labels[^1] switch
            {
                Certificate or $"ENCRYPTED {Key}" or Key or $"RSA {Key}" or $"EC {Key}" => "so the files may be swapped",
                "CERTIFICATE REQUEST" or "NEW CERTIFICATE REQUEST" when !isKey => "so use the certificate that the CA issued for it",
                "PKCS7" when !isKey => "so convert it with `openssl pkcs7 -print_certs -in FILE -out NEW`",
                _ => $"but needs -----BEGIN {(isKey ? Key : Certificate)}-----",
            };
            return $"It has -----BEGIN {Labels[^1]}-----, {remedy}";
        }

        if (Text.StartsWith("LS0tLS1CRUdJT", StringComparison.Ordinal))
            return "It is PEM that was encoded as base64 once more. Decode it";
        return DescribeBinary(isKey) ?? $"It needs a line -----BEGIN {(isKey ? Key : Certificate)}-----";
    }

    private string? DescribeBinary(bool isKey)
    {
        try
        {
            // PKCS #12 begins with its version 3, a key with 0 or 1, and PKCS #7 with an OID.
            var fields = new AsnReader(content, AsnEncodingRules.BER).ReadSequence();
            if (fields.PeekTag() == Asn1Tag.ObjectIdentifier && !isKey)
                return "It is binary PKCS #7, so convert it with `openssl pkcs7 -inform der -print_certs -in FILE -out NEW`";
            return fields.PeekTag() == Asn1Tag.Integer && fields.ReadInteger() == 3
                ? $"It is PKCS #12 (PFX), so convert it with `openssl pkcs12 -in FILE {(isKey ? "-nocerts -nodes" : "-nokeys")} -out NEW`"
                : $"It is binary DER, so convert it with `openssl {(isKey ? "pkey" : "x509")} -inform der -in FILE -out NEW`";
        }
        catch (AsnContentException)
        {
            return null;
        }
    }

    [GeneratedRegex("-----BEGIN (?<label>[A-Z0-9 ]{1,40})-----", RegexOptions.NonBacktracking)]
    private static partial Regex BeginLine();

    [GeneratedRegex("-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*-----END [A-Z ]*PRIVATE KEY-----", RegexOptions.NonBacktracking)]
    private static partial Regex KeyBlock();
}
