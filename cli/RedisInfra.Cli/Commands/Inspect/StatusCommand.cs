using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Verification;
using Spectre.Console;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra status</c>: shows each node's live status.</summary>
internal static class StatusCommand
{
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromSeconds(2);

    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var watch = new Option<bool>("--watch", "-w") { Description = "Refresh every two seconds until Ctrl-C" };
        var json = new Option<bool>("--json") { Description = "Print JSON (docs/reference/json.md#deploymentstatus)" };
        var command = new Command("status", "Show each node's current status. Exit 1 if a deployment has a problem") { watch, json };
        command.Validators.Add(result =>
        {
            if (result.GetValue(watch) && (result.GetValue(json) || !services.Terminal.Interactive))
                result.AddError("--watch: needs a terminal. Remove it when you use --json or redirect input or output");
        });
        var choice = new DeploymentChoice();
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            return await RunAsync(session, choice.Narrow(parsed, stack), parsed.GetValue(watch), parsed.GetValue(json), stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(Session session, DeployedStack stack, bool watch, bool json, CancellationToken stop)
    {
        var status = await StackStatus.OpenAsync(session, stack);
        var failovers = new LastFailoverReader(stack, session.Services.Time);
        async Task<DeploymentStatus[]> ReadAsync() => await failovers.AddToAsync(await status.ReadAsync(stop), stop);

        var found = await ReadAsync();
        if (json)
        {
            session.Services.Terminal.Out.WriteLine(RunJson.Text(new JsonObject
            {
                ["schema"] = 1,
                ["stack"] = session.Stack,
                ["deployments"] = JsonSerializer.SerializeToNode(found, StackStatus.Json),
            }));
        }
        else if (watch)
        {
            await session.Console.Live(Draw(session, found)).StartAsync(async live =>
            {
                while (!stop.IsCancellationRequested)
                {
                    found = await ReadAsync();
                    live.UpdateTarget(Draw(session, found));
                    live.Refresh();
                    await Task.Delay(s_refreshInterval, session.Services.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
            });
        }
        else
        {
            session.Console.Write(Draw(session, found));
        }

        return found.All(d => d.Problems.IsEmpty) ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static Spectre.Console.Rendering.IRenderable Draw(Session session, DeploymentStatus[] found) =>
        StatusText.Of(found, session.Services.Time.GetUtcNow(), PageWidth.Of(session.Console));
}
