using System.Globalization;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Topology;
using KubernetesDeployment = Pulumi.Kubernetes.Apps.V1.Deployment;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers the archiver of continuous backups. Its pod is a backup pod, so it has the same identity, policies and patches.</summary>
internal sealed class KubernetesArchiver(PlatformRequest request, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    private const string SpoolVolume = "archiver-spool";
    private const string SpoolPath = "/archiver-spool";
    private const string Name = $"{KubernetesBackup.Purpose}-archiver";

    /// <summary>Keeps the CronJob's pods out of the Deployment's selector.</summary>
    public const string Label = "redisinfra.io/archiver";

    /// <summary>Kubernetes' default of five minutes would outlast the nodes' replication backlog. Two archivers do no harm.</summary>
    private const int SecondsOnLostHost = 30;

    private static readonly string[] s_lostHostTaints = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

    /// <param name="container">The backup container, with the archiver's arguments.</param>
    public void Register(KubernetesJobs jobs, ContainerArgs container, IEnumerable<VolumeArgs> volumes, BackupSettings backup, Resource targets)
    {
        if (backup.ArchiveDays is { } days)
            container.Args.Add(string.Create(CultureInfo.InvariantCulture, $"--days={days}"));
        if (backup.MetricsPort is { } port)
        {
            container.Args.Add(string.Create(CultureInfo.InvariantCulture, $"--metrics-port={port}"));
            // A port named `metrics` would be scraped as a node.
            container.Ports.Add(new ContainerPortArgs { Name = "archive-metrics", ContainerPortValue = port });
        }

        container.VolumeMounts.Add(Pods.Mount(SpoolVolume, SpoolPath, readOnly: false));
        var spool = new VolumeArgs { Name = SpoolVolume, EmptyDir = new EmptyDirVolumeSourceArgs { SizeLimit = "1Gi" } };
        var (pod, spec) = jobs.PodOf(KubernetesBackup.Purpose, "Always", container, [.. volumes, spool]);
        container.Env.Add(Pods.Variable("TMPDIR", SpoolPath));
        pod.Labels.Add(Label, "true");
        foreach (var taint in s_lostHostTaints)
            spec.Tolerations.Add(new TolerationArgs { Key = taint, Operator = "Exists", Effect = "NoExecute", TolerationSeconds = SecondsOnLostHost });

        var archiver = new KubernetesDeployment($"{request.Name}-{Name}", new DeploymentArgs
        {
            Metadata = metadata.Of(names.With(Name), KubernetesBackup.Purpose),
            Spec = new DeploymentSpecArgs
            {
                Replicas = 1,
                RevisionHistoryLimit = 5,
                // The new pod normally starts first, so that no write is missed. But a claim may not attach to two Kubernetes nodes.
                Strategy = new DeploymentStrategyArgs { Type = backup.To!.Pvc is null ? "RollingUpdate" : "Recreate" },
                Selector = new LabelSelectorArgs { MatchLabels = Metadata.Map(metadata.Selector(KubernetesBackup.Purpose).Add(Label, "true")) },
                Template = new PodTemplateSpecArgs { Metadata = pod, Spec = spec },
            },
        }, request.Child([targets]));
        StartProgress.Show(request, platform, archiver, Label);
    }
}
