using k8s.Models;

namespace RedisInfra.DayTwo;

/// <summary>Makes the pod of <c>import</c> or <c>compare</c> from that of the verification Job, which has the image and meets the cluster's rules.</summary>
internal static class ImportPod
{
    public const string Container = "import";
    public const string TargetsKey = "targets.json";
    public const string RequestKey = "request.json";

    /// <summary>The file whose creation requests the cut-over.</summary>
    public const string CutOverFile = $"{ScratchPath}/cut-over";

    /// <summary>Longer than an interrupted cut-over tries to make the source take writes again.</summary>
    public const int StopSeconds = 120;

    /// <summary>The component and the container of the Job that the pod is made from.</summary>
    public const string Model = "verification";

    private const string ScratchPath = "/tmp";
    private const string SecretPath = "/etc/redis-import";
    private const int ReadableByGroup = 0b100_100_000;

    /// <summary>A comparison holds both sides' copies of a key of up to 128 MiB.</summary>
    private const string LeastMemoryLimit = "1Gi";

    // The deployment's NetworkPolicy selects pods by name and instance, and would keep this pod from the source. The others are the Job's.
    private static readonly string[] s_droppedLabels =
    [
        KubernetesLabels.Name, KubernetesLabels.Instance,
        "controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name",
    ];

    /// <param name="command">The verifier's command.</param>
    /// <param name="secret">The Secret with <see cref="TargetsKey"/> and <see cref="RequestKey"/>.</param>
    public static V1PodTemplateSpec From(V1PodTemplateSpec verification, string deployment, string command, string secret)
    {
        var pod = verification.Spec;
        var container = pod.Containers.First(each => each.Name == Model);
        container.Name = Container;
        container.Args = [command, $"{SecretPath}/{TargetsKey}", $"{SecretPath}/{RequestKey}", BackupCronJob.ProtocolOption, BackupCronJob.Protocol];
        container.VolumeMounts = [new() { Name = "request", MountPath = SecretPath, ReadOnlyProperty = true }, new() { Name = "tmp", MountPath = ScratchPath }];
        RaiseMemoryLimit(container.Resources?.Limits);

        pod.Containers = [container];
        pod.InitContainers = null;
        // The scratch volume has no size limit, because it holds a copy of the source's data.
        pod.Volumes =
        [
            new() { Name = "request", Secret = new() { SecretName = secret, DefaultMode = ReadableByGroup } },
            new() { Name = "tmp", EmptyDir = new() },
        ];
        pod.AutomountServiceAccountToken = false;
        pod.TerminationGracePeriodSeconds = StopSeconds;
        return new() { Metadata = MetadataOf(verification.Metadata, deployment, command), Spec = pod };
    }

    /// <summary>Returns the label selector of the pods that run a command for a deployment.</summary>
    public static string SelectorOf(string deployment, string command) =>
        $"{KubernetesLabels.Client}={deployment},{KubernetesLabels.Component}={command}";

    /// <summary>Returns whether the pod's container runs, or may yet start.</summary>
    public static bool IsAtWork(V1Pod pod)
    {
        var state = TemporaryJob.StateOf(pod, Container);
        var hasEnded = state?.Terminated is not null || pod.Status?.Phase is "Failed" or "Succeeded";
        return !hasEnded && (state?.Running is not null || pod.Metadata.DeletionTimestamp is null);
    }

    private static void RaiseMemoryLimit(IDictionary<string, ResourceQuantity>? limits)
    {
        var least = new ResourceQuantity(LeastMemoryLimit);
        if (limits is not null && limits.TryGetValue("memory", out var limit) && limit.ToInt64() < least.ToInt64())
            limits["memory"] = least;
    }

    private static V1ObjectMeta MetadataOf(V1ObjectMeta verification, string deployment, string command)
    {
        var labels = verification.Labels.ExceptBy(s_droppedLabels, label => label.Key, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        labels[KubernetesLabels.Component] = command;
        labels[KubernetesLabels.Client] = deployment;

        // An evicted import cannot resume, so autoscalers must leave its Kubernetes node alone.
        var annotations = new Dictionary<string, string>(verification.Annotations?.AsEnumerable() ?? [], StringComparer.Ordinal)
        {
            ["cluster-autoscaler.kubernetes.io/safe-to-evict"] = "false",
            ["karpenter.sh/do-not-disrupt"] = "true",
        };
        return new() { Labels = labels, Annotations = annotations };
    }
}
