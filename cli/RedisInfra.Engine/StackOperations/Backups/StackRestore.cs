using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Runs a <see cref="DeploymentRestore"/> under the deployment's lock, on this machine or in a Job.</summary>
internal sealed class StackRestore(EngineSession session, DeployedStack stack, Action<string> print, Func<bool> confirm)
{
    /// <param name="from">The backup location, or null for the deployment's <c>backup.to</c>.</param>
    /// <returns>Null if the restore was not confirmed.</returns>
    public async Task<KeyTally?> RunAsync(string deployment, string? from, RestoreRequest request, CancellationToken stop)
    {
        var target = await session.ChooseForAsync(DayTwoOperation.Restore, stack, deployment, stop);
        await RequireDeployedAsync(target, stop);
        var store = await new StackBackups(session).OpenToReadAsync(stack, target, from);
        var recovery = new LossRecovery(session, target, print);
        if (from is null)
            request = await ChooseDefaultAsync(target, request, recovery, stop);
        await using var held = await stack.LockDeploymentAsync(target, stop);
        var owner = await new StackBackups(session).FindOwnerAsync(target, held.Stop);
        var loss = await recovery.TryFindAsync(held.Stop);
        var restore = new DeploymentRestore(store, session.Stack, target, session.Time)
        {
            Owner = owner with { HasLostKeys = loss is not null },
            View = session.CreateView(json: false),
            CheckData = data => recovery.RefuseShortfall(loss, request, data),
            Print = print,
            Warn = session.Warn,
            TemporaryServer = NodeMaintenance.Of(target, session.Time).TemporaryServer,
        };
        var tally = await restore.RunAsync(request, confirm, held.Stop);
        if (tally is not null)
            await recovery.AfterRestoreAsync(request, restore.Data, held.Stop);
        return tally;
    }

    /// <returns>False if the restore was not confirmed.</returns>
    public async Task<bool> RunInClusterAsync(string deployment, RestoreRequest request, CancellationToken stop)
    {
        var target = await session.ChooseForAsync(DayTwoOperation.Restore, stack, deployment, stop);
        var cronJob = NodeMaintenance.Of(target, session.Time).GetBackupSchedule();
        var recovery = new LossRecovery(session, target, print);
        request = await ChooseDefaultAsync(target, request, recovery, stop);
        if (!confirm())
            return false;
        await using var held = await stack.LockDeploymentAsync(target, stop);
        var view = session.CreateView(json: false);
        var log = await view.WhileAsync(
            $"restoring {target.Name}",
            () => cronJob.RunAsync("restore", request.ToArguments(), view.Progress, held.Stop, withServer: request.At is not null));
        print(log);
        await recovery.AfterRestoreAsync(request, RestoredData.FindIn(log), held.Stop);
        return true;
    }

    // Without its record, the deployment would take its own backups for a stranger's.
    private async Task RequireDeployedAsync(RunningDeployment target, CancellationToken stop)
    {
        if (await LostDeployment.FindAsync(stack, target) is { } lost && await new Verifier(session.Time).CountAsync(target, settles: false, stop) is { Counted.IsEmpty: true })
            throw CommandException.Failed(LostDeployment.Code, $"{target.Name}: {lost.Text}");
    }

    /// <summary>
    /// Completes a request that names neither a backup nor a moment. A lost deployment gets the end of its archive, because the newest backup may be
    /// a day older.
    /// </summary>
    private async Task<RestoreRequest> ChooseDefaultAsync(RunningDeployment target, RestoreRequest request, LossRecovery recovery, CancellationToken stop)
    {
        if (request is not { Backup: null, At: null })
            return request;
        var isContinuous = session.ReadSettingsOf(stack)?.Deployments.Any(each => each.Name == target.Name && each.Settings.Backup.Continuous) == true;
        if (isContinuous && await recovery.HasLostEverythingAsync(stop))
        {
            session.Note($"{target.Name}: came back empty, so the last moment of its continuous backups is restored, as with --at latest");
            return request.ToLatest();
        }

        await WarnOfScheduleAsync(target, stop);
        return request;
    }

    /// <summary>Warns if the newest backup is older than the schedule would suggest.</summary>
    private async Task WarnOfScheduleAsync(RunningDeployment target, CancellationToken stop)
    {
        try
        {
            var schedule = await NodeMaintenance.Of(target, session.Time).ReadBackupScheduleAsync(stop);
            foreach (var problem in BackupVerdict.Of(backups: null, schedule, session.Time.GetUtcNow()).ScheduleProblems)
                session.Warn($"{target.Name}: {problem}");
        }
        catch (CommandException e)
        {
            session.Warn($"{target.Name}: the backup schedule cannot be read: {e.Message} [backup-state-unknown]");
        }
    }
}
