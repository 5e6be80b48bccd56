using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using k8s.Models;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Loads a snapshot in a pod of its own, with a data node's image, modules and memory. In a node's pod, the load could exhaust that node's memory.</summary>
internal sealed class RestoreDrillPod(KubernetesAccess access, TimeProvider time)
{
    private const string Purpose = "restore-drill";
    private const string Container = "redis";
    private const string DataVolume = "data";
    private const int DeadlineSeconds = 3600;

    /// <summary>Shell text for a data node's container. Its arguments are further options for the server.</summary>
    public const string Rehearse = $"""
        grep -E '^(databases|loadmodule) ' "$CONFIG/redis.conf" >/data/drill.conf
        TMPDIR=/data sh {KubernetesLayout.ScriptsPath}/{NodeScripts.Rehearsal} --include /data/drill.conf "$@"
        """;

    // $0 is the snapshot's length, because an API server before Kubernetes 1.30 cannot signal the end of the input.
    private const string Load = $"""head -c "$0" | ({Rehearse})""";

    /// <summary>Returns a data node's pod with only its server's container, which sleeps. Returns null if the deployment has none.</summary>
    public static async Task<V1PodTemplateSpec?> FindIdleNodeAsync(KubernetesAccess access, CancellationToken stop)
    {
        var sets = await access.Objects.ListStatefulSetsAsync(stop);
        if (sets.Select(set => set.Spec.Template).FirstOrDefault(each => each.GetLabel(KubernetesLabels.Component) == "data") is not { } template)
            return null;
        MakeIdle(template.Spec);
        template.Metadata = MetadataOf(template.Metadata);
        return template;
    }

    /// <inheritdoc cref="Verification.TemporaryServer"/>
    public async Task<string?> LoadAsync(string file, ImmutableArray<string> options, Stream output, CancellationToken stop)
    {
        if (await FindIdleNodeAsync(access, stop) is not { } template)
            return "did not start, because the deployment has no StatefulSet of data nodes";
        ScratchRequest.AddTo(template.Spec.Containers[0], new FileInfo(file).Length);
        await using var job = await TemporaryJob.CreateAsync(access, Purpose, new() { Template = template, ActiveDeadlineSeconds = DeadlineSeconds }, time);
        var pod = await job.WaitForStartAsync(Container, stop);

        await using var snapshot = File.OpenRead(file);
        using var errors = new MemoryStream();
        string[] command = ["sh", "-c", Load, snapshot.Length.ToString(CultureInfo.InvariantCulture), .. options];
        var exitCode = await access.Pods.ExecAsync(pod, command, new ExecStreams(snapshot, output, errors), stop);
        return exitCode == 0 ? null : $"exited with {exitCode}: {Encoding.UTF8.GetString(errors.ToArray()).Trim()}";
    }

    /// <summary>Drops what Services, disruption budgets and Prometheus select nodes by. The NetworkPolicy still applies.</summary>
    private static V1ObjectMeta MetadataOf(V1ObjectMeta node)
    {
        static Dictionary<string, string>? Without(string prefix, IDictionary<string, string>? entries) =>
            entries?.Where(entry => !entry.Key.StartsWith(prefix, StringComparison.Ordinal)).ToDictionary(StringComparer.Ordinal);

        var labels = Without("redisinfra.io/", node.Labels)!;
        labels[KubernetesLabels.Component] = Purpose;
        return new() { Labels = labels, Annotations = Without("prometheus.io/", node.Annotations) };
    }

    private static void MakeIdle(V1PodSpec pod)
    {
        var server = pod.Containers.First(container => container.Name == Container);
        server.Command = ["sleep", DeadlineSeconds.ToString(CultureInfo.InvariantCulture)];
        (server.StartupProbe, server.LivenessProbe, server.ReadinessProbe, server.Lifecycle, server.Ports) = (null, null, null, null, null);
        pod.Containers = [server];
        pod.Volumes = [.. pod.Volumes.Where(volume => volume.Name != DataVolume), new() { Name = DataVolume, EmptyDir = new() }];
        pod.Affinity?.PodAntiAffinity = null;
        pod.TopologySpreadConstraints = null;
        pod.PriorityClassName = null; // a drill must not preempt other pods
        pod.RestartPolicy = "Never";
        pod.TerminationGracePeriodSeconds = 1;
    }
}
