using System.ComponentModel;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The rules that a production stack must meet.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EnvironmentRules
{
    /// <summary>Infers the environment from the stack's name, for a stack file that does not set it.</summary>
    public static StackEnvironment Of(string stack)
    {
        if (stack.StartsWith("prod", StringComparison.OrdinalIgnoreCase))
            return StackEnvironment.Production;
        if (stack.StartsWith("stag", StringComparison.OrdinalIgnoreCase))
            return StackEnvironment.Staging;
        return StackEnvironment.Development;
    }

    /// <summary>Returns the drills that the environment forbids because they may lose writes.</summary>
    public static IEnumerable<DrillKind> Refused(StackEnvironment environment, IEnumerable<DrillKind> drills) =>
        environment == StackEnvironment.Production ? DrillRules.RefusedInProduction(drills) : [];

    internal static IEnumerable<SettingError> Validate(
        StackEnvironment environment,
        IEnumerable<DeploymentConfig> deployments,
        VerificationConfig verification,
        IReadOnlyDictionary<string, string> confirmed)
    {
        if (environment != StackEnvironment.Production)
            yield break;

        foreach (var deployment in deployments)
        {
            var settings = deployment.Settings.ToRedisSettings();
            var confirmation = confirmed.GetValueOrDefault(deployment.Name);
            var ofSettings = ProductionRules.Validate(deployment.Topology, deployment.Platform, settings, confirmation);
            var ofPasswords = deployment.Settings.Auth.ListPasswords()
                .SelectMany(given => ProductionRules.ValidatePassword(given.Path, given.Password, settings));
            foreach (var error in ofSettings.Concat(ofPasswords))
                yield return error.Under(deployment.StackFilePath);
        }

        foreach (var error in DrillRules.ValidateForProduction("redisinfra:verification.drills", verification.Drills))
            yield return error;
    }

    internal static IEnumerable<SettingAdvice> Advice(StackEnvironment environment, IEnumerable<DeploymentConfig> deployments) =>
        from deployment in deployments
        let settings = deployment.Settings.ToRedisSettings()
        let passwords = deployment.Settings.Auth.ListPasswords()
        from advice in environment == StackEnvironment.Production
            ? ProductionRules.Advise(deployment.Platform, settings)
            : passwords.SelectMany(given => ProductionRules.AdviseOnPassword(given.Path, given.Password, settings))
        select advice with { Path = $"{deployment.StackFilePath}.{advice.Path}" };
}
