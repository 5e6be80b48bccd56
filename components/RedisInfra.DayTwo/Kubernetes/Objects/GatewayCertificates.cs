using System.Net;
using System.Security.Cryptography.X509Certificates;
using k8s.Models;

namespace RedisInfra.DayTwo;

/// <summary>Asks a pod of the gateway which CA certificates it has loaded.</summary>
internal sealed class GatewayCertificates(KubernetesAccess access, TimeProvider time)
{
    private readonly GatewayPods _pods = new(access, time);

    /// <summary>Returns whether a container that gave this answer trusts the authorities, or passes TLS through.</summary>
    public static bool Trusts(GatewayAnswer answer, string authorities) => answer.Status switch
    {
        HttpStatusCode.NotFound => true,
        HttpStatusCode.OK => FingerprintsOf(answer.Body).IsSupersetOf(FingerprintsOf(authorities)),
        _ => false,
    };

    /// <summary>Returns whether the pod needs no further wait. A container that starts later loads the current files.</summary>
    public async Task<bool> AreLoadedAsync(string name, string authorities, CancellationToken stop)
    {
        if (await access.Pods.FindAsync(name, stop) is not { Metadata.DeletionTimestamp: null } pod)
            return true;
        var running = GatewayPods.ContainersOf(pod)
            .Where(each => PodState.FindProblem(pod, GatewayPods.StatusOf(pod, each)) is null);
        var answers = await Task.WhenAll(running.Select(container => AskAsync(pod, container, stop)));
        return Array.TrueForAll(answers, answer => Trusts(answer, authorities));
    }

    private static HashSet<string> FingerprintsOf(string pem)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(pem);
        return [.. certificates.Select(certificate => certificate.Thumbprint)];
    }

    private async Task<GatewayAnswer> AskAsync(V1Pod pod, V1Container container, CancellationToken stop)
    {
        var answer = await _pods.GetAsync(pod, container, "/tls/ca.crt", stop);
        if (!answer.IsFromEarlierRelease)
            return answer;

        // Such a pod loads its mounted files within ten seconds.
        var mounted = await access.Pods.ExecAsync(pod.Name(), container.Name, ["sh", "-c", """cat "$SECRETS_DIR/ca.crt" """], stop);
        return answer with { Body = mounted.Output };
    }
}
