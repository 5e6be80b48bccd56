using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>One deployment of a stack, read and found sound.</summary>
public sealed record DeploymentConfig(string Name, RedisTopology Topology, RedisPlatform Platform, DeploymentSettings Settings)
{
    /// <summary>How it is verified: as the whole stack.</summary>
    public VerificationSettings Verification { get; init; } = new();

    /// <summary>What the stack file says of it, defaults included, by path.</summary>
    public ImmutableSortedDictionary<string, WrittenSetting> Written { get; init; } = ImmutableSortedDictionary<string, WrittenSetting>.Empty;

    /// <summary>What the platform plans for it.</summary>
    public RedisPlan Plan() => Platform.Plan(Name, ToArgs());

    /// <summary>The setting whose change keeps nodes that have changed from reaching those that are still to; null without one.</summary>
    public string? PartedBy(RunningDeployment now)
    {
        if ((now.Password is not null) != Settings.Auth.Enabled)
        {
            return "auth.enabled";
        }

        if (now.Tls != Settings.Tls.Enabled)
        {
            return "tls.enabled";
        }

        var addresses = now.DataNodes.ToDictionary(n => n.Name, n => n.Address, StringComparer.Ordinal);
        return Plan().DataNodes.Any(n => addresses.TryGetValue(n.Name, out var address) && address != n.Address) ? "networking.port" : null;
    }

    /// <summary>Returns the paths of the settings whose values must not be printed.</summary>
    internal ImmutableArray<string> SecretSettings()
    {
        var encrypted = EncryptedSettings.Read();
        return [.. Written.Where(setting => setting.Value.IsHidden(encrypted)).Select(setting => setting.Key)];
    }

    /// <summary>The component's arguments.</summary>
    public RedisArgs ToArgs() => new()
    {
        Topology = Topology,
        Platform = Platform,
        Settings = Settings.ToRedisSettings() with { Verification = Verification },
        Password = Settings.Auth.Password is { } password ? (Pulumi.Input<string>)Pulumi.Output.CreateSecret(password) : null,
        UserPasswords = Settings.Auth.UserPasswords.ToImmutableSortedDictionary(
            p => p.Key, p => (Pulumi.Input<string>)Pulumi.Output.CreateSecret(p.Value), StringComparer.Ordinal),
    };
}
