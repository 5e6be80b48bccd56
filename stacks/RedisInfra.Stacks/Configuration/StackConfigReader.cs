using System.Collections.Immutable;
using System.Text.Json;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Reads and validates a stack's configuration values. An instance collects the errors of one read.</summary>
/// <param name="rootDirectory">The project's directory.</param>
/// <param name="stack">The stack's name.</param>
/// <param name="asksMachine">Whether platforms may ask this machine about the choices that their settings leave open.</param>
/// <param name="program">Null if no program supplies references.</param>
internal sealed class StackConfigReader(string rootDirectory, string stack, bool asksMachine = false, ProgramReferences? program = null)
{
    private const string Prefix = StackConfig.KeyPrefix;

    private static readonly JsonDocumentOptions s_strict = new() { AllowDuplicateProperties = false, MaxDepth = 32 };

    private readonly SettingsBinder _binder = new();

    /// <summary>Whether a breach of the production rules is only listed in <see cref="StackConfig.Breaches"/>.</summary>
    public bool AcceptsBreaches { get; init; }

    /// <summary>Reads in three stages, and stops after a stage that has errors, because later errors could be mere consequences of those.</summary>
    /// <exception cref="SettingsException">The configuration is invalid.</exception>
    public StackConfig Read(IReadOnlyDictionary<string, string> config)
    {
        // 1. The top-level keys, and the assemblies that define custom kinds.
        _binder.Add(ConfigKeyRules.Validate(config, () => ProjectFile.NameIn(rootDirectory)));
        var root = new SettingNode([(Prefix, ParseAll(config))]);
        var assemblies = _binder.BindScalar(root[ExtensionLoader.Key], ImmutableArray<string>.Empty);
        _binder.Add(ExtensionLoader.Load(assemblies, rootDirectory));
        StackConfig.ThrowIfAny(_binder.Errors);

        // 2. Each setting and each deployment on its own.
        var cluster = AksBackupDefaults.WithPrometheus(_binder.Bind<ClusterConfig>(root["cluster"]), root["cluster"]);
        var backups = new AksBackupDefaults(cluster);
        var deployments = ReadDeployments(root, backups);
        var verification = VerificationConfig.Read(_binder, root["verification"], root["deployments"].Keys.ToList());
        deployments = [.. deployments.Select(d => d with { Verification = verification.ToSettings() })];
        _binder.Add(cluster.Errors());
        var environment = _binder.BindScalar(root["environment"], EnvironmentRules.Of(stack));
        var confirm = _binder.BindScalar(root[StackConfig.ConfirmKey], ImmutableSortedDictionary<string, string>.Empty);
        StackConfig.ThrowIfAny(_binder.Errors);

        // 3. The rules that need the whole stack.
        var scraping = new AzureScraping(cluster, deployments);
        var clusterConsent = confirm.GetValueOrDefault(ClusterDeletion.ConfirmKey);
        var deletion = new ClusterDeletion(cluster, clusterConsent);
        _binder.Add(StackRules.Validate(deployments));
        _binder.Add(scraping.Errors());
        _binder.Add(backups.Validate(deployments));
        ImmutableArray<SettingError> breaches =
        [
            .. EnvironmentRules.Validate(environment, deployments, verification, confirm), .. deletion.Validate(environment), .. cluster.Breaches(environment),
        ];
        var isStated = root["environment"].IsSet;
        if (!breaches.IsEmpty && !isStated)
            breaches = [.. breaches, .. EnvironmentRules.ExplainName(stack)];
        _binder.Add(AcceptsBreaches ? [] : breaches);
        StackConfig.ThrowIfAny(_binder.Errors);

        return new StackConfig(deployments, verification, cluster)
        {
            Environment = environment,
            StatesEnvironment = isStated,
            Breaches = breaches,
            Confirm = confirm.Remove(ClusterDeletion.ConfirmKey).Remove(ClusterMemory.ConfirmKey),
            OtherClusterConsent = confirm.GetValueOrDefault(ClusterMemory.ConfirmKey),
            ClusterConsent = clusterConsent,
            Advice =
            [
                .. ConfigKeyRules.Advice(config, environment), .. StackRules.Advice(deployments), .. cluster.Advice(), .. scraping.Advice(),
                .. deletion.Advice(deployments), .. EnvironmentRules.Advice(environment, deployments), .. backups.Advice(deployments),
                .. AksZones.Advice(cluster, deployments),
            ],
        };
    }

    // Returns one JSON object with the values of all known top-level keys.
    private JsonElement ParseAll(IReadOnlyDictionary<string, string> config)
    {
        var values = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        foreach (var key in StackConfig.Keys.Where(key => config.ContainsKey(Prefix + key)))
        {
            try
            {
                values[key] = Parse(config[Prefix + key]);
            }
            catch (Exception e) when (e is JsonException or InvalidOperationException)
            {
                _binder.Add([new SettingError(Prefix + key, Found: null, $"cannot be parsed: {e.Message}")]);
            }
        }

        return JsonSerializer.SerializeToElement(values);
    }

