using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The deployments that a stack file describes. Use this class in a program that adds its own resources.</summary>
public sealed class RedisDeployments
{
    private RedisDeployments(ImmutableSortedDictionary<string, Redis> deployments, IDictionary<string, object?> outputs, StackConfig config) =>
        (ByName, Outputs, Config) = (deployments, outputs, config);

    /// <summary>The deployments by their names in the stack file.</summary>
    public ImmutableSortedDictionary<string, Redis> ByName { get; }

    /// <summary>
    /// The stack outputs, to which you can add your own. <c>deployments</c> is described in docs/reference/formats.md. <c>settings</c> holds the stack file's
    /// values for each deployment. <c>targets</c> (secret) holds what verification needs. With an AKS cluster there is also <c>kubeconfig</c> (secret).
    /// With the bundled Prometheus there are also the URLs <c>prometheus</c> and <c>dashboard</c>.
    /// </summary>
    public IDictionary<string, object?> Outputs { get; }

    internal StackConfig Config { get; }

    /// <summary>Null under the embedded engine, and under mocks without <see cref="StackProgram"/>.</summary>
    internal VerificationOutputs? Verification { get; private init; }

    /// <summary>Registers the deployments in the current stack's configuration.</summary>
    /// <exception cref="RunException">The configuration is invalid. The message lists every error with its path.</exception>
    public static RedisDeployments OfStack() => OfStack(options: null, references: null);

    /// <inheritdoc cref="OfStack()"/>
    /// <param name="options">The options of every component that the stack file creates, such as its parent or its Azure provider.</param>
    public static RedisDeployments OfStack(ComponentResourceOptions? options) => OfStack(options, references: null);

    /// <summary>Registers the deployments in the current stack's configuration, with references from the program. It blocks until those have resolved.</summary>
    /// <param name="options">The options of every component that the stack file creates, such as its parent or its Azure provider.</param>
    /// <param name="references">Called once for each deployment. It returns a copy in which references such as <see cref="AzureNetwork.Subnet"/> are outputs.</param>
    /// <exception cref="RunException">The configuration is invalid. The message lists every error with its path.</exception>
    public static RedisDeployments OfStack(ComponentResourceOptions? options, Func<StackDeployment, StackDeployment>? references) =>
        OutputGuard.Run(() => Register(ProgramEngine.Detect(), options, references));

    /// <inheritdoc cref="OfStack()"/>
    /// <param name="secrets">The secrets that rendered deployments already have, by deployment.</param>
    /// <param name="servers">The servers that rendered deployments run, by deployment.</param>
    internal static RedisDeployments OfStackForEmbeddedEngine(
        IReadOnlyDictionary<string, SecretReuse>? secrets = null, IReadOnlyDictionary<string, DeployedServer>? servers = null) =>
        OutputGuard.Run(() => Register(ProgramEngine.Detect(DeploymentEngine.Embedded), shared: null, supply: null, secrets, servers));

