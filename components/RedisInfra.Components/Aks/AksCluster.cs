using System.Text;
using Pulumi;
using Pulumi.AzureNative.Authorization;
using Pulumi.AzureNative.ContainerService;
using Pulumi.AzureNative.ContainerService.Inputs;
using Pulumi.AzureNative.ManagedIdentity;
using Pulumi.AzureNative.Resources;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;
using AuthorizationPrincipalType = Pulumi.AzureNative.Authorization.PrincipalType;
using Resource = Pulumi.Resource;
using UserAssignedIdentityArgs = Pulumi.AzureNative.ManagedIdentity.UserAssignedIdentityArgs;

namespace RedisInfra.Components;

/// <summary>
/// Creates an AKS cluster for Redis, with system and user node pools across three zones, a managed identity, workload
/// identity, network policies and a maintenance window for upgrades. It can also use an existing cluster.
/// </summary>
public sealed class AksCluster : ComponentResource
{
    /// <summary>Azure's built-in role that lets the cluster's identity join a subnet.</summary>
    private const string NetworkContributor = "4d97b98b-1d4f-4787-a291-c67834d212e7";

    private readonly string _name;
    private readonly ChildRegistration _children;

    // Resolves once the children are registered. Until then the next two fields have placeholders for references that are outputs.
    private readonly Output<Output<string>> _registered;
    private AksSettings _settings;
    private ResolvedReferences _references;
    private ManagedPrometheus? _prometheus;
    private BackupResources? _backups;
    private AksFacts? _facts;

    /// <summary>Registers the cluster's resources.</summary>
    /// <exception cref="RunException">The settings are invalid. The message lists every error with its path.</exception>
    public AksCluster(string name, AksClusterArgs args, ComponentResourceOptions? options = null)
        : this(name, OutputGuard.Run(() => Prepare(name, args)), options, new ChildRegistration())
    {
    }

    private AksCluster(string name, (ProgramEngine, AksClusterArgs Args, ReferenceSet) prepared, ComponentResourceOptions? options, ChildRegistration children)
        : base("redisinfra:index:AksCluster", name, prepared.Args, children.AddTo(options))
    {
        (Engine, var args, var references) = prepared;
        (_name, _children, _references) = (name, children, references.Placeholders);
        _settings = _references.ApplyTo(args).Settings;
        _registered = references.HasOutputs ? children.Defer(this, () => RegisterLaterAsync(args, references)) : Output.Create(RegisterChildren(args));
        var ready = _registered.Apply(cluster => _references.PostponesGuards ? _references.Mark("") : cluster);
        var credentials = ready.Apply(_ => ListManagedClusterUserCredentials.Invoke(
            new ListManagedClusterUserCredentialsInvokeArgs { ResourceGroupName = _settings.GroupName, ResourceName = _settings.Name },
            new InvokeOptions { Parent = this }));
        var kubeconfig = credentials.Apply(result => Encoding.UTF8.GetString(Convert.FromBase64String(result.Kubeconfigs[0].Value)));
        Kubeconfig = Output.CreateSecret(kubeconfig.Apply(text => AksKubeconfig.WithoutDeviceLogin(text)));
        RegisterOutputs();
    }

    /// <summary>The cluster's kubeconfig, for the Kubernetes provider. It is a secret.</summary>
    [Output("kubeconfig")]
    public Output<string> Kubeconfig { get; private set; }

    /// <summary>
    /// A value for the Kubernetes provider's <c>clusterIdentifier</c>. Without it, a kubeconfig that is unknown in a preview replaces the provider and all
    /// its objects.
    /// </summary>
    /// <exception cref="InvalidOperationException">The resource group is an output.</exception>
    public string ClusterIdentifier => _references.Has("resourceGroup")
        ? throw new InvalidOperationException($"{_name}.Settings.ResourceGroup: is an output, so the identifier is not a plain value; use the cluster's `Provider`")
        : Identifier;

