using System.CommandLine;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra archive</c>: runs continuous backups in the foreground.</summary>
internal static class ArchiveCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var deployment = new Option<string?>("--deployment") { Description = "Archive only this deployment", HelpName = "NAME" };
        var command = new Command("archive", "Store every write of the deployments with `backup.continuous`, until stopped. On Kubernetes, a pod does this")
        {
            deployment,
        };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, finder) = await common.OpenAsync(parsed, services, stop);
            await new StackArchive(session, finder.FindAsync).RunAsync(parsed.GetValue(deployment), stop);
            return ExitCodes.Done;
        });
        return command;
    }
}
