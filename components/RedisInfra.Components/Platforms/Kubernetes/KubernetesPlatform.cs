using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Runs the nodes as pods on a Kubernetes cluster, including AKS, with one StatefulSet per group of nodes.</summary>
/// <remarks>
/// The component takes the Kubernetes provider from its resource options.
/// Each shard of a Redis Cluster has its own StatefulSet, so that removing a shard renumbers no pods. The pods start in parallel, because a node may need
/// its peers to learn its role. They have <c>ndots: 4</c> and <c>LOCALDOMAIN=.</c>, and the verifier adds a final dot, so that no search domain answers
/// for the deployment's names.
/// </remarks>
public sealed record KubernetesPlatform : NodePlatform
{
    private readonly StatedFlag _createsNamespace = new(Value: true, IsStated: false);

    /// <summary>The namespace. Default <c>redis</c>.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText Namespace { get; init; } = "redis";

    /// <summary>
    /// Whether the namespace is created, with the restricted Pod Security Standard enforced. It is never deleted. Default: yes in a stack file, and no in C#.
    /// </summary>
    /// <remarks>
    /// <para>A stack file accepts a namespace that exists. In C#, that fails the update, so set this on only one of a namespace's deployments.</para>
    /// </remarks>
    public bool CreateNamespace { get => _createsNamespace.Value; init => _createsNamespace = new(value, IsStated: true); }

    /// <summary>
    /// The cluster's DNS domain. It is part of the host names by which nodes know each other, so it cannot change once a node has started. Default
    /// <c>cluster.local</c>.
    /// </summary>
    public string ClusterDomain { get; init; } = "cluster.local";

    /// <summary>
    /// The image of Redis 7 or later, or Valkey, with a digest or a tag other than <c>latest</c>. The image's default user does not matter, because the
    /// pods set their own.
    /// </summary>
    /// <remarks>
    /// <para>The default is for new deployments. Without this setting, an existing deployment keeps its minor version of Redis, and gets that version's patches.</para>
    /// </remarks>
    [Reference]
    public SettingsText Image
    {
        get => ServerChoice is { } choice ? new($"docker.io/library/{choice.Image}") : field;
        init => (field, HasImage) = (value, true);
    } = DefaultImages.Server;

    /// <summary>The image of oliver006's redis_exporter.</summary>
    [Reference]
    public SettingsText ExporterImage { get; init; } = $"docker.io/{DefaultImages.Exporter}";

    /// <summary>
    /// The verifier image, which <c>redisinfra image</c> pushes and sets. With it, a Job runs the checks and drills inside the cluster. Scheduled
    /// backups need it. Default: none, so <c>pulumi up</c> runs the checks and drills through the API server.
    /// </summary>
    /// <example>registry.example.com/redis-verifier:1.0.0</example>
    [Reference]
    public SettingsText? VerificationImage { get; init; }

    // Not a setting. The names of existing Jobs are a hash of this record's JSON, which has this entry.
    [JsonInclude]
    internal bool DrillHandover { get; }

    /// <summary>
    /// Whether the verification pod, and no other pod, may delete this deployment's pods. If the <c>crash</c>, <c>restart</c>, <c>freeze</c> or <c>zone</c> drill is
    /// listed, it may also run commands in them. It applies only with <see cref="VerificationImage"/>. Default: no, because it grants RBAC permissions.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Production refuses it. Without it, the Job has no rights and runs only the <c>graceful</c> drill, through the switchover script. With it, the Job
    /// gets its own ServiceAccount, whose Role names only this deployment's pods. Your credentials must be allowed to grant those rights, and anyone who
    /// can run a pod under that account has them too. The <c>zone</c> drill also lists the namespace's pods and EndpointSlices.
    /// </para>
    /// <para>
    /// A NetworkPolicy cannot select the API server, so the pod may connect to any address on ports 443 and 6443. For another port, add a policy for pods
    /// labelled <c>app.kubernetes.io/component: verification</c>. If the pod is killed during <c>freeze</c>, delete the paused pod.
    /// </para>
    /// </remarks>
    public bool DrillPods { get; init; }

