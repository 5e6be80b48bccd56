using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Backups;
using RedisInfra.Cli.Rendering;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra backups</c></summary>
internal static class BackupsCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var deployment = new Option<string?>("--deployment") { Description = "List only this deployment's backups", HelpName = "NAME" };
        var from = BackupPlace.Option("--from", "Where the backups are stored");
        var json = new Option<bool>("--json") { Description = "Print JSON (docs/backups.md)" };
        var command = new Command("backups", "List the stack's backups, newest first") { deployment, from, json };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
            await RunAsync((await common.OpenAsync(parsed, services, stop)).Session, parsed.GetValue(deployment), parsed.GetValue(from), parsed.GetValue(json), stop));
        return command;
    }

    private static async Task<int> RunAsync(Session session, string? deployment, string? from, bool json, CancellationToken stop)
    {
        var found = (await Task.WhenAll(Places(session, from).Select(place => new BackupCatalog(BackupStores.Open(place), session.Warn).ListAsync($"{session.Stack}/", stop))))
            .SelectMany(backups => backups).Where(b => deployment is null || b.Deployment == deployment).OrderByDescending(b => b.At).ToList();
        var terminal = session.Services.Terminal.Out;
        if (json)
            terminal.WriteLine(RunJson.Text(new JsonObject { ["schema"] = 1, ["backups"] = JsonSerializer.SerializeToNode(found, JsonSerializerOptions.Web) }));
        else if (found.Count == 0)
            terminal.WriteLine($"No backup of stack '{session.Stack}'{(deployment is null ? "" : $", deployment {deployment}")}");
        else
            session.Console.Write(BackupText.Of(found));
        return ExitCodes.Done;
    }

    private static ImmutableArray<BackupTarget> Places(Session session, string? from)
    {
        if (BackupPlace.Of(session, from) is { } place)
            return [place];
        var (_, config) = session.ReadConfiguration();
        var places = config.Deployments.Select(d => BackupPlace.Of(session, config, d.Name)).OfType<BackupTarget>().Distinct().ToImmutableArray();
        return places.IsEmpty ? throw BackupPlace.Missing(config.Deployments[0].Name, "--from") : places;
    }
}
