using System.Security.Cryptography;
using System.Text.Json.Nodes;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>The starter stack file that <c>init</c> writes.</summary>
/// <param name="Name">The stack's name.</param>
/// <param name="Platform">The platform's kind.</param>
/// <param name="Topology">The topology's kind.</param>
/// <param name="Memory">The memory limit of each node.</param>
internal sealed record StarterStackFile(string Name, string Platform, string Topology, string Memory)
{
    public const string Deployment = "redis";

    private readonly StarterSettings _settings = SettingsOf(Platform);
    private readonly string _globalName = $"redis-{RandomNumberGenerator.GetHexString(12, lowercase: true)}";

    /// <summary>The deployment's settings that were read from a running server. They replace the starter's topology and memory.</summary>
    public JsonObject? Adopted { get; init; }

    /// <summary>What the user should know about <see cref="Adopted"/>.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The next step, which is printed after the file is written.</summary>
    public string Next => string.Join('\n', NextSteps());

    public string Text => string.Join('\n', Lines().Append(""));

    private bool IsProduction => EnvironmentRules.Of(Name) == StackEnvironment.Production;

    private bool HasProductionSettings => IsProduction && !_settings.IsManaged;

    private string HowToDeploy => _settings.HasPlaceholders
        ? $"Next: replace the placeholder values in the stack file, then run pulumi up --stack {Name}, or redisinfra render --stack {Name} --out manifests"
        : $"Next: redisinfra up --stack {Name}";

    /// <summary>Returns the default topology. A managed service fails over by itself, so it needs no sentinels.</summary>
    public static string TopologyFor(string platform) => SettingsOf(platform).IsManaged ? "replication" : "sentinel";

    /// <summary>Replaces control codes in a warning, which can quote the source's text.</summary>
    public static string Printable(string warning) => string.Concat(warning.Select(c => c is >= ' ' and <= '~' ? c : '?'));

    public static StarterSettings SettingsOf(string kind) => Platforms.All.Single(platform => platform.Kind == kind).Starter;

    private static IEnumerable<string> BlockOf(JsonObject settings, string indent) => settings.SelectMany(setting =>
        setting.Value is JsonObject group
            ? BlockOf(group, $"{indent}  ").Prepend($"{indent}{YamlFlow.Text(setting.Key)}:")
            : [$"{indent}{YamlFlow.Text(setting.Key)}: {YamlFlow.Of(setting.Value)}"]);

    private IEnumerable<string> NextSteps()
    {
        yield return HowToDeploy;
        if (_settings.HasNamespaces)
        {
            yield return "The NetworkPolicy blocks every application until the stack file names its namespace under `auth.users.USER.namespaces`. "
                + $"That namespace then gets the Secret {Deployment}-redis-USER for `envFrom`. The stack file shows how.";
        }

        if (HasProductionSettings)
            yield return _settings.BackupSteps;
    }

    private string[] LinesOnApplications() => Adopted?["auth"]?["users"] is null
        ?
        [
            "The NetworkPolicy blocks every application. To admit one, uncomment the line below, with your application's existing namespace.",
            $"That namespace gets the Secret {Deployment}-redis-shop, which has REDIS_URL and the other variables for a container's `envFrom`.",
            "auth: { users: { shop: { keys: [\"*\"], channels: [\"*\"], namespaces: [shop] } } }",
        ]
        :
        [
            "The NetworkPolicy blocks every application. To admit one, add `namespaces: [NAMESPACE]` to its user below.",
            $"That namespace gets the Secret {Deployment}-redis-USER, which has REDIS_URL and the other variables for a container's `envFrom`.",
        ];

    private IEnumerable<string> Lines()
    {
        string[] platform = [$"kind: {Platform}", .. _settings.Settings, .. IsProduction ? _settings.ProductionSettings : []];
        yield return "# yaml-language-server: $schema=redisinfra.schema.json";
        yield return "# To list and describe all settings, run: redisinfra explain";
        yield return "config:";

        // An update of a running stack with such a name cannot always tell whether an earlier release took it for production.
        if (StackName.WasProduction(Name) && !IsProduction)
            yield return $"  {ProductionChoice.EnvironmentKey}: development";
        foreach (var line in _settings.ConfigLines)
            yield return $"  {line}";
        yield return "  redisinfra:defaults: # apply to every deployment that does not override them";
        yield return $"    # {_settings.Comment}";
        yield return $"    platform: {{ {string.Join(", ", platform)} }}";
        if (Adopted is null)
        {
            yield return "    # Memory limit per node. Writes fail when memory is full. For a cache, set `policy: allkeys-lru` to evict keys instead.";
            yield return $"    memory: {{ limit: {Memory}, policy: noeviction }}";
            yield return "    # What survives a restart: an append-only file (aof), snapshots (rdb), both or none.";
            var isManagedWithoutReplica = _settings.IsManaged && Topology == "standalone";
            yield return isManagedWithoutReplica
                ? "    persistence: { mode: none } # the service persists data only with a replica"
                : "    persistence: { mode: aof }";
        }

        if (HasProductionSettings)
        {
            yield return "    # The production rules check for these settings.";
            yield return "    tls: { enabled: true }";
            yield return "    monitoring: { enabled: true }";
            yield return $"    # {_settings.BackupSteps}";
            yield return $"    backup: {{ schedule: \"0 3 * * *\", to: {_settings.BackupTarget} }}";
        }

        foreach (var line in _settings.HasNamespaces ? LinesOnApplications() : [])
            yield return $"    # {line}";
        yield return "  redisinfra:deployments: # by name";
        if (_settings.HasGlobalName)
            yield return "    # The service's name is part of its host name, so each deployment of each stack needs its own. It cannot change later.";
        var deployment = DeploymentSettings();
        foreach (var warning in Warnings)
            yield return $"    # Review: {Printable(warning)}";
        foreach (var line in Adopted is null ? [$"    {Deployment}: {YamlFlow.Of(deployment)}"] : BlockOf(new() { [Deployment] = deployment }, "    "))
            yield return line;
    }

    private JsonObject DeploymentSettings()
    {
        var topology = new JsonObject { ["kind"] = Topology };
        if (_settings.IsManaged && Topology == "replication")
            topology["replicas"] = 1;
        var deployment = Adopted?.DeepClone().AsObject() ?? new() { ["topology"] = topology };
        if (_settings.HasGlobalName)
            (deployment["platform"] ??= new JsonObject())["name"] = _globalName;
        return deployment;
    }
}