    /// <summary>The names of the Secrets used to pull images.</summary>
    /// <example>["registry"]</example>
    [Reference]
    public SettingsTextList ImagePullSecrets { get; init; } = [];

    /// <summary>When Kubernetes pulls images. Default: only if the image is not already present.</summary>
    public PullPolicy ImagePullPolicy { get; init; } = PullPolicy.IfNotPresent;

    /// <summary>Additional containers in each data node's pod.</summary>
    /// <example>[{ "name": "logs", "image": "docker.io/fluent/fluent-bit:4.0.1" }]</example>
    public SettingsList<Sidecar> Sidecars { get; init; } = [];

    /// <summary>Additional read-only volumes in each data node's pod.</summary>
    /// <example>[{ "name": "logs", "path": "/etc/logs", "configMap": "fluent-bit" }]</example>
    public SettingsList<PodVolume> Volumes { get; init; } = [];

    /// <summary>A Service that follows the primary of <c>sentinel</c> or <c>replication</c>.</summary>
    public PrimaryServiceSettings PrimaryService { get; init; } = new();

    /// <summary>The user and group ids of all pods. Default 999.</summary>
    /// <remarks>
    /// <para>A change restarts the pods one at a time, and Kubernetes gives each volume's files to <c>fsGroup</c>. Root is refused.</para>
    /// </remarks>
    public SecurityContextSettings SecurityContext { get; init; } = new();

    /// <summary>
    /// The name of an additional Service for the primary, such as <c>redis-master</c>, for applications that expect that name. With <c>cluster</c>, it
    /// leads to the cluster's nodes. The certificate covers the name.
    /// </summary>
    /// <example>redis-master</example>
    public string? Alias { get; init; }

    /// <summary>The name of an additional Service for the sentinels, for applications that expect that name. The certificate covers the name.</summary>
    /// <remarks>
    /// <para>Like the Bitnami chart's Service, it also has the data port, which leads to any data node. Use that port only for reads.</para>
    /// </remarks>
    /// <example>redis</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? SentinelAlias { get; init; }

    /// <summary>
    /// The IP families of the Services: one or both, with the primary family first. The cluster must support each family, and the first cannot be
    /// changed later. Default: the cluster's primary family.
    /// </summary>
    /// <example>["IPv6", "IPv4"]</example>
    public SettingsList<IpFamily> IpFamilies { get; init; } = [];

    /// <summary>How the deployment is exposed outside the cluster. Default: not exposed.</summary>
    public ServiceSettings Service { get; init; } = new();

    public StorageSettings Storage { get; init; } = new();

    public CpuSettings Cpu { get; init; } = new();

    /// <summary>Memory and CPU for sentinels, exporters, proxies and Jobs.</summary>
    public RoleResources Resources { get; init; } = new();

    /// <summary>When pods restart to apply a change that needs a restart. Default: immediately, one at a time.</summary>
    public UpdateStrategy UpdateStrategy { get; init; } = UpdateStrategy.RollingUpdate;

    /// <summary>How strictly a shard's pods are spread over Kubernetes nodes. Default: best effort.</summary>
    /// <remarks>
    /// <para>
    /// With <c>required</c>, a pod stays pending instead of sharing a Kubernetes node with another pod of its shard.
    /// </para>
    /// </remarks>
    public Spread Spread { get; init; } = Spread.Preferred;

    /// <summary>How strictly a shard's pods, the sentinels and the proxies are spread over zones. Default: best effort.</summary>
    /// <remarks>
    /// <para>
    /// With <c>required</c>, the pods use at least two zones, and no zone gets two pods more than another. Kubernetes nodes without the label
    /// <c>topology.kubernetes.io/zone</c> run none of them. Kubernetes 1.26 does not enforce the two zones.
    /// </para>
    /// <para>Set it before the first deployment. A zonal volume cannot move, so a pod whose volume is in the wrong zone would stay pending.</para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public Spread ZoneSpread { get; init; }

