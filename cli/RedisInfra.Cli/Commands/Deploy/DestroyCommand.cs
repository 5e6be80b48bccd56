using System.CommandLine;
using RedisInfra.Cli.Changes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Verifying;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra destroy</c>: deletes a stack's resources.</summary>
internal static class DestroyCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var yes = new Option<bool>("--yes", "-y") { Description = "Don't ask for confirmation. Without a terminal, this or --delete-data is required" };
        var data = DeleteDataOption.Create();
        var showResources = ShowResourcesOption.Create();
        var command = new Command("destroy", "Delete everything that `up` created. Docker volumes that hold data are kept unless you pass --delete-data")
        {
            yes, data, showResources,
        };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);

            // A script that cleans up `local` must not destroy another stack in a checkout that has no `local`.
            var mayNotAsk = parsed.GetValue(yes) || parsed.GetValue(data);
            if (mayNotAsk && !common.IsStackGiven(parsed) && session.Stack != DefaultStack.Name)
                throw CommandException.Usage("stack-required", $"with --yes or --delete-data, `destroy` needs the stack's name. Add --stack {session.Stack}");
            return await PulumiDelegation.ForDestroyAsync(session, parsed, stop) is { } pulumi
                ? await pulumi.DestroyAsync(parsed.GetValue(yes), stop)
                : await RunAsync(session, parsed.GetValue(yes), parsed.GetValue(data), parsed.GetValue(showResources), stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(Session session, bool yes, bool deleteData, bool showResources, CancellationToken stop)
    {
        var loaded = session.ReadStateOfKnownStack();
        if (loaded.Generation == 0)
        {
            session.Services.Terminal.Out.WriteLine($"Nothing to destroy: stack '{session.Stack}' isn't deployed [not-deployed]");
            return ExitCodes.Done;
        }

        // Leave a stack alone that was only rendered. This engine did not apply its manifests, and the next `render` needs the secrets in its state.
        if (!deleteData && !loaded.State.Outputs.HasDeployments && EngineChoice.UsesKubernetes(session))
        {
            session.Services.Terminal.Out.WriteLine(
                $"Nothing to destroy: stack '{session.Stack}' was only rendered. Delete its objects with `kubectl delete`. Its generated passwords and CA keys are kept for the next `render`. "
                + $"To delete them, run `redisinfra destroy --stack {session.Stack} --delete-data` [secrets-kept]");
            return ExitCodes.Done;
        }

        new StackIdentity(session).CheckCommand(loaded);
        using var store = session.OpenStore(loaded.Salt);
        using var engine = session.CreateEngine();
        engine.DeletesData = deleteData;
        await engine.CheckReachableAsync(store.State);
        var plan = engine.PlanDestroy(store.State);
        var outline = showResources ? PlanOutline.AllResources : PlanOutline.Of(plan, session.Targets(store.State), planned: []);
        PlanText.Write(session.Console, plan, outline);
        if (!yes && !deleteData && !session.Services.Terminal.Interactive)
        {
            var effect = plan.LosesData ? "deletes its data" : "stops its servers";
            throw CommandException.Failed(
                Confirmation.Code,
                $"destroying stack '{session.Stack}' {effect}, and there is no terminal to ask for confirmation. Nothing was changed. "
                + $"To confirm, run `redisinfra destroy --stack {session.Stack} --yes`");
        }

        if (!yes && !session.Services.Terminal.ConfirmOrProceed(plan.LosesData ? "This deletes data. Continue?" : "Continue?"))
            return ExitCodes.Failed;
        if (plan.Count(OperationKind.Keep) > 0 && !yes && session.Services.Terminal.AskYesNo(DeleteDataOption.Question))
        {
            engine.DeletesData = true;
            plan = engine.PlanDestroy(store.State);
        }

        // Forget the key counts of deleted data, so that the next deployment does not report those keys as lost.
        store.SetCounts(KeyRecords.Write(KeyRecords.Read(store.State).Without(plan)));
        var began = session.Services.Time.GetTimestamp();
        var view = session.CreateView(json: false);
        view.Outline = outline;
        var outcome = await view.WhileAsync("destroying", () => engine.DestroyAsync(store, view, stop));
        view.Print(DisplayText.Summary(outcome, session.Services.Time.GetElapsedTime(began)));
        if (outcome.Count(OperationKind.Keep) > 0)
            view.Print($"Volumes that hold data were kept, and the next `up` reuses them. To delete them, run `redisinfra destroy --stack {session.Stack} --delete-data`");
        foreach (var failure in outcome.Failures)
            session.Error(failure.ToString());
        if (!outcome.Succeeded)
            session.Error("some resources were not deleted: run destroy again");
        return outcome.Succeeded ? ExitCodes.Done : ExitCodes.Failed;
    }
}
