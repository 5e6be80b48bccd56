namespace RedisInfra.Topology;

/// <summary>The keys under which existing Kubernetes Secrets hold the PEM files.</summary>
public sealed record TlsSecretKeys
{
    /// <summary>The key of the certificate. Default <c>tls.crt</c>.</summary>
    public string Certificate { get; init; } = "tls.crt";

    /// <summary>The key of the certificate's private key. Default <c>tls.key</c>.</summary>
    public string Key { get; init; } = "tls.key";

    /// <summary>The key of the CA's certificate, in <c>tls.caSecret</c> if that is set. Default <c>ca.crt</c>.</summary>
    public string Authority { get; init; } = "ca.crt";
}
