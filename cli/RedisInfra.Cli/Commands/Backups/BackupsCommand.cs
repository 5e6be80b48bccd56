using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra backups</c>: lists a stack's backups.</summary>
internal static class BackupsCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var deployment = new Option<string?>("--deployment") { Description = "List only this deployment's backups", HelpName = "NAME" };
        var from = BackupLocationOption.Option("--from", "Where the backups are stored");
        var json = new Option<bool>("--json") { Description = "Print JSON (docs/reference/formats.md#backups)" };
        var command = new Command("backups", "List the stack's backups, newest first, and the moments that continuous backups can restore") { deployment, from, json };
        var inCluster = BackupLocationOption.AddInCluster(command, from);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, finder) = await common.OpenAsync(parsed, services, stop);
            var name = parsed.GetValue(deployment);
            var backups = parsed.GetValue(inCluster)
                ? await new StackBackups(session).ListInClusterAsync(await finder.FindAsync(stop), name, stop)
                : await new StackBackups(session).ListAsync(name, parsed.GetValue(from), common.ReadCluster(parsed, services), stop);
            return Write(session, backups, name, parsed.GetValue(json));
        });
        return command;
    }

    private static int Write(Session session, BackupListing listing, string? deployment, bool json)
    {
        var (backups, archives) = listing;
        var output = session.Services.Terminal.Out;
        if (json)
        {
            var items = JsonSerializer.SerializeToNode(backups, JsonSerializerOptions.Web);
            var document = new JsonObject { ["schema"] = 1, ["backups"] = items };
            if (archives.Count > 0)
                document["archives"] = JsonSerializer.SerializeToNode(archives, JsonSerializerOptions.Web);
            output.WriteLine(RunJson.Text(document));
        }
        else if (backups.Count == 0)
        {
            var ofDeployment = deployment is null ? "" : $", deployment {deployment}";
            output.WriteLine($"No backup of stack '{session.Stack}'{ofDeployment}");
        }
        else
        {
            foreach (var (title, table) in BackupText.TablesOf(backups))
            {
                if (title is not null)
                    output.WriteLine(title);
                session.Console.Write(table);
            }

            foreach (var line in archives.SelectMany(BackupText.LinesOf))
                output.WriteLine(line);
        }

        return ExitCodes.Done;
    }
}
