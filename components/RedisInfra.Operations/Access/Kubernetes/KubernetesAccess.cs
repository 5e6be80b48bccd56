using System.Collections.Immutable;
using k8s;
using k8s.Models;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Reaches a deployment through the Kubernetes API server.</summary>
internal sealed class KubernetesAccess : PlatformAccess
{
    private readonly PodTunnel _tunnel;
    private readonly RecordConfigMap _record;

    public KubernetesAccess(KubernetesCluster cluster, string ns, string name)
    {
        Cluster = cluster;
        Namespace = ns;
        Name = name;
        Pods = new(cluster, ns, name, Selector);
        Objects = new(cluster, ns, Selector);
        _tunnel = new(this, TimeProvider.System);
        _record = new(this);
    }

    public KubernetesCluster Cluster { get; }

    public string Namespace { get; }

    public string Name { get; }

    /// <summary>The label selector of the deployment's objects.</summary>
    public string Selector => $"{KubernetesLabels.Name}={KubernetesLabels.NameValue},{KubernetesLabels.Instance}={Name}";

    /// <summary>The label selector of the gateway for external clients.</summary>
    public string GatewaySelector => $"{Selector},{KubernetesLabels.Component}={KubernetesLayout.Gateway}";

    public PodClient Pods { get; }

    public ObjectReader Objects { get; }

    // The cluster is not part of the location, because a run uses only one cluster for each deployment.
    public override string Location => $"kubernetes {Namespace}/{Name}";

    public override string? GlobalLocation => Cluster.Server is { } server ? $"{server} {Location}" : null;

    public override bool HasManifests => true;

    /// <summary>Returns the access to a deployment from a stack's <c>targets</c> output.</summary>
    public static KubernetesAccess Of(KubernetesCluster cluster, RunningDeployment running) => new(cluster, NamespaceOf(running), running.Name);

    /// <summary>Returns a deployment's namespace.</summary>
    public static string NamespaceOf(RunningDeployment running) => NamespaceOf(running.Nodes[0].Host);

    /// <summary>Returns the namespace in a node's host, which is <c>POD.SERVICE.NAMESPACE.svc.DOMAIN</c>.</summary>
    public static string NamespaceOf(string host) => host.Split('.')[2];

