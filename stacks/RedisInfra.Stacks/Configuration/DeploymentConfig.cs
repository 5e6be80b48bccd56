using System.Collections.Immutable;
using System.ComponentModel;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The validated configuration of one deployment in a stack.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DeploymentConfig(string Name, RedisTopology Topology, RedisPlatform Platform, DeploymentSettings Settings)
{
    /// <summary>The verification settings, which are the same for the whole stack.</summary>
    public VerificationSettings Verification { get; init; } = new();

    /// <summary>The values that the stack file sets for this deployment, including those under <c>redisinfra:defaults</c>, by path.</summary>
    public ImmutableSortedDictionary<string, WrittenSetting> Written { get; init; } = ImmutableSortedDictionary<string, WrittenSetting>.Empty;

    /// <summary>The references that the program has supplied. <see cref="Platform"/> and <see cref="Settings"/> have their values.</summary>
    internal ResolvedReferences References { get; init; } = ResolvedReferences.None;

    internal AksBackupUse AksBackups { get; init; }

    /// <summary>The deployment's path in the stack file, such as <c>redisinfra:deployments.cache</c>.</summary>
    internal string StackFilePath => $"{StackPreflight.Path}.{Name}";

    /// <summary>Returns the platform's plan for this deployment.</summary>
    public RedisPlan Plan() => Platform.Plan(Name, ToArgs());

    /// <summary>Returns the path of a changed setting that stops updated nodes from reaching the nodes not yet updated, or null if there is none.</summary>
    public string? FindSettingRequiringFullRestart(RunningDeployment now) =>
        ChangeAdvice.FindSettingRequiringFullRestart(DeploymentSpec.Of(now), Describe().ToSpec());

    /// <summary>The earlier name of <see cref="FindSettingRequiringFullRestart"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string? PartedBy(RunningDeployment now) => FindSettingRequiringFullRestart(now);

    /// <summary>Describes this deployment for the preflight.</summary>
    internal PlannedDeployment Describe() => References.Protect(Platform.Describe(Topology, Settings.ToRedisSettings(), Plan())) with
    {
        Passwords = Settings.Auth.ListUsers().Where(user => user.Password is not null).ToImmutableDictionary(
            user => user.User, user => new SuppliedPassword(user.Password!, user.Previous), StringComparer.Ordinal),
    };

    /// <summary>Returns the paths of the settings whose values must not be printed.</summary>
    internal ImmutableArray<string> SecretSettings()
    {
        var encrypted = EncryptedSettings.Read();
        return [.. Written.Where(setting => setting.Value.IsHidden(encrypted)).Select(setting => setting.Key)];
    }

    /// <summary>Returns the stack file's values by path, for comparing them with those of the last update.</summary>
    /// <param name="encrypted">The paths of the encrypted settings.</param>
    internal Dictionary<string, SettingValue> SettingValues(IEnumerable<string> encrypted) => Written.ToDictionary(
        setting => setting.Key,
        setting => SettingValue.Of(setting.Value.Value, setting.Value.IsHidden(encrypted)),
        StringComparer.Ordinal);

    /// <summary>Converts this configuration to the component's arguments.</summary>
    public RedisArgs ToArgs() => new()
    {
        Topology = Topology,
        Platform = Platform,
        IsFromStackFile = true,

        // The stack file's reader has applied the production rules, and has the advice.
        Production = false,
        Advise = false,
        Settings = Settings.ToRedisSettings() with { Verification = Verification },
        Password = Settings.Auth.Password is { } password ? (Pulumi.Input<string>)Pulumi.Output.CreateSecret(password) : null,
        UserPasswords = Settings.Auth.UserPasswords.ToImmutableSortedDictionary(
            p => p.Key, p => (Pulumi.Input<string>)Pulumi.Output.CreateSecret(p.Value), StringComparer.Ordinal),
        PreviousPassword = Settings.Auth.PreviousPassword is { } previous ? (Pulumi.Input<string>)Pulumi.Output.CreateSecret(previous) : null,
        PreviousUserPasswords = Settings.Auth.Users.Where(user => user.Value.PreviousPassword is not null).ToImmutableSortedDictionary(
            user => user.Key, user => (Pulumi.Input<string>)Pulumi.Output.CreateSecret(user.Value.PreviousPassword!), StringComparer.Ordinal),
    };

    internal WatchedDeployment Watch(string stack) => Platform.Watch(stack, Plan(), ToArgs().Settings);
}
