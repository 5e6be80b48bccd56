using System.CommandLine;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine.Core;
using Spectre.Console;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra drift</c></summary>
internal static class DriftCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var json = new Option<bool>("--json") { Description = "Print JSON" };
        var command = new Command("drift", "Show resources that have changed since the last `up`. Exit 3 if there are any") { json };
        common.AddPlaceTo(command);
        command.SetAction(async (parsed, _) => await RunAsync(common.Open(parsed, services), parsed.GetValue(json)));
        return command;
    }

    private static async Task<int> RunAsync(Session session, bool json)
    {
        var state = session.ReadDeployed().State;
        using var engine = session.Engine();
        var found = await session.View(json).WhileAsync("comparing", () => engine.CompareAsync(state));
        if (json)
            session.Services.Terminal.Out.WriteLine(RunJson.Text(RunJson.Of(session.Stack, found with { Operations = [.. found.Changes] })));
        else
            Write(session, found);
        return found.Changes.Any() ? ExitCodes.Differs : ExitCodes.Done;
    }

    private static void Write(Session session, Plan found)
    {
        foreach (var operation in found.Changes)
        {
            session.Console.MarkupLine($"  [yellow]![/] {Markup.Escape(operation.Resource.ToString())}");
            PlanText.WriteDifference(session.Console, operation);
        }

        session.Console.MarkupLine(Markup.Escape(found.Changes.Any()
            ? $"{found.Changes.Count()} of {found.Operations.Length} resources have changed since the last `up`. Run `redisinfra up --stack {session.Stack}` to restore them"
            : $"{found.Operations.Length} resources are unchanged since the last `up`"));
    }
}
