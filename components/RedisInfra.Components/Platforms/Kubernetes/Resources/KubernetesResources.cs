using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// Registers the Kubernetes resources of one deployment. They refer to each other by plain names, because with outputs the replacement of one resource would
/// replace all that refer to it.
/// </summary>
internal sealed class KubernetesResources
{
    private static readonly ImmutableSortedDictionary<string, string> s_draining =
        ImmutableSortedDictionary<string, string>.Empty.Add(StatefulSetFacts.DrainingAnnotation, "true");

    private readonly PlatformRequest _request;
    private readonly RedisPlan _plan;
    private readonly Credentials _credentials;
    private readonly KubernetesPlatform _platform;
    private readonly KubernetesNames _names;
    private readonly Metadata _metadata;
    private readonly IPlatformUpdate? _update;

    public KubernetesResources(PlatformRequest request, RedisPlan plan, Credentials credentials, KubernetesPlatform platform)
    {
        _request = request;
        _plan = plan;
        _credentials = credentials;
        _update = request.Checked?.Update.OfPlatform;

        // The form Job's revision depends on the platform, so it runs again whenever a shard begins or ends draining.
        _platform = platform with { DrainingShards = _update?.DrainingShards ?? platform.DrainingShards };
        _names = new KubernetesNames(request.Name, platform.Namespace, platform.ClusterDomain);
        _metadata = new(platform, plan, _names);
    }

    // The provider takes only a fixed timeout. Besides saving and loading its data, a pod may check its files, and get a snapshot that is saved, sent
    // and loaded.
    private TimeSpan RolloutTimeout => TimeSpan.FromMinutes(10) + (3 * _plan.Shape.Rollout);

    /// <summary>Registers all resources. The result resolves once the deployment has been bootstrapped.</summary>
    public DeployedNodes Register()
    {
        var files = new KubernetesFiles(
            _request, _plan, _credentials, _names, _metadata, KubernetesCertificate.HostsOf(_names, _platform), _platform.UpdateStrategy);
        var services = new KubernetesServices(_request, _plan, _platform, _names, _metadata);
        List<Resource> before =
        [
            .. new KubernetesPolicies(_request, _plan, _platform, _names, _metadata).Register(Groups()),
            .. files.Register(),
            .. services.Register(Groups()),
        ];
        var proxies = _plan.Shape.HasPrimaryService ? PrimaryProxy.Register(_request, _plan, _platform, _names, _metadata, before, RolloutTimeout) : null;
        if (proxies is not null)
            StartProgress.Show(_request, _platform, proxies, $"{KubernetesLabels.Component}={PrimaryProxy.Component}");
        // Neither the nodes nor the form Job wait for these Services, because the proxies become ready only once there is a primary.
        var primaryServices = services.RegisterPrimary(proxies).ToList();
        var pod = new NodePod(_plan, _platform, _request.Settings, _names, _metadata);
        List<Resource> StatefulSets(bool draining, List<Resource> after)
        {
            var sets = new List<Resource>();
            foreach (var group in Groups().Where(g => g.Draining == draining))
                sets.Add(StatefulSet(group, pod.Template(group, files.ConfigurationOf(group.Kind).RestartHash), after));
            return sets;
        }

        // A draining shard has no Pulumi protection. The protected StatefulSets depend on it, so an accidental destroy fails before it reaches that shard.
        var draining = StatefulSets(draining: true, before);
        List<Resource> nodes = [.. draining, .. StatefulSets(draining: false, [.. before, .. draining])];
        var jobs = new KubernetesJobs(_request, _plan, _credentials, _platform, _names, _metadata);
        // The gateway must know a new shard before the form Job gives it slots.
        var (form, revision, tracked) = jobs.Form([.. nodes, .. RegisterGateway(before)]);
        if (_plan.Exporter is not null && _platform.Scrape != ScrapeBy.Annotations)
        {
            var watched = _platform.Watch(_platform.Stack!, _plan, _request.Settings);

            // Azure's monitors wait for the form Job, because the add-on installs its CRDs some time after the cluster is ready. It has no PrometheusRule CRD.
            CustomResourceOptions MonitorOptions() => _platform.Scrape.IsAzure() ? _request.Child(form) : _request.Child();
            _ = new OperatorMonitor(ScrapeTarget.OfNodes(_names), _platform, _metadata, watched.Stack, MonitorOptions());
            if (new GatewayScraping(_platform, _plan) is { NeedsMonitor: true } gateway)
                _ = new OperatorMonitor(gateway.TargetOf(_names), _platform, _metadata, watched.Stack, MonitorOptions());
            if (!_platform.Scrape.IsAzure() && PrometheusRules.Of(watched).Any())
            {
                _ = new PrometheusRule(_request.Name, _metadata, _names, watched, _credentials.CertificatesEnd, _request.Child());
            }
        }

        var formId = AwaitedId.Of(_platform.Engine, form);
        var deployed = Output.All(primaryServices.Select(service => AwaitedId.Of(_platform.Engine, service)).Append(formId).Select(id => (Input<string>)id));
        return new(deployed.Apply(_ => ""))
        {
            // The Job's id is only waited for. The provider may replace a Job although nothing has changed.
            Revision = formId.Apply(_ => revision),
            TrackedInputs = tracked is null ? [] : [tracked],
            LastResource = form,
            Outputs = new KubernetesChildren(services.ByPurpose, _metadata.Selector()),
        };
    }

