using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra restore</c>: loads a backup's keys into a deployment.</summary>
internal static class RestoreCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var keyLoad = new KeyLoadOptions();
        var backup = new Option<string?>("--backup") { Description = "A name listed by `backups`, or STACK/DEPLOYMENT/BACKUP for another deployment or stack. Defaults to the newest backup that has keys, but is required after a large loss of keys", HelpName = "BACKUP" };
        var at = new Option<string?>("--at") { Description = $"Restore this moment from the continuous backups: {RecoveryPoint.Examples}. A time without a zone is this machine's. Defaults to latest if a deployment with continuous backups has come back empty", HelpName = "TIME" };
        var archive = new Option<string?>("--archive") { Description = "With --at, replay the archive of another deployment or stack. If projects share its folder, append /OWNER as `backups` lists it", HelpName = "STACK/DEPLOYMENT" };
        var from = BackupLocationOption.Option("--from", "Where the backup is stored");
        var command = new Command("restore", "Restore a backup's keys to a deployment and check the key count")
        {
            keyLoad.Deployment, backup, at, archive, from, keyLoad.Match, keyLoad.Overwrite, keyLoad.Convert, keyLoad.LeaveOut.Option, keyLoad.Yes,
        };
        var inCluster = BackupLocationOption.AddInCluster(command, from);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var deployment = parsed.GetRequiredValue(keyLoad.Deployment);
            var request = new RestoreRequest(
                parsed.GetValue(backup), parsed.GetValue(keyLoad.Match), parsed.GetValue(keyLoad.Overwrite), parsed.GetValue(keyLoad.Convert))
            {
                LeavesOut = keyLoad.LeaveOut.Read(parsed),
            }.ToMoment(parsed.GetValue(at), parsed.GetValue(archive), services.Time);
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var restore = new StackRestore(session, stack, session.CreateView(json: false).Print, () => keyLoad.Confirm(parsed, session));
            var isRestored = parsed.GetValue(inCluster)
                ? await restore.RunInClusterAsync(deployment, request, stop)
                : await restore.RunAsync(deployment, parsed.GetValue(from), request, stop) is not null;
            return isRestored ? ExitCodes.Done : ExitCodes.Failed;
        });
        return command;
    }
}
