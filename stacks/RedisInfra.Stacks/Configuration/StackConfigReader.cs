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

    public ProgramEngine Engine { get; init; } = ProgramEngine.None;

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
        var cluster = AksBackupDefaults.WithPrometheus(_binder.Bind(new ClusterConfig(), root["cluster"]), root["cluster"]);
        var backups = new AksBackupDefaults(cluster);
        var environment = _binder.BindScalar(root["environment"], EnvironmentRules.Of(stack));
        var isStated = root["environment"].IsSet;
        var production = new ProductionChoice(environment == StackEnvironment.Production, isStated ? ProductionChoice.Source.Environment : ProductionChoice.Source.Name);
        var confirm = _binder.BindScalar(root[StackConfig.ConfirmKey], ImmutableSortedDictionary<string, string>.Empty);
        var verification = StackVerification.Read(_binder, root[DeploymentConfig.SharedKey], root["deployments"].Keys.ToList());
        var resolver = new DeploymentResolver(stack, Engine, production)
        {
            RootDirectory = rootDirectory,
            AsksMachine = asksMachine,

            // A running deployment may have a guessable or no password. That must stop its next update, but not its backups.
            ToleratedCodes = AcceptsBreaches ? [SecretPlaceholder.Code, NetworkRules.ExposedCode] : [],
        };

        // Each deployment would report the errors of the verification again.
        var shared = _binder.Errors.Any() ? new() : verification.Settings!;
        var deployments = new DeploymentReader(_binder, resolver, backups, shared) { Program = program, Confirm = confirm, AcceptsTilde = AcceptsBreaches }.ReadAll(root);
        _binder.Add(cluster.Errors());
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
            .. EnvironmentRules.BreachesOf(deployments), .. deletion.Validate(environment), .. cluster.Breaches(environment),
        ];
        if (!breaches.IsEmpty && !isStated)
            breaches = [.. breaches, .. EnvironmentRules.ExplainName(stack)];
        _binder.Add(AcceptsBreaches ? [] : breaches);
        StackConfig.ThrowIfAny(_binder.Errors);

        return new StackConfig(deployments, verification, cluster)
        {
            Environment = environment,
            Engine = Engine,
            Production = production,
            Breaches = breaches,
            Confirm = confirm.Remove(ClusterDeletion.ConfirmKey).Remove(ClusterMemory.ConfirmKey),
            OtherClusterConsent = confirm.GetValueOrDefault(ClusterMemory.ConfirmKey),
            ClusterConsent = clusterConsent,
            Advice =
            [
                .. ConfigKeyRules.Advice(config, environment), .. StackRules.Advice(deployments), .. cluster.Advice(), .. scraping.Advice(),
                .. deletion.Advice(deployments), .. backups.Advice(deployments),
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
}
