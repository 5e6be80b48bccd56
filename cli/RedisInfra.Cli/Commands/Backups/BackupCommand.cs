using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra backup</c>: backs up a stack's deployments.</summary>
internal static class BackupCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var deployment = new Option<string?>("--deployment") { Description = "Back up only this deployment", HelpName = "NAME" };
        var to = BackupLocationOption.Option("--to", "Where to store the backups");
        var command = new Command("backup", "Back up each deployment, from a replica if it has one") { deployment, to };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            await new StackBackups(session).TakeAsync(stack, parsed.GetValue(deployment), parsed.GetValue(to), Print, stop);
            return ExitCodes.Done;

            void Print(BackupManifest backup, IBackupStore store, TimeSpan elapsed)
            {
                session.Output.WriteLine($"backed up {backup.Deployment}: {BackupSummary.Of(backup)} in {DisplayText.Of(elapsed)}: {store.Address}/{backup.Path}");
                if (backup.Keys == 0)
                    session.Output.WriteLine($"{backup.Deployment} has no keys. An empty backup never replaces a backup that has keys");
            }
        });
        return command;
    }
}