    /// <summary>An existing ServiceAccount for the pods. It needs no rights, and its token is not mounted. Default: the deployment creates one.</summary>
    /// <remarks>
    /// <para>With <c>drillPods</c>, the verification Job keeps its own account, so that no other pod gets its rights.</para>
    /// </remarks>
    /// <example>redis-pods</example>
    [Reference]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsText? ServiceAccount { get; init; }

    /// <summary>
    /// An existing ServiceAccount for the pods of scheduled backups alone, such as one with a cloud identity that may write to the backup storage. Default:
    /// the account of the other pods.
    /// </summary>
    /// <example>redis-backups</example>
    [Reference]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsText? BackupServiceAccount { get; init; }

    /// <summary>Changes to the generated objects, for fields that have no setting. They are applied in order.</summary>
    /// <example>[{ "role": "jobs", "kind": "Pod", "patch": "metadata: { annotations: { linkerd.io/inject: disabled } }" }]</example>
    [JsonIgnore] // JobRevision adds them, because an empty list in this record's JSON would run the Jobs of existing deployments again
    public SettingsList<KubernetesPatch> Patches { get; init; } = [];

    public NetworkPolicySettings NetworkPolicy { get; init; } = new();

    /// <summary>How Prometheus finds the exporters. Default: by the pods' annotations.</summary>
    public ScrapeBy Scrape { get; init; } = ScrapeBy.Annotations;