    private IEnumerable<Resource> RegisterGateway(IEnumerable<Resource> after)
    {
        var routes = ExternalRoute.Of(_platform, _plan, Groups());
        if (routes.IsEmpty)
            return [];
        var gateway = new ExternalGateway(_request.Settings, _plan, _platform, _names, _metadata, routes);
        return [gateway.Register(_request, after)];
    }

    private IEnumerable<NodeGroup> Groups()
    {
        var groups = NodeGroup.Of(_plan.Nodes).ToList();
        var shards = groups.Count(g => g.Shard is not null);
        return groups.Concat(Enumerable.Range(shards, _platform.DrainingShards)
            .Select(s => groups[0] with { Name = _names.With($"shard-{s}"), Shard = s, Draining = true }));
    }

    // Pods start in parallel, because the node scripts may need to query every peer to choose the primary.
    private StatefulSet StatefulSet(NodeGroup group, PodTemplateSpecArgs template, IEnumerable<Resource> before)
    {
        var options = _request.Child(before);
        // Protection is in Pulumi's state, so it must be lifted one update before the shard is deleted.
        // Otherwise `Protect = false` leaves the decision to the component's option.
        if (group.Draining || _platform.Protect)
        {
            options.Protect = !group.Draining;
        }

        var drainingAnnotations = !_platform.Engine.IsEmbedded
            ? s_draining.Add(StatefulSetFacts.UnprotectedAnnotation, "true")
            : s_draining;
        var annotations = group.Draining ? drainingAnnotations : null;
        if (_update?.ExistingGroups.Contains(group.Name, StringComparer.Ordinal) == true)
        {
            options.IgnoreChanges.Add(StatefulSetFacts.ClaimTemplatesPath);
        }

        options.CustomTimeouts = new CustomTimeouts { Create = RolloutTimeout, Update = RolloutTimeout, Delete = RolloutTimeout };
        return new StatefulSet(group.Name, new StatefulSetArgs
        {
            Metadata = _metadata.Of(group.Name, group.Component, annotations),
            Spec = new StatefulSetSpecArgs
            {
                ServiceName = _names.HeadlessOf(group.Kind),
                Replicas = group.Nodes.Length,
                PodManagementPolicy = "Parallel",
                MinReadySeconds = 5,
                RevisionHistoryLimit = StatefulSetFacts.DefaultHistoryLimit,
                UpdateStrategy = Strategy(),
                Selector = _metadata.SelectorArgs(group.Component, group.Shard),
                Template = template,
                VolumeClaimTemplates = HasClaimTemplate(group.Kind) ? [Claim(group.Kind)] : [],
            },
        }, options);
    }

    private bool HasClaimTemplate(NodeKind kind) =>
        kind == NodeKind.Sentinel ? !_platform.Storage.EphemeralSentinels : _platform.Storage is { ExistingClaim: null, Ephemeral: false };

    private StatefulSetUpdateStrategyArgs Strategy()
    {
        var strategy = new StatefulSetUpdateStrategyArgs { Type = _platform.UpdateStrategy.ToString() };
        if (_platform.UpdateStrategy == UpdateStrategy.RollingUpdate)
        {
            // Without a partition, the controller recreates a deleted pod on the old revision if its ordinal is below status.currentReplicas.
            strategy.RollingUpdate = new RollingUpdateStatefulSetStrategyArgs { Partition = 0 };
        }

        return strategy;
    }

    private PersistentVolumeClaimArgs Claim(NodeKind kind)
    {
        var storage = _platform.Storage;
        var size = kind == NodeKind.Data ? storage.Size : storage.SentinelSize;
        var spec = new PersistentVolumeClaimSpecArgs
        {
            AccessModes = { "ReadWriteOnce" },
            Resources = new VolumeResourceRequirementsArgs { Requests = { ["storage"] = size.ToString() } },
        };
        if (storage.Class is { } storageClass)
        {
            spec.StorageClassName = storageClass;
        }

        return new PersistentVolumeClaimArgs { Metadata = new ObjectMetaArgs { Name = StatefulSetFacts.DataVolume }, Spec = spec };
    }
}
