using System.Net;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Explains that the address in <c>--from</c> answers, but announces nodes that can't be reached, as a source in Kubernetes does.</summary>
internal static class UnreachableSource
{
    private const string Remedy =
        "If the source runs in Kubernetes, use --in-cluster, and check that its NetworkPolicy admits the pod. Otherwise run the command on a host "
        + "that reaches every node [source-unreachable]";

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    /// <summary>Returns the end of a message about a name that only pods can resolve, or an empty text for another address.</summary>
    public static string HintFor(NodeAddress given) => given.Host.Split('.') is [_, _, "svc", ..] or [_, _, _, "svc", ..]
        ? ". A name with .svc resolves only inside its Kubernetes cluster, where --in-cluster runs the command"
        : "";

    public static BackupException OfClusterNodes(NodeAddress given, IEnumerable<EndPoint?> nodes)
    {
        var addresses = nodes.Select(node => node is DnsEndPoint name ? $"{name.Host}:{name.Port}" : $"{node}");
        return new($"{string.Join(", ", addresses)}: can't be reached from here, but the cluster of {given} has keys there. {Remedy}");
    }

    /// <summary>Tries the primary that the sentinels name. The client library would report a missing route only after its whole timeout.</summary>
    /// <exception cref="BackupException">The primary does not accept a TCP connection.</exception>
    public static async Task RequirePrimaryAsync(NodeAddress sentinel, NodeAddress primary, TimeProvider time)
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        try
        {
            await using var connection = await RawConnectionFactory.OpenAsync(primary.Host, primary.Port, encryption: null, tunnel: null, timeout.Token);
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            var failure = timeout.IsCancellationRequested ? "no answer" : e.Message;
            throw new BackupException($"{primary}: the sentinel at {sentinel} names this primary, which can't be reached from here ({failure}). {Remedy}", e);
        }
    }
}
