using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.Verifying;
using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra verify</c>: runs checks, and optionally drills and workloads.</summary>
internal static class VerifyCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var drill = new Option<DrillKind[]>("--drill") { Description = "Also run this drill while a test client writes and reads", HelpName = string.Join('|', Enum.GetValues<DrillKind>().Select(WireName.Of)) };
        var repeat = new Option<int>("--repeat") { Description = "How many times to run each drill", HelpName = "N", DefaultValueFactory = _ => 1 };
        repeat.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && int.TryParse(token.Value, NumberStyles.Integer, CultureInfo.InvariantCulture, out var times) && times < 1)
                result.AddError("--repeat: must be at least 1");
        });
        var workload = new Option<WorkloadKind[]>("--workload") { Description = "Also run this workload, during any drills, and check its results", HelpName = string.Join('|', Enum.GetValues<WorkloadKind>().Select(WireName.Of)) };
        var duration = DurationOption.Create("--for", "The minimum time to run workloads (default 10s)", "1m");
        var json = new Option<string?>("--json") { Description = "Write the report as JSON (docs/reference/formats.md#verification-report). Use - for standard output", HelpName = "FILE" };
        var reports = new ReportOptions();
        var deployment = new Option<string?>("--deployment") { Description = "Verify only this deployment", HelpName = "NAME" };
        var disturb = new Option<bool>("--disturb-production") { Description = "Allow drills that may lose writes on a production stack" };
        var leaveOut = new PartsOption(SkippedParts.Names, "private-endpoint or not-permitted");
        var command = new Command("verify", "Check the deployments, and optionally run failover drills and workloads")
        {
            drill, repeat, workload, duration, json, deployment, disturb, leaveOut,
        };
        var stored = AddStoredOption(command, drill);
        var proof = new ProofOption();
        reports.AddTo(command);
        proof.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            string Json(VerificationReport report) => report.ToJson() + Environment.NewLine;

            var printsJson = parsed.GetValue(json) is "-";
            var leftOut = leaveOut.Read(parsed);
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            // A proof requires deployments that match the stack file. They may still run an earlier commit, or be partly updated.
            var canCompareWithStackFile = stack.Outputs["settings"] is not null || stack.Source == StackSource.Cluster;
            if (proof.IsGiven(parsed.CommandResult) && canCompareWithStackFile)
                await UnappliedChanges.RefuseAsync(session, stack, ", so no proof can be written", stop);

            var ownFiles = new List<ReportFile<VerificationReport>>();
            if (!printsJson && parsed.GetValue(json) is { } file)
                ownFiles.Add(new(json.Name, services.PathOf(file), Json));
            ownFiles.AddRange(await proof.OpenAsync(parsed, session, stack));
            var files = reports.Open(parsed, services, ownFiles.ToArray());

            var workloads = (parsed.GetValue(workload) ?? []).Distinct();
            var request = new VerificationRequest([.. parsed.GetValue(drill) ?? []], parsed.GetValue(repeat))
            {
                Workloads = workloads.ToImmutableSortedDictionary(kind => kind, _ => new WorkloadSettings()),
                LeftOut = leftOut,
            };
            if (parsed.GetValue(duration) is { } minimum)
                request = request with { MinimumWorkloadDuration = minimum };
            request = ApplyStackSettings(session, stack, request, allowsProductionDrills: parsed.GetValue(disturb));
            if (parsed.GetValue(stored))
                request = WithStoredBackups(session, stack, request);
            return await RunAsync(session, stack, request, parsed.GetValue(deployment), printsJson ? Json : null, files, stop);
        });
        return command;
    }

    private static Option<bool> AddStoredOption(Command command, Option<DrillKind[]> drill)
    {
        var stored = new Option<bool>("--stored") { Description = "Make the restore drill test the newest backup in `backup.to` instead of a fresh one" };
        command.Options.Add(stored);
        command.Validators.Add(result =>
        {
            if (result.GetValue(stored) && result.GetResult(drill)?.Tokens.Any(token => token.Value.Equals("restore", StringComparison.OrdinalIgnoreCase)) != true)
                result.AddError("--stored: applies only to the restore drill. Add --drill restore [conflicting-options]");
        });
        return stored;
    }

    private static VerificationRequest WithStoredBackups(Session session, DeployedStack stack, VerificationRequest request)
    {
        var config = session.ReadSettingsOf(stack);
        return request with { DrillStoredBackups = DrillAsync };

        async Task<DrillResult> DrillAsync(RunningDeployment target, CancellationToken stop)
        {
            if (StackBackups.SettingsOf(config, target) is { To.Pvc: not null })
                return RestoreDrill.Result(VerificationStatus.NotApplicable, "`backup.to` is a claim, which only a pod can read [backups-in-claim]");
            var stored = await new StackBackups(session).OpenIfReadableAsync(config, target);
            return await StoredBackups.DrillAsync(stored, target, session.Time, stop);
        }
    }

    /// <summary>Returns the request with the stack file's budgets and workload settings.</summary>
    /// <exception cref="CommandException">The stack is production, and a drill may lose writes.</exception>
    private static VerificationRequest ApplyStackSettings(Session session, DeployedStack stack, VerificationRequest request, bool allowsProductionDrills)
    {
        var runsOnlyChecks = request.Drills.IsEmpty && request.Workloads.IsEmpty;
        var config = runsOnlyChecks || stack.Source == StackSource.TargetsFile ? null : session.ReadSettingsOf(stack);
        request = request with { IsProduction = IsProduction(stack, config) };
        if (!allowsProductionDrills && request.IsProduction)
            DrillRules.RefuseWithoutConsent(session.Stack, request.Drills);
        if (config?.Verification is not { } configured)
            return request;

        var workloadSettings = configured.Workloads.Where(workload => request.Workloads.ContainsKey(workload.Key));
        return request with { Settings = configured.Settings, Workloads = request.Workloads.SetItems(workloadSettings) };
    }

    /// <param name="print">Formats the report for standard output. Null prints the table.</param>
    private static async Task<int> RunAsync(
        Session session,
        DeployedStack stack,
        VerificationRequest request,
        string? deployment,
        Func<VerificationReport, string>? print,
        ImmutableArray<ReportFile<VerificationReport>> files,
        CancellationToken stop)
    {
        var targets = stack.Choose(deployment);
        // This run takes only the Leases of the chosen deployments, so another machine may be drilling another deployment that has a Lease.
        bool MayBeInUse(RunningDeployment d) => stack.Unreachable.ContainsKey(d.Name) || NodeMaintenance.Of(d, session.Services.Time).HasLease;
        ImmutableArray<RunningDeployment> recoverable = [.. stack.Deployments.Where(d => targets.Contains(d) || !MayBeInUse(d))];
        var drillsNodes = request.Drills.Any(kind => kind != DrillKind.Restore || request.DrillStoredBackups is null);
        var needsLock = drillsNodes || await HasInterruptedDrillAsync(session, recoverable);
        await using var held = needsLock ? await stack.LockAsync(targets, stop) : null;
        stop = held?.Stop ?? stop;

        var view = session.CreateView(json: print is not null);
        if (needsLock)
        {
            var isWholeStack = (stack.Source is StackSource.Embedded or StackSource.Pulumi) && recoverable.Length == stack.Deployments.Length;
            await session.RecoverFromDrillsAsync(recoverable, isWholeStack, view, stop);
        }

        request = request with { Recorded = await KeyRecords.ReadAsync(session.FoundState, targets), Journal = session.DrillJournal };
        var report = await view.WhileAsync("verifying", () =>
            session.Services.Verification.RunAsync(targets, request, new(view.Print, view.Progress), stop));
        report = SkippedParts.AddTo(report, request.LeftOut);
        if (stack.Source != StackSource.TargetsFile)
            report = report with { Stack = report.Stack ?? session.Stack };
        if (deployment is null)
            report = await AddFailedUpdateAsync(stack, report);
        if (needsLock && stack.Source == StackSource.Embedded)
            SwitchoverCosts.Save(session.Paths, report);

        if (print is not null)
            session.Services.Terminal.Out.Write(print(report));
        else
            ReportText.Write(session.Console, report);
        foreach (var file in files)
            await file.WriteAsync(report, stop);
        return report.Passed ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static async Task<bool> HasInterruptedDrillAsync(Session session, ImmutableArray<RunningDeployment> deployments)
    {
        var disturbedNodes = await Task.WhenAll(deployments.Select(session.DrillJournal.FindDisturbedAsync));
        return disturbedNodes.Any(nodes => !nodes.IsEmpty);
    }

    /// <summary>Adds a failed check if the last update failed, because a deployment that failed to deploy may be missing from the report.</summary>
    private static async Task<VerificationReport> AddFailedUpdateAsync(DeployedStack stack, VerificationReport report)
    {
        var failures = await FailedUpdatesAsync(stack);
        if (failures.IsEmpty)
            return report;
        var check = new CheckResult("deployed", VerificationStatus.Failed, $"the last `up` failed: {string.Join("; ", failures)}");
        return report with { Deployments = report.Deployments.Add($"stack {stack.Context.Stack}", new() { Checks = [check] }) };
    }

    private static async Task<ImmutableArray<string>> FailedUpdatesAsync(DeployedStack stack)
    {
        if (stack.Source == StackSource.Embedded)
            return stack.Failures;

        // Read the deployment records, because Pulumi's history includes updates that a guard refused and may omit updates that were killed.
        var records = await stack.ReadRecordsAsync();
        return [.. records.Where(record => record.Value.Pending is not null).Select(record => $"the update of {record.Key} did not finish")];
    }

    private static bool IsProduction(DeployedStack stack, StackConfig? config)
    {
        if (config is { Production.From: ProductionChoice.Source.Environment } or { Environment: StackEnvironment.Production })
            return config.Environment == StackEnvironment.Production;

        // Targets from an earlier release do not name their environment, so the stack's name decides for them.
        var isProductionByName = StackName.IsProduction(stack.Context.Stack) || StackName.WasProduction(stack.Context.Stack);
        return stack.Deployments.Any(deployment => deployment.IsProduction ?? isProductionByName);
    }
}
