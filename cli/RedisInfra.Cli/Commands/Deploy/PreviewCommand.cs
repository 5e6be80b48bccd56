using System.CommandLine;
using RedisInfra.Cli.Changes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Verifying;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra preview</c>: shows what <c>up</c> would change.</summary>
internal static class PreviewCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var json = new Option<bool>("--json") { Description = "Print the plan as JSON" };
        var markdown = new Option<string?>("--markdown") { Description = "Write the plan as Markdown, for a pull request", HelpName = "FILE" };
        var plan = new Option<string?>("--plan") { Description = "Save the plan for `up --plan`", HelpName = "FILE" };
        var detailed = new Option<bool>("--detailed-exitcode") { Description = "Exit 3 if there are changes, and 0 if there are none" };
        var data = DeleteDataOption.Create();
        var showResources = ShowResourcesOption.Create();
        var command = new Command("preview", "Show what `up` would change and how that affects nodes and clients. Nothing is changed")
        {
            json, markdown, plan, detailed, data, showResources,
        };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);
            var files = new List<ReportFile<Preview>>();
            void AddIfRequested(Option<string?> option, Func<Preview, string> render)
            {
                if (parsed.GetValue(option) is { } path)
                    files.Add(new(option.Name, services.PathOf(path), render));
            }

            AddIfRequested(markdown, result => MarkdownPlan.Write(session.Stack, result));
            AddIfRequested(plan, result => PlanFile.Of(session.Stack, result, services.Random).ToJson());
            files.ForEach(file => file.RequireWritable());

            var preview = PulumiDelegation.For(session, parsed) is { } pulumi
                ? await pulumi.PreviewAsync(parsed.GetValue(json), stop)
                : await PreviewEmbeddedAsync(session, parsed.GetValue(json), parsed.GetValue(data), parsed.GetValue(showResources), stop);
            foreach (var file in files)
                await file.WriteAsync(preview, stop);
            return preview.Plan.Changes.Any() && parsed.GetValue(detailed) ? ExitCodes.Differs : ExitCodes.Done;
        });
        return command;
    }

    private static async Task<Preview> PreviewEmbeddedAsync(Session session, bool json, bool deletesData, bool showResources, CancellationToken stop)
    {
        var (file, config) = session.Configure();
        var state = session.ReadStateOfKnownStack().State;
        using var engine = session.CreateEngine();
        engine.DeletesData = deletesData;
        var request = EmbeddedPreflight.Request(session, config, state, deletesData, stop) with { IsPreview = true };
        var (view, plan) = (session.CreateView(json), new Plan([], []));
        var run = await session.RunOverAsync(state);
        var verdict = await EmbeddedPreflight.Sequence(session, request, view, stop).GuardAsync(
            async () => (plan = await view.WhileAsync("planning", () => engine.PlanAsync(run, state))).Changes.Any());
        EmbeddedPreflight.Enforce(session, verdict);
        foreach (var confirmation in verdict.Unconfirmed)
            session.Warn(confirmation.ToString());
        var drills = new StackDrills(request, plan, state, config.Verification, skips: false, wholeStack: false);
        var preview = new Preview(file, plan, await session.AnalyzeAsync(plan, file, config, state, drills), verdict.Advice);
        if (json)
        {
            var document = RunJson.Of(session.Stack, plan);
            document["deployments"] = RunJson.Of(preview.Deployments);
            session.Services.Terminal.Out.WriteLine(RunJson.Text(document));
        }
        else
        {
            var outline = showResources ? PlanOutline.AllResources : PlanOutline.Of(plan, session.Targets(state), config.Deployments);
            PlanText.Write(session.Console, plan, outline);
            ChangeText.Write(session.Console, preview.Deployments);
        }

        return preview;
    }
}
