using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>The kind of the cert-manager resource that signs the certificates.</summary>
public enum CertManagerIssuerKind
{
    /// <summary>An issuer that all namespaces share.</summary>
    [JsonStringEnumMemberName("ClusterIssuer")]
    ClusterIssuer,

    /// <summary>An issuer in the deployment's namespace.</summary>
    [JsonStringEnumMemberName("Issuer")]
    Issuer,
}
