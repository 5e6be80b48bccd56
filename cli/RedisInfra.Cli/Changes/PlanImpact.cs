using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Engine.Verifying;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Changes;

/// <summary>Passes the embedded engine's plan to the <see cref="ChangeImpactAnalyzer"/>.</summary>
internal sealed class PlanImpact(
    Plan plan,
    StackState state,
    StackFile file,
    IReadOnlyCollection<DeploymentStatus> statuses,
    IReadOnlyDictionary<string, DeployedAccess> deployed,
    TimeProvider time)
{
    /// <summary>Returns the impact on each deployment that changes or is drilled.</summary>
    public async Task<ImmutableArray<ChangeImpact>> OfAsync(
        StackConfig config, IReadOnlyCollection<RunningDeployment> running, StackDrills drills)
    {
        var planned = await Task.WhenAll(config.Deployments.Select(next => OfPlannedAsync(next, running, drills.Of(next.Name)!)));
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

    private static Dictionary<string, string>? ValuesOf(Dictionary<string, SettingValue>? settings) =>
        settings?.ToDictionary(setting => setting.Key, setting => setting.Value.Value, StringComparer.Ordinal);

    private static bool BelongsTo(Operation operation, RunningNode node) =>
        operation.Resource.Name == node.Name || operation.Resource.Name.StartsWith($"{node.Name}-", StringComparison.Ordinal);

    private async Task<ChangeImpact> OfPlannedAsync(DeploymentConfig next, IReadOnlyCollection<RunningDeployment> running, DrillSchedule drills)
    {
        var now = running.FirstOrDefault(each => each.Name == next.Name);
        var described = next.Describe();
        var secrets = next.Written.Where(setting => setting.Value.IsHidden(file.SecretPaths)).Select(setting => setting.Key);

        // In a new stack, the plan already shows that everything is created.
        var impact = running.Count > 0 && plan.Changes.Any() ? Analyze(now, next) : new(next.Name);
        return impact with
        {
            Access = await impact.Access.WithConnectionsAsync(impact.ChangesDeployment ? now : null, time),
            Outline = now is null || impact.ChangesDeployment ? DeploymentOutline.Of(described, secrets) : null,
            Drills = DrillForecast.Of(described, next.Settings.Verification, drills.Due, isOwed: drills.Unchanged is not null),
        };
    }

    /// <param name="now">The running deployment, or null if the update creates it.</param>
    /// <param name="next">The configured deployment, or null if the update removes it.</param>
    private ChangeImpact Analyze(RunningDeployment? now, DeploymentConfig? next)
    {
        var settings = now is null || next is null ? [] : SettingChange.Between(PreviousSettings(now.Name), next.SettingValues(file.SecretPaths));
        var runningSpec = now is null ? null : DeploymentSpec.Of(now, ValuesOf(PreviousSettings(now.Name)));
        var planned = next?.Describe();
        var analyzer = new ChangeImpactAnalyzer(runningSpec, planned?.ToSpec(), settings)
        {
            Access = runningSpec is null || planned is null
                ? new()
                : AccessChange.Between(runningSpec, deployed[runningSpec.Name], planned, settings, time.GetUtcNow()),
            Status = statuses.FirstOrDefault(status => status.Name == now?.Name)?.Nodes ?? [],
            Rules = planned?.Rules ?? new(),
            DeletesData = now is not null && DeletesDataOf(now),
        };

        var nodeChanges = plan.Changes.Where(o => PlanOutline.IsProcess(o.Resource));
        return analyzer.Analyze(nodeChanges.Select(o => new NodeOperation(o.Resource.Name, KindOf(o.Kind))));
    }

    private bool DeletesDataOf(RunningDeployment deployment) =>
        plan.Operations.Any(operation => operation.LosesData && deployment.DataNodes.Any(node => BelongsTo(operation, node)));

    /// <summary>Returns the settings that the last update saved for a deployment, or null if it saved none.</summary>
    private Dictionary<string, SettingValue>? PreviousSettings(string deployment)
    {
        if (state.Outputs.Plain["settings"]?[deployment] is not JsonObject plain)
            return null;

        var settings = new Dictionary<string, SettingValue>(StringComparer.Ordinal);
        foreach (var (path, value) in plain)
        {
            var masked = (string?)state.Outputs.Masked["settings"]![deployment]![path];
            settings[path] = new SettingValue((string)value!, masked);
        }

        return settings;
    }
}
