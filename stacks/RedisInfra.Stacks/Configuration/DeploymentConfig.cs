using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>A resolved deployment, and what only its stack file knows about it.</summary>
internal sealed record DeploymentConfig : ResolvedDeployment
{
    /// <summary>The key of the settings that a stack file sets once for the whole stack.</summary>
    public const string SharedKey = "verification";

    public DeploymentConfig(ResolvedDeployment resolved)
        : base(resolved)
    {
    }

    /// <summary>The values that the stack file sets for this deployment, including those under <c>redisinfra:defaults</c>, by path.</summary>
    public required ImmutableSortedDictionary<string, WrittenSetting> Written { get; init; }

    public AksBackupUse AksBackups { get; init; }

    public PrometheusConfig Prometheus => ((StackMonitoring)Settings.Monitoring).Prometheus;

    /// <summary>The deployment's path in the stack file, such as <c>redisinfra:deployments.cache</c>.</summary>
    public string StackFilePath => $"{StackPreflight.Path}.{Name}";

    /// <summary>Returns the settings of a deployment for which the stack file sets nothing.</summary>
    public static RedisSettings CreateDefaults() => new() { Monitoring = new StackMonitoring() };

    /// <inheritdoc cref="ResolvedDeployment.On"/>
    public new DeploymentConfig On(RedisPlatform located) => (DeploymentConfig)base.On(located);

    /// <summary>Returns the path of a changed setting that stops updated nodes from reaching the nodes not yet updated, or null if there is none.</summary>
    public string? FindSettingRequiringFullRestart(RunningDeployment now) =>
        ChangeAdvice.FindSettingRequiringFullRestart(DeploymentSpec.Of(now), Describe().ToSpec());

    /// <summary>Returns the paths of the settings whose values must not be printed.</summary>
    public ImmutableArray<string> SecretSettings()
    {
        var encrypted = EncryptedSettings.Read();
        return [.. Written.Where(setting => setting.Value.IsHidden(encrypted)).Select(setting => setting.Key)];
    }

    /// <summary>Returns the stack file's values by path, for comparing them with those of the last update.</summary>
    /// <param name="encrypted">The paths of the encrypted settings.</param>
    public Dictionary<string, SettingValue> SettingValues(IEnumerable<string> encrypted) => Written.ToDictionary(
        setting => setting.Key,
        setting => SettingValue.Of(setting.Value.Value, setting.Value.IsHidden(encrypted)),
        StringComparer.Ordinal);
}
