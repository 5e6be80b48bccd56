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
    /// <summary>Warns at once of an update that gives up data. For any other, returns the <see cref="CheckedUpdate.Impact"/>.</summary>
    public async Task<string?> PrepareUpdateAsync(DeploymentUpdate update, ImmutableArray<SettingChange> settings)
    {
        var (previous, next) = SettingsOfNodes(update) is { } stored ? update.Align(stored) : (null, update.Next);
        var changesSecrets = update.Rules.NodesCarrySecrets && settings.Any(NodeOperationPredictor.ChangesSecrets);
        var operations = NodeOperationPredictor.Predict(previous, next, update.StartsEmpty, changesSecrets);
        var changesNodes = operations.Any(operation => operation.Kind != NodeOperationKind.Repair);
        var running = changesNodes && request.InspectsHosts && update.Previous is { } deployed ? await deployed.ConnectAsync() : null;
        var analyzer = new ChangeImpactAnalyzer(previous, next, settings)
        {
            Status = running is { Service: null } ? (await new Verifier(TimeProvider.System).StatusAsync(running)).Nodes : [],
            DeletesData = previous is not null && !request.RetainsData(previous.Platform),
        };
        var impact = analyzer.Analyze(operations);

        // The preflight has already counted the keys of a deployment that starts empty.
        var keys = update.ReplacedKeys ?? await CountAbandonedKeysAsync(impact, running);
        var knowsRestarts = previous is null || update.StartsEmpty || NodeOperationPredictor.CanPredict(previous);
        var lines = Describe(impact, keys, includesClients: knowsRestarts);
        if (lines.Count > 0 && !knowsRestarts)
        {
            var missing = previous!.KeyId == RecordKey.None ? "the record has no hashes" : "the deployment has no record";
            var cause = NodeOperationPredictor.CanPredict(update.Next) ? $"{missing} to compare with" : "they cannot be predicted on this platform";
            lines.Add($"{impact.Deployment}: restarts and switchovers are not listed, because {cause} [restarts-unknown]");
        }

        if (!AbandonsData(impact))
            return lines.Count == 0 ? null : string.Join('\n', lines);
        Warn(lines);
        return null;
    }

    public async Task WriteRemovalAsync(RunningDeployment running)
    {
        var previous = DeploymentSpec.Of(running);
        var analyzer = new ChangeImpactAnalyzer(previous, next: null, []) { DeletesData = !request.RetainsData(running.Platform) };
        var impact = analyzer.Analyze(NodeOperationPredictor.Predict(previous, next: null, startsEmpty: false));
        var keys = await CountAbandonedKeysAsync(impact, running);
        Warn(Describe(impact, keys, includesClients: true));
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

    private static List<string> Describe(ChangeImpact impact, KeyCensus? keys, bool includesClients)
    {
        var lines = new List<string>();
        foreach (var (name, fact) in ChangeImpactText.Facts(impact))
        {
            if (name == ChangeImpactText.ClientsFact && !includesClients)
                continue;
            var suffix = name == ChangeImpactText.DataFact ? DataSuffix(impact.Data, keys) : "";
            lines.Add($"{impact.Deployment}: {name}: {fact}{suffix}");
        }

        return lines;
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

    // One message, because the SDK does not keep separate ones in order.
    private static void Warn(List<string> lines) => Log.Warn(SecretTexts.Hide(string.Join('\n', lines)));
}
