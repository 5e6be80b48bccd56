using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Runs a <see cref="DeploymentRestore"/> under the deployment's lock, on this machine or in a Job.</summary>
internal sealed class StackRestore(StackSession session, DeployedStack stack, Action<string> print, Func<bool> confirm)
{
    /// <param name="from">The backup location, or null for the deployment's <c>backup.to</c>.</param>
    /// <returns>Null if the restore was not confirmed.</returns>
    public async Task<KeyTally?> RunAsync(string deployment, string? from, RestoreRequest request, CancellationToken stop)
    {
        var target = await session.ChooseForAsync(DayTwoOperation.Restore, stack, deployment, stop);
        var store = await new StackBackups(session).OpenToReadAsync(stack, target, from);
        if (from is null && request is { Backup: null, At: null })
            await WarnOfScheduleAsync(target, stop);
        await using var held = await stack.LockDeploymentAsync(target, stop);
        var restore = new DeploymentRestore(store, session.Stack, target, session.Time)
        {
            Owner = await new StackBackups(session).FindOwnerAsync(target, held.Stop),
            View = session.CreateView(json: false),
            Print = print,
            Warn = session.Warn,
            TemporaryServer = NodeMaintenance.Of(target, session.Time).TemporaryServer,
        };
        return await restore.RunAsync(request, confirm, held.Stop);
    }

    /// <returns>False if the restore was not confirmed.</returns>
    public async Task<bool> RunInClusterAsync(string deployment, RestoreRequest request, CancellationToken stop)
    {
        var target = await session.ChooseForAsync(DayTwoOperation.Restore, stack, deployment, stop);
        var cronJob = NodeMaintenance.Of(target, session.Time).GetBackupSchedule();
        if (request is { Backup: null, At: null })
            await WarnOfScheduleAsync(target, stop);
        if (!confirm())
            return false;
        await using var held = await stack.LockDeploymentAsync(target, stop);
        var view = session.CreateView(json: false);
        print(await view.WhileAsync(
            $"restoring {target.Name}",
            () => cronJob.RunAsync("restore", request.ToArguments(), view.Progress, held.Stop, withServer: request.At is not null)));
        return true;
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
