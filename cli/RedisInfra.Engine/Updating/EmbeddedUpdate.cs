using System.Collections.Immutable;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Engine.Verifying;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>The embedded engine's part in the <see cref="UpdateSequence"/>. A subclass asks for consent and reports the results.</summary>
internal abstract class EmbeddedUpdate(EngineSession session, IRunView view, EmbeddedUpdateOptions options, CancellationToken stop)
{
    protected IRunView View => view;

    protected CancellationToken Stop => stop;

    /// <returns>The command's exit code.</returns>
    public async Task<int> RunAsync()
    {
        var (file, config) = session.Configure();
        using var store = session.OpenStore(file.EncryptionSalt);
        using var engine = session.CreateEngine();
        engine.DeletesData = options.DeleteData;
        var request = EmbeddedPreflight.Request(session, config, store.State, options.DeleteData, stop);
        var sequence = EmbeddedPreflight.Sequence(session, request, view, stop);
        var run = await session.RunOverAsync(store.State);
        Plan plan = new([], []);
        var verdict = await sequence.GuardAsync(async () =>
        {
            plan = await view.WhileAsync("planning", () => engine.PlanAsync(run, store.State));
            CheckPlan(plan, file);
            return plan.Changes.Any();
        });
        EmbeddedPreflight.Enforce(session, verdict);
        var skips = options.SkipDrills || options.Canary;
        var drills = new StackDrills(request, plan, store.State, config.Verification, skips, options.DrillsWholeStack);
        if (!await ConfirmAsync(plan, file, config, store.State, drills, verdict.Unconfirmed))
            return ExitCodes.Failed;
        await sequence.BeginAsync();

        // Save the owed drills and the key counts before any change, so that the next run has them even if this one is killed.
        store.SetDrills(drills.Write(schedule => schedule.Pending));
        store.SetCounts(KeyRecords.Write(KeyRecords.Read(store.State).SetItems(sequence.Updates.KeysByName(update => update.Expected)).Without(plan)));
        var (outcome, canaryNodes) = await DeployAsync(engine, run, store, plan);
        if (outcome.Succeeded || canaryNodes.Count > 0)
            return await FinishAsync(sequence, store, drills, outcome, canaryNodes);
        ReportFailures(outcome);
        return ExitCodes.Failed;
    }

    /// <exception cref="CommandException">This plan must not be applied.</exception>
    protected virtual void CheckPlan(Plan plan, StackFile file)
    {
    }

    /// <summary>Shows the plan and asks for any missing consent. Returns whether the update may continue.</summary>
    protected abstract Task<bool> ConfirmAsync(
        Plan plan, StackFile file, StackConfig config, StackState state, StackDrills drills, ImmutableArray<Confirmation> unconfirmed);

    protected virtual void PrintSummary(Outcome outcome, TimeSpan elapsed)
    {
    }

    protected virtual void PrintOutputs(StackOutputs outputs)
    {
    }

    protected abstract void ReportFailures(Outcome outcome);

    /// <param name="losses">The consents that would accept the lost keys.</param>
    protected abstract Task ReportResultAsync(Outcome outcome, VerificationReport report, ImmutableArray<Confirmation> losses, IReadOnlyCollection<string> canaryNodes);

    /// <returns>The outcome, and the nodes after which <c>--canary</c> stopped the update.</returns>
    private async Task<(Outcome Outcome, IReadOnlyCollection<string> CanaryNodes)> DeployAsync(
        StackEngine engine, StackRun run, StateStore store, Plan plan)
    {
        var began = session.Time.GetTimestamp();
        ImmutableHashSet<string> canaryCandidates = [];
        if (options.Canary)
            canaryCandidates = [.. session.Targets(store.State).SelectMany(d => d.DataNodes).Select(node => node.Name)];
        using var stopUpdate = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var canary = new Canary(view, canaryCandidates, stopUpdate);

        var outcome = await view.WhileAsync("deploying", () => engine.ApplyAsync(run, store, plan, canary, stopUpdate.Token));
        PrintSummary(outcome, session.Time.GetElapsedTime(began));
        return (outcome, outcome.Failures.IsEmpty && !stop.IsCancellationRequested ? canary.Nodes : []);
    }

    private async Task<int> FinishAsync(UpdateSequence sequence, StateStore store, StackDrills drills, Outcome outcome, IReadOnlyCollection<string> canaryNodes)
    {
        var stoppedAtCanary = canaryNodes.Count > 0;
        if (stoppedAtCanary)
            store.SetOutputs(store.State.Outputs with { Failures = [] }); // stopping after the canary is not a failure
        PrintOutputs(store.State.Outputs);

        AppliedDeployment Applied(RunningDeployment running) =>
            drills.Of(running.Name)?.ApplyTo(running) ?? new(running, HasChanged: false, new([]));

        var completion = stoppedAtCanary ? UpdateCompletion.Partial : UpdateCompletion.Complete;
        var report = await sequence.FinishAsync(
            new([.. session.Targets(store.State).Select(Applied)], completion) { AcceptsLoss = options.AcceptLoss });
        store.SetDrills(drills.Write(schedule => schedule.HistoryAfter(report)));
        SwitchoverCosts.Save(session.Paths, report);
        store.SetCounts(KeyRecords.Write(sequence.Updates.KeysByName(update => update.Expected)));
        if (report.Passed)
            store.Close();

        await ReportResultAsync(outcome, report, sequence.Updates.KeyLossesIn(report), canaryNodes);
        return report.Passed ? ExitCodes.Done : ExitCodes.Failed;
    }
}
