using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Verifying;
using RedisInfra.Engine.State;
using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra verify</c></summary>
internal static class VerifyCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var drill = new Option<DrillKind[]>("--drill") { Description = "Also run this drill while a test client writes and reads", HelpName = string.Join('|', Enum.GetValues<DrillKind>().Select(WireName.Of)) };
        var repeat = new Option<int>("--repeat") { Description = "How many times to run each drill", HelpName = "N", DefaultValueFactory = _ => 1 };
        repeat.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && int.TryParse(token.Value, NumberStyles.Integer, CultureInfo.InvariantCulture, out var times) && times < 1)
                result.AddError("--repeat: must be at least 1");
        });
        var workload = new Option<WorkloadKind[]>("--workload") { Description = "Also run this workload, during any drills, and check its results", HelpName = string.Join('|', Enum.GetValues<WorkloadKind>().Select(WireName.Of)) };
        var usage = DurationOption.Create("--for", "The minimum time to run workloads (default 10s)", "1m");
        var json = new Option<string?>("--json") { Description = "Write the report as JSON (docs/verification.md). Use - for standard output", HelpName = "FILE" };
        var schema = new Option<int>("--json-schema") { Description = "The JSON report's schema version. Version 2 adds all measurements, timelines and summaries", HelpName = "1|2", DefaultValueFactory = _ => 1 };
        schema.AcceptOnlyFromAmong([.. ReportJson.Schemas.Select(s => s.ToString(CultureInfo.InvariantCulture))]);
        var reports = new ReportOptions();
        var deployment = new Option<string?>("--deployment") { Description = "Verify only this deployment", HelpName = "NAME" };
        var targets = new Option<string?>("--targets")
        {
            Description = "Verify a stack deployed by the Pulumi CLI. FILE holds its `targets` output; use - for standard input",
            HelpName = "FILE",
        };
        var disturb = new Option<bool>("--disturb-production") { Description = "Allow drills that may lose writes on a production stack" };
        var command = new Command("verify", "Check the deployments, and optionally run failover drills and workloads") { drill, repeat, workload, usage, json, schema, deployment, targets, disturb };
        var proof = new ProofOption();
        reports.AddTo(command);
        proof.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            string Json(VerificationReport report) => report.ToJson(parsed.GetValue(schema)) + Environment.NewLine;
            var toOutput = parsed.GetValue(json) is "-";
            var session = common.Open(parsed, services);
            // What runs may be of an earlier commit, or half of it. What the Pulumi CLI deployed, no state tells.
            if (proof.IsGiven(parsed.CommandResult) && parsed.GetValue(targets) is null && session.Read().State.Outputs.Plain["settings"] is not null)
                await session.RefuseHalfDoneAsync(", so no proof can be written");
            var files = reports.Open(parsed, services,
            [
                .. parsed.GetValue(json) is { } file && !toOutput
                    ? [new(json.Name, Path.GetFullPath(file, services.WorkingDirectory), Json)]
                    : Array.Empty<ReportFile<VerificationReport>>(),
                .. await proof.OpenAsync(parsed, session),
            ]);
            var request = new VerificationRequest([.. parsed.GetValue(drill) ?? []], parsed.GetValue(repeat));
            return await RunAsync(
                session,
                request with
                {
                    Workloads = (parsed.GetValue(workload) ?? []).Distinct().ToImmutableSortedDictionary(kind => kind, _ => new WorkloadSettings()),
                    Usage = parsed.GetValue(usage) ?? request.Usage,
                },
                new(parsed.GetValue(deployment), parsed.GetValue(targets)),
                toOutput ? Json : null,
                files,
                parsed.GetValue(disturb),
                stop);
        });
        return command;
    }

    /// <param name="print">How the report is printed, where not for people.</param>
    private static async Task<int> RunAsync(
        Session session, VerificationRequest request, TargetChoice choice, Func<VerificationReport, string>? print, ImmutableArray<ReportFile<VerificationReport>> files,
        bool disturbsProduction, CancellationToken stop)
    {
        if (!choice.IsForeign && !(request.Drills.IsEmpty && request.Workloads.IsEmpty))
        {
            var planned = Allowed(session, request.Drills, disturbsProduction);
            request = request with { Budgets = planned.Budgets, Workloads = request.Workloads.SetItems(planned.Workloads.Where(w => request.Workloads.ContainsKey(w.Key))) };
        }

        var targets = await choice.ReadAsync(session, stop);
        var locks = !choice.IsForeign && (!request.Drills.IsEmpty || File.Exists(session.Paths.Drill));
        using var held = locks ? StackLock.Take(session.Paths) : null;
        var state = choice.IsForeign ? new StackState() : session.Read().State;
        var view = session.View(print is not null);
        request = request with { Recorded = KeyRecords.Read(state), Journal = locks ? await session.HealAsync(state, view, stop) : null };
        var report = await view.WhileAsync("verifying", () =>
            session.Services.Verification.RunAsync(targets, request, new(view.Say, view.Progress), stop));
        // Of what failed to deploy there may be nothing to verify.
        if (choice.Deployment is null && !state.Outputs.Failures.IsEmpty)
        {
            var failed = new CheckResult("deployed", VerificationStatus.Failed, $"the last `up` failed: {string.Join("; ", state.Outputs.Failures)}");
            report = report with { Deployments = report.Deployments.Add($"stack {session.Stack}", new() { Checks = [failed] }) };
        }

        if (locks)
            HandoverCosts.Note(session.Paths, report);
        if (print is not null)
            session.Services.Terminal.Out.Write(print(report));
        else
            ReportText.Write(session.Console, report);
        foreach (var file in files)
            await file.WriteAsync(report, stop);
        return report.Passed ? ExitCodes.Done : ExitCodes.Failed;
    }

    /// <summary>How the stack is verified, where its environment allows these drills.</summary>
    private static VerificationConfig Allowed(Session session, ImmutableArray<DrillKind> drills, bool disturbsProduction)
    {
        var (_, config) = session.ReadConfiguration();
        var refused = disturbsProduction ? [] : EnvironmentRules.Refused(config.Environment, drills).Distinct().Select(WireName.Of).ToList();
        return refused.Count == 0
            ? config.Verification
            : throw CliException.Usage(
                "production-rule",
                $"--drill {string.Join(", ", refused)}: may lose writes, and '{session.Stack}' is a production stack. "
                + "Use --drill graceful, or add --disturb-production to run it anyway");
    }
}