    /// <summary>The scrape interval of the PodMonitor or ServiceMonitor, rounded up to seconds. Default 15s.</summary>
    /// <example>30s</example>
    [Between("1s", "2m", Because = "the alerts need two samples in five minutes")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan? ScrapeInterval { get; init; }

    /// <summary>The pods' priority class. Default: the cluster's.</summary>
    /// <example>high</example>
    [Reference]
    public SettingsText? PriorityClass { get; init; }

    /// <summary>Labels that a Kubernetes node must have to run the pods.</summary>
    /// <example>{ "pool": "redis" }</example>
    public SettingsMap<string> NodeSelector { get; init; } = [];

    /// <summary>Taints of Kubernetes nodes that the pods tolerate.</summary>
    /// <example>[{ "key": "redis", "operator": "Exists" }]</example>
    public SettingsList<Toleration> Tolerations { get; init; } = [];

    /// <summary>Additional labels for every resource and pod, except volume claims and the Secrets of <c>AddConnectionSecret</c>.</summary>
    /// <example>{ "team": "shop" }</example>
    [Reference]
    public SettingsTextMap Labels { get; init; } = [];

    /// <summary>Additional annotations for every resource and pod.</summary>
    /// <example>{ "example.com/owner": "shop" }</example>
    [Reference]
    public SettingsTextMap Annotations { get; init; } = [];

    /// <summary>
    /// The number of removed shards that keep running while their slots move to the remaining shards. It is needed only if the program cannot read the
    /// cluster, because an update otherwise keeps a removed shard until it is empty. Default 0.
    /// </summary>
    public int DrainingShards { get; init; }

    /// <summary>
    /// Whether Pulumi refuses to delete or replace a StatefulSet. Growing the volumes and removing shards work while it is on. Default: yes. Deleting a
    /// StatefulSet keeps its volumes.
    /// </summary>
    public bool Protect { get; init; } = true;

    public override string Kind => "kubernetes";

    internal override StarterSettings Starter => new()
    {
        ConfigLines = ["# Replace with your context. `kubectl config get-contexts` lists them.", "redisinfra:cluster: { context: my-cluster }"],
        ProductionSettings = ["spread: required", "zoneSpread: required", $"verificationImage: \"{StarterSettings.SampleImage}\""],
        BackupTarget = $"{{ azureBlob: \"{StarterSettings.SampleContainer}\", credentials: redis-backups }}",
        BackupSteps = "Name your own storage and its Secret for the backups, and run `redisinfra image --repository REGISTRY/redis-verifier`.",
        HasNamespaces = true,
        VolumeSize = new StorageSettings().Size,
    };

    [JsonInclude]
    internal override ImmutableArray<TlsIssuer> Issuers => [TlsIssuer.SelfSigned, TlsIssuer.ExistingSecret, TlsIssuer.CertManager];

    [JsonInclude]
    internal override bool ReadsExistingSecrets => true;

    public override bool ReachableFromHere => false;

    internal override bool RetainsData => true;

    internal override bool HasProtectSetting => true;

    internal override bool IsReplacedByUpdates(Resource child) => child is Pulumi.Kubernetes.Batch.V1.Job;

    internal override ResourceArgs? Patch(ResolvedDeployment deployment, Resource child, ResourceArgs args)
    {
        var patched = PatchedArgs.Of(Patches, deployment, child, args);
        if (Engine.IsLive)
            ProviderForm.Apply(child.GetResourceType(), patched ?? args);
        return patched;
    }

    internal override Resource? RegisterPrerequisite(string name, ComponentResourceOptions? options) =>
        _createsNamespace is { IsStated: true, Value: true } ? KeptNamespace.RegisterBeside(name, Namespace, options) : null;

    internal override void DeliverOutputs(Redis redis) => DeliveredSecret.RegisterAll(redis);

    internal override IChildReview CreateReview(CheckedUpdate passed, ComponentRecord record) => new ObjectReview(this, passed, record);

    /// <summary>The cluster that the preflight reads. Null if it is not known, and always under mocks and the embedded engine.</summary>
    internal KubernetesCluster? Cluster { get; init; }

    /// <summary>Returns the cluster that the update has deployed to. Null if the component must ask the Pulumi engine for its provider's settings.</summary>
    internal Func<Task<KubernetesCluster>>? ClusterAfterUpdate { get; init; }

    internal override ServerChoice? ServerChoice => HasImage ? null : ServerImage.ChoiceFor(DeployedServer);

    private bool HasImage { get; init; }

    private ProxyDefaults ProxyDefaults => DeployedServer?.Proxies ?? ProxyDefaults.Unknown;

    /// <summary>Returns whether a deployment of this shape has the proxies of a primary Service.</summary>
    internal bool HasProxies(ExpectedShape shape) =>
        shape.Failover is FailoverMode.Manual or FailoverMode.Sentinel && (PrimaryService.Enabled ?? ProxyDefaults.HasService ?? true);

    /// <summary>Returns whether it also has one on every Kubernetes node.</summary>
    internal bool HasNodeProxies(ExpectedShape shape) =>
        HasProxies(shape) && (PrimaryService.EveryNode ?? (ProxyDefaults.OnEveryNode && NodeSelector.IsEmpty));

    internal override bool VerifiesInside => VerificationImage is not null;

    internal override bool NeedsPulumi => true;

    internal override string LookupNamespace => Namespace;

    internal override IEnumerable<HostNeed> Needs =>
    [
        HostNeed.Pulumi,
        HostNeed.Program(
            "applying `redisinfra render` output",
            InstallAdvice.For(brew: "kubectl", winget: "Kubernetes.kubectl", otherwise: "https://kubernetes.io/docs/tasks/tools"),
            "kubectl") with { Optional = true },
    ];

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings) =>
        new KubernetesRules(this, topology, settings).Errors();

    internal override IEnumerable<SettingError> Check(RedisPlan plan, RedisSettings settings) =>
        [.. base.Check(plan, settings), .. ServiceAccountRules.Errors(this, plan.Deployment), .. ServiceAliases.FindClashes(this, plan)];

    private protected override IEnumerable<SettingError> Validate(BackupSettings backup) => ScheduledBackupRules.Errors(this, backup);

    public override IEnumerable<SettingAdvice> Advise(RedisTopology topology, RedisSettings settings) =>
        [
            .. KubernetesDrills.Advise(this, settings.Verification),
            .. new ExternalAccessRules(this, topology.Shape(settings), settings).Advice(),
            .. ServiceAccountRules.Advise(this, settings.Backup),
            .. PatchRules.Advise(this, topology.Shape(settings), settings),
            .. ServerImage.Advise(Image),
        ];

    internal override string InsteadOfPrometheus =>
        "on Kubernetes, the cluster's own Prometheus scrapes the pods; remove this setting. With the Prometheus Operator, set `platform.scrape: podMonitor`. "
        + "Otherwise add the files from `redisinfra monitor` to your Prometheus";

