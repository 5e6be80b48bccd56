using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>
/// Runs the <see cref="UpdateSequence"/> under the Pulumi engine: it guards a set of deployments, verifies them once
/// they run, and records their drills. A stack file is one set, and a component in a user's program is a set of one.
/// </summary>
internal sealed class UpdateCoordinator
{
    private readonly IUpdateSource _source;
    private readonly PreflightRequest _request;
    private readonly UpdateSequence _sequence;
    private readonly Dictionary<string, Action<DrillForecast>> _impactWriters = new(StringComparer.Ordinal);
    private readonly GuardGroup _reviews = new();

    // Set once the resources of all deployments are declared.
    private readonly TaskCompletionSource<Task> _verification = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private UpdateCoordinator(IUpdateSource source, PreflightRequest request) =>
        (_source, _request, _sequence) = (source, request, new(request, CreateVerifier(request), CancellationToken.None));

    /// <summary>Runs the guards and begins the update. None of the deployments' resources may be registered yet.</summary>
    /// <exception cref="RunException">There are errors, or a change lacks consent.</exception>
    public static async Task<UpdateCoordinator> BeginAsync(IUpdateSource source)
    {
        UpdateLock.Hold(source.Engine);
        var coordinator = new UpdateCoordinator(source, await source.CompleteAsync(EmptyRequest(source.Engine) with { ChangedSettingsOf = source.ChangedSettingsOf }));
        var updates = await GuardGroup.OfProgram.Add(Task.Run(coordinator.GuardAsync));
        await Task.WhenAll(updates.Select(coordinator.ReadAccessAsync));
        await coordinator.DescribeImpactsAsync(updates);
        await GuardGroup.OfProgram.PassedAsync();
        await coordinator._sequence.BeginAsync();
        return coordinator;
    }

    /// <summary>Whether the update of any deployment may adopt resources that the state lacks.</summary>
    public bool AdoptsResources => _request.InspectsHosts && _sequence.Updates.Any(update => update.Adoption != Adoption.None);

    /// <summary>Returns the guards' result for a deployment. Null under mocks, and if a preview postpones its guards.</summary>
    public CheckedUpdate? ResultFor(string deployment)
    {
        if (!_request.InspectsHosts || _sequence.Updates.FirstOrDefault(each => each.Name == deployment) is not { } update)
            return null;
        var verified = _source.Engine.IsUpdate ? OutputGuard.WaitAsync(_verification.Task.Unwrap()) : Task.CompletedTask;
        return new(update, verified, _request, _source) { Reviews = _reviews, AllGuardsPassed = WaitForAllGuardsAsync() };
    }

    /// <summary>Verifies the deployments once they run. The SDK waits for every output, so a failure fails the update.</summary>
    /// <param name="afterChange">What runs after the checks, on the deployments that have changed.</param>
    public Output<UpdateOutcome> FinishWhenRunning(IEnumerable<Redis> components, VerificationRequest afterChange)
    {
        Output<Member> WhenRunning(Redis redis)
        {
            var member = Output.Tuple(redis.Unverified, redis.Revision).Apply(
                values => ScheduleAsync(redis, values.Item1, values.Item2, afterChange));
            return Output.Create(AnnounceAsync(redis, member, afterChange)).Apply(announced => announced);
        }

        var outcome = Output.All(components.Select(WhenRunning).ToList()).Apply(members => _source.Engine.IsUpdate
            ? OutputGuard.RunAsync(() => FinishAsync(members))
            : Task.FromResult(OutcomeOf(members, member => member.Drills.Unchanged)));
        _verification.SetResult(OutputUtilities.GetIsKnownAsync(outcome));
        return outcome;
    }

    /// <summary>Prints the advice of guards that have passed.</summary>
    /// <exception cref="RunException">There are errors, or a change lacks consent.</exception>
    public static void Enforce(PreflightResult verdict, IUpdateSource source)
    {
        List<string> refusals =
        [
            .. verdict.Errors.Select(error => source.Spell(error).Describe()),
            .. verdict.Unconfirmed.Select(confirmation => confirmation.ToString()),
        ];
        if (!verdict.Unconfirmed.IsEmpty)
            refusals.Add($"Nothing was changed. To confirm, {source.InstructionsFor(verdict.Unconfirmed)}");
        if (refusals.Count > 0)
            throw new RunException(string.Join('\n', refusals));

        foreach (var advice in verdict.Advice)
            AdviceLog.Write(source.Spell(advice));
    }

