using Pulumi;
using Pulumi.Kubernetes;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The resources that a stack's Kubernetes deployments share: the AKS cluster if there is one, the provider and the namespaces.</summary>
internal sealed class ClusterResources
{
    private readonly AksCluster? _aks;
    private readonly Provider? _provider;
    private readonly Dictionary<string, Namespace> _namespaces = new(StringComparer.Ordinal);

    /// <param name="errorsOnNewCluster">The errors that stop the update if it would create the AKS cluster.</param>
    /// <param name="shared">The options that the program gives to every component.</param>
    /// <param name="adoptsObjects">Whether the deployments' provider adopts objects that exist. The guards must have found them to be the stack's.</param>
    public ClusterResources(
        StackConfig config, IEnumerable<SettingError> errorsOnNewCluster,
        ComponentResourceOptions? shared,
        string? identifier,
        bool adoptsObjects)
    {
        var (cluster, deployments) = (config.Cluster, config.Deployments);
        Identifier = identifier;

        // The stack file's reader has applied the production rules, and has the advice.
        _aks = cluster.Aks is { } aks ? new AksCluster("aks", new() { Settings = aks, Production = false, Advise = false, ErrorsIfNew = errorsOnNewCluster }, shared) : null;
        Kubeconfig = _aks?.Kubeconfig ?? KubeconfigOf(cluster);
        if (!StackCluster.IsUsedBy(deployments))
        {
            return;
        }

        // Update ConfigMaps and Secrets in place so that running pods get the changes. A replacement would briefly remove them.
        var main = new ProviderArgs { EnableConfigMapMutable = true, EnableSecretMutable = true };
        if (adoptsObjects)
        {
            // Each create has a new field manager, which would conflict with the one that made the object.
            main.UpsertExistingObjects = true;
            main.EnablePatchForce = true;
        }

        _provider = ProviderFor("cluster", cluster, main);

        // A namespace that the program supplies belongs to another resource.
        var platforms = deployments.Where(d => !d.References.Has("platform.namespace")).Select(d => d.Platform).OfType<KubernetesPlatform>();
        var names = platforms.Where(p => p.CreateNamespace).Select(p => p.Namespace.Value).Distinct(StringComparer.Ordinal).ToList();
        if (names.Count == 0)
        {
            return;
        }

        // A namespace outlives its stack and may be shared, so it may already exist. Only this provider always adopts existing objects: the
        // other one must fail, or a second stack could take over a deployment's objects and later delete them.
        var adopting = ProviderFor("namespaces", cluster, new() { UpsertExistingObjects = true });
        foreach (var name in names)
        {
            _namespaces[name] = SharedNamespace.Register(config.Engine, name, adopting, Kubeconfig, cluster.Context);
        }
    }

    /// <inheritdoc cref="ClusterMemory.Identifier"/>
    public string? Identifier { get; }

    /// <summary>The kubeconfig, as a secret. Null if this machine's kubeconfig is used.</summary>
    public Output<string>? Kubeconfig { get; }

    /// <summary>Returns the options that give a deployment's component its provider and make it depend on its namespace.</summary>
    public ComponentResourceOptions OptionsFor(DeploymentConfig deployment)
    {
        var options = new ComponentResourceOptions();
        if (deployment.Platform is not KubernetesPlatform platform)
        {
            return options;
        }

        options.Providers.Add(_provider!);
        if (_namespaces.TryGetValue(platform.Namespace, out var sharedNamespace))
        {
            options.DependsOn.Add(sharedNamespace);
        }

        return options;
    }

    /// <summary>Registers the ServiceAccount of a deployment's backup pods if the stack creates one, and makes the deployment wait for it.</summary>
    public void AddBackupAccount(DeploymentConfig deployment, ComponentResourceOptions options, ComponentResourceOptions? shared)
    {
        if (deployment is not { AksBackups: AksBackupUse.NewAccount, Platform: KubernetesPlatform platform })
            return;
        var args = new AksBackupAccountArgs { Cluster = _aks!, Namespace = deployment.References.Mark(platform.Namespace.Value, [platform.Namespace]) };
        var ofAccount = ComponentResourceOptions.Merge(shared, OptionsFor(deployment));
        options.DependsOn.Add(new AksBackupAccount(AksBackupDefaults.AccountOf(deployment.Name), args, ofAccount));
    }

    /// <summary>Registers the deployments' alerts with the managed Prometheus of the stack's AKS cluster.</summary>
    public void AddAlerts(AzureScraping scraping, IReadOnlyDictionary<string, Redis> byName)
    {
        foreach (var deployment in scraping.Alerted)
            _aks!.AddAlerts(byName[deployment.Name]);
        foreach (var deployment in scraping.AlertedOnBackups)
            _aks!.AddBackupAlerts(byName[deployment.Name]);
    }

    /// <summary>Returns the stack output that describes <c>aks.backups</c>.</summary>
    public Dictionary<string, object?> DescribeBackups(string? nextStep)
    {
        var described = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["name"] = _aks!.Backups.Apply(backups => backups.Name),
            ["storage"] = _aks.Backups.Apply(backups => backups.ContainerId),
            ["url"] = _aks.BackupUrl,
            ["repository"] = _aks.VerifierRepository,
        };
        if (nextStep is not null)
            described["next"] = nextStep;
        return described;
    }

    private static Output<string>? KubeconfigOf(ClusterConfig cluster)
    {
        if (cluster.Kubeconfig is { } text)
        {
            return Output.CreateSecret(text);
        }

        if (cluster.Stack is not { } stack)
        {
            return null;
        }

        return Output.CreateSecret(new StackReference(stack).GetOutput(cluster.Output).Apply(value => OutputGuard.RunAsync(
            () => value is string { Length: > 0 } kubeconfig ? Task.FromResult(kubeconfig) : throw MissingKubeconfig(cluster))));
    }

    private static RunException MissingKubeconfig(ClusterConfig cluster) => new(
        $"redisinfra:cluster.output: {cluster.Output}: the stack {cluster.Stack} has no output of this name that holds a kubeconfig's text. "
        + $"Deploy that stack first, or choose one of the names that `pulumi stack output --stack {cluster.Stack}` lists [kubeconfig-output-missing]");

    private Provider ProviderFor(string name, ClusterConfig cluster, ProviderArgs args)
    {
        args.EnableServerSideApply = true;

        // The SDK's default is the value of KUBECONFIG. The state would store that path, and the provider would not take it for a list.
        args.KubeConfig = null;
        if (Kubeconfig is { } kubeconfig)
        {
            args.KubeConfig = kubeconfig;
        }

        if ((_aks?.ClusterIdentifier ?? Identifier) is { } identifier)
        {
            args.ClusterIdentifier = identifier;
        }

        if (cluster.Context is { } context)
        {
            args.Context = context;
        }

        return new Provider(name, args);
    }
}
