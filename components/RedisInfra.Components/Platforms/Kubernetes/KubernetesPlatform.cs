using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Pods of a Kubernetes cluster, AKS included: a StatefulSet for each group of nodes.
/// </summary>
/// <remarks>Its provider is the stack's: the component takes it from its options.</remarks>
public sealed record KubernetesPlatform : NodePlatform
{
    /// <summary>The namespace. Default <c>redis</c>.</summary>
    public string Namespace { get; init; } = "redis";

    /// <summary>Whether the stack makes the namespace, with the restricted Pod Security Standard enforced. Default: yes.</summary>
    public bool CreateNamespace { get; init; } = true;

    /// <summary>The cluster's DNS domain, in which the names end that nodes know each other by: it can't be changed later. Default <c>cluster.local</c>.</summary>
    public string ClusterDomain { get; init; } = "cluster.local";

    /// <summary>
    /// The image of Redis 7 or later, or Valkey, with a tag other than <c>latest</c>, or a digest. Any user may run it: pods
    /// set their own.
    /// </summary>
    public string Image { get; init; } = "docker.io/library/redis:8.8.3";

    /// <summary>The image of oliver006's redis_exporter.</summary>
    public string ExporterImage { get; init; } = "docker.io/oliver006/redis_exporter:v1.91.1";

    /// <summary>
    /// The image of the verifier (components/RedisInfra.Verification/Dockerfile), which checks the deployment from inside.
    /// Default: none, nothing is checked.
    /// </summary>
    /// <example>registry.example.com/redis-verifier:1.0.0</example>
    public string? VerificationImage { get; init; }

    /// <summary>
    /// Whether the verification also has a primary hand over while a client writes, and fails when a write is lost or the gap is
    /// too long. Default: no, since it disturbs.
    /// </summary>
    public bool DrillHandover { get; init; }

    /// <summary>
    /// Whether the verification's pod, and no other, may delete this deployment's pods, by which it runs the drills <c>crash</c> and
    /// <c>restart</c> where <see cref="VerificationSettings.Drills"/> names them. Default: no, since it is a right on the cluster.
    /// </summary>
    public bool DrillPods { get; init; }

    /// <summary>Secrets with which images are pulled.</summary>
    /// <example>["registry"]</example>
    public ImmutableArray<string> ImagePullSecrets { get; init; } = [];

    /// <summary>When hosts pull images. Default: where they have none of that name.</summary>
    public PullPolicy ImagePullPolicy { get; init; } = PullPolicy.IfNotPresent;

    /// <summary>Containers of yours beside each data node.</summary>
    /// <example>[{ "name": "logs", "image": "docker.io/fluent/fluent-bit:4.0.1" }]</example>
    public ImmutableArray<Sidecar> Sidecars { get; init; } = [];

    /// <summary>Files of yours in each data node's pod.</summary>
    /// <example>[{ "name": "logs", "path": "/etc/logs", "configMap": "fluent-bit" }]</example>
    public ImmutableArray<PodVolume> Volumes { get; init; } = [];

    /// <summary>One more Service of this name for the primary, such as <c>redis-master</c>, for applications that expect it.</summary>
    /// <example>redis-master</example>
    public string? Alias { get; init; }

    /// <summary>
    /// The addresses of Services: one kind, or both, what clients use by default first. Each needs a cluster that has it, and the first can't change
    /// later. Default: the cluster's first.
    /// </summary>
    /// <example>["IPv6", "IPv4"]</example>
    public ImmutableArray<IpFamily> IpFamilies { get; init; } = [];

    /// <summary>How the deployment is reached from outside the cluster. Default: not at all.</summary>
    public ServiceSettings Service { get; init; } = new();

    public StorageSettings Storage { get; init; } = new();

    public CpuSettings Cpu { get; init; } = new();

    /// <summary>Memory and CPU of what runs beside the servers, by its role.</summary>
    public RoleResources Resources { get; init; } = new();

    /// <summary>When pods take a change that needs their restart. Default: at once, one after the other.</summary>
    public UpdateStrategy UpdateStrategy { get; init; } = UpdateStrategy.RollingUpdate;

    /// <summary>How strictly the nodes of a shard stay on different hosts and zones. Default: where it can be had.</summary>
    public Spread Spread { get; init; } = Spread.Preferred;

    public NetworkPolicySettings NetworkPolicy { get; init; } = new();

    /// <summary>How Prometheus finds the exporters. Default: by the pods' annotations.</summary>
    public ScrapeBy Scrape { get; init; } = ScrapeBy.Annotations;

    /// <summary>The pods' priority class. Default: the cluster's.</summary>
    /// <example>high</example>
    public string? PriorityClass { get; init; }

