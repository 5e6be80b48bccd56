using System.CommandLine;
using RedisInfra.Cli.Changes;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra up</c>: plans, applies and verifies a stack.</summary>
internal static class UpCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var yes = new Option<bool>("--yes", "-y") { Description = "Don't ask before a deployment loses its data, or cuts off its applications. Required for such a change when there is no terminal" };
        var skipDrills = new Option<bool>("--skip-drills") { Description = "Run the checks, and leave the drills and workloads to the next update" };
        var json = new Option<bool>("--json") { Description = "Print the changes and verification results as JSON. Progress goes to stderr" };
        var data = DeleteDataOption.Create();
        var acceptLoss = new Option<bool>("--accept-loss") { Description = "Accept the current key count after an earlier run reported lost keys" };
        var canary = new Option<bool>("--canary") { Description = "Change one data node (a replica if there is one), then stop and run the checks" };
        var savedPlan = new Option<string?>("--plan") { Description = "Apply exactly the plan saved by `preview --plan`. Fail if anything has changed since", HelpName = "FILE" };
        var showResources = ShowResourcesOption.Create();
        var reports = new ReportOptions();
        var command = new Command("up", "Deploy the stack: show the changes, apply them and verify the result")
        {
            yes, skipDrills, json, data, acceptLoss, canary, savedPlan, showResources,
        };
        var proof = new ProofOption();
        reports.AddTo(command);
        proof.AddTo(command);
        common.AddTo(command);
        command.Validators.Add(result =>
        {
            if (result.GetValue(canary) && proof.IsGiven(result))
                result.AddError("--canary: changes only one node, so it can't prove the whole stack. Remove --proof");
        });
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);
            var options = new UpOptions { Yes = parsed.GetValue(yes), SkipDrills = parsed.GetValue(skipDrills), Json = parsed.GetValue(json) };
            if (PulumiDelegation.For(session, parsed) is { } pulumi)
                return await pulumi.UpAsync(options, stop);

            // Only the embedded engine supports these options.
            options = options with
            {
                DeleteData = parsed.GetValue(data),
                AcceptLoss = parsed.GetValue(acceptLoss),
                DrillsWholeStack = proof.IsGiven(parsed.CommandResult),
                ShowResources = parsed.GetValue(showResources),
                Canary = parsed.GetValue(canary),
                SavedPlan = parsed.GetValue(savedPlan) is { } path ? PlanFile.Read(services.PathOf(path)) : null,
                Reports = reports.Open(parsed, services, await proof.OpenAsync(parsed, session)),
            };
            return await new TerminalUpdate(session, options, stop).RunAsync();
        });
        return command;
    }
}
