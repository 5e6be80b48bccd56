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

    /// <summary>The types that a Kubernetes kind had in older API versions.</summary>
    public static IEnumerable<Input<Alias>> AliasesOf(string type) =>
        OlderApiVersionsOf(type).Select(version => (Input<Alias>)new Alias { Type = $"kubernetes:{version}:{type.Split(':')[2]}" });

    /// <summary>The version of the provider package that declares the type or one of its base types. A stand-in has its package's version.</summary>
    public static string? VersionOf(Type? type) => type?.Assembly.GetName() switch
    {
        null => null,
        { Name: { } name, Version: { } version } when name.StartsWith("Pulumi.", StringComparison.Ordinal) => version.ToString(3),
        _ => VersionOf(type.BaseType),
    };

    private static string[] OlderApiVersionsOf(string type) => type switch
    {
        "kubernetes:apps/v1:DaemonSet" => ["apps/v1beta2", "extensions/v1beta1"],
        "kubernetes:apps/v1:Deployment" => ["apps/v1beta1", "apps/v1beta2", "extensions/v1beta1"],
        "kubernetes:apps/v1:StatefulSet" => ["apps/v1beta1", "apps/v1beta2"],
        "kubernetes:batch/v1:CronJob" => ["batch/v1beta1", "batch/v2alpha1"],
        "kubernetes:networking.k8s.io/v1:NetworkPolicy" => ["extensions/v1beta1"],
        "kubernetes:policy/v1:PodDisruptionBudget" => ["policy/v1beta1"],
        "kubernetes:rbac.authorization.k8s.io/v1:Role" or "kubernetes:rbac.authorization.k8s.io/v1:RoleBinding" =>
            ["rbac.authorization.k8s.io/v1alpha1", "rbac.authorization.k8s.io/v1beta1"],
        _ => [],
    };
}
