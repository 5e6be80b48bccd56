using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Finds the resources of a stack that have changed since its last update, whichever engine deployed it.</summary>
internal sealed class DriftDetector(EngineSession session, DeployedStack stack, IRunView view)
{
    private const string ComponentType = "redisinfra:index:Redis";

    private const string NoStackFile =
        "no stack file describes the platform's resources, so only the running servers are compared. `pulumi preview --refresh` compares the resources [objects-not-compared]";

    private readonly List<string> _skippedResources = [];

    public async Task<DriftReport> CompareAsync(CancellationToken stop)
    {
        var report = new DriftReport(await PlanRepairsAsync(stop)) { SkippedResources = [.. _skippedResources.Distinct(StringComparer.Ordinal)] };
        foreach (var deployment in stack.Deployments.Where(deployment => deployment.Service is null))
        {
            try
            {
                var lines = await session.Services.FindUnplannedDirectives(deployment);
                var change = new Operation(OperationKind.Repair, new(ComponentType, deployment.Name)) { Difference = string.Join('\n', lines) };
                report = report with { Unplanned = lines.IsEmpty ? report.Unplanned : report.Unplanned.Add(change) };
            }
            catch (RedisNodeException e)
            {
                report = report with { Unanswered = report.Unanswered.Add(e.Message) };
            }
        }

        return report;
    }

    /// <summary>Returns a plan whose changes would undo the drift.</summary>
    private async Task<Plan> PlanRepairsAsync(CancellationToken stop)
    {
        if (stack.Source == StackSource.Embedded)
        {
            using var engine = session.CreateEngine();
            return await view.WhileAsync("comparing", () => engine.CompareAsync(session.FoundState));
        }

        var all = stack.Choose(name: null);
        var onKubernetes = all.Where(d => PlatformAccess.Of(d) is { HasManifests: true }).ToList();
        var needsPreview = stack.Source == StackSource.Pulumi && onKubernetes.Count < all.Count;
        if (needsPreview && stack.Outputs["settings"] is JsonObject deployed && session.ReadSettingsOf(stack) is { } config)
        {
            // Use Pulumi's preview only if the stack file is unchanged, because the preview also lists the file's edits, which are not drift.
            if (DeployedSettings.Match(deployed, config))
                return await CompareWithPulumiAsync(onKubernetes, stop);
            _skippedResources.Add("the stack file has unapplied changes, so only the running servers are compared with the last update [changes-not-applied]");
        }
        else if (onKubernetes.Count < all.Count)
        {
            _skippedResources.Add(NoStackFile);
        }

        var objectDifferences = await CompareObjectsAsync(onKubernetes, stop);
        return await CompareServersAsync(all, objectDifferences, stop);
    }

    /// <summary>Returns one operation per deployment, which lists the differences of its Kubernetes objects and of its running servers.</summary>
    private async Task<Plan> CompareServersAsync(
        IReadOnlyList<RunningDeployment> deployments, Dictionary<string, string[]> objectDifferences, CancellationToken stop)
    {
        PlatformSupport.Require(DayTwoOperation.Drift, deployments);
        var serverDifferences = await view.WhileAsync(
            "comparing", () => Task.WhenAll(deployments.Select(d => LiveDrift.FindAsync(d, session.Services.Time, stop))));

        var operations = new List<Operation>();
        foreach (var (deployment, ofServers) in deployments.Zip(serverDifferences))
        {
            var key = new ResourceKey(ComponentType, deployment.Name);
            var difference = string.Join('\n', objectDifferences.GetValueOrDefault(deployment.Name, []).Concat(ofServers));
            if (difference.Length > 0)
                operations.Add(new Operation(OperationKind.Repair, key) { Difference = difference });
            else
                operations.Add(new Operation(OperationKind.Same, key));
        }

        return new([.. operations], []);
    }

    /// <summary>Returns the differences between the cluster's objects and the stack file, by deployment.</summary>
    private async Task<Dictionary<string, string[]>> CompareObjectsAsync(List<RunningDeployment> onKubernetes, CancellationToken stop)
    {
        if (onKubernetes.Count == 0)
            return [];
        if (!EngineChoice.UsesKubernetes(session))
        {
            _skippedResources.Add(NoStackFile);
            return [];
        }

        var drifted = new Dictionary<string, string[]>(StringComparer.Ordinal);
        foreach (var (name, differences) in await StackManifests.CompareAsync(session, onKubernetes, stop))
        {
            var unapplied = differences.FirstOrDefault(difference => difference.Cause == DifferenceCause.NotApplied);
            if (unapplied is not null)
                _skippedResources.Add($"{name}: the stack file or this release has unapplied changes ({unapplied.Text}), so missing objects and fields do not count as drift [changes-not-applied]");
            var counted = differences.Where(difference => unapplied is null || difference.Cause == DifferenceCause.Edited);
            if (!stack.IsRendered && counted.Select(difference => difference.ConflictsWith).OfType<string>().FirstOrDefault() is { } manager)
            {
                session.Warn($"{name}: {manager} owns a changed field. To restore it, first add `{name}: {Confirmation.TakeBackFields}` to `redisinfra:confirm`. "
                    + "`pulumi preview` says whether you can leave it to its owner instead [field-conflict]");
            }

            drifted[name] = [.. counted.Select(difference => difference.Text)];
        }

        return drifted;
    }

    private async Task<Plan> CompareWithPulumiAsync(List<RunningDeployment> onKubernetes, CancellationToken stop)
    {
        var (preview, advice) = await new PulumiEngine(session).PlanQuietlyAsync(view, refresh: true, stop);
        var plan = WithProbeFindings(preview, advice);
        if (onKubernetes.Count == 0)
            return plan;

        // Compare the servers in pods separately, because Pulumi's preview does not check them.
        var ofServers = await CompareServersAsync(onKubernetes, [], stop);
        return plan with { Operations = [.. plan.Operations, .. ofServers.Changes] };
    }

    /// <summary>Turns the changes that the program's probes caused into repairs, each with the lines that its probe reported.</summary>
    private static Plan WithProbeFindings(Plan plan, IEnumerable<SettingAdvice> advice)
    {
        var findings = advice.Where(each => each.Message.Contains("[repair-needed]", StringComparison.Ordinal))
            .SelectMany(each => each.Message.Split('\n').SkipLast(1))
            .Distinct(StringComparer.Ordinal);

        // A finding about a node starts with the node's name. Any other finding is listed under the last change.
        var changes = plan.Changes.ToList();
        var findingsByChange = findings.ToLookup(
            line => changes.Find(change => line.StartsWith($"{change.Resource.Name}:", StringComparison.Ordinal)) ?? changes.LastOrDefault());

        Operation WithFindings(Operation operation) => findingsByChange.Contains(operation)
            ? operation with { Kind = OperationKind.Repair, Difference = string.Join('\n', findingsByChange[operation]) }
            : operation;

        return plan with { Operations = [.. plan.Operations.Select(WithFindings)] };
    }
}
