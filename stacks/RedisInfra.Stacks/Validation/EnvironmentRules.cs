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
        if (StackName.IsProduction(stack))
            return StackEnvironment.Production;
        if (StackName.IsStaging(stack))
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

            // `aks.backups` schedules the backups once its registry exists, and `AksBackupDefaults` insists on that.
            var ofSettings = ProductionRules.Validate(deployment.Topology, deployment.Platform, settings, confirmation)
                .Where(error => deployment.AksBackups == AksBackupUse.None || error.Path != "backup.schedule");
            var ofPasswords = deployment.Settings.Auth.ListPasswords()
                .SelectMany(given => ProductionRules.ValidatePassword(given.Path, given.Password, settings));
            foreach (var error in ofSettings.Concat(ofPasswords))
                yield return error.Under(deployment.StackFilePath);
        }

        foreach (var error in DrillRules.ValidateForProduction("redisinfra:verification.drills", verification.Drills))
            yield return error;
    }

    /// <summary>Says why the production rules apply to a stack that does not state its environment, unless its name leaves no doubt.</summary>
    internal static IEnumerable<SettingError> ExplainName(string stack)
    {
        var message = $"is not set, and the stack's name, {stack}, makes it production. "
            + $"Add `{ProductionChoice.EnvironmentKey}: production` to confirm that, or `{ProductionChoice.EnvironmentKey}: development` to turn the rules off";
        if (stack is not ("prod" or "production"))
            yield return ProductionRules.Error(ProductionChoice.EnvironmentKey, found: null, message);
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
