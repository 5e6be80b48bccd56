using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>
/// Runs the <see cref="UpdateSequence"/> under the Pulumi engine, for a stack file or for one component. That engine applies each resource as the program
/// registers it, so the sequence and the program take turns: the program calls <see cref="GuardAsync"/> and <see cref="BeginAsync"/>, registers the resources, and
/// calls <see cref="FinishAsync"/> once their outputs are known.
/// </summary>
/// <param name="instructions">Builds the text that tells the user how to confirm a change in this program.</param>
internal sealed class PulumiUpdate(PreflightRequest request, Func<IEnumerable<Confirmation>, string> instructions) : IUpdateEngine
{
    private readonly TaskCompletionSource<PreflightResult> _verdict = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _mayBegin = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<ImmutableArray<DeploymentUpdate>> _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<AppliedUpdate?> _applied = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The project and stack of the running program.</summary>
    public static RecordOwner Owner => new(RecordOwner.Pulumi, Deployment.Instance.ProjectName, Deployment.Instance.StackName);

    /// <summary>Whether the user waives the drills of this update's changes. Drills that an earlier update could not run are still owed.</summary>
    public static bool SkipsDrills => Environment.GetEnvironmentVariable(DrillRules.SkipVariable) is "true";

    private Task<VerificationReport?> Sequence => field ??= Task.Run(RunSequenceAsync);

    /// <summary>Creates the request of the running program. Under mocks it touches no host.</summary>
    public static PreflightRequest Request(ImmutableArray<PlannedDeployment> deployments) => new(Owner, deployments)
    {
        Count = HostInspection.IsEnabled ? running => new Verifier(TimeProvider.System).CountAsync(running, settles: false, CancellationToken.None) : null,
        RetainsData = KnownPlatforms.RetainsData,
        Warn = message => Log.Warn(message),
        IsPreview = Deployment.Instance.IsDryRun,
    };

    /// <summary>Waits until the guards have passed, and prints their advice.</summary>
    /// <param name="checkHosts">Returns the errors of the host checks. Its argument is true if the guards found no error.</param>
    /// <exception cref="RunException">There are errors, or a change lacks consent.</exception>
    public async Task<ImmutableArray<DeploymentUpdate>> GuardAsync(Func<bool, IEnumerable<SettingError>> checkHosts)
    {
        var verdict = await WaitForAsync(_verdict.Task);
        List<string> refusals =
        [
            .. verdict.Errors.Concat(checkHosts(verdict.Errors.IsEmpty)).Select(error => error.Describe()),
            .. verdict.Unconfirmed.Select(confirmation => confirmation.ToString()),
        ];
        if (!verdict.Unconfirmed.IsEmpty)
            refusals.Add($"Nothing was changed. To confirm, {instructions(verdict.Unconfirmed)}");
        if (refusals.Count > 0)
            throw new RunException(string.Join('\n', refusals));
        foreach (var advice in verdict.Advice)
            AdviceLog.Write(advice);
        return verdict.Updates;
    }

    /// <summary>Waits until the records say that the update has begun. No resource of a deployment may be registered before that.</summary>
    /// <exception cref="RunException">The platform refuses a change.</exception>
    public Task BeginAsync()
    {
        _mayBegin.TrySetResult();
        return WaitForAsync(_begun.Task);
    }

    /// <summary>Verifies the deployments and records the results. A preview must not call it.</summary>
    /// <param name="afterChange">What runs after the checks, on the deployments that have changed.</param>
    /// <exception cref="RunException">A change was applied only in part, or a check, drill or workload failed.</exception>
    public async Task<VerificationReport> FinishAsync(IEnumerable<DeployedComponent> components, VerificationRequest afterChange)
    {
        var deployed = components.ToList();

        // Failing keeps the stack's previous outputs, and leaves the update pending in the records.
        if (deployed.Select(component => component.PartialError).OfType<string>().ToList() is [_, ..] partial)
            throw new RunException(string.Join('\n', partial));

        var applied = await Task.WhenAll(deployed.Select(each => each.Redis.Args.Platform.PrepareVerificationAsync(each.Redis, each.Applied)));
        _applied.SetResult(new([.. applied.Select(each => SkipsDrills ? each with { Drills = [] } : each)], SkipsDrills ? new([]) : afterChange, UpdateCompletion.IfVerified));
        var report = (await Sequence)!;
        WriteNotes(report);
        if (!report.Passed)
            throw new RunException(DescribeFailure(report, (await _begun.Task).KeyLossesIn(report)));
        foreach (var (component, deployment) in deployed.Zip(applied))
            component.Redis.Deployed.Record?.Save(deployment.DrilledRevisionAfter(report));
        return report;
    }

    Task<bool> IUpdateEngine.PlanAsync() => Task.FromResult(true);

    async Task<bool> IUpdateEngine.ApproveAsync(PreflightResult verdict)
    {
        _verdict.SetResult(verdict);
        await _mayBegin.Task;
        return true;
    }

    Task<AppliedUpdate?> IUpdateEngine.ApplyAsync(ImmutableArray<DeploymentUpdate> updates)
    {
        _begun.SetResult(updates);
        return _applied.Task;
    }

    private Task<VerificationReport?> RunSequenceAsync()
    {
        var journal = new DrillJournal(new(UpdateLock.StateDirectory, Owner.Stack, request.Warn));
        var reporter = new VerificationReporter(line => Log.Info(line, ephemeral: true), _ => { });
        var verifier = new UpdateVerifier(VerificationRun.Create(TimeProvider.System), journal, reporter, line => Log.Info(line));
        return new UpdateSequence(request, this, verifier).RunAsync(CancellationToken.None);
    }

    // The sequence ends before a step only by throwing.
    private async Task<T> WaitForAsync<T>(Task<T> step)
    {
        try
        {
            await Task.WhenAny(step, Sequence).Unwrap();
            return await step;
        }
        catch (CommandException e)
        {
            throw new RunException(e.Message, e);
        }
    }

    private static void WriteNotes(VerificationReport report)
    {
        foreach (var (name, deployment) in report.Deployments)
        {
            if (deployment.WhyNotReached is { } reason)
                Log.Warn($"{name} is not verified, and its drills run in the next update that reaches it: {reason} [not-verified]");
            foreach (var check in deployment.Checks.Where(c => c.Warning is not null))
                Log.Warn($"{name}: {check.Name}: {check.Warning}");
            if (deployment.Facts?.RouteNote is { } note && !(deployment.Drills.IsEmpty && deployment.Workloads.IsEmpty))
                Log.Info($"{name}: {note} [tunnel-timings]");
        }
    }

    private string DescribeFailure(VerificationReport report, ImmutableArray<Confirmation> losses) => string.Join(
        '\n',
        [
            "the resources were deployed, but verification failed [verification-failed]",
            .. report.Deployments.SelectMany(d => d.Value.Failures.Select(failure => $"{d.Key}: {failure.Name}: {failure.Detail}")),
            .. losses.IsEmpty ? Array.Empty<string>() : [$"To accept the loss under Pulumi, {instructions(losses)}"],
        ]);
}
