namespace Pulumi;

/// <summary>The options that the official provider packages add to a resource. The API listings don't show them.</summary>
internal static class ProviderDefaults
{
    /// <summary>Properties that are secret both as inputs and as outputs.</summary>
    public static string[] SecretsOf(string type) => type switch
    {
        "random:index/randomPassword:RandomPassword" => ["bcryptHash", "result"],
        "tls:index/privateKey:PrivateKey" => ["privateKeyOpenssh", "privateKeyPem", "privateKeyPemPkcs8"],
        "tls:index/certRequest:CertRequest" or "tls:index/selfSignedCert:SelfSignedCert" => ["privateKeyPem"],
        "tls:index/locallySignedCert:LocallySignedCert" => ["caPrivateKeyPem"],
        "kubernetes:core/v1:Secret" => ["data", "stringData"],
        _ => [],
    };

    public static string[] ReplaceOnChangesOf(string type) => type is "command:local:Command" ? ["triggers[*]"] : [];

    /// <summary>The version of the provider package that declares the type or one of its base types. A stand-in has its package's version.</summary>
    public static string? VersionOf(Type? type) => type?.Assembly.GetName() switch
    {
        null => null,
        { Name: { } name, Version: { } version } when name.StartsWith("Pulumi.", StringComparison.Ordinal) => version.ToString(3),
        _ => VersionOf(type.BaseType),
    };
}
