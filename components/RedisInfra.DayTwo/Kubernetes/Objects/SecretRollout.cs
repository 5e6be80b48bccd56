using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Applies changed Secrets to a deployment. It waits until the pods have mounted them, and runs the form Job to load them into the servers.</summary>
internal sealed class SecretRollout(KubernetesAccess access, TimeProvider time)
{
    // Prints the mounted password hashes and CA certificates. Two files are enough, because the kubelet replaces all files of the volume together.
    private const string PrintMounted = $"""cat "$PASSWORDS/{SecretLayout.AcceptedKey}" "$PASSWORDS/ca.crt" 2>/dev/null; true""";

    // An existing Secret changes by itself, and the named users' passwords are in a volume of their own.
    private const string PrintPasswordHashes = """
        for file in "$PASSWORDS/default" "${APPLICATIONS-}"/redis-password-*; do printf %s "$(cat "$file" 2>/dev/null)" | sha256sum; done
        """;

    // A node writes tls.sum when it loads its certificate.
    private const string IsCertificateLoaded = """cd "$PASSWORDS" && [ "$(cat tls.crt tls.key ca.crt | cksum)" = "$(cat "$DATA_DIR/tls.sum")" ]""";

    // Up to nine sentinels restart for a new certificate, one each minute.
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    private readonly LiveObjects _objects = new(access);

    /// <summary>Updates those of the Secrets that exist, and waits until the nodes use them.</summary>
    /// <exception cref="CommandException">A pod did not get the Secrets, or the Job failed.</exception>
    public async Task ApplyAsync(IEnumerable<JsonObject> secrets, JsonObject formJob, CancellationToken stop)
    {
        foreach (var secret in secrets)
        {
            // These writes cannot be cancelled, because a rotation that is interrupted between two Secrets could not be resumed.
            if (await _objects.FindAsync(secret, CancellationToken.None) is not null)
                await _objects.PatchAsync(secret, CancellationToken.None);
        }

        await WaitUntilMountedAsync(stop);
        await RunFormJobAsync(formJob, stop);
    }

    /// <summary>Waits until every pod has the current Secrets. Until then its scripts log in with the previous passwords, so those must stay valid.</summary>
    public async Task WaitUntilMountedAsync(CancellationToken stop)
    {
        var secrets = await _objects.ReadSecretsAsync(stop);
        var accepted = SecretContent.Of(secrets.Internal).GetValueOrDefault(SecretLayout.AcceptedKey, "");
        var files = await MountedSecrets.ReadAsync(access);
        var authorities = files.GetValueOrDefault("ca.crt", "");
        var hashes = ExternalPassword.ParseAll(accepted)
            .Select(external => files.GetValueOrDefault(SecretLayout.MountedNameOf(external.User)))
            .OfType<string>()
            .Select(password => AcceptedPasswords.HashOf(password.TrimEnd('\n'))[1..])
            .ToList();
        await WaitForPodsAsync("has not received the current Secrets", async (pod, isFirstTry) =>
        {
            var mounted = (await access.Pods.ExecAsync(pod, ["sh", "-c", PrintMounted], stop)).Output;
            var isCurrent = mounted.StartsWith(accepted, StringComparison.Ordinal) && mounted.EndsWith(authorities, StringComparison.Ordinal);
            if (isCurrent && hashes.Count > 0)
            {
                var found = (await access.Pods.ExecAsync(pod, ["sh", "-c", PrintPasswordHashes], stop)).Output;
                isCurrent = hashes.CountBy(hash => hash, StringComparer.Ordinal).All(same => found.AsSpan().Count(same.Key) >= same.Value);
            }

            if (!isCurrent && isFirstTry)
                await RequestSyncAsync(pod, stop);
            return isCurrent;
        }, stop);
    }

    /// <summary>Waits until every server has loaded the mounted certificate, and so trusts the next CA.</summary>
    public Task WaitUntilCertificatesAreLoadedAsync(CancellationToken stop) => WaitForPodsAsync(
        "has not loaded the current certificate",
        async (pod, _) => (await access.Pods.ExecAsync(pod, ["sh", "-c", IsCertificateLoaded], stop)).ExitCode == 0,
        stop);

    /// <summary>Waits until the gateway trusts the next CA. Otherwise it would reject the nodes' next certificate.</summary>
    public async Task WaitForGatewayAsync(CancellationToken stop)
    {
        var authorities = (await MountedSecrets.ReadAsync(access)).GetValueOrDefault("ca.crt", "");
        var certificates = new GatewayCertificates(access, time);
        var pods = await new GatewayPods(access, time).ListAsync(stop);
        await WaitForPodsAsync(pods, "has not loaded the current certificate", async (pod, isFirstTry) =>
        {
            var isCurrent = await certificates.AreLoadedAsync(pod, authorities, stop);
            if (!isCurrent && isFirstTry)
                await RequestSyncAsync(pod, stop);
            return isCurrent;
        }, stop);
    }