    // Changing this text replaces every object. It has no region, because the settings of an existing cluster have none.
    private string Identifier => $"aks/{_settings.GroupName}/{_settings.Name}".ToLowerInvariant();

    /// <summary>A Kubernetes provider for the cluster, with the settings that <see cref="Redis"/> needs. It is registered when you first use it.</summary>
    public Pulumi.Kubernetes.Provider Provider => field ??= new($"{_name}-provider", new()
    {
        KubeConfig = Kubeconfig,
        ClusterIdentifier = _registered.Apply(_ => _references.Mark(Identifier, [Identifier])),
        EnableServerSideApply = true,
        EnableConfigMapMutable = true,
        EnableSecretMutable = true,
    }, Child());

    /// <summary>The cluster's resource id.</summary>
    public Output<string> ClusterId => Facts.Apply(facts => facts.Id);

    /// <summary>The URL of the cluster's OIDC issuer, for the federated credential of a workload identity.</summary>
    public Output<string> OidcIssuerUrl => Require(Facts.Apply(facts => facts.OidcIssuerUrl), "OIDC issuer", "--enable-oidc-issuer");

    /// <summary>The identity with which the nodes pull images. Give it the role AcrPull on your registry.</summary>
    public Output<AksIdentity> KubeletIdentity => Facts.Apply(KubeletOf);

    /// <summary>The URL of the Blob container for backups. It needs <see cref="AksSettings.Backups"/>.</summary>
    public Output<string> BackupUrl => Backups.Apply(backups => backups.Addresses).Apply(addresses => addresses.Url!);

    /// <summary>The repository for <c>redisinfra image --repository</c>. It needs <see cref="AksSettings.Backups"/>.</summary>
    public Output<string> VerifierRepository => Backups.Apply(backups => backups.Addresses).Apply(addresses => addresses.Repository!);

    internal Output<BackupResources> Backups => _settings.Backups.Enabled
        ? _registered.Apply(_ => _backups!)
        : throw new InvalidOperationException($"{_name}.Settings.Backups.Enabled: false: the cluster has no resources for backups; set it to true");

    internal Output<string> WorkloadIssuerUrl => field ??=
        Require(Facts.Apply(facts => facts.WorkloadIssuerUrl), "workload identity", "--enable-oidc-issuer --enable-workload-identity");

    /// <summary>The backup identity's newest federated credential.</summary>
    internal Resource? LastFederation { get; set; }

    private ProgramEngine Engine { get; }

    private Output<AksFacts> Facts => field ??= _registered.Apply(_ => ReadFacts());

    /// <summary>Registers a deployment's alerts with the cluster's managed Prometheus.</summary>
    /// <exception cref="InvalidOperationException"><see cref="AksSettings.Prometheus"/> is not enabled.</exception>
    public void AddAlerts(Redis deployment)
    {
        ArgumentNullException.ThrowIfNull(deployment);
        if (!_settings.Prometheus.Enabled)
        {
            throw new InvalidOperationException($"{_name}.Settings.Prometheus.Enabled: false: alerts need the managed Prometheus; set it to true");
        }

        var certificatesEnd = deployment.CertificateAuthority is null ? null : deployment.CertificatesEnd;
        RegisterAlerts(deployment, watched => _prometheus!.AddAlerts(watched, certificatesEnd));
    }

    /// <summary>Registers the alerts on backups for a deployment that the managed Prometheus does not scrape.</summary>
    internal void AddBackupAlerts(Redis deployment) => RegisterAlerts(deployment, watched => _prometheus!.AddBackupAlerts(watched));

    // Both outputs are known in every preview, so the preview lists the rule groups. Until the second resolves, the namespace may be a placeholder.
    private void RegisterAlerts(Redis deployment, Action<WatchedDeployment> register) =>
        deployment.Guarded.Add(_registered.Apply(_ => deployment.Registered).Apply(_ => _children.RegisterForOther(_references, () =>
        {
            var resolved = deployment.Resolved;
            register(ManagedPrometheus.WithinLimits(resolved.Platform.Watch(resolved.Platform.Stack!, deployment.Plan, resolved.Settings)));
        })));