    /// <summary>Lists the names of the deployments in a namespace.</summary>
    public static async Task<ImmutableArray<string>> ListAsync(KubernetesCluster cluster, string ns)
    {
        const string FormSelector = $"{KubernetesLabels.ManagedSelector},{KubernetesLabels.Component}=form";
        var maps = await cluster.CallAsync(
            new("list", "configmaps", ns),
            (api, stop) => api.CoreV1.ListNamespacedConfigMapAsync(ns, labelSelector: FormSelector, cancellationToken: stop));
        var names = maps.Items.Select(map => map.GetLabel(KubernetesLabels.Instance)).OfType<string>();
        return [.. names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    public override Task<PlatformContents> InspectAsync() => _record.InspectAsync();

    public override Task WriteRecordAsync(string text, PlatformContents current) => _record.WriteAsync(text);

    public override async Task<IEnumerable<string?>> ReadImagesAsync() =>
        (await new ClusterObjects(this).ListStatefulSetsAsync()).Select(set => StatefulSetFacts.Of(set).Image);

    /// <summary>Returns a copy that also knows the deployment's proxies and volumes.</summary>
    public async Task<DeployedServer> WithPodsAsync(DeployedServer server)
    {
        var (proxies, volume) = (ProxyDefaults.ReadAsync(this), UsersVolume.IsKeptAsync(this));
        return server with { Proxies = await proxies, KeepsUsersVolume = await volume };
    }

    public override TemporaryServer CreateTemporaryServer(TimeProvider time) => new RestoreDrillPod(this, time).LoadAsync;

    public override async Task<DeployedFiles> ReadFilesAsync()
    {
        Dictionary<string, string>? files = null;
        try
        {
            files = (await ReadConfigurationAsync())?.ToFiles();
            if (files is null)
                return DeployedFiles.None;
            foreach (var (name, value) in await MountedSecrets.ReadAsync(this))
                files[$"form/secrets/{name}"] = value;
        }
        catch (CommandException)
        {
            // Without the right to read Secrets, the settings are still known.
        }

        return files is null ? DeployedFiles.None : new(files);
    }

    /// <summary>Also returns null if the credentials cannot reach the pods.</summary>
    public override async Task<RunningDeployment?> ConnectAsync(DeploymentSpec spec)
    {
        if (await base.ConnectAsync(spec) is not { } running)
            return null;
        try
        {
            await RequirePortForwardAsync(running);
        }
        catch (CommandException)
        {
            return null;
        }

        return Routed(running);
    }

    /// <summary>Describes the deployment from the cluster alone, as <see cref="AttachAsync"/> would return it. Returns null if it is not deployed.</summary>
    /// <exception cref="CommandException">The cluster does not answer, or a Secret is missing.</exception>
    public async Task<RunningDeployment?> DescribeAsync()
    {
        if (await ReadConfigurationAsync() is not { } configuration || configuration.ToRunning(Name) is not { } running)
            return null;
        if (await Objects.FindServiceAsync(KubernetesLayout.ExporterService(Name)) is { Spec.Ports: [var metrics, ..] } exporter)
        {
            var namespaceDomain = running.Nodes[0].Host.Split('.', 3)[2];
            var address = new NodeAddress($"{exporter.Name()}.{namespaceDomain}", metrics.Port);
            running = running with { Exporter = address.ToString(), HasExporterPerNode = true };
        }

        if (running.SentinelMaster is not null && (await Objects.ReadConfigMapAsync($"{Name}-sentinel"))?.GetValueOrDefault("users") is { } users)
            running = running with { AnonymousDiscovery = users.StartsWith($"{AclUsers.Application} nopass ", StringComparison.Ordinal) };
        running = running with { MemoryLimit = await FindMemoryLimitAsync(), RelayHosts = await FindRelayHostsAsync(running) };
        if (await OutdatedPods.FindAsync(this) is { } outdated)
            running = running with { OutdatedNodes = outdated, DeferredDirectives = [.. configuration.StartDirectives] };
        return Routed(await MountedSecrets.CompleteAsync(this, running, configuration.UsesAuth));
    }

    /// <summary>Returns a description that can be used from this machine: with a tunnel, node controls, and the secrets that only the cluster holds.</summary>
    /// <exception cref="CommandException">A Secret that is needed cannot be read.</exception>
    public async Task<RunningDeployment> AttachAsync(RunningDeployment running)
    {
        if (running.DeferredDirectives is not null)
            running = running with { OutdatedNodes = await OutdatedPods.FindAsync(this) };
        running = running with { RelayHosts = await FindRelayHostsAsync(running) };
        return Routed(await MountedSecrets.CompleteAsync(this, running, usesAuth: running.HasOperator));
    }

    /// <summary>Tries a port-forward, to check that these credentials can reach the pods. A pod that is down passes the check.</summary>
    /// <exception cref="CommandException">The cluster does not answer, or refuses the credentials or the port-forward.</exception>
    public async Task RequirePortForwardAsync(RunningDeployment running)
    {
        var node = running.Nodes[0];
        try
        {
            var connection = await Pods.ForwardAsync(node.Name, node.Port, CancellationToken.None);
            await connection.DisposeAsync();
        }
        catch (CommandException e) when (!ClusterErrors.BlocksAccess(e))
        {
            // The failure concerns only this pod.
        }
    }

    private async Task<ImmutableArray<string>> FindRelayHostsAsync(RunningDeployment running)
    {
        if (running.External is null)
            return [];
        var pods = await Cluster.ListPodsAsync(Namespace, GatewaySelector, CancellationToken.None);
        return [.. pods.SelectMany(pod => pod.Status?.PodIPs ?? []).Select(address => address.Ip)];
    }

    /// <summary>Returns the lowest memory limit of the data nodes, which differ during an update.</summary>
    private async Task<long?> FindMemoryLimitAsync()
    {
        try
        {
            var limits =
                from pod in await Pods.ListAsync()
                where pod.GetLabel(KubernetesLabels.Component) == "data"
                from container in pod.Spec?.Containers ?? []
                where container.Name == "redis" && container.Resources?.Limits?.ContainsKey("memory") == true
                select (long?)container.Resources.Limits["memory"].ToInt64();
            return limits.Min();
        }
        catch (CommandException)
        {
            return null; // only a backup needs the limit, and it warns without one
        }
    }

    private RunningDeployment Routed(RunningDeployment running) => running with
    {
        ReachableFromHere = true,
        Gateway = _tunnel,
        Nodes = [.. running.Nodes.Select(node => node with { Control = PodControls.Of(node) })],
    };

    private async Task<DeployedConfiguration?> ReadConfigurationAsync()
    {
        var maps = await Task.WhenAll(Objects.ReadConfigMapAsync(KubernetesLayout.FormConfigMap(Name)), Objects.ReadConfigMapAsync($"{Name}-data"));
        return maps is [{ } form, { } data] ? new(form, data) : null;
    }
}
