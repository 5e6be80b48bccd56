using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Verifies the deployments at the end of <c>pulumi up</c>. All are checked. Those that changed also get the drills and workloads.</summary>
internal sealed class PostDeployment(StackConfig config, PreviousUpdate previous)
{
    public const string SummaryOutput = "verification";

    /// <summary>The environment variable with which the CLI passes on <c>--skip-drills</c>. The checks still run.</summary>
    public const string SkipDrillsVariable = "REDISINFRA_SKIP_DRILLS";

    private const string DrillsOutput = "verifiedDrills";

    /// <summary>Adds the outputs that hold the results. They fail the update if a check, drill or workload fails.</summary>
    public static void AddOutputs(StackConfig config, RedisDeployments stack, Task<PreviousUpdate> previous)
    {
        var result = Output.All(config.Deployments.Select(d => TargetOf(d, stack.ByName[d.Name], config.Verification)))
            .Apply(async targets => await new PostDeployment(config, await previous).RunAsync(targets));
        stack.Outputs[SummaryOutput] = Output.Unsecret(result.Apply(r => r.Summary));
        stack.Outputs[UpdateRecord.OutputName] = Output.CreateSecret(result.Apply(r => UpdateRecord.Write(r.Records)));
        if (!config.Verification.Drills.IsEmpty || !config.Verification.Workloads.IsEmpty)
        {
            stack.Outputs[DrillsOutput] = Output.Unsecret(result.Apply(r => r.Records.Values.SelectMany(record => record.Drills).ToImmutableArray()));
        }
    }

    private static Output<Target> TargetOf(DeploymentConfig deployment, Redis redis, VerificationConfig verification) =>
        Output.Tuple(redis.Running, redis.Revision ?? Output.Create("")).Apply(values =>
        {
            var (running, revision) = values;
            string[] facts = [revision, running.ToJson(), .. deployment.Written.Select(s => $"{s.Key}={s.Value.Value}"), .. verification.Drills.Select(WireName.Of), .. verification.Workloads.Keys.Select(WireName.Of)];
            return new Target(deployment, running, Digest.Of(string.Join('\n', facts)));
        });

    private async Task<Result> RunAsync(ImmutableArray<Target> targets)
    {
        if (Deployment.Instance.IsDryRun)
        {
            // A preview without changes must not show a change in the outputs.
            var isUnchanged = !targets.Any(HasChanged) && targets.Length == previous.Records.Count;
            return new(isUnchanged && previous.Verification is { } last ? last : "not run in a preview", RecordsOf(targets, new()));
        }

        var report = await VerifyAsync(targets.Where(t => t.Running.ReachableFromHere).ToList());
        foreach (var (name, deployment) in report.Deployments)
        {
            foreach (var check in deployment.Checks.Where(c => c.Warning is not null))
            {
                Log.Warn($"{name}: {check.Name}: {check.Warning}");
            }
        }

        if (!report.Passed)
        {
            var failures = report.Deployments.SelectMany(d => d.Value.Failures.Select(failure => $"{d.Key}: {failure.Name}: {failure.Detail}"));
            throw new RunException(string.Join('\n', failures.Prepend("the resources were deployed, but verification failed [verification-failed]")));
        }

        return new(VerificationSummary.Of(config.Deployments, report), RecordsOf(targets, report));
    }

    private async Task<VerificationReport> VerifyAsync(List<Target> targets)
    {
        var run = VerificationRun.Create(TimeProvider.System);
        var narrator = new Narrator(line => Log.Info(line, ephemeral: true), _ => { });
        var checks = new VerificationRequest([]) { Recorded = Recorded(targets) };
        var drills = checks with { Drills = config.Verification.Drills, Workloads = config.Verification.Workloads, Budgets = config.Verification.Budgets };
        var skipsDrills = Environment.GetEnvironmentVariable(SkipDrillsVariable) is "true";
        var reports = await Task.WhenAll(targets.GroupBy(t => HasChanged(t) && !skipsDrills, t => t.Running).Select(
            group => run.RunAsync(group, group.Key ? drills : checks, narrator, CancellationToken.None)));
        return new() { Deployments = reports.SelectMany(r => r.Deployments).ToImmutableSortedDictionary(StringComparer.Ordinal) };
    }

    // A deployment that was given another place for its data starts empty as planned.
    private ImmutableDictionary<string, KeyCensus> Recorded(List<Target> targets) => previous.Deployments
        .Where(_ => Environment.GetEnvironmentVariable(KeyLoss.AcceptVariable) is not "true")
        .Where(earlier => targets.SelectMany(t => t.Running.DataNodes).IntersectBy(earlier.DataNodes.Select(n => n.Data), n => n.Data, StringComparer.Ordinal).Any())
        .ToImmutableDictionary(d => d.Name, d => KeyCensus.WithoutCounts(d, previous.Records.GetValueOrDefault(d.Name)?.EmptyStarts), StringComparer.Ordinal);

    private bool HasChanged(Target target) => previous.Records.GetValueOrDefault(target.Config.Name)?.Revision != target.Revision;

    private ImmutableSortedDictionary<string, UpdateRecord> RecordsOf(ImmutableArray<Target> targets, VerificationReport report) =>
        targets.ToImmutableSortedDictionary(t => t.Config.Name, t => RecordOf(t, report), StringComparer.Ordinal);

    private UpdateRecord RecordOf(Target target, VerificationReport report) => new(target.Revision, target.Config.SecretSettings(), DrillsOf(target, report))
    {
        EmptyStarts = report.Deployments.GetValueOrDefault(target.Config.Name)?.Census?.EmptyStarts ?? previous.Records.GetValueOrDefault(target.Config.Name)?.EmptyStarts,
    };

    private ImmutableArray<string> DrillsOf(Target target, VerificationReport report)
    {
        var name = target.Config.Name;
        if (!HasChanged(target))
        {
            return previous.Records[name].Drills;
        }

        return report.Deployments.TryGetValue(name, out var verified) ? VerificationSummary.DrillsOf(name, verified) : [];
    }

    private sealed record Target(DeploymentConfig Config, RunningDeployment Running, string Revision);

    private sealed record Result(string Summary, ImmutableSortedDictionary<string, UpdateRecord> Records);
}
