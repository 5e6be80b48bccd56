using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine.State;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra backup</c></summary>
internal static class BackupCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var deployment = new Option<string?>("--deployment") { Description = "Back up only this deployment", HelpName = "NAME" };
        var to = BackupPlace.Option("--to", "Where to store the backups");
        var command = new Command("backup", "Back up each deployment, from a replica if it has one") { deployment, to };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) => await RunAsync(common.Open(parsed, services), parsed.GetValue(deployment), parsed.GetValue(to), stop));
        return command;
    }

    private static async Task<int> RunAsync(Session session, string? deployment, string? to, CancellationToken stop)
    {
        var (_, config) = session.ReadConfiguration();
        var chosen = await new TargetChoice(deployment, File: null).ReadAsync(session, stop);
        var placed = (from target in chosen
                      let place = BackupPlace.Of(session, to) ?? BackupPlace.Of(session, config, target.Name)
                      where place is not null
                      select (Target: target, Place: place)).ToList();
        if (placed.Count == 0)
            throw BackupPlace.Missing(chosen[0].Name, "--to");

        // Nobody else may take one at the same time, nor change what is copied.
        using var held = StackLock.Take(session.Paths);
        var view = session.View(json: false);
        var failed = false;
        foreach (var (target, place) in placed)
        {
            try
            {
                var store = BackupStores.Open(place);
                // Of one that the stack file has no more nothing is deleted.
                var keep = config.Deployments.FirstOrDefault(d => d.Name == target.Name)?.Settings.Backup.Keep;
                var began = session.Services.Time.GetTimestamp();
                var backup = await view.WhileAsync($"backing up {target.Name}", () => new BackupRun(session.Stack, store, session.Services.Time, alone: true).TakeAsync(target, keep, stop));
                view.Say($"backed up {target.Name}: {BackupText.Of(backup)} in {Words.Of(session.Services.Time.GetElapsedTime(began))}: {store.Address}/{backup.Path}");
                if (backup.Keys == 0)
                    view.Say($"{target.Name} has no keys. An empty backup never replaces a backup that has keys");
            }
            catch (BackupException e)
            {
                // The others' are taken all the same.
                session.Error(e.Message);
                failed = true;
            }
        }

        return failed ? ExitCodes.Failed : ExitCodes.Done;
    }
}
