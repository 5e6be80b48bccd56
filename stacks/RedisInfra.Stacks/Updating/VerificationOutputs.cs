using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Ends a stack file's update once its deployments run, and keeps the results in the stack's outputs. The next update compares with those.</summary>
internal sealed class VerificationOutputs(StackConfig config, StackUpdate update)
{
    public const string SummaryOutput = "verification";

    private const string DrillsOutput = "verifiedDrills";

    private PreviousUpdate Previous => update.Previous;

    private bool HasDrillsOrWorkloads =>
        !config.Verification.Drills.IsEmpty || !config.Verification.Workloads.IsEmpty || config.Deployments.Any(d => d.Platform.AddsDrill);

    /// <summary>Adds the outputs that hold the results. They fail the update if a check, drill or workload fails.</summary>
    public void AddTo(RedisDeployments stack)
    {
        var result = Output.All(config.Deployments.Select(d => TargetOf(d, stack.ByName[d.Name], config.Verification)))
            .Apply(targets => OutputGuard.RunAsync(() => FinishAsync(targets)));
        stack.Outputs[SummaryOutput] = Output.Unsecret(result.Apply(r => r.Summary));
        stack.Outputs[UpdateRecord.OutputName] = Output.CreateSecret(result.Apply(r => UpdateRecord.Write(r.Records)));
        if (HasDrillsOrWorkloads)
        {
            var drills = result.Apply(r => r.Records.Values.SelectMany(record => record.Drills).ToImmutableArray());
            stack.Outputs[DrillsOutput] = Output.Unsecret(drills);
        }
    }

    // The target's revision is a hash of everything whose change makes the drills and workloads run again.
    private static Output<Target> TargetOf(DeploymentConfig deployment, Redis redis, VerificationConfig verification) =>
        Output.Tuple(redis.Running, redis.Revision, redis.PartialError).Apply(values =>
        {
            var (running, revision, partialError) = values;
            string[] inputs =
            [
                revision,
                running.ToJson(),
                .. deployment.Written.Select(s => $"{s.Key}={s.Value.Value}"),
                .. verification.Drills.Select(WireName.Of),
                .. verification.Workloads.Keys.Select(WireName.Of),
            ];
            return new Target(deployment, redis, running, Digest.Of(string.Join('\n', inputs)), partialError);
        });

    private async Task<Result> FinishAsync(ImmutableArray<Target> targets)
    {
        if (Deployment.Instance.IsDryRun)
        {
            // A preview without changes must not show a change in the outputs.
            var isUnchanged = !targets.Any(HasChanged) && targets.Length == Previous.Records.Count;
            return new(isUnchanged && Previous.Verification is { } last ? last : "not run in a preview", RecordsOf(targets, report: null));
        }

        var report = await update.Sequence.FinishAsync(
            targets.Select(target => new DeployedComponent(target.Redis, new(target.Running, NeedsDrills(target)), target.PartialError)),
            new(config.Verification.Drills) { Workloads = config.Verification.Workloads, Budgets = config.Verification.Budgets });
        return new(VerificationSummary.Of(config.Deployments, report), RecordsOf(targets, report));
    }

    private bool HasChanged(Target target) => Previous.Records.GetValueOrDefault(target.Config.Name)?.Revision != target.Revision;

    private bool NeedsDrills(Target target) => HasChanged(target) || Previous.Records[target.Config.Name].AwaitsDrills;

    /// <param name="report">Null in a preview.</param>
    private ImmutableSortedDictionary<string, UpdateRecord> RecordsOf(ImmutableArray<Target> targets, VerificationReport? report) =>
        targets.ToImmutableSortedDictionary(target => target.Config.Name, target => RecordOf(target, report), StringComparer.Ordinal);

    private UpdateRecord RecordOf(Target target, VerificationReport? report)
    {
        var (name, secretSettings) = (target.Config.Name, target.Config.SecretSettings());
        if (!(report is null ? HasChanged(target) : NeedsDrills(target)))
        {
            return Previous.Records[name] with { SecretSettings = secretSettings };
        }

        var isStillOwed = PulumiUpdate.SkipsDrills && Previous.Records.GetValueOrDefault(name) is { AwaitsDrills: true };
        return report?.Reached(name) == true && !isStillOwed
            ? new(target.Revision, secretSettings, VerificationSummary.DrillsOf(name, report.Deployments[name]))
            : new(target.Revision, secretSettings, []) { AwaitsDrills = true };
    }

    private sealed record Target(DeploymentConfig Config, Redis Redis, RunningDeployment Running, string Revision, string? PartialError);

    private sealed record Result(string Summary, ImmutableSortedDictionary<string, UpdateRecord> Records);
}
