using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Verifier;

/// <summary>Takes and restores backups where nodes are only reached from inside.</summary>
internal static class InsideBackup
{
    private static readonly Option<string> s_stack = new("--stack") { Description = "The stack's name, under which backups are kept", HelpName = "NAME", Required = true };
    private static readonly Option<string> s_place = new("--to", "--from") { Description = "The backup location, as JSON (`backup.to` of a stack file)", HelpName = "JSON", Required = true };

    // Taken by both, so that the pod which takes backups restores one when it is told `restore` instead.
    private static readonly Option<int> s_keep = new("--keep") { Description = "How many backups to keep, including the new one", HelpName = "N", DefaultValueFactory = _ => 7 };

    public static Command Take()
    {
        var target = new InsideTarget();
        var command = new Command("backup", "Takes a backup") { s_stack, s_place, s_keep };
        target.AddTo(command);
        command.SetAction((parsed, stop) => TellAsync(async () =>
        {
            var deployment = await target.ReadAsync(parsed, stop);
            var store = StoreOf(parsed);
            var backup = await new BackupRun(parsed.GetRequiredValue(s_stack), store, TimeProvider.System).TakeAsync(deployment, parsed.GetValue(s_keep), stop);
            return string.Create(CultureInfo.InvariantCulture, $"{deployment.Name}: {backup.Keys} keys backed up: {store.Address}/{backup.Path}");
        }));
        return command;
    }

    public static Command Restore()
    {
        var target = new InsideTarget();
        var name = new Option<string?>("--backup") { Description = "The backup to restore; default: the newest that has keys", HelpName = "BACKUP" };
        var overwrite = new Option<bool>("--overwrite") { Description = "Replace the deployment's keys and function libraries, after checking that the new data can be loaded" };
        var convert = new Option<bool>("--convert") { Description = "Convert values that the deployment's server can't read, as between Redis 8 and Valkey 9" };
        var command = new Command("restore", "Writes a backup's keys to the deployment") { s_stack, s_place, s_keep, name, overwrite, convert };
        target.AddTo(command);
        command.SetAction((parsed, stop) => TellAsync(async () =>
        {
            var deployment = await target.ReadAsync(parsed, stop);
            var store = StoreOf(parsed);
            var backup = await new BackupCatalog(store, Console.Error.WriteLine).FindAsync(parsed.GetRequiredValue(s_stack), deployment.Name, parsed.GetValue(name), stop);
            var tally = await new RestoreRun(store, TimeProvider.System) { Converts = parsed.GetValue(convert), Warn = Console.Error.WriteLine }.RestoreAsync(backup, deployment, parsed.GetValue(overwrite), _ => { }, stop);
            return string.Create(CultureInfo.InvariantCulture, $"{deployment.Name}: {tally.Written} keys restored from {backup.Path}");
        }));
        return command;
    }

    private static IBackupStore StoreOf(ParseResult parsed) =>
        BackupStores.Open(JsonSerializer.Deserialize<BackupTarget>(parsed.GetRequiredValue(s_place), JsonSerializerOptions.Web)!);

    private static async Task<int> TellAsync(Func<Task<string>> work)
    {
        try
        {
            Console.WriteLine(await work());
            return 0;
        }
        catch (BackupException e)
        {
            Console.Error.WriteLine(e.Message);
            return 1;
        }
    }
}
