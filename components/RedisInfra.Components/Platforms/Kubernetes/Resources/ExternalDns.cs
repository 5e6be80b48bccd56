using System.Collections.Immutable;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The annotations that tell external-dns the names of a Service. Each of its versions reads only one of them.</summary>
internal static class ExternalDns
{
    /// <summary>Read since external-dns 0.22.</summary>
    public const string Hostname = "external-dns.kubernetes.io/hostname";

    public const string AlphaHostname = "external-dns.alpha.kubernetes.io/hostname";

    public static ImmutableArray<string> Hostnames { get; } = [Hostname, AlphaHostname];

    public static ImmutableSortedDictionary<string, string> WithHosts(
        ImmutableSortedDictionary<string, string> annotations, IEnumerable<string> hosts)
    {
        var list = string.Join(',', hosts);
        return annotations.SetItem(Hostname, list).SetItem(AlphaHostname, list);
    }

    /// <summary>Returns the annotations of the gateway's Service.</summary>
    public static ImmutableSortedDictionary<string, string> OfGateway(ServiceSettings service, IEnumerable<string> hosts)
    {
        var annotations = WithHosts(service.Annotations.Entries, hosts);

        // The user's own names stay, because external-dns would delete their records. With `host`, they are the primary Service's.
        if (!service.IsOnlyForGateway || !service.Annotations.Entries.TryGetValue(Hostname, out var own))
            return annotations;
        var all = own.Split(',', StringSplitOptions.TrimEntries).Union(hosts, StringComparer.Ordinal);
        return annotations.SetItem(Hostname, string.Join(',', all));
    }
}
