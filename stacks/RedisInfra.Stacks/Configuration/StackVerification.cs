using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Reads <c>redisinfra:verification</c>: the settings that all deployments share, and the workloads.</summary>
internal static class StackVerification
{
    /// <summary>Returns what runs after the checks, on the deployments that have changed.</summary>
    /// <param name="deployments">The names of the stack's deployments.</param>
    public static VerificationRequest Read(SettingsBinder binder, SettingNode node, IReadOnlyCollection<string> deployments)
    {
        var settings = binder.Bind(new VerificationSettings(), node, BudgetSettingsReader.Key, WorkloadSettingsReader.Key) with
        {
            Budgets = BudgetSettingsReader.Read(binder, node[BudgetSettingsReader.Key]),
        };
        var workloads = WorkloadSettingsReader.Read(binder, node[WorkloadSettingsReader.Key], deployments);
        binder.Add(VerificationRules.Validate(settings).Select(error => error.Under(node.Path)));
        return new(settings.Drills) { Workloads = workloads, Settings = settings };
    }
}