    private static (ProgramEngine, AksClusterArgs, ReferenceSet) Prepare(string name, AksClusterArgs given)
    {
        new ArgumentNames(name, given).ThrowIfErrors(ArgumentRules.Validate(given));
        var (engine, args) = (ProgramEngine.Detect(), ArgumentCopy.Of(given));
        var references = new ReferenceSet(engine, args);
        _ = Validated(engine, name, args, references.Placeholders);
        return (engine, args, references);
    }

    // An existing cluster is read only on request, because its credentials need other permissions than its properties.
    private AksFacts ReadFacts() => _facts ??= AksFacts.Of(GetManagedCluster.Invoke(
        new GetManagedClusterInvokeArgs { ResourceGroupName = _references.Mark(_settings.GroupName), ResourceName = _settings.Name },
        new InvokeOptions { Parent = this }));

    private Output<AksIdentity> KubeletOf(AksFacts facts) => Require(facts.KubeletIdentity, "kubelet identity", "--enable-managed-identity");

    private Output<T> Require<T>(Output<T?> fact, string what, string flag)
        where T : class => fact.Apply(value => OutputGuard.RunAsync(() => Task.FromResult(
            value ?? throw new RunException($"{_name}: the cluster has no {what}. Run `az aks update {flag}` on it [cluster-feature-missing]"))));

    private static AksSettings Validated(ProgramEngine engine, string name, AksClusterArgs args, ResolvedReferences references)
    {
        var settings = references.ApplyTo(args).Settings;
        var samples = SampleValues.Errors("", settings).Where(_ => engine.IsLive);
        var environment = ComponentEnvironment.Of(args.Production);

        // Admin groups that are not known yet may turn the certificates off.
        var isKnown = !references.Values.Any(value => value is { IsPlaceholder: true, Reference.Path: "adminGroups" });
        var breaches = environment.IsProduction && isKnown ? references.Checkable(AksProductionRules.Validate(settings)) : [];
        new ArgumentNames(name, args).ThrowIfErrors(
            [.. references.Checkable(AksClusterArgs.Errors(settings).Concat(samples)), .. ComponentEnvironment.Explain(environment, breaches)]);
        return settings;
    }

    private async Task<Output<string>> RegisterLaterAsync(AksClusterArgs args, ReferenceSet references)
    {
        _references = await references.ResolveAsync(_name, this);
        _settings = Validated(Engine, _name, args, _references);
        references.Remember();
        ReadyMarker.KeepReleased(this, references, _children.Guarded);
        return RegisterChildren(args);
    }

    private Output<string> RegisterChildren(AksClusterArgs args)
    {
        foreach (var advice in _references.Checkable(args.Advise ? AksClusterArgs.Advice(_settings) : []))
            AdviceLog.Write(new ArgumentNames(_name, args).Spell(advice with { Path = $"{_name}.{advice.Path}" }));
        var live = _settings.Existing || !Engine.IsLive ? null : new LiveCluster(Engine, _name, _settings, this);
        var cluster = _children.Register(_references, () => _settings.Existing ? RegisterBesideExisting() : Register(args.ErrorsIfNew, live));
        if (Engine.IsLive)
            _ = new DeletionGuard(this, _children.Guarded);
        return cluster;
    }

    private Output<string> RegisterBesideExisting()
    {
        var group = Output.Create(_settings.GroupName);
        RegisterPrometheusAndBackups(group, guard: group, cluster: null, pools: []);
        return Output.Create(_settings.Name);
    }

    private void RegisterPrometheusAndBackups(Output<string> group, Output<string> guard, ManagedCluster? cluster, Resource[] pools)
    {
        if (_settings.Prometheus.Enabled)
            _prometheus = new(new(_name, this), _settings, group, cluster);
        if (_settings.Backups.Enabled)
            _backups = new(new($"{_name}-backups", this) { Engine = Engine }, _settings, group, guard, () => KubeletOf(ReadFacts()), pools, _references.PostponesGuards);
    }

