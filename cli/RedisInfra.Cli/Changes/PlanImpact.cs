using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Project;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Changes;

/// <summary>Passes the embedded engine's plan to the <see cref="ChangeImpactAnalyzer"/>.</summary>
internal sealed class PlanImpact(Plan plan, StackState state, StackFile file, IReadOnlyCollection<DeploymentStatus> statuses)
{
    /// <summary>Returns the impact on each deployment that changes. Empty for a new stack.</summary>
    public ImmutableArray<ChangeImpact> Of(StackConfig config, IReadOnlyCollection<RunningDeployment> running)
    {
        if (running.Count == 0)
            return [];
        var planned = config.Deployments.Select(next => Analyze(running.FirstOrDefault(now => now.Name == next.Name), next));
        var removed = running.Where(now => config.Deployments.All(next => next.Name != now.Name)).Select(now => Analyze(now, next: null));
        return [.. planned.Concat(removed).Where(impact => !impact.IsEmpty)];
    }

    private static NodeOperationKind KindOf(OperationKind kind) => kind switch
    {
        OperationKind.Create => NodeOperationKind.Create,
        OperationKind.Update => NodeOperationKind.Update,
        OperationKind.Replace => NodeOperationKind.Replace,
        OperationKind.Delete => NodeOperationKind.Delete,
        _ => NodeOperationKind.Repair,
    };

    private static bool BelongsTo(Operation operation, RunningNode node) =>
        operation.Resource.Name == node.Name || operation.Resource.Name.StartsWith($"{node.Name}-", StringComparison.Ordinal);

    private ChangeImpact Analyze(RunningDeployment? now, DeploymentConfig? next)
    {
        var settings = now is null || next is null ? [] : SettingChange.Between(PreviousSettings(now.Name), next.SettingValues(file.SecretPaths));
        var analyzer = new ChangeImpactAnalyzer(now is null ? null : DeploymentSpec.Of(now), next?.Describe().ToSpec(), settings)
        {
            Status = statuses.FirstOrDefault(status => status.Name == now?.Name)?.Nodes ?? [],
            DeletesData = now is not null && plan.Operations.Any(operation => operation.LosesData && now.DataNodes.Any(node => BelongsTo(operation, node))),
        };

        // Certificates are named after their nodes, too.
        return analyzer.Analyze(plan.Changes.Where(o => o.Resource.ShortType is "Command" or "Container").Select(o => new NodeOperation(o.Resource.Name, KindOf(o.Kind))));
    }

    private Dictionary<string, SettingValue>? PreviousSettings(string deployment) => (state.Outputs.Plain["settings"]?[deployment] as JsonObject)?.ToDictionary(
        setting => setting.Key,
        setting => new SettingValue((string)setting.Value!, (string?)state.Outputs.Masked["settings"]![deployment]![setting.Key]),
        StringComparer.Ordinal);
}
