using RedisInfra.Components;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Validates all deployments of a stack together. Errors and advice have full stack file paths.</summary>
internal static class StackRules
{
    /// <summary>Finds conflicts between deployments, such as a port that two of them use.</summary>
    public static IEnumerable<SettingError> Validate(IReadOnlyCollection<DeploymentConfig> deployments)
    {
        var set = new DeploymentSet();
        return
        [
            .. from found in new StackPrometheus(deployments).Validate(set)
               select found.Error.Under(found.Deployment.StackFilePath),
            .. from deployment in deployments
               from error in deployment.References.Checkable(set.Add(deployment.Platform, deployment.Plan))
               select error.Under(deployment.StackFilePath),
        ];
    }

    /// <summary>Finds problems on the hosts, such as missing programs and ports in use.</summary>
    public static IEnumerable<SettingError> ValidateHosts(IReadOnlyCollection<DeploymentConfig> deployments)
    {
        foreach (var deployment in deployments)
        {
            foreach (var error in deployment.Platform.CheckHost(deployment.Plan))
                yield return error.Under(deployment.StackFilePath);
        }

        foreach (var (deployment, error) in new StackPrometheus(deployments).CheckHost())
            yield return error.Under(deployment.StackFilePath);
    }

    /// <summary>Finds the deployments that Pulumi manages, which the embedded engine must not change. Under Pulumi, the coordinator checks ownership.</summary>
    public static IEnumerable<SettingError> OwnedByPulumi(IEnumerable<DeploymentConfig> deployments) =>
        from deployment in deployments
        from error in OwnershipRules.Validate(deployment.Platform with { Engine = new(DeploymentEngine.Embedded) }, deployment.Plan)
        select error.Under(deployment.StackFilePath);

    /// <summary>Finds the limits that are too small for the counted data. A deployment that changes its platform starts empty.</summary>
    public static IEnumerable<SettingError> Capacity(IEnumerable<DeploymentConfig> deployments, IReadOnlyDictionary<string, KeyCensus> counts) =>
        from deployment in deployments
        where counts.GetValueOrDefault(deployment.Name)?.Platform == deployment.Platform.Kind
        from error in new CapacityRules(deployment.Topology, deployment.Settings).Validate(counts[deployment.Name])
        select error.Under(deployment.StackFilePath);

    /// <summary>Returns warnings and notes about how the changes affect the data and clients of the running deployments.</summary>
    public static IEnumerable<SettingAdvice> Advice(IEnumerable<DeploymentConfig> deployments, IEnumerable<RunningDeployment> running) =>
        from deployment in deployments
        from current in running
        where current.Name == deployment.Name
        let previous = DeploymentSpec.Of(current)
        let next = deployment.Describe()
        from advice in DataLoss.Between(previous, next, keys: null).Select(loss => loss.ToAdvice()).Concat(ChangeAdvice.Of(previous, next))
        select advice with { Path = $"{deployment.StackFilePath}.{advice.Path}" };

    /// <summary>Returns warnings and notes about settings that are valid.</summary>
    public static IEnumerable<SettingAdvice> Advice(IEnumerable<DeploymentConfig> deployments) =>
        from deployment in deployments
        from advice in deployment.Advice
        select advice with { Path = $"{deployment.StackFilePath}.{advice.Path}" };
}