    // Under mocks, the request touches no host.
    private static PreflightRequest EmptyRequest(ProgramEngine engine)
    {
        static Task<KeyCensus?> CountAsync(RunningDeployment running) =>
            new Verifier(TimeProvider.System).CountAsync(running, settles: false, CancellationToken.None);

        return new(new(RecordOwner.Pulumi, Deployment.Instance.ProjectName, Deployment.Instance.StackName), [])
        {
            Count = engine.IsLive ? CountAsync : null,
            Folder = PulumiCli.ProjectDirectory(),
            RetainsData = KnownPlatforms.RetainsData,
            Warn = message => Log.Warn(message),
            IsPreview = !engine.IsUpdate,
        };
    }

    private static UpdateVerifier CreateVerifier(PreflightRequest request)
    {
        static void ShowStatus(string line) => Log.Info(line, ephemeral: true);

        var view = new LogProgressView(ShowStatus, TimeProvider.System);
        var journal = new DrillJournal(new(UpdateLock.StateDirectory, request.Owner.Stack, request.Warn));
        var verification = VerificationRun.Create(TimeProvider.System, RestoreDrill.RunFreshAsync);
        return new(verification, journal, new(ShowStatus, view.Progress), line => Log.Info(line)) { View = view };
    }

    private async Task<ImmutableArray<DeploymentUpdate>> GuardAsync()
    {
        var verdict = await _sequence.GuardAsync();
        var guardsPassed = verdict.Errors.IsEmpty;
        var errors = verdict.Errors.Concat(_source.Validate(guardsPassed)).Concat(FindNodesOfOthers(guardsPassed));
        Enforce(verdict with { Errors = [.. errors] }, _source);
        if (_source.Engine.IsRefreshOrDestroy)
            Log.Warn($"nothing is verified or recorded, because {ProgramEngine.CommandVariable} is set. Remove that variable before `pulumi up` [not-verified]");
        return verdict.Updates;
    }

    private async Task WaitForAllGuardsAsync()
    {
        await OutputGuard.WaitAsync(_verification.Task);
        await _reviews.PassedAsync();
        await GuardGroup.OfProgram.PassedAsync();
    }

    /// <summary>Finds the nodes of the other engine, and the ports that other nodes have.</summary>
    private IEnumerable<SettingError> FindNodesOfOthers(bool guardsPassed)
    {
        // A rename or a copy, which the guards report, would explain why another deployment has the ports.
        bool IsConflict(SettingError error) =>
            error.Code is "port-of-other-node" or "unusable-directory" || (guardsPassed && error.Code == "port-of-other-deployment");

        foreach (var deployment in _request.InspectsHosts ? _source.Planned : [])
        {
            var (platform, plan) = (deployment.Platform, deployment.Plan);
            var path = _request.SettingsPath is { } parent ? $"{parent}.{plan.Deployment}" : plan.Deployment;
            foreach (var error in OwnershipRules.Validate(platform, plan).Concat(platform.CheckPorts(plan).Where(IsConflict)))
                yield return error.Under(path);
        }
    }

    private async Task ReadAccessAsync(DeploymentUpdate update)
    {
        if (update.Previous is not { } previous)
            return;
        var access = _request.InspectsHosts && !previous.IsMissing ? previous.Access : null;
        update.Deployed = await DeployedAccess.ReadAsync(access, previous.Applied, previous.Remembered);
    }

    private async Task DescribeImpactsAsync(ImmutableArray<DeploymentUpdate> updates)
    {
        var log = new ChangeImpactLog(_request);
        var remembered = _request.Memory?.Deployments ?? [];
        foreach (var update in updates)
        {
            var planned = PlanOf(update.Name);
            var outline = DeploymentOutline.Of(planned, _source.SecretSettingsOf(update.Name));
            _impactWriters[update.Name] = await log.PrepareUpdateAsync(update, planned, _source.ChangedSettingsOf(update), outline);
        }

        foreach (var removed in remembered.Where(running => !_impactWriters.ContainsKey(running.Name)))
            await log.WriteRemovalAsync(removed);
    }

    private PlannedDeployment PlanOf(string deployment) => _request.Deployments.Single(next => next.Name == deployment);

    /// <summary>Prints the impact of the update with its drills, and then passes the member on.</summary>
    private async Task<Output<Member>> AnnounceAsync(Redis redis, Output<Member> member, VerificationRequest afterChange)
    {
        await OutputUtilities.GetValueAsync(redis.PartialError);
        if (redis.Checked is not { Update: { IsPartial: false } update } || _source.Engine.IsRefreshOrDestroy)
            return member;

        // In a preview, the resources that will change have no outputs yet.
        var schedule = await OutputUtilities.GetIsKnownAsync(member)
            ? (await OutputUtilities.GetValueAsync(member)).Drills
            : ScheduleOf(redis, revision: "", last: null, afterChange);
        var isChanged = schedule.Unchanged is null;
        var inside = isChanged ? redis.Resolved.Platform.DrillsOf(redis.Resolved.Settings.Verification).Inside : [];
        var fromHere = redis.Resolved.Verify ? schedule.Due : [];
        var forecast = DrillForecast.Of(PlanOf(update.Name), redis.Resolved.Settings.Verification, [.. inside, .. fromHere], isOwed: !isChanged);
        _impactWriters[update.Name](forecast);
        return member;
    }

