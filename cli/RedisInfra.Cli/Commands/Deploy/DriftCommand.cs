using System.CommandLine;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.Core;
using Spectre.Console;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra drift</c>: reports resources that have changed since the last update.</summary>
internal static class DriftCommand
{
    private const string Resources = "resources";

    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var json = new Option<bool>("--json") { Description = "Print JSON" };
        var leaveOut = new PartsOption([Resources], Resources);
        var command = new Command("drift", "Show resources that have changed since the last `up`. Exit 3 if there are any") { json, leaveOut };
        common.AddWithoutOverridesTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var leavesOutResources = leaveOut.Read(parsed).Count > 0;
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            return await RunAsync(session, stack, parsed.GetValue(json), leavesOutResources, stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(Session session, DeployedStack stack, bool json, bool leavesOutResources, CancellationToken stop)
    {
        var drift = await new DriftDetector(session, stack, session.CreateView(json)).CompareAsync(stop);
        foreach (var skipped in drift.SkippedResources)
            session.Warn(skipped);
        if (!drift.Changes.Any())
            RequireComplete(drift, leavesOutResources);
        if (json)
            session.Services.Terminal.Out.WriteLine(RunJson.Text(RunJson.Of(session.Stack, drift.Plan with { Operations = [.. drift.Changes] })));
        else
            Write(session, stack, drift);
        return drift.Changes.Any() ? ExitCodes.Differs : ExitCodes.Done;
    }

    private static void RequireComplete(DriftReport drift, bool leavesOutResources)
    {
        if (!drift.Unanswered.IsEmpty)
            throw CommandException.Failed("drift-incomplete", $"the directives could not be compared: {string.Join("; ", drift.Unanswered)}");
        if (!drift.SkippedResources.IsEmpty && !leavesOutResources)
        {
            throw CommandException.Failed(
                "drift-incomplete", $"the servers have not changed, but not all resources were compared. To accept that, add --leave-out {Resources}");
        }
    }

    private static void Write(Session session, DeployedStack stack, DriftReport drift)
    {
        var console = session.Console;
        foreach (var operation in drift.Changes)
        {
            console.MarkupLine($"  [yellow]![/] {Markup.Escape(operation.Resource.ToString())}");
            PlanText.WriteDifference(console, operation);
        }

        foreach (var line in Summary(stack, drift))
            console.MarkupLine(Markup.Escape(line));
    }

    private static IEnumerable<string> Summary(DeployedStack stack, DriftReport drift)
    {
        if (!drift.Changes.Any())
            yield return "no resource has changed since the last `up`";
        var isAppliedByPulumi = stack.Source != StackSource.Embedded && !stack.IsRendered;
        var remedy = isAppliedByPulumi ? $"{stack.UpCommand} --refresh" : stack.UpCommand;
        if (drift.Plan.Changes.Any())
            yield return $"{DisplayText.Count(drift.Plan.Changes.Count(), "resource")} changed since the last `up`. Run `{remedy}` to undo that";
        if (!drift.Unplanned.IsEmpty)
            yield return "an update does not revert an unplanned directive. Run `redisinfra restart` to undo it, or put it in the stack file if a setting allows it";
    }
}