    /// <summary>Waits until the proxies of the primary Service have the files with which they ask the nodes for their roles.</summary>
    public async Task WaitForProxiesAsync(CancellationToken stop)
    {
        const string Print = $"""cd "$SECRETS_DIR" && cat {AclUsers.Replication} ca.crt 2>/dev/null; true""";
        var files = await MountedSecrets.ReadAsync(access);
        var current = files.GetValueOrDefault(AclUsers.Replication) + files.GetValueOrDefault("ca.crt");
        var selector = $"{access.Selector},{KubernetesLabels.ProxiesSelector}";
        var pods = await access.Cluster.ListPodsAsync(access.Namespace, selector, stop);
        await WaitForPodsAsync(pods, "has not received the current Secrets", async (pod, isFirstTry) =>
        {
            var serves = PodClient.IsReady(await access.Pods.FindAsync(pod, stop));
            var isCurrent = !serves || (await access.Pods.ExecAsync(pod, "proxy", ["sh", "-c", Print], stop)).Output == current;
            if (!isCurrent && isFirstTry)
                await RequestSyncAsync(pod, stop);
            return isCurrent;
        }, stop);
    }

    private async Task WaitForPodsAsync(string timeoutReason, Func<string, bool, Task<bool>> isDone, CancellationToken stop) =>
        await WaitForPodsAsync(await access.Pods.ListAsync(stop), timeoutReason, isDone, stop);

    /// <param name="timeoutReason">What the error says about a pod that is not done in time.</param>
    /// <param name="isDone">Gets the pod's name, and whether this is the first attempt.</param>
    private async Task WaitForPodsAsync(
        IEnumerable<V1Pod> pods, string timeoutReason, Func<string, bool, Task<bool>> isDone, CancellationToken stop)
    {
        await Parallel.ForEachAsync(pods, new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = stop }, async (pod, token) =>
        {
            var tries = 0;
            if (!await Polling.UntilAsync(() => TryAsync(() => isDone(pod.Name(), tries++ == 0)), s_timeout, s_pause, time, token))
                throw CommandException.Failed("secrets-not-delivered", $"{pod.Name()}: {timeoutReason}. See `kubectl describe pod {pod.Name()} -n {access.Namespace}`");
        });
    }

    // A container that is restarting refuses the command.
    private static async Task<bool> TryAsync(Func<Task<bool>> ask)
    {
        try
        {
            return await ask();
        }
        catch (CommandException e) when (e.Code is not (ClusterErrors.Forbidden or ClusterErrors.Unauthorized))
        {
            return false;
        }
    }

    // Changes the pod so that the kubelet refreshes its volumes now. Otherwise that happens about once a minute.
    private async Task RequestSyncAsync(string pod, CancellationToken stop)
    {
        var metadata = new JsonObject { ["name"] = pod, ["annotations"] = new JsonObject { ["redisinfra.io/secrets-changed"] = time.GetUtcNow() } };
        try
        {
            await _objects.PatchAsync(new() { ["apiVersion"] = "v1", ["kind"] = "Pod", ["metadata"] = metadata }, stop);
        }
        catch (CommandException e) when (e.Code == ClusterErrors.Forbidden)
        {
            // The pod still gets the Secrets at the kubelet's next periodic refresh.
        }
    }

    private async Task RunFormJobAsync(JsonObject manifest, CancellationToken stop)
    {
        var job = KubernetesJson.Deserialize<V1Job>(manifest.ToJsonString());
        job.Metadata.Name = null;
        job.Metadata.GenerateName = $"{access.Name}-form-";
        stop.ThrowIfCancellationRequested();
        job = await TemporaryJob.SubmitWithRetriesAsync(access, job.Metadata, job.Spec, TemporaryJob.SecondsKeptAfterEnd);
        var name = job.Name();
        Task<V1Job> ReadAsync() => access.Cluster.CallAsync(
            TemporaryJob.Right("get", access.Namespace),
            (api, token) => api.BatchV1.ReadNamespacedJobAsync(name, access.Namespace, cancellationToken: token),
            stop);
        static bool IsComplete(V1Job job) => job.Status is { Succeeded: > 0, Active: not > 0 };
        static bool HasFailed(V1Job job) => job.Status?.Conditions?.Any(condition => condition is { Type: "Failed", Status: "True" }) == true;

        // A running pod counts as progress, because `form` ends by itself when the deployment makes none.
        var timesSeenRunning = 0L;
        async Task<long> MeasureAsync() => (await ReadAsync()).Status?.Ready > 0 ? ++timesSeenRunning : timesSeenRunning;

        var last = await Polling.UntilAsync(ReadAsync, current => IsComplete(current) || HasFailed(current) ? 0 : 1, MeasureAsync, s_timeout, s_pause, time, stop);
        if (!IsComplete(last))
            throw CommandException.Failed("form-failed", $"{access.Name}: Job {name} did not complete. See `kubectl logs job/{name} -n {access.Namespace}`");
    }
}
