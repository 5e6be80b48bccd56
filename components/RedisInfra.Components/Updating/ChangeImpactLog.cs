using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Prints the <see cref="ChangeImpact"/> of an update among Pulumi's diagnostics. Pulumi's own diff shows only hashes and secrets.</summary>
/// <remarks>It queries the nodes' roles, so it must finish before the first resource is registered.</remarks>
internal sealed class ChangeImpactLog(PreflightRequest request)
{
    /// <summary>Prints what a deployment will be, if a preview lacks the references to compare it with anything.</summary>
    public static void WriteUncompared(ResolvedDeployment deployment)
    {
        var next = deployment.Describe();
        var (inside, fromHere) = deployment.Platform.DrillsOf(deployment.Settings.Verification);
        Write(new(next.Name)
        {
            Outline = DeploymentOutline.Of(next, deployment.References.SecretPaths),
            Drills = DrillForecast.Of(next, deployment.Settings.Verification, deployment.Verify ? [.. inside, .. fromHere] : inside, isOwed: false),
        });
    }

    /// <summary>Warns at once of an update that gives up data.</summary>
    /// <returns>Prints the rest. Which drills are due is known only once the resources are registered.</returns>
    public async Task<Action<DrillForecast>> PrepareUpdateAsync(
        DeploymentUpdate update, PlannedDeployment planned, ImmutableArray<SettingChange> settings, DeploymentOutline outline)
    {
        void WriteAsNew(DrillForecast drills) => Write(new(update.Name) { Outline = outline, Drills = drills });

        // In a new set, Pulumi's own diff already shows that everything is created.
        if (update.Previous is null && request.Memory?.Deployments is null or [])
            return WriteAsNew;

        var (previous, next) = SettingsOfNodes(update) is { } stored ? update.Align(stored) : (null, update.Next);
        var access = CompareAccess(update, planned, settings);
        var changesSecrets = update.Rules.NodesCarrySecrets && (settings.Any(NodeOperationPredictor.ChangesSecrets) || !access.IsEmpty);
        var operations = NodeOperationPredictor.Predict(previous, next, update.StartsEmpty, changesSecrets);
        var changesNodes = operations.Any(operation => operation.Kind != NodeOperationKind.Repair);
        var asksNodes = changesNodes || !access.IsEmpty || !settings.IsEmpty;
        var running = asksNodes && request.InspectsHosts && update.Previous is { } deployed ? await deployed.ConnectAsync() : null;
        var analyzer = new ChangeImpactAnalyzer(previous, next, settings)
        {
            Status = running is { Service: null } ? (await new Verifier(TimeProvider.System).StatusAsync(running)).Nodes : [],
            Rules = update.Rules,
            Access = await access.WithConnectionsAsync(running, TimeProvider.System),
            DeletesData = previous is not null && !request.RetainsData(previous.Platform),
        };
        var impact = analyzer.Analyze(operations);

        // The preflight has already counted the keys of a deployment that starts empty.
        var keys = update.ReplacedKeys ?? await CountAbandonedKeysAsync(impact, running);
        var knowsRestarts = previous is null || update.StartsEmpty || NodeOperationPredictor.CanPredict(previous);
        string? caveat = null;
        if (impact.ChangesDeployment && !knowsRestarts)
        {
            var missing = previous!.KeyId == RecordKey.None ? "the record has no hashes" : "the deployment has no record of its nodes";
            var cause = NodeOperationPredictor.CanPredict(update.Next) ? $"{missing} to compare with" : "they cannot be predicted on this platform";
            caveat = $"restarts and switchovers are not listed, because {cause} [restarts-unknown]";
        }

        if (AbandonsData(impact))
        {
            Write(impact, keys, caveat);
            return WriteAsNew;
        }

        var isNewOrChanged = previous is null || impact.ChangesDeployment;
        return drills => Write(impact with { Outline = isNewOrChanged ? outline : null, Drills = drills }, keys, caveat);
    }

    public async Task WriteRemovalAsync(RunningDeployment running)
    {
        var previous = DeploymentSpec.Of(running);
        var analyzer = new ChangeImpactAnalyzer(previous, next: null, []) { DeletesData = !request.RetainsData(running.Platform) };
        var impact = analyzer.Analyze(NodeOperationPredictor.Predict(previous, next: null, startsEmpty: false));
        var keys = await CountAbandonedKeysAsync(impact, running);
        Write(impact, keys);
    }

    private static AccessChange CompareAccess(DeploymentUpdate update, PlannedDeployment planned, ImmutableArray<SettingChange> settings)
    {
        if (update is not { Previous: { IsMissing: false } previous, Deployed: { } deployed, StartsEmpty: false })
            return new();
        var change = AccessChange.Between(previous.Applied, deployed, planned, settings, TimeProvider.System.GetUtcNow());
        var knowsSettings = previous.Remembered is not null || previous.Applied.Arguments is not null;
        return knowsSettings || previous.Applied.Nodes.IsEmpty ? change : change with { IsUncertain = true };
    }

    /// <summary>
    /// Returns the settings to compare with: the applied ones, or the pending ones if this update reverts an unfinished update, because some nodes already have
    /// those.
    /// </summary>
    private static DeploymentSpec? SettingsOfNodes(DeploymentUpdate update)
    {
        if (update.Previous?.Record is not { } record)
            return null;
        return update.KeepsAppliedSettings && record.Pending is { } pending && pending.SharesDataWith(update.Next) ? pending : record.Applied;
    }

    private static bool AbandonsData(ChangeImpact impact) => impact.Data is DataOutcome.Kept or DataOutcome.Deleted;

    /// <summary>Returns null if the data stays in use, or if the nodes cannot be queried.</summary>
    private async Task<KeyCensus?> CountAbandonedKeysAsync(ChangeImpact impact, RunningDeployment? running)
    {
        if (!AbandonsData(impact) || running is null || request.Count is not { } count)
            return null;
        return await count(running);
    }

    /// <param name="caveat">Why the effect on clients is unknown. Null if it is known.</param>
    private static void Write(ChangeImpact impact, KeyCensus? keys = null, string? caveat = null)
    {
        var lines = new List<string>();
        foreach (var (name, fact) in ChangeImpactText.Facts(impact))
        {
            if (name == ChangeImpactText.ClientsFact && caveat is not null && impact.Access.Lockouts.IsEmpty)
                continue;
            var suffix = name == ChangeImpactText.DataFact ? DataSuffix(impact.Data, keys) : "";
            lines.Add($"{impact.Deployment}: {name}: {fact}{suffix}");
        }

        if (caveat is not null)
            lines.Add($"{impact.Deployment}: {caveat}");

        // One message, because the SDK does not keep separate ones in order.
        var message = SecretTexts.Hide(string.Join('\n', lines));
        if (AbandonsData(impact) || !impact.Access.Lockouts.IsEmpty)
            Log.Warn(message);
        else if (lines.Count > 0)
            Log.Info(message);
    }

    private static string DataSuffix(DataOutcome data, KeyCensus? keys)
    {
        var count = keys is { Shards.IsEmpty: false } ? string.Create(CultureInfo.InvariantCulture, $" ({keys.Keys:#,0} keys)") : "";
        return data switch
        {
            DataOutcome.OnOthers => " [nodes-removed]",
            DataOutcome.Kept => $"{count} [data-retained]",
            _ => $"{count} [data-deleted]",
        };
    }
}