    private static DrillSchedule ScheduleOf(Redis redis, string revision, DrillHistory? last, VerificationRequest afterChange)
    {
        var drills = redis.Resolved.Platform.DrillsOf(redis.Resolved.Settings.Verification).FromHere;
        return new(redis.Plan.Deployment, revision, last, afterChange with { Drills = drills })
        {
            Skips = Environment.GetEnvironmentVariable(DrillRules.SkipVariable) is "true",
        };
    }

    private async Task<Member> ScheduleAsync(
        Redis redis, RunningDeployment running, string resources, VerificationRequest afterChange)
    {
        var revision = new DeploymentRevision(redis.Resolved, running, resources, afterChange);
        var last = redis.Record is null ? null : await redis.Record.ReadDrillsAsync();
        last ??= _source.FindDrills(running.Name, revision);
        last ??= redis.Record is null ? null : await redis.Record.ReadReleasedDrillsAsync(revision);
        return new(redis, running, ScheduleOf(redis, revision.Value, last, afterChange));
    }

    /// <exception cref="RunException">A change was applied only in part, or a check, drill or workload failed.</exception>
    private async Task<UpdateOutcome> FinishAsync(ImmutableArray<Member> members)
    {
        foreach (var member in members)
            member.Redis.Resolved.Platform.RememberLocation(member.Redis.Resolved.Plan);

        // Failing keeps the stack's previous outputs, and leaves the update pending in the records.
        var errors = await Task.WhenAll(members.Select(member => OutputUtilities.GetValueAsync(member.Redis.PartialError)));
        if (errors.OfType<string>().ToList() is [_, ..] partial)
            throw new RunException(string.Join('\n', partial));

        var applied = await Task.WhenAll(members.Select(PrepareVerificationAsync));
        var report = await _sequence.FinishAsync(new([.. applied], UpdateCompletion.IfVerified));
        VerificationSummary.WriteNotes(report);
        if (!report.Passed)
            throw new RunException(DescribeFailure(report));

        var outcome = OutcomeOf(members, member => member.Drills.HistoryAfter(report, ResultsOf(member.Running.Name)));
        foreach (var member in members)
            member.Redis.Record?.Save(outcome.Drills[member.Running.Name]);
        return outcome with { Summary = VerificationSummary.Of(members.Select(member => member.Redis), report) };

        ImmutableArray<string> ResultsOf(string name) =>
            report.Deployments.TryGetValue(name, out var verified) ? VerificationSummary.DrillsOf(name, verified) : [];
    }

    private static Task<AppliedDeployment> PrepareVerificationAsync(Member member)
    {
        var deployment = member.Redis.Resolved;
        var applied = member.Drills.ApplyTo(member.Running) with
        {
            IsVerified = deployment.Verify && IsReachable(deployment.Platform, deployment.Plan),
        };
        return deployment.Platform.PrepareVerificationAsync(member.Redis, applied, member.Drills);
    }

    private static bool IsReachable(RedisPlatform platform, RedisPlan plan)
    {
        if (platform.CheckReachable(plan) is not { } error)
            return platform.ReachableFromHere;
        Log.Warn($"{plan.Deployment} is not verified: {error} [not-verified]");
        return false;
    }

    private static UpdateOutcome OutcomeOf(ImmutableArray<Member> members, Func<Member, DrillHistory?> historyOf)
    {
        var drills = from member in members
                     let history = historyOf(member)
                     where history is not null
                     select KeyValuePair.Create(member.Running.Name, history);
        var hasChanged = members.Any(member => member.Drills.ChangesHistory);
        return new(drills.ToImmutableDictionary(StringComparer.Ordinal), hasChanged);
    }

    private string DescribeFailure(VerificationReport report)
    {
        List<string> lines = ["the resources were deployed, but verification failed [verification-failed]"];
        foreach (var (name, deployment) in report.Deployments)
            lines.AddRange(deployment.Failures.Select(failure => $"{name}: {failure.Name}: {failure.Detail}"));
        if (_sequence.Updates.KeyLossesIn(report) is { IsEmpty: false } losses)
            lines.Add($"To accept the loss under Pulumi, {_source.InstructionsFor(losses)}");
        return string.Join('\n', lines);
    }

    /// <summary>A deployment of the set, once its resources are applied.</summary>
    private sealed record Member(Redis Redis, RunningDeployment Running, DrillSchedule Drills);
}