    internal override JsonObject ScrapeJobOf(WatchedDeployment deployment) => ScrapeJob.OfPods(deployment, Namespace);

    internal override WatchedDeployment Watch(string stack, RedisPlan plan, RedisSettings settings)
    {
        var watched = new WatchedDeployment(stack, plan, settings) { Namespace = Namespace, ExistingClaim = Storage.ExistingClaim };
        return Scrape.IsAzure() ? ManagedPrometheus.WithinLimits(watched) : watched;
    }

    /// <summary>Returns the claims on the nodes' addresses and the aliases. They apply within one Kubernetes cluster.</summary>
    internal override IEnumerable<Claim> Claims(RedisPlan plan) => base.Claims(plan)
        .Concat(ServiceAliases.Of(this).Select(alias => new Claim(alias.Setting, $"Service {alias.Name} in namespace {Namespace}", plan.Deployment)))
        .Concat(GatewayRules.Claims(this, plan))
        .Select(claim => claim with { OfProvider = true });

    internal override PlannedDeployment Describe(ResolvedDeployment deployment)
    {
        var (settings, plan) = (deployment.Settings, deployment.Plan);
        var release = VerificationRun.Release;
        var revisions = new PodRevisions(this, plan, settings);
        return base.Describe(deployment) with
        {
            Access = Cluster is null ? null : new KubernetesAccess(Cluster, Namespace, plan.Deployment),
            DataName = plan.Deployment,
            RedisVersion = DeployedServer.VersionOf(Image),
            ServerChoice = ServerChoice,
            Found = DeployedServer ?? DeployedServer.None,
            MayKeepAddresses = PrimaryService.Enabled is null,
            KeptDefaultErrors = PrimaryService.Enabled is null && ProxyDefaults.HasService is false
                ? [.. PrimaryServiceRules.ErrorsWithoutService(this, plan.Shape, settings)]
                : [],
            PlatformSettings = $"{release} {JobRevision.TextOf(this, settings)} {string.Concat(Patches)}",
            RevisionOf = revisions.Of,
            ProxyRevision = revisions.OfProxies,
            GatewayRevision = revisions.OfGateway,
            Rules = NeedsOf(settings, plan),
        };
    }

    private KubernetesNeeds NeedsOf(RedisSettings settings, RedisPlan plan) =>
        new(Storage.Size, Storage.SentinelSize)
        {
            StorageClass = Storage.Class,
            ExistingClaim = Storage.ExistingClaim,
            IsEphemeral = Storage.Ephemeral,
            HasEphemeralSentinels = Storage.EphemeralSentinels,
            DrainingShards = DrainingShards,
            IsProtected = Protect,
            RestartsOnDelete = UpdateStrategy == UpdateStrategy.OnDelete,
            RequiresZoneSpread = ZoneSpread == Spread.Required,
            HistoryLimitOf = kind => PatchRules.HistoryLimitOf(this, kind),
            CustomKinds = [.. RequiredKinds.Of(this, settings, plan)],
            Gateway = GatewayRules.NeedsOf(this, plan),
            Applications = DeliveredSecret.NeedsOf(this, settings, plan),
            Certificate = KubernetesCertificate.NeedsOf(settings, plan, new(plan.Deployment, Namespace, ClusterDomain)),
        };

    internal override async Task<RedisPlatform> LocateAsync(PlatformRequest request, ComponentResourceOptions? options)
    {
        var cluster = await ProviderCluster.OfComponentAsync(request, Namespace, options);
        if (!_createsNamespace.IsStated && !request.Deployment.References.Has("platform.namespace") && await MissingNamespace.AdviseAsync(request.Name, Namespace, cluster) is { } advice)
            AdviceLog.Write(advice);
        return request.Deployment.References.PostponesGuards ? this with { Cluster = cluster } : await InClusterAsync(cluster, request.Name);
    }