    private static RedisDeployments Register(
        ProgramEngine engine, ComponentResourceOptions? shared, Func<StackDeployment, StackDeployment>? supply,
        IReadOnlyDictionary<string, SecretReuse>? secrets = null, IReadOnlyDictionary<string, DeployedServer>? servers = null)
    {
        var references = supply is null ? null : new ProgramReferences(engine, supply, shared?.Parent);
        var config = StackProgram.Load(engine, references);
        StackConfig.ThrowIfAny(StackCluster.ValidateOptions(shared));
        var isUnderPulumi = !engine.IsEmbedded;
        config = isUnderPulumi ? config : AksBackupDefaults.WithoutResources(config);

        // The caller relies on the guards having passed when this returns, so it has to wait for them.
        var update = isUnderPulumi ? OutputGuard.Wait(Task.Run(() => BeginUpdateAsync(config, shared))) : null;
        references?.Remember();
        foreach (var advice in config.Advice)
        {
            AdviceLog.Write(advice);
        }

        var errorsOnNewCluster = isUnderPulumi ? AksCustomResources.MissingOnNewCluster(config) : [];
        var adoptsObjects = update is { Coordinator.AdoptsResources: true, Cluster.KeepsProvider: true };
        var cluster = new ClusterResources(config, errorsOnNewCluster, shared, update?.Cluster?.Identifier, adoptsObjects);
        var dockerProviders = new DockerProviders(config.Deployments);
        var deployments = config.Deployments.Select(d =>
        {
            var options = cluster.OptionsFor(d);
            cluster.AddBackupAccount(d, options, shared);
            dockerProviders.AddTo(options, d);
            var passed = update?.Coordinator.ResultFor(d.Name);
            var server = passed?.Update is { } guarded
                ? guarded.Found with { Version = guarded.Next.RedisVersion, HasData = true }
                : servers?.GetValueOrDefault(d.Name) ?? d.Platform.DeployedServer;
            var platform = StackCluster.AfterUpdate(d.Platform with { DeployedServer = server }, config.Cluster, cluster.Kubeconfig);
            var setup = new RedisSetup(d.On(platform), passed, secrets?.GetValueOrDefault(d.Name), ComponentResourceOptions.Merge(shared, options));
            return (d.Name, Redis: new Redis(setup));
        }).ToList();
        var byName = deployments.ToImmutableSortedDictionary(d => d.Name, d => d.Redis, StringComparer.Ordinal);
        var outcome = update?.Coordinator.FinishWhenRunning(deployments.Select(d => d.Redis), config.Verification);
        cluster.AddAlerts(new(config.Cluster, config.Deployments), byName);
        var prometheus = new StackPrometheus(config.Deployments).Register(byName, dockerProviders, shared);
        return new(byName, OutputsOf(config, byName, cluster, prometheus), config)
        {
            Verification = update is var (_, previous, _) ? new(config, previous, outcome!) : null,
        };
    }

    /// <summary>Returns null in a unit test that has not asked for the guards.</summary>
    private static async Task<(UpdateCoordinator Coordinator, PreviousUpdate Previous, ClusterMemory? Cluster)?> BeginUpdateAsync(
        StackConfig config, ComponentResourceOptions? options)
    {
        var hasEngine = config.Engine.IsLive;
        Action<StackConfig> checkHosts = _ => { };
        if (StackProgram.IsRunning)
        {
            config.CheckCluster();
            checkHosts = guarded => guarded.CheckHosts();
        }
        else if (!hasEngine)
        {
            return null;
        }

        // Only the options can choose another provider.
        if (hasEngine && options is null)
            config = config with { Deployments = [.. config.Deployments.Select(d => d with { Platform = d.Platform.WithDefaultProvider() })] };
        var previous = await PreviousUpdate.ReadAsync(isRequired: hasEngine && config.Engine.IsUpdate && !config.Confirm.ContainsValue(Confirmation.Unguarded));
        var source = new StackFileSource(config, previous, checkHosts);
        var coordinator = await UpdateCoordinator.BeginAsync(source);
        source.ClusterMemory?.Save();
        return (coordinator, previous, source.ClusterMemory);
    }

    private static Dictionary<string, object?> OutputsOf(
        StackConfig config, ImmutableSortedDictionary<string, Redis> byName, ClusterResources cluster, PrometheusServer? prometheus)
    {
        var encrypted = EncryptedSettings.Read();
        var isProduction = config.Environment == StackEnvironment.Production;
        var outputs = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["deployments"] = config.Deployments.ToDictionary(d => d.Name, d => (object?)OutputsOf(byName[d.Name], d.Platform.Kind), StringComparer.Ordinal),
            ["targets"] = config.Deployments.ToDictionary(d => d.Name, d => (object?)TargetOf(byName[d.Name], isProduction), StringComparer.Ordinal),
            // The settings are an output so that a preview under either engine can show which of them change.
            ["settings"] = config.Deployments.ToDictionary(d => d.Name, d => (object?)SettingsOf(d, encrypted), StringComparer.Ordinal),
        };
        if (byName.Where(d => d.Value.TeamAccess is not null).ToList() is { Count: > 0 } shared)
        {
            outputs[TeamAccess.OutputName] = shared.ToDictionary(d => d.Key, d => (object?)d.Value.TeamAccess, StringComparer.Ordinal);
        }