    /// <param name="live">Null under mocks.</param>
    private Output<string> Register(IEnumerable<SettingError> errorsIfNew, LiveCluster? live)
    {
        var checkedGroup = _references.PostponesGuards
            ? Output.Create(_settings.GroupName)
            : Output.Create(GuardGroup.OfProgram.Add(
                OutputGuard.RunAsync(() => AksChangeGuard.CheckAsync(_name, _settings, errorsIfNew, this))));

        // Deleting the group deletes the cluster in it, whether or not the cluster is protected.
        var groupOptions = Child();
        groupOptions.Protect = _settings.Protect;
        // A group can hold resources of any region. So after a failed first update, another region needs no new group.
        groupOptions.IgnoreChanges = ["location"];
        var group = _settings.ResourceGroup is not null
            ? checkedGroup
            : new ResourceGroup($"{_name}-group", new ResourceGroupArgs
            {
                ResourceGroupName = checkedGroup,
                Location = _settings.Location,
                Tags = AksProfiles.Tags(_settings),
            }, groupOptions).Name;
        var identity = new UserAssignedIdentity($"{_name}-identity", new UserAssignedIdentityArgs
        {
            ResourceName = $"{_settings.Name}-identity",
            ResourceGroupName = group,
            Location = _settings.Location,
            Tags = AksProfiles.Tags(_settings),
        }, Child());
        var isUpToDate = live?.IsUpToDate == true;
        var cluster = Cluster(group, identity, isUpToDate, GrantSubnetAccess(identity, group));
        _facts = live?.FactsOf(cluster) ?? AksFacts.Of(cluster);
        var clusterName = live?.NameOnceReady(cluster) ?? cluster.Name;

        // A new role takes a few minutes to apply. They pass while Azure creates the pool.
        Resource[] roles = _settings.AzureRbac ? [AksRoles.GrantClusterAdmin(new(_name, this), cluster.Id)] : [];
        // The system pool is upgraded first, so that the cluster's DNS does not move while Redis is verified.
        Resource[] before = live is null || _settings.Version is null
            ? roles
            : [.. roles, AksSystemVersion.Register(_name, _settings, group, clusterName, Child(cluster))];
        var user = AksProfiles.User(_settings, _settings.User, group, clusterName);
        var pool = Pool(_settings.User, user, _settings.Protect, isUpToDate, before);
        var retiring = _settings.Retiring is { } old
            ? Pool(old, AksProfiles.Retiring(_settings, old, group, clusterName), protect: false, isUpToDate, pool)
            : null;
        RegisterUpgradeWindow(group, clusterName, "aksManagedAutoUpgradeSchedule", "upgrades");
        RegisterUpgradeWindow(group, clusterName, "aksManagedNodeOSUpgradeSchedule", "upgrades-os");
        AksInsights.Register(_name, _settings, group, cluster, Child());
        RegisterPrometheusAndBackups(group, checkedGroup, cluster, [pool]);

        // The kubeconfig waits for the pool that the pods need. If a pool is retiring, wait for that one: it depends on the new pool, and its id
        // is already known in a preview.
        return Output.Tuple(cluster.Id, (retiring ?? pool).Id).Apply(t => t.Item1);
    }

    private IEnumerable<Resource> GrantSubnetAccess(UserAssignedIdentity identity, Output<string> group)
    {
        if (_settings.Subnet is not { } subnet)
        {
            return [];
        }

        return
        [
            new RoleAssignment($"{_name}-network", new RoleAssignmentArgs
            {
                PrincipalId = AzurePreview.IdsOf(Engine, identity, group, this).PrincipalId,
                PrincipalType = AuthorizationPrincipalType.ServicePrincipal,
                RoleDefinitionId = AksRoles.IdOf(NetworkContributor, subnet.Value.Split('/')[2]),
                Scope = subnet,
            }, Child()),
        ];
    }