    // A plain value that is not JSON becomes a string. JSON is serialized again, which detects strings with invalid Unicode.
    private static JsonElement Parse(string text)
    {
        try
        {
            return JsonSerializer.SerializeToElement(JsonElement.Parse(text, s_strict));
        }
        catch (JsonException) when (text.TrimStart() is not ['{' or '[', ..])
        {
            return JsonSerializer.SerializeToElement(text);
        }
    }

    private ImmutableArray<DeploymentConfig> ReadDeployments(SettingNode root, AksBackupDefaults backups)
    {
        var names = root["deployments"].Keys.ToList();
        if (names.Count == 0)
        {
            const string Message = "must be an object with at least one deployment, such as `cache: { topology: { kind: standalone } }`";
            _binder.Add([new SettingError(StackPreflight.Path, Found: null, Message)]);
        }

        var deployments = ImmutableArray.CreateBuilder<DeploymentConfig>();
        foreach (var name in names)
        {
            if (ReadDeployment(root, name, backups) is { } deployment)
            {
                deployments.Add(deployment);
            }
        }

        return deployments.ToImmutable();
    }

    // Returns null if the deployment has errors that prevent planning it.
    private DeploymentConfig? ReadDeployment(SettingNode root, string name, AksBackupDefaults backups)
    {
        var path = $"{StackPreflight.Path}.{name}";
        var withoutDefaults = root["deployments"][name];
        var node = new SettingNode(withoutDefaults.Layers.AddRange(root["defaults"].Layers)).WithKindsExpanded();
        var settings = _binder.Bind<DeploymentSettings>(node, "topology", "platform").In(rootDirectory);
        var topology = _binder.BindKind<RedisTopology>(node["topology"], $"{path}.topology");
        var platform = _binder.BindKind<RedisPlatform>(node["platform"], $"{path}.platform");
        var references = ResolvedReferences.None;
        if (program is not null && platform is not null)
        {
            (var supplied, references) = program.Resolve(new(name, platform, settings.ToRedisSettings()));
            (platform, settings) = (supplied.Platform, settings.WithReferencesOf(supplied.Settings));
        }

        (platform, settings, var backupUse) = backups.ApplyTo(name, platform, settings);
        if (asksMachine && platform is not null && !references.PostponesGuards)
            platform = (platform with { Stack = stack }).OnThisMachine(name, options: null);
        var errors = references.Checkable(ValidateSettings(name, topology, platform, settings)).Where(Stops).ToList();

        DeploymentConfig? deployment = null;
        if (errors.Count == 0 && topology is not null && platform is not null)
        {
            deployment = new DeploymentConfig(name, topology, platform.In(rootDirectory, stack), settings)
            {
                Written = WrittenSettings.Of(node, _binder),
                References = references,
                AksBackups = backupUse,
            };
            errors.AddRange(references.Checkable(deployment.Platform.Check(deployment.Plan(), settings.ToRedisSettings())).Where(Stops));
        }

        errors.AddRange(TildeFolderRules.Validate(node, rootDirectory).Where(Stops));
        _binder.Add(errors.Select(error => WithStackFilePath(error, node, path)));
        return deployment;
    }

    // A running deployment may have a guessable or no password, or live in a folder named ~. That must stop its next update, but not its backups.
    private bool Stops(SettingError error) => !AcceptsBreaches || error.Code is not (SecretPlaceholder.Code or NetworkRules.ExposedCode or TildeFolderRules.Code);

    private static List<SettingError> ValidateSettings(string name, RedisTopology? topology, RedisPlatform? platform, DeploymentSettings settings)
    {
        var redis = settings.ToRedisSettings();
        var password = settings.Auth.Password;
        var userPasswords = settings.Auth.UserPasswords.ToList();
        var errors = DeploymentRules.Validate(name, topology, platform, redis, password is not null, [.. userPasswords.Select(p => p.Key)]).ToList();
        errors.AddRange(settings.Auth.ListPasswords().SelectMany(given => DeploymentRules.Password(given.Path, given.Password)));
        foreach (var (user, current, _) in settings.Auth.ListUsers().Where(user => user.Previous is not null))
            errors.AddRange(DeploymentRules.PreviousPassword(user, current is not null));

        if (platform is not null && settings.Monitoring.Prometheus is { Enabled: true, Port: var port })
        {
            errors.AddRange(PrometheusValidation.Validate(platform, settings.Monitoring, port));
            errors.AddRange(Alertmanagers.Validate(StackPrometheus.AlertmanagersSetting, settings.Monitoring.Prometheus.Alertmanagers ?? [], platform));
        }

        return errors;
    }

    // Points the error at the line that sets the value, which may be under the defaults. If no line sets it, the path is under the deployment.
    private static SettingError WithStackFilePath(SettingError error, SettingNode deployment, string deploymentPath)
    {
        var listIndex = error.Path.EndsWith(']') ? error.Path[error.Path.LastIndexOf('[')..] : "";
        var setting = deployment;
        foreach (var key in error.Path[..^listIndex.Length].Split('.'))
        {
            setting = setting[key];
        }

        return setting.IsSet && error.Path.Length > 0 ? error with { Path = setting.Path + listIndex } : error.Under(deploymentPath);
    }
}
