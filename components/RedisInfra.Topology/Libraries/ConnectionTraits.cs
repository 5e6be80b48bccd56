using System.Net;

namespace RedisInfra.Topology;

/// <summary>The facts about a deployment that decide how a <see cref="ClientLibrary"/> connects to it.</summary>
internal sealed record ConnectionTraits
{
    public bool HasSentinels { get; init; }

    public bool IsCluster { get; init; }

    /// <summary>Whether there are replicas. Without them, the variables name only one node of a cluster.</summary>
    public bool HasReplicas { get; init; }

    public bool HasPassword { get; init; }

    public bool HasTls { get; init; }

    /// <summary>Whether the servers' CA is not a publicly trusted one.</summary>
    public bool HasPrivateCa { get; init; }

    public bool NeedsClientCertificate { get; init; }

    /// <summary>Whether the client connects from outside Kubernetes, through the gateway.</summary>
    public bool IsExternal { get; init; }

    /// <summary>Whether the addresses for external clients are host names, and not IP addresses.</summary>
    public bool HasExternalNames { get; init; }

    public static ConnectionTraits Of(RunningDeployment deployment) => new()
    {
        HasSentinels = deployment.SentinelMaster is not null,
        IsCluster = deployment.Shape.Slots > 0,
        HasReplicas = deployment.Shape.ReplicasPerPrimary > 0,
        HasPassword = deployment.Password is not null || deployment.HasOperator, // the outputs lack the password of an existing Secret
        HasTls = deployment.Tls,
        HasPrivateCa = deployment.Tls && deployment.Service is null,
        NeedsClientCertificate = deployment.Tls
            && deployment.DataNodes.Any(node => node.Configuration.GetValueOrDefault("tls-auth-clients") == "yes"),
        HasExternalNames = deployment.External?.Addresses.Values.Any(address => !IPAddress.TryParse(address.Host, out _)) == true,
    };

    /// <summary>Evaluates a condition of a library's file.</summary>
    public bool Holds(string condition) => condition switch
    {
        ['!', .. var negated] => !Holds(negated),
        "single" => !HasSentinels && !IsCluster,
        "sentinel" => HasSentinels,
        "cluster" => IsCluster,
        "replicas" => HasReplicas,
        "password" => HasPassword,
        "tls" => HasTls,
        "ca" => HasPrivateCa,
        "cert" => NeedsClientCertificate,
        "store" => HasPrivateCa || NeedsClientCertificate, // a Java trust store or key store
        "external" => IsExternal,
        "named" => HasExternalNames,
        _ => throw new ArgumentOutOfRangeException(nameof(condition), condition, "is not a condition"),
    };
}
