using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Binds each deployment of a stack file to <see cref="RedisArgs"/>, and resolves it. The binder collects the errors.</summary>
/// <param name="verification">The settings that all deployments share.</param>
internal sealed class DeploymentReader(SettingsBinder binder, DeploymentResolver resolver, AksBackupDefaults backups, VerificationSettings verification)
{
    /// <summary>Null if no program supplies references.</summary>
    public ProgramReferences? Program { get; init; }

    /// <inheritdoc cref="StackConfig.Confirm"/>
    public required IReadOnlyDictionary<string, string> Confirm { get; init; }

    /// <summary>Whether a deployment may live in a folder named <c>~</c>.</summary>
    public bool AcceptsTilde { get; init; }

    public ImmutableArray<DeploymentConfig> ReadAll(SettingNode root)
    {
        var (all, defaults) = (root["deployments"], root["defaults"]);
        var names = all.Keys.ToList();
        if (names.Count == 0)
        {
            const string Message = "must be an object with at least one deployment, such as `cache: { topology: { kind: standalone } }`";
            binder.Add([new SettingError(StackPreflight.Path, Found: null, Message)]);
        }

        return [.. names.Select(name => Read(name, new SettingNode(all[name].Layers.AddRange(defaults.Layers)).WithKindsExpanded())).OfType<DeploymentConfig>()];
    }

    // Returns null if the deployment has errors.
    private DeploymentConfig? Read(string name, SettingNode node)
    {
        var path = $"{StackPreflight.Path}.{name}";
        var settings = binder.Bind(DeploymentConfig.CreateDefaults(), node, "topology", "platform");
        settings = settings with { Tls = settings.Tls with { Files = settings.Tls.Files?.In(resolver.RootDirectory!) }, Verification = verification };
        var topology = binder.BindKind<RedisTopology>(node["topology"], $"{path}.topology");
        var platform = binder.BindKind<RedisPlatform>(node["platform"], $"{path}.platform");
        var deployment = topology is null || platform is null ? null : Resolve(name, new() { Topology = topology, Platform = platform, Settings = settings }, node);

        List<SettingError> errors =
        [
            .. deployment?.Errors ?? DeploymentRules.Validate(name, topology, platform, settings),
            .. StackPrometheus.Validate(deployment?.Platform ?? platform, (StackMonitoring)settings.Monitoring),
            .. TildeFolderRules.Validate(node, resolver.RootDirectory!).Where(_ => !AcceptsTilde),
        ];
        binder.Add(errors.Select(error => WithStackFilePath(error, node, path)));
        return errors.Count == 0 ? deployment : null;
    }

    private DeploymentConfig Resolve(string name, RedisArgs written, SettingNode node)
    {
        var (args, references) = Program?.Resolve(name, written) ?? (written, ResolvedReferences.None);
        var (platform, settings, backupUse) = backups.ApplyTo(name, args.Platform, args.Settings);
        args = new() { Topology = args.Topology, Platform = platform, Settings = settings, Confirm = Confirm.GetValueOrDefault(name) };
        return new(resolver.Resolve(name, args, references)) { Written = WrittenSettings.Of(node, binder), AksBackups = backupUse };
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
