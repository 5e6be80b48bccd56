using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Pulumi;
using Pulumi.Kubernetes.Batch.V1;
using Pulumi.Kubernetes.Networking.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers the backup CronJob. Its pods have the same restrictions as all others, plus egress to the backup storage.</summary>
internal sealed class KubernetesBackup(PlatformRequest request, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    public const string Purpose = "backup";
    public const string ClusterCaVolume = "backup-cluster-ca";

    private const string Volume = "/backups";
    private const string CredentialsPath = "/etc/redis-backup";
    private const int Retries = 2;

    /// <summary>A run that cannot start within this time is skipped, so that missed backups do not pile up.</summary>
    private const int StartDeadlineSeconds = 3600;

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <param name="jobs">Builds the pod specification, which is the same as for the other Jobs.</param>
    /// <param name="verification">The verification Job. The first backup waits for it, so that no drill interrupts the backup.</param>
    public void Register(KubernetesJobs jobs, string image, BackupSettings backup, BackupTarget to, Resource targets, Resource verification)
    {
        var container = ContainerOf(jobs, image, Purpose, backup, to);
        var spec = jobs.Specification(Purpose, "Never", Retries, container, [jobs.Targets(), .. Volumes(to)]);
        _ = new CronJob($"{request.Name}-{Purpose}", new CronJobArgs
        {
            Metadata = metadata.Of(names.With(Purpose), Purpose),
            Spec = new CronJobSpecArgs
            {
                Schedule = backup.Schedule!,
                TimeZone = "Etc/UTC",
                ConcurrencyPolicy = "Forbid",
                StartingDeadlineSeconds = StartDeadlineSeconds,
                JobTemplate = new JobTemplateSpecArgs { Spec = spec },
            },
        }, request.Child([targets]));
        Resource[] egress = platform.NetworkPolicy.Enabled && to.Pvc is null ? [RegisterEgressPolicy(to)] : [];

        // Rendered Jobs all start at once, so the backup would fail before the nodes are up.
        if (!platform.Engine.IsEmbedded)
            FirstBackupJob.Register(jobs, spec, to, request.Deployment.Plan.Shape, [verification, .. egress]);
        if (backup.Continuous)
        {
            var archiver = ContainerOf(jobs, image, "archive", backup, to);
            new KubernetesArchiver(request, platform, names, metadata).Register(jobs, archiver, [jobs.Targets(), .. Volumes(to)], backup, targets);
        }
    }

    private ContainerArgs ContainerOf(KubernetesJobs jobs, string image, string command, BackupSettings backup, BackupTarget to)
    {
        var container = jobs.Verifier(Purpose, image,
        [
            command, KubernetesJobs.TargetsFile,
            "--stack", platform.Stack!,
            "--keep", backup.Keep.ToString(CultureInfo.InvariantCulture),
            "--to", JsonSerializer.Serialize(WithPodPaths(to), s_json),
        ]);
        container.VolumeMounts.AddRange(
        [
            Pods.Mount(ClusterCaVolume, BackupOwnerInputs.MountPath),
            .. to.Pvc is null ? Array.Empty<VolumeMountArgs>() : [Pods.Mount("backups", Volume, readOnly: false)],
            .. to.Credentials is null ? Array.Empty<VolumeMountArgs>() : [Pods.Mount("credentials", CredentialsPath)],
        ]);
        return container;
    }

    /// <summary>Returns the backup target with the paths that it has inside the pod.</summary>
    private static BackupTarget WithPodPaths(BackupTarget to) => to with
    {
        Directory = to.Pvc is null ? null : Volume,
        Pvc = null,
        Credentials = to.Credentials is null ? null : $"{CredentialsPath}/credentials",
    };

    private static IEnumerable<VolumeArgs> Volumes(BackupTarget to)
    {
        yield return Pods.ConfigMap(ClusterCaVolume, BackupOwnerInputs.RootCa);
        if (to.Pvc is { } claim)
            yield return new VolumeArgs { Name = "backups", PersistentVolumeClaim = new PersistentVolumeClaimVolumeSourceArgs { ClaimName = claim } };
        if (to.Credentials is { } secret)
            yield return new VolumeArgs
            {
                Name = "credentials",
                Secret = new SecretVolumeSourceArgs { SecretName = secret, DefaultMode = Pods.ReadableByGroup },
            };
    }

    // The deployment's NetworkPolicy allows no egress to the storage. Port 443 is always opened, because the cloud's identity endpoints use HTTPS.
    private NetworkPolicy RegisterEgressPolicy(BackupTarget to)
    {
        var port = new Uri(to.Endpoint ?? to.AzureBlob ?? "https://s3").Port;
        return new NetworkPolicy($"{request.Name}-{Purpose}", new NetworkPolicyArgs
        {
            Metadata = metadata.Of(names.With(Purpose), Purpose),
            Spec = new NetworkPolicySpecArgs
            {
                PodSelector = metadata.SelectorArgs(Purpose),
                PolicyTypes = { "Egress" },
                Egress = { new NetworkPolicyEgressRuleArgs { Ports = [.. new[] { 443, port }.Distinct().Select(p => KubernetesPolicies.Port(p))] } },
            },
        }, request.Child());
    }
}
