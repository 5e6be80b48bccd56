using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Cli.Rendering;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra restore</c>: loads a backup's keys into a deployment.</summary>
internal static class RestoreCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var keyLoad = new KeyLoadOptions();
        var backup = new Option<string?>("--backup") { Description = "A name listed by `backups`, or STACK/DEPLOYMENT/BACKUP for another deployment or stack. Defaults to the newest backup that has keys, but is required after a large loss of keys", HelpName = "BACKUP" };
        var from = BackupLocationOption.Option("--from", "Where the backup is stored");
        var command = new Command("restore", "Restore a backup's keys to a deployment and check the key count")
        {
            keyLoad.Deployment, backup, from, keyLoad.Match, keyLoad.Overwrite, keyLoad.Convert, keyLoad.Yes,
        };
        var inCluster = BackupLocationOption.AddInCluster(command, from);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var target = await session.ChooseForAsync(DayTwoOperation.Restore, stack, parsed.GetRequiredValue(keyLoad.Deployment), stop);
            if (parsed.GetValue(inCluster))
            {
                var schedule = NodeMaintenance.Of(target, services.Time).GetBackupSchedule();
                if (!keyLoad.Confirm(parsed, session))
                    return ExitCodes.Failed;
                var options = ArgumentsOf(parsed, [backup, keyLoad.Match], [keyLoad.Overwrite, keyLoad.Convert]);
                await using var held = await stack.LockAsync([target], stop);
                var view = session.CreateView(json: false);
                view.Print(await view.WhileAsync($"restoring {target.Name}", () => schedule.RunAsync("restore", options, held.Stop)));
                return ExitCodes.Done;
            }

            var (store, chosen) = await new StackBackups(session).FindAsync(stack, target, parsed.GetValue(backup), parsed.GetValue(from), stop);
            session.CreateView(json: false).Print($"{chosen.Path}: {BackupText.Of(chosen)}, taken {chosen.At:u}");

            var restore = new RestoreRun(store, services.Time) { Converts = parsed.GetValue(keyLoad.Convert), Match = parsed.GetValue(keyLoad.Match), Warn = session.Warn };
            return await keyLoad.RunAsync(
                parsed,
                session,
                stack,
                $"restoring {target.Name}",
                $"restored {target.Name}",
                restore.Match is null ? chosen.Keys : null,
                (overwrite, report, _, token) => restore.RestoreAsync(chosen, target, overwrite, report, token),
                stop);
        });
        return command;
    }

    /// <summary>Repeats the given options for the verifier, which has the same names.</summary>
    private static string[] ArgumentsOf(ParseResult parsed, Option<string?>[] values, Option<bool>[] flags) =>
    [
        .. flags.Where(parsed.GetValue).Select(flag => flag.Name),
        .. values.Where(option => parsed.GetValue(option) is not null).Select(option => $"{option.Name}={parsed.GetValue(option)}"),
    ];
}