    /// <summary>Labels that a host must have.</summary>
    /// <example>{ "pool": "redis" }</example>
    public ImmutableSortedDictionary<string, string> NodeSelector { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Taints of hosts that pods may run on all the same.</summary>
    /// <example>[{ "key": "redis", "operator": "Exists" }]</example>
    public ImmutableArray<Toleration> Tolerations { get; init; } = [];

    /// <summary>Further labels of every resource and pod.</summary>
    /// <example>{ "team": "shop" }</example>
    public ImmutableSortedDictionary<string, string> Labels { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Further annotations of every resource and pod.</summary>
    /// <example>{ "example.com/owner": "shop" }</example>
    public ImmutableSortedDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>
    /// Shards beyond the topology's that still run while their slots move to the others: removing a shard takes two
    /// deployments, one that drains it and one without it. Default 0.
    /// </summary>
    public int DrainingShards { get; init; }

    /// <summary>
    /// Whether Pulumi refuses to delete or replace a StatefulSet: it shows a program nothing of what exists, so nothing else can
    /// refuse a change that takes a shard's slots along. Default: yes. Deleting one keeps its volumes.
    /// </summary>
    public bool Protect { get; init; } = true;

    public override string Kind => "kubernetes";

    public override ImmutableArray<TlsIssuer> Issuers => [TlsIssuer.SelfSigned, TlsIssuer.ExistingSecret, TlsIssuer.CertManager];

    public override bool ReadsExistingSecrets => true;

    public override bool ReachableFromHere => false;

    internal override bool RetainsData => true;

    internal override bool VerifiesInside => VerificationImage is not null;

    // Not what the platform is: the Jobs' names follow from that, and each machine has its own programs.
    [JsonIgnore]
    public override IEnumerable<HostNeed> Needs =>
    [
        HostNeed.Pulumi,
        HostNeed.Program("what `redisinfra render` writes", "https://kubernetes.io/docs/tasks/tools", "kubectl") with { Optional = true },
    ];

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings) =>
        new KubernetesRules(this, topology, settings).Errors();

    private protected override IEnumerable<SettingError> Validate(BackupSettings backup)
    {
        if (backup.To?.Directory is { } directory)
            yield return new("backup.to.directory", directory, "a pod's own directory ends with it: write `{ pvc: NAME }`, `{ s3: bucket/path }` or `{ azureBlob: https://… }`");
        if (backup is { To: not null, Schedule: null })
            yield return new("backup.schedule", Found: null, "is missing, and pods are only backed up from inside, by a CronJob: write `0 3 * * *` for three o'clock each night");
        if (backup.To is { S3: not null, Region: null, Endpoint: null })
            yield return new("backup.to.region", Found: null, "is missing, and a pod has no environment that says it: write the bucket's, such as eu-central-1");
        if (VerificationImage is null)
            yield return new("platform.verificationImage", Found: null, "is missing: its program takes the backups; name an image of components/RedisInfra.Verification/Dockerfile");
    }

    public override IEnumerable<SettingAdvice> Advise(RedisTopology topology, RedisSettings settings) =>
        [.. InsideDrills.Advise(this, settings.Verification), .. new OutsideRules(this, topology.Shape(settings), settings.Networking).Advice()];

    public override string InsteadOfPrometheus =>
        "the cluster's own Prometheus looks at pods: write `platform.scrape: podMonitor` where its operator runs, or give it what `redisinfra monitor` writes, and leave this out";

    public override JsonObject ScrapeJobOf(WatchedDeployment deployment) => ScrapeJob.OfPods(deployment, Namespace);

    /// <summary>The nodes' addresses, and the alias: of one cluster.</summary>
    public override IEnumerable<Claim> Claims(RedisPlan plan) => base.Claims(plan)
        .Concat(Alias is null ? [] : [new("platform.alias", $"Service {Alias} in namespace {Namespace}", plan.Deployment)])
        .Select(claim => claim with { OfProvider = true });

    protected override Addressing AddressingFor(string deployment, RedisTopology topology, RedisSettings settings) =>
        new KubernetesAddressing(new KubernetesNames(deployment, Namespace, ClusterDomain), settings);

    private protected override FormedNodes DeployNodes(
        PlatformRequest request, RedisPlan plan, Credentials credentials) =>
        new(new KubernetesResources(request, plan, credentials, this).Register());

    private protected override ImmutableSortedDictionary<string, ImmutableArray<string>> HostsOf(RedisPlan plan) =>
        ImmutableSortedDictionary<string, ImmutableArray<string>>.Empty
            .Add(KubernetesCertificate.Name, KubernetesCertificate.HostsOf(new KubernetesNames(plan.Deployment, Namespace, ClusterDomain), this))
            .Add(NodeSecrets.Client, [NodeSecrets.Client]);

    private protected override void VerifyInside(
        PlatformRequest request, RedisPlan plan, Credentials credentials, Output<RunningDeployment> running)
    {
        if (VerificationImage is { } image)
        {
            var names = new KubernetesNames(request.Name, Namespace, ClusterDomain);
            new KubernetesJobs(request, plan, credentials, this, names, new Metadata(this, plan, names))
                .Verify(image, running.Apply(r => (r with { Nodes = [.. r.Nodes.Select(n => InsideDrills.Disturbable(n, DrillPods))] }).ToJson()));
        }
    }

    // From outside: what the verification's pod may do, nobody else may.
    private protected override NodeControl? ControlOf(RedisPlan plan, NodePlan node) => null;
}
