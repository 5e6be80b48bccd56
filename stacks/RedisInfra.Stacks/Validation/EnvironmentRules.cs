using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The rules that a production stack must meet.</summary>
internal static class EnvironmentRules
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

    /// <summary>Returns the production rules that the deployments break, with full paths.</summary>
    /// <remarks><c>aks.backups</c> schedules the backups once its registry exists, and <see cref="AksBackupDefaults"/> insists on that.</remarks>
    internal static IEnumerable<SettingError> BreachesOf(IEnumerable<DeploymentConfig> deployments) => (
        from deployment in deployments
        from error in deployment.Breaches
        where deployment.AksBackups == AksBackupUse.None || error.Path != "backup.schedule"
        let isShared = error.Path.StartsWith(DeploymentConfig.SharedKey, StringComparison.Ordinal)
        orderby isShared
        select isShared ? error with { Path = StackConfig.KeyPrefix + error.Path } : error.Under(deployment.StackFilePath)).Distinct();

    /// <summary>Says why the production rules apply to a stack that does not state its environment, unless its name leaves no doubt.</summary>
    internal static IEnumerable<SettingError> ExplainName(string stack)
    {
        var message = $"is not set, and the stack's name, {stack}, makes it production. "
            + $"Add `{ProductionChoice.EnvironmentKey}: production` to confirm that, or `{ProductionChoice.EnvironmentKey}: development` to turn the rules off";
        if (stack is not ("prod" or "production"))
            yield return ProductionRules.Error(ProductionChoice.EnvironmentKey, found: null, message);
    }
}
