using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The steps of an update that connect to the nodes: the recovery from an interrupted drill, and the verification.</summary>
/// <param name="print">Prints a line that must stay on the screen.</param>
internal sealed class UpdateVerifier(VerificationRun run, DrillJournal journal, VerificationReporter reporter, Action<string> print)
{
    /// <summary>Null to show no progress.</summary>
    public IProgressView? View { get; init; }

    /// <summary>Brings back the nodes that an interrupted drill left disturbed, so that the update does not restart their peers meanwhile.</summary>
    public async Task RecoverFromDrillsAsync(PreflightRequest request, IEnumerable<PreviousDeployment> deployed, CancellationToken stop)
    {
        foreach (var previous in deployed.Where(previous => request.InspectsHosts && !previous.IsReadOnly))
        {
            var name = previous.Applied.Name;
            var planned = request.Deployments.FirstOrDefault(next => next.Name == name && next.Platform == previous.Applied.Platform);
            if (journal.DisturbedNodes(name, previous.Record) is not { IsEmpty: false } disturbed || await ConnectWithControlsAsync(previous, planned) is not { } running)
                continue;
            try
            {
                print(await ShowAsync("healing", () => journal.RecoverAsync(running, disturbed, run, stop)));
            }
            catch (CommandException e)
            {
                request.Warn($"{name}: {e.Message}"); // this update may be the one that repairs a full disk
            }
        }

        foreach (var line in request.HasCompleteMemory ? journal.ForgetAllExcept(request.Memory!.Deployments) : [])
            print(line);
    }

    /// <summary>Checks the deployments, compares their keys with the preflight's counts, and runs the drills that are due.</summary>
    public Task<VerificationReport> VerifyAsync(AppliedUpdate applied, ImmutableArray<DeploymentUpdate> updates, CancellationToken stop)
    {
        var before = updates.KeysByName(update => update.Before);
        var recorded = updates.KeysByName(update => applied.AcceptsLoss || update.AcceptsLoss ? null : update.Expected);
        var requests = from deployment in applied.Deployments
                       where deployment.IsVerified
                       select (deployment.Running, deployment.Request with { Journal = journal, Before = before, Recorded = recorded });
        return ShowAsync("verifying", () => run.RunAsync(requests, reporter, stop));
    }

    /// <summary>Says until when the replaced passwords keep working.</summary>
    public void PrintPreviousPasswords(AppliedUpdate applied)
    {
        foreach (var running in applied.Deployments.Select(deployment => deployment.Running))
        {
            foreach (var line in PreviousPasswords.Describe(running.Logins ?? "", TimeProvider.System.GetUtcNow()))
                print($"{running.Name}: {line}");
        }
    }

    private Task<T> ShowAsync<T>(string title, Func<Task<T>> step) => View is null ? step() : View.WhileAsync(title, step);

    // The platform's files are the fallback. A component in a user's program has no previous outputs, and neither has a first update that was killed.
    private static async Task<RunningDeployment?> ConnectWithControlsAsync(PreviousDeployment previous, PlannedDeployment? planned)
    {
        if (previous.Remembered is { ReachableFromHere: true } remembered)
            return remembered;

        // The commands that control the nodes come from the plan, so they fit only a deployment that stays in its place.
        if (planned is null || previous is not { IsElsewhere: false, Access: { } access })
            return null;
        return await access.ConnectAsync(previous.Applied) is { } found ? planned.WithControls(found) : null;
    }
}
