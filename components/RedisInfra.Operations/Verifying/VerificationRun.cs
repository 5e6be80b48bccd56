using System.Collections.Immutable;
using System.Reflection;
using RedisInfra.Topology;
using RedisInfra.Verification;
using RedisInfra.Workloads;

namespace RedisInfra.Operations;

/// <summary>Verifies deployments in parallel. The drills of one deployment run one after another.</summary>
internal sealed class VerificationRun(
    Func<RunningDeployment, CancellationToken, Task<ImmutableArray<CheckResult>>> check,
    Func<VerificationRequest, Func<RunningDeployment, DrillKind, CancellationToken, Task<DrillResult>>> drills,
    RunWorkloadsAsync runWorkloads,
    Func<RunningDeployment, bool, CancellationToken, Task<KeyCensus?>> count,
    Func<RunningDeployment, IReadOnlyCollection<string>, CancellationToken, Task<Healing>> heal,
    Func<RunningDeployment, Task<DeploymentFacts>> describe,
    TimeProvider time)
{
    /// <summary>The RedisInfra version, including the commit that it was built from.</summary>
    public static string Version { get; } =
        typeof(VerificationRun).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown";

    /// <summary>The version without the commit.</summary>
    public static string Release => Version.Split('+')[0];

    /// <inheritdoc cref="Verifier.StayConnected"/>
    public Func<RunningDeployment, IDisposable>? StayConnected { get; init; }

    /// <inheritdoc cref="Verifier.CheckOutputsAsync"/>
    public Func<RunningDeployment, CancellationToken, Task<CheckResult>>? CheckOutputs { get; init; }

    /// <summary>The source of Entra tokens. Without one, a service whose access keys are off cannot be used.</summary>
    public EntraSignIn? SignIn { get; init; }

    /// <summary>Creates the run that both engines use on real deployments.</summary>
    /// <param name="drillRestore">The restore drill, which is in RedisInfra.Backups.</param>
    /// <param name="signIn">Supplies Entra tokens. Each step gets its own, because a token may expire during the drills. Default: this machine's sign-in.</param>
    public static VerificationRun Create(TimeProvider time, DrillRestoreAsync drillRestore, EntraSignIn? signIn = null)
    {
        var entra = signIn ?? EntraSignIn.OfThisMachine;
        var verifier = new Verifier(time);
        return new(
            CheckSignedInAsync,
            request => (deployment, kind, stop) => DrillSignedInAsync(request, deployment, kind, stop),
            RunWorkloadsSignedInAsync,
            verifier.CountAsync,
            verifier.HealAsync,
            DescribeSignedInAsync,
            time)
        {
            StayConnected = verifier.StayConnected,
            CheckOutputs = verifier.CheckOutputsAsync,
            SignIn = entra,
        };

        async Task<ImmutableArray<CheckResult>> CheckSignedInAsync(RunningDeployment deployment, CancellationToken stop)
        {
            var signedIn = await entra.ApplyAsync(deployment, stop);
            return await verifier.CheckAsync(signedIn, stop);
        }

        async Task<DrillResult> DrillSignedInAsync(VerificationRequest request, RunningDeployment deployment, DrillKind kind, CancellationToken stop)
        {
            if (kind == DrillKind.Restore)
                return await RestoreAsync(request, deployment, stop);
            var signedIn = await entra.ApplyAsync(deployment, stop);
            return await new Verifier(time) { Journal = request.Journal }.DrillAsync(request.ApplyTo(signedIn), kind, stop);
        }

        Task<DrillResult> RestoreAsync(VerificationRequest request, RunningDeployment deployment, CancellationToken stop)
        {
            if (request.DrillStoredBackups is { } drillStored)
                return drillStored(deployment, stop);
            var server = PlatformAccess.Of(deployment)?.CreateTemporaryServer(time);
            return drillRestore(deployment, server, time, stop);
        }

        async Task<ImmutableArray<WorkloadResult>> RunWorkloadsSignedInAsync(
            RunningDeployment deployment, IReadOnlyDictionary<WorkloadKind, WorkloadSettings> workloads, Func<Task<bool>> meanwhile, Action<string> log)
        {
            var signedIn = await entra.ApplyAsync(deployment, CancellationToken.None);
            return await new WorkloadRun(time).RunAsync(signedIn, workloads, meanwhile, log);
        }

        async Task<DeploymentFacts> DescribeSignedInAsync(RunningDeployment deployment)
        {
            var signedIn = await entra.ApplyAsync(deployment, CancellationToken.None);
            return await verifier.DescribeAsync(signedIn);
        }
    }

    /// <inheritdoc cref="EntraSignIn.ApplyAsync"/>
    public Task<RunningDeployment> SignInAsync(RunningDeployment deployment, CancellationToken stop) =>
        SignIn?.ApplyAsync(deployment, stop) ?? Task.FromResult(deployment);

    /// <summary>Repairs the named nodes, which a drill left disturbed.</summary>
    public Task<Healing> HealAsync(RunningDeployment deployment, IReadOnlyCollection<string> disturbed, CancellationToken stop) =>
        heal(deployment, disturbed, stop);

    /// <summary>Counts the keys of each deployment that answers.</summary>
    public async Task<ImmutableDictionary<string, KeyCensus>> CountAsync(IEnumerable<RunningDeployment> deployments, CancellationToken stop)
    {
        var counted = await Task.WhenAll(deployments.Select(async d => (d.Name, Census: await count(d, false, stop))));
        return ImmutableDictionary<string, KeyCensus>.Empty.AddRange(from c in counted where c.Census is not null select KeyValuePair.Create(c.Name, c.Census));
    }

    /// <summary>Returns the failed check if keys were lost since the recorded count. Null if none were, or if a shard has no primary to count.</summary>
    public async Task<CheckResult?> FindLossAsync(RunningDeployment deployment, KeyCensus recorded, CancellationToken stop)
    {
        var now = await count(deployment, false, stop);
        if (now is null || now.Shards.Count(s => s.Value.IsPrimary) != now.Planned)
            return null;

        var result = new KeyLoss(deployment, now).Judge(before: null, recorded with { Unproven = false });
        return result is { Status: VerificationStatus.Failed } ? result : null;
    }

    /// <param name="reporter">Receives each result and the current step.</param>
    public Task<VerificationReport> RunAsync(
        IEnumerable<RunningDeployment> deployments, VerificationRequest request, VerificationReporter reporter, CancellationToken stop) =>
        RunAsync(deployments.Select(deployment => (deployment, request)), reporter, stop);

    /// <summary>Verifies each deployment with its own request.</summary>
    public async Task<VerificationReport> RunAsync(
        IEnumerable<(RunningDeployment Deployment, VerificationRequest Request)> requests, VerificationReporter reporter, CancellationToken stop)
    {
        var began = time.GetUtcNow();
        using var turn = new SemaphoreSlim(1);
        var reports = await Task.WhenAll(requests.Select(
            async each => (each.Deployment, Report: await VerifyAsync(each.Deployment, each.Request, DrillsOf(each.Request, turn), reporter, stop))));
        return new()
        {
            Stack = reports.Select(r => r.Deployment.Stack).FirstOrDefault(stack => stack is not null),
            At = began,
            Version = Version,
            Deployments = reports.ToImmutableSortedDictionary(r => r.Deployment.Name, r => r.Report, StringComparer.Ordinal),
        };
    }

    /// <summary>With a probe, the deployments take turns, because the probe cannot tell which fault made it fail.</summary>
    private Func<RunningDeployment, DrillKind, CancellationToken, Task<DrillResult>> DrillsOf(VerificationRequest request, SemaphoreSlim turn)
    {
        var drill = drills(request);
        return request.Settings?.Probe is null ? drill : DrillInTurnAsync;

        async Task<DrillResult> DrillInTurnAsync(RunningDeployment deployment, DrillKind kind, CancellationToken stop)
        {
            await turn.WaitAsync(stop);
            try
            {
                return await drill(deployment, kind, stop);
            }
            finally
            {
                turn.Release();
            }
        }
    }

    private async Task<DeploymentReport> VerifyAsync(
        RunningDeployment deployment, VerificationRequest request, Func<RunningDeployment, DrillKind, CancellationToken, Task<DrillResult>> drill,
        VerificationReporter reporter, CancellationToken stop)
    {
        var report = await RunChecksAsync(deployment, request, reporter, stop); // before a drill changes the nodes' roles
        var drilled = ImmutableArray.CreateBuilder<DrillResult>();
        var workloads = await RunDrillsWithWorkloadsAsync(deployment, request, DrillAllAsync, reporter, stop);
        report = report with { Drills = drilled.ToImmutable(), Workloads = workloads };
        report = await RecheckOutputsAfterDrillsAsync(report, deployment, stop);
        report = await RecountAfterDrillsAsync(report, deployment, stop);
        reporter.SetCurrentStep(deployment.Name, what: null);
        return report;

        async Task<bool> DrillAllAsync()
        {
            foreach (var kind in request.Drills.SelectMany(kind => Enumerable.Repeat(kind, request.Repeat)))
            {
                reporter.SetCurrentStep(deployment.Name, WireName.Of(kind));
                DataProgress.ReportTo(progress => reporter.SetCurrentStep(deployment.Name, $"{WireName.Of(kind)} ({progress})"));
                var result = await DrillAsync(() => drill(deployment, kind, stop), kind, stop);
                var loss = ResultText.LossOf(result) is { } lost ? $", {lost}" : "";
                var stack = deployment.Stack is null ? "" : $", in stack {deployment.Stack}";
                var outcome = $"{ResultText.Of(result)}{loss}{ResultText.FiguresOf(result, DrillNumber.ProbeGap)}{stack}";
                reporter.ReportResult($"drilled {deployment.Name}: {result.Name}: {outcome}");
                drilled.Add(result);
            }

            return drilled.Any(d => d.Status != VerificationStatus.NotApplicable);
        }
    }

    private async Task<DeploymentReport> RunChecksAsync(
        RunningDeployment deployment, VerificationRequest request, VerificationReporter reporter, CancellationToken stop)
    {
        using var connected = StayConnected?.Invoke(deployment);
        reporter.SetCurrentStep(deployment.Name, "checks");
        DataProgress.ReportTo(progress => reporter.SetCurrentStep(deployment.Name, $"checks ({progress})"));
        // Count first, because the checks write and delete a key of their own.
        var now = await count(deployment, true, stop);
        var before = request.Before.GetValueOrDefault(deployment.Name);
        var recorded = request.Recorded.GetValueOrDefault(deployment.Name);
        var checks = await CheckAsync(deployment, stop);
        if (now is not null)
            checks = checks.Add(new KeyLoss(deployment, now).Judge(before, recorded));
        var passed = checks.Count(result => result.Status == VerificationStatus.Passed);
        var failed = checks.Count(result => result.Status == VerificationStatus.Failed);
        reporter.ReportResult($"checked {deployment.Name}: {passed} passed, {failed} failed");
        return new() { Facts = await describe(deployment), Checks = checks, Drills = [], Census = now };
    }

    /// <summary>Runs the drills, and at the same time the deployment's workloads if it has any.</summary>
    private async Task<ImmutableArray<WorkloadResult>> RunDrillsWithWorkloadsAsync(
        RunningDeployment deployment, VerificationRequest request, Func<Task<bool>> drills, VerificationReporter reporter, CancellationToken stop)
    {
        var workloads = request.WorkloadsOf(deployment.Name);
        if (workloads.IsEmpty)
        {
            await drills();
            return [];
        }

        reporter.SetCurrentStep(deployment.Name, "workloads");
        var results = await runWorkloads(deployment, workloads, RunDrillsAndWaitAsync, reporter.ReportResult);
        foreach (var result in results)
            reporter.ReportResult($"ran workload on {deployment.Name}: {result.Name}: {ResultText.Of(result.Status)}");
        return results;

        async Task<bool> RunDrillsAndWaitAsync()
        {
            var minimumDuration = Task.Delay(request.MinimumWorkloadDuration, time, stop);
            var disturbed = await drills();
            await minimumDuration;
            return disturbed;
        }
    }

    /// <summary>Replaces the result of the outputs' check, because applications get the deployment as the drills leave it.</summary>
    private async Task<DeploymentReport> RecheckOutputsAfterDrillsAsync(
        DeploymentReport report, RunningDeployment deployment, CancellationToken stop)
    {
        var earlier = report.Checks.FirstOrDefault(
            result => result is { Name: OutputsCheck.CheckName, Status: VerificationStatus.Passed });
        if (earlier is null || CheckOutputs is null || !report.HasRunDrills)
            return report;
        return report with { Checks = report.Checks.Remove(earlier).Add(await CheckOutputs(deployment, stop)) };
    }

    /// <summary>Counts the keys again for the next run to compare with. A failed drill keeps the earlier count, because its leftover keys could hide a loss.</summary>
    private async Task<DeploymentReport> RecountAfterDrillsAsync(DeploymentReport report, RunningDeployment deployment, CancellationToken stop)
    {
        var anyDrillFailed = report.Drills.Any(drill => drill.Status == VerificationStatus.Failed);
        if (report.Census is null || !report.HasRunDrills || anyDrillFailed)
            return report;
        return report with { Census = await count(deployment, true, stop) ?? report.Census };
    }

    private async Task<ImmutableArray<CheckResult>> CheckAsync(RunningDeployment deployment, CancellationToken stop)
    {
        try
        {
            return await check(deployment, stop);
        }
        catch (Exception e) when (!IsInterruption(e, stop))
        {
            return [new("checks", VerificationStatus.Failed, ReasonOf(e))];
        }
    }

    private static async Task<DrillResult> DrillAsync(Func<Task<DrillResult>> drill, DrillKind kind, CancellationToken stop)
    {
        try
        {
            return await drill();
        }
        catch (Exception e) when (!IsInterruption(e, stop))
        {
            return new() { Name = kind.ToString().ToLowerInvariant(), Status = VerificationStatus.Failed, Detail = ReasonOf(e) };
        }
    }

    // Check the cancellation token, because clients also throw OperationCanceledException on a timeout.
    private static bool IsInterruption(Exception e, CancellationToken stop) => e is OperationCanceledException && stop.IsCancellationRequested;

    private static string ReasonOf(Exception e) => e is OperationCanceledException ? $"timed out: {e.Message}" : e.Message;
}