    /// <summary>Returns a copy whose guards read this cluster, and that knows what the deployment runs there.</summary>
    internal async Task<KubernetesPlatform> InClusterAsync(KubernetesCluster? cluster, string deployment)
    {
        if (cluster is null)
            return this with { Cluster = null, DeployedServer = null };
        var access = new KubernetesAccess(cluster, Namespace, deployment);
        var server = HasImage ? DeployedServer.None : await access.FindServerAsync();
        return this with { Cluster = cluster, DeployedServer = await access.WithPodsAsync(server) };
    }

    internal override PlatformAccess? AccessOf(RunningDeployment running) =>
        Cluster is not null && running.Platform == Kind ? KubernetesAccess.Of(Cluster, running) : base.AccessOf(running);

    internal override bool OffersDrill(DrillKind drill)
    {
        var jobLacksRights = VerifiesInside && !DrillPods && PodDrills.SendsSignals(drill);
        return drill == DrillKind.Restore || (PodDrills.CanRun(drill) && !jobLacksRights);
    }

    internal override (ImmutableArray<DrillKind> Inside, ImmutableArray<DrillKind> FromHere) DrillsOf(
        VerificationSettings verification)
    {
        // A verification Job may not start the pod of the restore drill.
        var inJob = verification.Drills.Distinct().ToLookup(drill => VerifiesInside && drill != DrillKind.Restore);
        return ([.. inJob[true]], [.. inJob[false]]);
    }

    internal override Task<AppliedDeployment> PrepareVerificationAsync(Redis redis, AppliedDeployment applied, DrillSchedule drills) =>
        KubernetesVerification.PrepareAsync(this, redis, applied, drills);

    internal override IEnumerable<SettingError> ValidateProduction(RedisSettings settings, string? consent) =>
        [.. KubernetesProductionRules.Validate(this, consent), .. GatewayRules.ProductionErrors(Service, settings)];

    private protected override Addressing AddressingFor(string deployment, RedisTopology topology, RedisSettings settings) =>
        new KubernetesAddressing(new KubernetesNames(deployment, Namespace, ClusterDomain), settings, HasProxies(topology.Shape(settings)));

    private protected override ExternalAccess? ExternalAccessOf(RedisPlan plan) => ExternalRoute.AccessOf(this, plan);

    private protected override bool RunsExporterPerNode => true;

    private protected override ModuleBundle Bundle => ModuleBundle.OfImage(Image);

    private protected override ImmutableArray<string>? DeferredDirectivesOf(RedisPlan plan, RedisSettings settings) =>
        UpdateStrategy == UpdateStrategy.OnDelete ? [.. new NodeConfiguration(plan, settings, NodeKind.Data, UpdateStrategy).StartDirectives] : null;

    private protected override DeployedNodes DeployNodes(
        PlatformRequest request, RedisPlan plan, Credentials credentials) =>
        new KubernetesResources(request, plan, credentials, this).Register();

    private protected override ImmutableSortedDictionary<string, ImmutableArray<string>> HostsOf(RedisPlan plan) =>
        ImmutableSortedDictionary<string, ImmutableArray<string>>.Empty
            .Add(KubernetesCertificate.Name, KubernetesCertificate.HostsOf(new KubernetesNames(plan.Deployment, Namespace, ClusterDomain), this))
            .Add(NodeSecrets.Client, [NodeSecrets.Client]);

    private protected override Output<string>? VerifyInside(
        PlatformRequest request, RedisPlan plan, Credentials credentials, Output<RunningDeployment> running)
    {
        if (VerificationImage is not { } image)
            return null;
        var names = new KubernetesNames(request.Name, Namespace, ClusterDomain);
        var jobs = new KubernetesJobs(request, plan, credentials, this, names, new(this, plan, names));
        var targets = running.Apply(deployment =>
        {
            var nodes = deployment.Nodes.Select(node => KubernetesDrills.WithFaultInjection(node, DrillPods));
            // A pod cannot judge the path from outside.
            return BackupSecrets.Redact(deployment with { Stack = Stack, Nodes = [.. nodes], External = null }).ToJson();
        });
        return jobs.Verify(image, targets).Id.Apply(_ => "");
    }

    // A pod's commands need a kubeconfig, so KubernetesAccess adds them.
    private protected override NodeControl? ControlOf(RedisPlan plan, NodePlan node) => null;
}