    private ManagedCluster Cluster(Output<string> group, UserAssignedIdentity identity, bool isUpToDate, IEnumerable<Resource> after)
    {
        var args = new ManagedClusterArgs
        {
            ResourceName = _settings.Name,
            ResourceGroupName = group,
            Location = _settings.Location,
            DnsPrefix = AksProfiles.DnsPrefix(_settings.Name),
            EnableRBAC = true,
            Sku = new ManagedClusterSKUArgs { Name = ManagedClusterSKUName.Base, Tier = ManagedClusterSKUTier.Standard },
            Identity = new ManagedClusterIdentityArgs
            {
                Type = Pulumi.AzureNative.ContainerService.ResourceIdentityType.UserAssigned,
                UserAssignedIdentities = { identity.Id },
            },
            AgentPoolProfiles = { AksProfiles.System(_settings) },
            NetworkProfile = AksProfiles.Network(),
            AutoScalerProfile = AksProfiles.AutoScaler(),
            AutoUpgradeProfile = AksProfiles.Upgrades(_settings),
            OidcIssuerProfile = new ManagedClusterOIDCIssuerProfileArgs { Enabled = true },
            SecurityProfile = new ManagedClusterSecurityProfileArgs
            {
                WorkloadIdentity = new ManagedClusterSecurityProfileWorkloadIdentityArgs { Enabled = true },
                ImageCleaner = new ManagedClusterSecurityProfileImageCleanerArgs { Enabled = true, IntervalHours = 168 },
            },
            Tags = AksProfiles.Tags(_settings),
        };
        AksProfiles.Optional(_settings, args);
        var options = Child(after);
        options.Protect = _settings.Protect;
        options.CustomTimeouts = new CustomTimeouts { Create = TimeSpan.FromMinutes(60), Update = TimeSpan.FromMinutes(90) };
        // The autoscaler changes the node count, and a refresh adds the Redis pools to this list, which is no drift.
        // A real update must not ignore the list, because it would send those pools as they were at the refresh.
        options.IgnoreChanges =
            [isUpToDate ? "agentPoolProfiles" : "agentPoolProfiles[0].count", .. IfAzureUpgrades("kubernetesVersion", isUpToDate)];
        return new ManagedCluster($"{_name}-cluster", args, options);
    }

    // The resource's name follows the pool's, so a pool stays the same resource when it moves from `user` to `retiring`.
    private AgentPool Pool(AksPool pool, AgentPoolArgs args, bool protect, bool isUpToDate, params IEnumerable<Resource> after)
    {
        var options = Child(after);
        options.Protect = protect;
        options.IgnoreChanges = ["count", .. IfAzureUpgrades("orchestratorVersion", isUpToDate)];
        options.CustomTimeouts = new CustomTimeouts { Update = AksProfiles.LongestUpgradeOf(pool) };
        return new AgentPool(pool.Name is null or AksProfiles.DefaultPoolName ? $"{_name}-pool" : $"{_name}-pool-{pool.Name}", args, options);
    }

    // A refresh copies the version of an automatic upgrade into the inputs, which is no drift. A real update must not send that version.
    private string[] IfAzureUpgrades(string input, bool isUpToDate) => isUpToDate && _settings.Version is null ? [input] : [];

    private void RegisterUpgradeWindow(Output<string> group, Output<string> cluster, string schedule, string suffix) =>
        _ = new MaintenanceConfiguration($"{_name}-{suffix}", new MaintenanceConfigurationArgs
        {
            ConfigName = schedule,
            ResourceGroupName = group,
            ResourceName = cluster,
            MaintenanceWindow = AksProfiles.Window(_settings.Maintenance),
        }, Child());

    private CustomResourceOptions Child(params IEnumerable<Resource> after)
    {
        var options = new CustomResourceOptions { Parent = this };
        foreach (var resource in after)
        {
            options.DependsOn.Add(resource);
        }

        return options;
    }
}