        if (prometheus is not null)
        {
            outputs["prometheus"] = prometheus.Address;
            outputs["dashboard"] = prometheus.Dashboard;
        }

        if (config.Cluster.Aks is not null)
        {
            outputs["kubeconfig"] = cluster.Kubeconfig;
        }

        if (cluster.Identifier is not null)
        {
            outputs[ClusterMemory.OutputName] = cluster.Identifier;
        }

        if (config.Cluster.Aks is { Backups.Enabled: true })
        {
            outputs[AksBackupDefaults.OutputName] = cluster.DescribeBackups(AksBackupDefaults.NextStep(config, Deployment.Instance.StackName));
        }

        if (OwnedCluster.Of(config.Cluster) is { } owned)
        {
            outputs[OwnedCluster.OutputName] = owned.ToOutput();
        }

        return outputs;
    }

    private static Output<string> TargetOf(Redis redis, bool isProduction) =>
        Output.CreateSecret(redis.Running.Apply(running => (running with { IsProduction = isProduction }).ToJson()));

    private static Dictionary<string, object?> SettingsOf(DeploymentConfig deployment, string[] encrypted) => deployment.Written.ToDictionary(
        s => s.Key, s => s.Value.IsHidden(encrypted) ? Output.CreateSecret(s.Value.Value) : (object?)s.Value.Value, StringComparer.Ordinal);

    private static Dictionary<string, object?> OutputsOf(Redis redis, string platform)
    {
        var outputs = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["topology"] = redis.Plan.Topology,
            ["platform"] = platform,
            ["endpoints"] = redis.Endpoints,
            ["connectionString"] = redis.ConnectionString,
            ["uri"] = redis.Uri,
            ["environment"] = Values(redis.Variables),
            ["nodes"] = redis.Nodes,
        };
        if (redis.Plan.SentinelMaster is not null)
        {
            outputs["sentinelMaster"] = redis.SentinelMaster;
        }

        if (redis.Plan.Exporter is not null)
        {
            outputs["exporter"] = redis.Exporter;
        }

        if (redis.HasPassword)
        {
            outputs["password"] = redis.Password;
        }

        var optionalOutputs = new[]
        {
            ("certificateAuthority", redis.CertificateAuthority),
            ("clientCertificate", redis.ClientCertificate),
            ("clientKey", redis.ClientKey),
            ("primaryKey", redis.PrimaryKey),
            ("secondaryKey", redis.SecondaryKey),
        };
        foreach (var (name, value) in optionalOutputs)
        {
            if (value is not null)
            {
                outputs[name] = value;
            }
        }

        AddExternal(outputs, redis.External);
        if (!redis.Users.IsEmpty)
        {
            outputs["users"] = redis.Users.ToDictionary(u => u.Key, u => (object?)OutputsOf(u.Value, redis.HasPassword), StringComparer.Ordinal);
        }

        return outputs;
    }

    private static Dictionary<string, object?> OutputsOf(RedisUser user, bool hasPassword)
    {
        var outputs = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["connectionString"] = user.ConnectionString,
            ["uri"] = user.Uri,
            ["environment"] = Values(user.Variables),
        };
        if (hasPassword)
        {
            outputs["password"] = user.Password;
        }

        AddExternal(outputs, user.External);
        return outputs;
    }

    private static void AddExternal(Dictionary<string, object?> outputs, ExternalConnection? external)
    {
        if (external is null)
            return;
        var all = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["endpoints"] = external.Endpoints,
            ["connectionString"] = external.ConnectionString,
            ["uri"] = external.Uri,
            ["environment"] = Values(external.Variables),
        };

        // A user has no endpoints of its own.
        outputs["external"] = all.Where(output => outputs.ContainsKey(output.Key)).ToDictionary(StringComparer.Ordinal);
    }

    private static Dictionary<string, object?> Values(IReadOnlyDictionary<string, Output<string>> variables) =>
        variables.ToDictionary(v => v.Key, v => (object?)v.Value, StringComparer.Ordinal);
}
