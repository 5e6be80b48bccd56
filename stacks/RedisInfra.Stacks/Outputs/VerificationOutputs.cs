using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>Shows the outcome of an update in the stack's outputs.</summary>
internal sealed class VerificationOutputs(StackConfig config, PreviousUpdate previous, Output<UpdateOutcome> outcome)
{
    public const string SummaryOutput = "verification";

    private const string DrillsOutput = "verifiedDrills";

    private bool HasDrillsOrWorkloads =>
        !config.Verification.Drills.IsEmpty || !config.Verification.Workloads.IsEmpty
        || config.Deployments.Any(d => !d.Platform.DrillsOf(d.Settings.Verification).FromHere.IsEmpty);

    public void AddTo(IDictionary<string, object?> outputs)
    {
        var result = outcome.Apply(ResultOf);
        outputs[SummaryOutput] = Output.Unsecret(result.Apply(r => r.Summary));
        outputs[UpdateRecord.OutputName] = Output.CreateSecret(result.Apply(r => UpdateRecord.Write(r.Records)));
        if (HasDrillsOrWorkloads)
        {
            var drills = result.Apply(r => r.Records.Values.SelectMany(record => record.Drills).ToImmutableArray());
            outputs[DrillsOutput] = Output.Unsecret(drills);
        }
    }

    private Output<Result> ResultOf(UpdateOutcome update)
    {
        var asBefore = new Result(previous.Verification ?? "", previous.Records.ToImmutableSortedDictionary(StringComparer.Ordinal));
        if (config.Engine.IsRefreshOrDestroy)
            return Output.Create(asBefore);

        var records = RecordsOf(update);
        var hasSameRevisions = records.Count == previous.Records.Count
            && records.All(record => record.Value.Revision == previous.Records.GetValueOrDefault(record.Key)?.Revision);
        var isUnchanged = !update.HasChanged && hasSameRevisions && previous.Verification is not null;

        // A preview without changes must not show a change in the outputs. After a change they are unknown, so that a saved plan allows any result.
        if (update.Summary is not { } summary)
            return isUnchanged ? Output.Create(asBefore with { Records = records }) : OutputUtilities.CreateUnknown(asBefore);

        // The number of checks varies, because a first update compares no keys. That alone must not contradict the preview.
        var keepsSummary = isUnchanged && WithoutCount(summary) == WithoutCount(asBefore.Summary);
        return Output.Create(new Result(keepsSummary ? asBefore.Summary : summary, records));
    }

    private ImmutableSortedDictionary<string, UpdateRecord> RecordsOf(UpdateOutcome update) => config.Deployments
        .Where(deployment => update.Drills.ContainsKey(deployment.Name))
        .ToImmutableSortedDictionary(d => d.Name, d => UpdateRecord.Of(update.Drills[d.Name], d.SecretSettings()), StringComparer.Ordinal);

    private static string WithoutCount(string summary) => string.Concat(summary.SkipWhile(char.IsAsciiDigit));

    private sealed record Result(string Summary, ImmutableSortedDictionary<string, UpdateRecord> Records);
}
