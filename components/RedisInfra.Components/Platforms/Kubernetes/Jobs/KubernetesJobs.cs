using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Batch.V1;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers the Jobs that run once after each change: the form Job, which reconciles the deployment, and the verification Job.</summary>
internal sealed class KubernetesJobs(
    PlatformRequest request, RedisPlan plan, Credentials credentials, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    // Images may have to be pulled first. An attempt ends after a minute without progress, and the backoff between attempts grows.
    // The deadline is long because the time to move slots, or to recover from a drill, depends on the data.
    private const int FormRetries = 8;
    private const int DeadlineSeconds = 6 * 3600;

    public const string ClientInitContainer = "copy-client";

    private const string FormPurpose = "form";
    private const string VerificationPurpose = "verification";
    private const string TargetsPath = "/etc/redis-verification";
    private const string WorkloadIdentityLabel = "azure.workload.identity/use";

    // Makes Pulumi replace a failed Job. Otherwise the next update would wait for the same failed Job again.
    private static readonly ImmutableSortedDictionary<string, string> s_replaceIfFailed =
        ImmutableSortedDictionary<string, string>.Empty.Add("pulumi.com/replaceUnready", "true");

    /// <summary>The file that describes the deployment to the verifier.</summary>
    public const string TargetsFile = $"{TargetsPath}/targets.json";

    private readonly RedisSettings _settings = request.Settings;
    private readonly Pods _pods = new(platform, request.Settings, names);
    private readonly BackupSecrets _backupSecrets = new(request.Settings.Tls);

    /// <summary>Registers the Job that bootstraps, repairs and rescales the deployment.</summary>
    public (Job Job, Output<string> Revision, TrackedInput? Tracked) Form(IEnumerable<Resource> after)
    {
        var container = _pods.Container("form", platform.Image, platform.Resources.Form ?? new(), "64Mi", "50m");
        container.Command = ["sh", $"{Pods.ScriptsPath}/push.sh"];
        var (revision, input) = JobRevision.NeverRepeating(request, Revision);

        // The last retries are five minutes apart. That is enough for a few pods to restart, if each takes a minute to save its data.
        var job = Run(
            FormPurpose, "OnFailure", FormRetries + (int)plan.Shape.Stop.TotalMinutes, container, [], after,
            revision, timeout: TimeSpan.FromSeconds(DeadlineSeconds));
        return (job, revision, input);
    }

    /// <summary>
    /// Registers the Job that verifies the deployment inside the cluster, and the backup CronJob if there is a schedule. If the Job fails, the update fails.
    /// </summary>
    /// <param name="targets">The verifier's description of the deployment, with the operator's password. It resolves once the deployment has been bootstrapped.</param>
    public Job Verify(string image, Output<string> targets)
    {
        var secret = new Secret($"{request.Name}-verification", new SecretArgs
        {
            Metadata = metadata.Of(names.Verification, "verification"),
            Type = "Opaque",
            StringData = new InputMap<string> { { "targets.json", Output.CreateSecret(targets) } },
        }, request.Child());

        var kinds = _settings.Verification.Drills.Distinct().ToList();
        var drills = kinds.SelectMany(d => new[] { "--drill", WireName.Of(d) });
        // The provider takes only a fixed timeout, and after each drill the nodes may have to load and synchronize their data.
        var timeout = TimeSpan.FromHours(1) + (kinds.Count * plan.Shape.Rollout);
        var container = Verifier(VerificationPurpose, image, [TargetsFile, .. drills]);
        List<VolumeArgs> volumes = [Targets()];
        List<Resource> after = [secret, .. platform.DrillPods ? new PodDrillRights(request, plan, platform, names, metadata).Register() : []];
        if (_settings.Verification.Probe is { } url && kinds.Count > 0)
        {
            var probe = new JobProbe(request, platform, names, metadata);
            JobProbe.AddTo(container);
            volumes.Add(probe.Volume());
            after.AddRange(probe.Register(url));
        }

        // No retries, because a drill that fails once has failed even if a retry would pass.
        var job = Run(
            VerificationPurpose, "Never", tries: 0, container, [.. volumes], after,
            Revision, timeout, platform.DrillPods ? names.Verification : null);
        if (_settings.Backup is { To: { } to, Schedule: not null } backup)
            new KubernetesBackup(request, platform, names, metadata).Register(this, image, backup, to, secret, job);
        return job;
    }

    /// <summary>Builds the verifier's container. It reads the applications' passwords and the certificates from mounted Secrets, if its pod has them.</summary>
    /// <param name="arguments">The verifier's arguments, which must include <see cref="TargetsFile"/>.</param>
    public ContainerArgs Verifier(string name, string image, ImmutableArray<string> arguments)
    {
        var container = _pods.Container(name, image, platform.Resources.Jobs, "256Mi", "100m");
        var readsPasswords = HasAllSecrets(name) && _settings.Auth.Enabled;
        var readsTlsFiles = HasAllSecrets(name) ? _settings.Tls.Enabled : _backupSecrets.ReadsTlsFiles;
        container.Args =
        [
            .. arguments,
            .. readsPasswords ? ["--password", $"{Pods.PasswordsPath}/{AclUsers.Application}", .. UserPasswords()] : Array.Empty<string>(),
            .. readsTlsFiles ? ["--certificates", Pods.PasswordsPath] : Array.Empty<string>(),
        ];
        container.VolumeMounts = [Pods.Mount("targets", TargetsPath)];
        return container;
    }

    /// <summary>Returns the volume that holds <see cref="TargetsFile"/>.</summary>
    public VolumeArgs Targets() => new()
    {
        Name = "targets",
        Secret = new SecretVolumeSourceArgs { SecretName = names.Verification, DefaultMode = Pods.ReadableByGroup },
    };

    /// <summary>Registers a Job that is replaced, and so runs again, whenever <paramref name="revision"/> changes.</summary>
    /// <remarks>
    /// The Job has no name, so the provider gives each replacement a new one. A name derived from the settings would still exist when a failed change is
    /// reverted. Deleting the old Job first is no remedy: Pulumi would also delete the user's resources that hold the connection string.
    /// </remarks>
    /// <param name="timeout">How long Pulumi waits for the Job to end.</param>
    private Job Run(
        string purpose, string restartPolicy, int tries, ContainerArgs container, ImmutableArray<VolumeArgs> volumes, IEnumerable<Resource> after,
        Output<string> revision, TimeSpan timeout, string? account = null) =>
        Run(purpose, Specification(purpose, restartPolicy, tries, container, volumes, account, revision), after, timeout);

    /// <summary>Registers a Job that is replaced, and so runs again, whenever its pod template changes or it has failed.</summary>
    public Job Run(string purpose, JobSpecArgs spec, IEnumerable<Resource> after, TimeSpan timeout)
    {
        var options = request.Child(after);
        options.CustomTimeouts = new CustomTimeouts { Create = timeout, Update = timeout };
        var job = new Job($"{request.Name}-{purpose}", new JobArgs
        {
            Metadata = metadata.Of(name: null, purpose, s_replaceIfFailed),
            Spec = spec,
        }, options);
        _ = JobProgress.ShowAsync(job, purpose, request, platform);

        // The form Job is created only when the nodes and the gateway are ready, so its watch covers their rollout too.
        var components = purpose == FormPurpose ? $"{purpose},data,sentinel,{ExternalGateway.Component}" : purpose;
        StartProgress.Show(request, platform, job, $"{KubernetesLabels.Component} in ({components}),!{KubernetesArchiver.Label}");
        return job;
    }

    public JobSpecArgs Specification(
        string purpose, string restartPolicy, int tries, ContainerArgs container, ImmutableArray<VolumeArgs> volumes, string? account = null,
        Output<string>? revision = null)
    {
        var (pod, spec) = PodOf(purpose, restartPolicy, container, volumes, account, revision);
        return new JobSpecArgs
        {
            BackoffLimit = tries,
            ActiveDeadlineSeconds = DeadlineSeconds,
            Template = new PodTemplateSpecArgs { Metadata = pod, Spec = spec },
        };
    }

    /// <summary>Builds a Job's pod. Every Job mounts the scripts. Only a Job with its own service account gets a token.</summary>
    public (ObjectMetaArgs Metadata, PodSpecArgs Spec) PodOf(
        string purpose, string restartPolicy, ContainerArgs container, ImmutableArray<VolumeArgs> volumes, string? account = null,
        Output<string>? revision = null)
    {
        var hasAllSecrets = HasAllSecrets(purpose);
        container.Env =
        [
            Pods.Variable("NODE_HOME", "/tmp"),
            Pods.Variable("CONF_DIR", Pods.ConfigurationPath),
            Pods.Variable("SECRETS_DIR", Pods.PasswordsPath),
            .. hasAllSecrets ? _pods.ApplicationsVariable() : [],
            // The verifier must find the user's short names, such as a backup store's. It adds a final dot to the deployment's.
            .. purpose == FormPurpose ? [PodResolver.NoSearch()] : Array.Empty<EnvVarArgs>(),
        ];
        if (purpose == KubernetesBackup.Purpose)
            container.Env.Add(Pods.Variable(BackupOwnerInputs.ProjectVariable, Deployment.Instance.ProjectName));
        container.VolumeMounts.AddRange(
        [
            Pods.Mount("scripts", Pods.ScriptsPath),
            Pods.Mount("configuration", Pods.ConfigurationPath),
            Pods.Mount("tmp", "/tmp", readOnly: false),
            .. _pods.PasswordsMount(),
            .. hasAllSecrets ? _pods.ApplicationsMount() : [],
        ]);
        var spec = _pods.Spec(restartPolicy, purpose == KubernetesBackup.Purpose ? platform.BackupServiceAccount : null);
        if (account is not null)
        {
            spec.ServiceAccountName = account;
            spec.AutomountServiceAccountToken = true;
        }

        if (purpose == VerificationPurpose && !platform.DrillPods && _settings.Verification.Drills.Contains(DrillKind.Graceful))
        {
            spec.InitContainers = [CopyClient()];
        }

        spec.Containers = [container];
        spec.Volumes =
        [
            _pods.Scripts(),
            Pods.ConfigMap("configuration", names.Form),
            Pods.Scratch("tmp"),
            .. hasAllSecrets ? _pods.Passwords() : _pods.Passwords(BackupSecrets.PasswordFiles, _backupSecrets.TlsFiles),
            .. hasAllSecrets ? _pods.Applications() : [],
            .. volumes,
        ];
        var pod = metadata.OfPod(purpose, shard: null, ImmutableSortedDictionary<string, string>.Empty);
        if (revision is not null)
        {
            pod.Annotations.Add(JobRevision.Annotation, revision);
        }

        // Azure's webhook gives the account's identity only to pods with this label.
        var hasAzureIdentity = platform.BackupServiceAccount is not null && _settings.Backup.To is { AzureBlob: not null, Credentials: null };
        if (purpose == KubernetesBackup.Purpose && hasAzureIdentity && !platform.Labels.Entries.ContainsKey(WorkloadIdentityLabel))
        {
            pod.Labels.Add(WorkloadIdentityLabel, "true");
        }

        return (pod, spec);
    }

    /// <summary>Whether a Job sets or checks every user's password. Any other pod gets only the <see cref="BackupSecrets"/>.</summary>
    private static bool HasAllSecrets(string purpose) => purpose is FormPurpose or VerificationPurpose;

    /// <summary>Supplies the client that the switchover script needs. This container has the verifier's resources, so the pod requests no more.</summary>
    private ContainerArgs CopyClient()
    {
        var container = _pods.Container(ClientInitContainer, platform.Image, platform.Resources.Jobs, "256Mi", "100m");
        container.Command = ["sh", $"{Pods.ScriptsPath}/copy-client.sh", KubernetesLayout.ClientPath];
        container.VolumeMounts = [Pods.Mount("scripts", Pods.ScriptsPath), Pods.Mount("tmp", "/tmp", readOnly: false)];
        return container;
    }

    private IEnumerable<string> UserPasswords() => _settings.Auth.Users.Keys
        .SelectMany(user => new[] { "--user-password", $"{user}={Pods.ApplicationsPath}/{KubernetesFiles.PasswordKeyOf(user)}" });

    private Output<string> Revision => JobRevision.Of(plan, platform, _settings, credentials);
}
